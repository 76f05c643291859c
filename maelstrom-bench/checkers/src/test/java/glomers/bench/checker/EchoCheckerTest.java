package glomers.bench.checker;

import static glomers.bench.fixture.Verdicts.findings;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.fixture.Histories;
import glomers.bench.history.Operation.Outcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EchoCheckerTest {

  @Test
  void long_payloads_are_abbreviated_around_their_first_difference() {
    String padding = "x".repeat(500);
    var history =
        new Histories()
            .ok(
                "n0",
                "echo",
                "'" + padding + "A" + padding + "'",
                0,
                1,
                "'" + padding + "B" + padding + "'");

    assertThat(new EchoChecker().check(history.list()).anomalies().getFirst().description())
        .matches("n0 echoed …x{12}Bx+… instead of …x{12}Ax+… \\(echo at n0, 0 s\\)")
        .hasSizeLessThan(130);
  }

  @ParameterizedTest
  @CsvSource({"OK, a, valid", "OK, A, wrong-echo", "FAIL, a, no-echo", "INFO, a, no-echo"})
  void an_echo_must_succeed_with_exactly_its_payload(
      Outcome outcome, String reply, String expected) {
    var history = new Histories().add("n0", "echo", "'a'", 0, outcome, 1, "'" + reply + "'", false);

    assertThat(findings(new EchoChecker().check(history.list()))).isEqualTo(expected);
  }

  @Test
  void missing_and_wrong_echoes_are_reported() {
    var history =
        new Histories()
            .ok("n0", "echo", "'a'", 0, 1, "'a'")
            .bad("n1", "echo", "'b'", 2, Outcome.INFO, 5_002)
            .ok("n2", "echo", "'c'", 3, 4, "'d'");
    assertThat(new EchoChecker().check(history.list()).anomalies())
        .extracting(anomaly -> anomaly.type() + ": " + anomaly.description())
        .satisfiesExactly(
            noEcho -> assertThat(noEcho).startsWith("no-echo: n1 did not echo \"b\": for a reason"),
            wrongEcho ->
                assertThat(wrongEcho).startsWith("wrong-echo: n2 echoed \"d\" instead of \"c\""));
  }
}

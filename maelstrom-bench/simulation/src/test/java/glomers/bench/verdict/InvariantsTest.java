package glomers.bench.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.checker.RuleSet;
import glomers.bench.fixture.SmallNode;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.TestOptions;
import glomers.bench.run.RunObserver;
import glomers.bench.run.RunSpec;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class InvariantsTest {

  private static final TestOptions OPTIONS = TestOptions.defaults("echo", 2).with("--time-limit 3");

  /** Runs correct echo nodes that each log one line: n0 after one second, and n1 after two. */
  private static RunVerdict logging(String first, String second) {
    ProgramSource program =
        SmallNode.program(node -> {
          node.on("echo", request -> request.reply("echo", request.get("echo")));
          node.on(
              "init",
              request -> {
                request.reply();
                boolean isFirst = node.name.equals("n0");
                node.after(isFirst ? 1_000 : 2_000, () -> node.log(isFirst ? first : second));
              });
        });
    return RunChecker.check(new RunSpec(OPTIONS, program, List.of()).run(RunObserver.NONE));
  }

  @Test
  void two_values_for_one_invariant_key_fail_an_otherwise_valid_run() {
    RunVerdict verdict =
        logging(
            "@invariant leader of term 3 = n0",
            "2026/01/01 00:00:02 @invariant leader of term 3 = n1");
    assertThat(verdict.validity(RuleSet.ALL)).isEqualTo(Validity.INVALID);
    assertThat(verdict.validity(RuleSet.MAELSTROM)).isEqualTo(Validity.VALID);
    assertThat(verdict.reasons().getFirst())
        .matches(
            "invariant .*: \"leader of term 3\" is n0 according to n0 at .* s, but n1 according to n1 at .* s");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      ignoreLeadingAndTrailingWhitespace = false,
      value = {
        "@invariant index 7 = a = b|@invariant index 7 = a = b \t",
        "@invariant index 7 = x|@invariant index 8 = y",
        "invariant index 7 = x|invariant index 7 = y",
        "@invariant without a value|a = b, @invariant "
      })
  void matching_reports_distinct_keys_and_ordinary_log_lines_are_valid(
      String first, String second) {
    assertThat(logging(first, second).validity()).isEqualTo(Validity.VALID);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"level\":\"INFO\",\"msg\":\"@invariant size = VALUE\",\"node\":\"NODE\"}",
        "{\"fields\":{\"message\":\"@invariant size = \\\"VALUE\\\"\",\"node\":\"NODE\"}}",
        "time=2026-01-01T00:00:00Z level=INFO msg=\"@invariant size = VALUE\" node=NODE",
        "2026/01/01 00:00:00 INFO @invariant size = VALUE node=NODE peer=\"a b\"",
        "2026-01-01T00:00:00Z\tINFO\tmain.go:7\t@invariant size = VALUE\t{\"node\": \"NODE\"}",
        "\u001b[32m INFO\u001b[0m raft: @invariant size = VALUE \u001b[3mnode\u001b[0m=NODE",
        "NODE: @invariant size = put key=1 value=VALUE",
        "INFO:root:@invariant entry 3 = Entry(term=1, value=VALUE) node=NODE",
        "INFO @invariant log = [1, {\"k\":VALUE}]"
      })
  void the_fields_of_a_structured_logger_are_not_part_of_the_value(String format) {
    String first = format.replace("NODE", "n0").replace("VALUE", "2");
    String second = format.replace("NODE", "n1");
    assertThat(logging(first, second.replace("VALUE", "2")).validity()).isEqualTo(Validity.VALID);
    assertThat(logging(first, second.replace("VALUE", "3")).anomalyCounts())
        .containsOnlyKeys("invariant");
  }
}

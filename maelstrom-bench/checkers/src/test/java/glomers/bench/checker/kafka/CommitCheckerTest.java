package glomers.bench.checker.kafka;

import static glomers.bench.fixture.Verdicts.findings;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.Subject;
import glomers.bench.checker.Verdict;
import glomers.bench.history.Operation;
import glomers.bench.json.Json;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

/** Tests which committed offsets a node may list. */
final class CommitCheckerTest {
  private static final long DELAY_NANOS = 10_000_000;

  /** Checks a history in which each assignment's positions are the offsets that its node listed. */
  private static Verdict check(long delayNanos, String text) {
    List<Operation> history = HistoryText.parse(text.replace(';', '\n'));
    for (Operation one : history) {
      if (one.name().equals("list_committed_offsets")
          && one.output() instanceof ObjectNode output) {
        output.set("committed", output.get("offsets"));
      }
    }
    return new CommitChecker(delayNanos).check(history);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          lost-commit* | 0-1 p1 poll k@0 -> k:4=a,5=b; 2-3 p2 assign k -> k@4
          valid        | 0-1 p1 poll k@0 -> k:4=a,5=b; 2-3 p2 assign k -> k@5
          valid        | 0-1 p1 poll k@0 -> k:5=b; 2-3 p2 assign l -> l@0
          valid        | 0-1 p1 poll k@0 -> k:5=b; 2-3 p2 rewind k -> k@0
          valid        | 0-2 p1 poll k@0 -> k:5=b; 2-3 p2 assign k -> k@0
          # A lower commit may win, unless it precedes the higher one or follows the listing.
          valid        | 0-1 p1 poll k@0 -> k:5=b; 2-3 p3 poll k@0 -> k:4=a; 4-5 p2 assign k -> k@4
          valid        | 0-2 p3 poll k@0 -> k:4=a; 2-3 p1 poll k@0 -> k:5=b; 4-5 p2 assign k -> k@4
          lost-commit* | 0-1 p3 poll k@0 -> k:4=a; 2-3 p1 poll k@0 -> k:5=b; 4-5 p2 assign k -> k@4
          valid        | 0-1 p1 poll k@0 -> k:5=b; 2-3 p2 assign k -> k@4; 3-5 p3 poll k@0 -> k:4=a
          lost-commit* | 0-1 p1 poll k@0 -> k:5=b; 2-3 p2 assign k -> k@4; 4-5 p3 poll k@0 -> k:4=a
          # A poll without a reply may commit any offset later, but an empty poll commits nothing.
          valid        | 0-1 p3 poll k@0 info; 2-3 p1 poll k@0 -> k:5=b; 4-5 p2 assign k -> k@0
          lost-commit* | 0-1 p1 poll k@0 -> k:5=b; 2-3 p1 poll k@6 -> k:; 4-5 p2 assign k -> k@0
          """)
  void a_single_node_lists_a_commit_at_once(String expected, String history) {
    assertThat(findings(check(0, history))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # The requests between the commit and the listing, and the time of the listing
          lost-commit* | 20 | 2-3 p2 poll l@0 -> l:0=a    | 12
          lost-commit* | 20 | 2-3 p2 assign l -> l@0      | 12
          valid        | 20 | 2-3 p2 poll l@0 -> l:0=a    | 11
          valid        | 19 | 2-3 p2 poll l@0 -> l:0=a    | 12
          valid        | 20 | 1-3 p2 poll l@0 -> l:0=a    | 12
          valid        | 20 | 2-3 p2 poll l@0 -> l:       | 12
          valid        | 20 | 2-3 p3@n1 poll l@0 -> l:0=a | 12
          """)
  void a_commit_gets_time_and_requests_to_reach_another_node(
      String expected, int count, String request, int millis) {
    String history =
        "0-1 p1@n1 poll k@0 -> k:5=b;"
            + (request + ";").repeat(count)
            + millis
            + "-20 p2 assign k -> k@0";

    assertThat(findings(check(DELAY_NANOS, history))).isEqualTo(expected);
  }

  @Test
  void a_lost_commit_names_its_key_and_its_operations() {
    Anomaly lost =
        check(0, "0-1 p1 poll k@0 -> k:5=b; 2-3 p2 assign k -> k@0").anomalies().getFirst();

    assertThat(lost.subject()).isEqualTo(Subject.ofKey(Json.text("k")));
    assertThat(lost.operations()).map(Operation::index).containsExactly(0, 1);
  }
}

package glomers.bench.checker.stale;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.Verdict;
import glomers.bench.checker.kafka.HistoryText;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

final class StaleLogCheckerTest {

  private final Sides sides = new Sides();

  private Verdict verdict(String history) {
    return new StaleLogChecker(sides.within3Seconds().whereMajoritiesRemember())
        .check(HistoryText.parse(history));
  }

  private List<String> found(String history) {
    return verdict(history).anomalies().stream().map(Anomaly::description).toList();
  }

  @Test
  void an_empty_poll_is_stale_if_a_message_is_older_than_the_limit() {
    sides.side(0, 20_000, "n0 n1 n2").majority(0, 20_000, "n0 n1 n2");
    assertThat(
            found(
                """
                1000-1001 p1@n0 send k a -> 7
                4000-4002 p2@n1 poll k@7 ->
                4001-4002 p3@n1 poll k@8 ->
                4001-4002 p4@n1 poll k@0 l@0 -> k:3=z
                4001-4002 p5@n1 poll l@0 ->
                """))
        .isEmpty();
    assertThat(found("1000-1001 p1@n0 send k a -> 7\n4001-4002 p2@n1 poll k@7 l@0 ->"))
        .containsExactly(
            "n1's poll at 4.001 s returned nothing from offset 7 of key k, although n0 had acknowledged message \"a\" with offset 7 at 1.001 s; n0, n1 and n2 had been connected since 0 s");
  }

  private static final String CALM =
      """
      900-901   p1@n0 send k a -> 6
      1000-1001 p2@n0 send calm b -> 7
      """;

  /**
   * Returns polls one second apart, each of which returns a message that was just sent to key k.
   */
  private static String busyPolls(String client, int fromMillis, int count) {
    StringBuilder history = new StringBuilder();
    for (int i = 0; i < count; i++) {
      int millis = fromMillis + 1_000 * i;
      history.append(
          String.format(
              Locale.ROOT, "%d-%d p1@n0 send k v%d -> %d\n", millis, millis + 1, i, 10 + i));
      history.append(
          String.format(
              Locale.ROOT,
              "%d-%d %s@n1 poll k@%d calm@7 -> k:%d=v%d\n",
              millis + 2,
              millis + 3,
              client,
              10 + i,
              10 + i,
              i));
    }
    return history.toString();
  }

  @Test
  void a_key_that_is_repeatedly_passed_over_is_stale() {
    sides.side(0, 20_000, "n0 n1 n2").majority(0, 20_000, "n0 n1 n2");
    assertThat(found(CALM + busyPolls("p3", 5_000, 3))).as("for 2 seconds").isEmpty();
    assertThat(found(CALM + busyPolls("p3", 5_000, 4)))
        .singleElement()
        .asString()
        .contains("at 8.002 s returned nothing from offset 7 of key calm");
    assertThat(found(CALM + busyPolls("p3", 5_000, 2) + busyPolls("p4", 7_000, 2)))
        .as("two clients")
        .isEmpty();
    assertThat(
            found(
                CALM
                    + busyPolls("p3", 5_000, 2)
                    + "6500-6501 p3@n1 poll k@8 calm@7 -> calm:7=b\n"
                    + busyPolls("p3", 7_000, 2)))
        .as("read meanwhile")
        .isEmpty();
  }

  @Test
  void a_key_is_not_stale_while_polls_return_equally_old_messages_of_other_keys() {
    sides.side(0, 60_000, "n0 n1 n2").majority(0, 60_000, "n0 n1 n2");
    StringBuilder history = new StringBuilder(CALM);
    for (int i = 0; i < 8; i++) {
      history.append(
          String.format(Locale.ROOT, "1000-1001 p%d@n0 send k v%d -> %d\n", 10 + i, i, 10 + i));
    }
    for (int i = 0; i < 8; i++) {
      history.append(
          String.format(
              Locale.ROOT,
              "%d-%d p3@n1 poll k@%d calm@7 -> k:%d=v%d\n",
              5_000 + 5_000 * i,
              5_001 + 5_000 * i,
              10 + i,
              10 + i,
              i));
    }
    assertThat(found(history.toString())).isEmpty();
  }

  @Test
  void a_key_that_is_passed_over_once_per_other_key_is_not_stale() {
    sides.side(0, 30_000, "n0 n1 n2").majority(0, 30_000, "n0 n1 n2");
    assertThat(
            found(
                CALM
                    + """
                    2000-2001 p4@n0 send l c -> 20
                    2002-2003 p4@n0 send m d -> 21
                    9000-9001 p3@n1 poll k@7 l@0 m@0 calm@7 -> l:20=c
                    15000-15001 p3@n1 poll k@7 l@21 m@0 calm@7 -> m:21=d
                    21000-21001 p3@n1 poll k@7 l@21 m@22 calm@7 -> calm:7=b
                    """))
        .isEmpty();
  }

  @Test
  void a_minority_or_a_majority_that_lost_data_need_not_catch_up() {
    String history = "1000-1001 p1@n0 send k a -> 7\n9000-9001 p2@n1 poll k@7 ->";
    sides.side(0, 20_000, "n0 n1 n2");
    assertThat(found(history)).isEmpty();
    sides.majority(0, 5_000, "n0 n1").majority(7_000, 20_000, "n0 n1");
    assertThat(found(history)).isEmpty();
    sides.majority(6_000, 20_000, "n0 n1");
    assertThat(found(history)).hasSize(1);
  }

  @Test
  void an_assignment_must_reflect_commits_that_are_older_than_the_limit() {
    sides.side(0, 20_000, "n0 n1 n2").majority(0, 20_000, "n0 n1 n2");
    String committed = "1000-1001 p1@n0 poll k@0 -> k:4=a,5=b\n";
    assertThat(found(committed + "4000-4002 p2@n1 assign k -> k@0")).isEmpty();
    assertThat(found(committed + "4001-4002 p2@n1 assign k -> k@5")).isEmpty();
    assertThat(found(committed + "4001-4002 p2@n1 rewind k -> k@0")).isEmpty();
    assertThat(found(committed + "4001-4002 p2@n1 assign k -> k@4"))
        .containsExactly(
            "n1's list_committed_offsets at 4.001 s returned committed offset 4 for key k, although n0 had acknowledged a commit of offset 5 at 1.001 s; n0, n1 and n2 had been connected since 0 s");
  }

  @Test
  void a_client_that_already_has_a_position_is_not_checked_against_commits() {
    sides.side(0, 20_000, "n0 n1 n2").majority(0, 20_000, "n0 n1 n2");
    assertThat(
            found(
                """
                500-501   p2@n1 assign k -> k@2
                1000-1001 p1@n0 poll k@0 -> k:4=a,5=b
                4001-4002 p2@n1 assign k -> k@2
                """))
        .isEmpty();
  }

  @Test
  void a_later_lower_commit_is_a_valid_position_but_a_superseded_commit_is_not() {
    sides.side(0, 20_000, "n0 n1 n2").majority(0, 20_000, "n0 n1 n2");
    String five = "1000-1001 p1@n0 poll k@0 -> k:4=a,5=b\n";
    String less = "3000-3001 p3@n2 poll k@0 -> k:2=c\n";
    assertThat(found(five + less + "4001-4002 p2@n1 assign k -> k@2")).isEmpty();
    assertThat(found(five + less + "4001-4002 p2@n1 assign k -> k@1")).hasSize(1);
    assertThat(
            found("500-501 p3@n2 poll k@0 -> k:2=c\n" + five + "4001-4002 p2@n1 assign k -> k@2"))
        .hasSize(1);
    assertThat(found("500-700 p3@n2 poll k@1 info\n" + five + "4001-4002 p2@n1 assign k -> k@1"))
        .isEmpty();
    assertThat(found("500-700 p3@n2 poll k@1 info\n" + five + "4001-4002 p2@n1 assign k -> k@0"))
        .hasSize(1);
  }
}

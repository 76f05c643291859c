package glomers.bench.checker.txn;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.checker.Anomaly;
import glomers.bench.history.History;
import glomers.bench.history.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the sentence that reports a transaction anomaly. */
final class TxnReportTest {

  private static final int HISTORIES = Integer.getInteger("glomers.histories", 300) / 2;
  private static final long MILLIS = 1_000_000;
  private static final Pattern NAME = Pattern.compile("\\bT\\d+");

  @Test
  void a_partly_visible_transaction_is_reported_as_one_missed_write() {
    History history = new History();
    add(history, 0, 10, 30, write(1, 10));
    add(history, 1, 20, 40, read(1, 10));
    add(history, 1, 50, 90, write(2, 20), write(3, 30));
    add(history, 2, 60, 80, write(1, 11), write(2, 21), write(4, 1));
    add(history, 3, 70, 100, read(1, 10), read(3, 30), read(2, 21));

    Anomaly anomaly = firstAnomaly("strict-serializable", history.operations());

    assertThat(anomaly.description())
        .isEqualTo(
            "T4 saw T3's write to key 2, but not its write to key 1; it read T0's value, which must"
                + " be older in the order inferred from the other transactions");
    assertThat(anomaly.operations())
        .extracting(Operation::index)
        .containsExactlyInAnyOrder(0, 1, 2, 3, 4);
    assertThat(anomaly.dependencies()).hasSize(4);
  }

  @Test
  void two_readers_that_order_two_writes_differently_are_both_named() {
    String history =
        """
        alice: w x 1
        bob: w x 2
        alice: r x 2
        bob: r x 1
        """;

    assertThat(firstAnomaly("read-atomic", TextHistory.parse(history)).description())
        .isEqualTo(
            "T3 and T2 both had to see two writes to key \"x\", but disagree on which is newer: T3"
                + " read T0's value, and T2 read T1's");
  }

  @ParameterizedTest
  @ValueSource(strings = {"snapshot-isolation", "parallel-snapshot-isolation"})
  void a_violation_without_a_cycle_names_only_the_transactions_that_cause_it(String model) {
    History history = new History();
    IntStream.range(0, 100)
        .forEach(i -> add(history, 2, i, i, read(4, i == 0 ? null : i - 1), write(4, i)));
    add(history, 0, 110, 130, read(1, null), read(4, 99), write(2, 10), write(3, 10));
    add(history, 1, 120, 140, read(2, null), write(1, 20), write(3, 20));
    IntStream.range(100, 200)
        .forEach(i -> add(history, 2, 100 + i, 100 + i, read(4, i - 1), write(4, i)));

    Anomaly anomaly = firstAnomaly(model, history.operations());

    assertThat(anomaly.description())
        .isEqualTo("T100 and T101 both wrote key 3, but neither saw the other's writes");
    assertThat(anomaly.operations()).extracting(Operation::index).containsExactly(100, 101);
  }

  @Test
  void long_lists_are_abbreviated_around_their_first_difference() {
    History history = new History();
    List<Integer> order = IntStream.range(0, 40).boxed().toList();
    order.forEach(i -> add(history, 0, i, i, Arrays.asList("append", 1, i)));
    List<Integer> swapped = new ArrayList<>(order);
    swapped.add(21, swapped.remove(20));
    add(history, 1, 50, 60, read(1, order));
    add(history, 2, 50, 60, read(1, swapped));

    Anomaly anomaly =
        TxnChecker.ofModels(List.of("read-committed"))
            .ofLists()
            .check(history.operations())
            .anomalies()
            .getFirst();

    assertThat(anomaly.description())
        .isEqualTo(
            "T41 read key 1 as […,18,19,21,20,22,23,…], but T40 read it as […,18,19,20,21,22,23,…],"
                + " so they disagree on the order of appends");
  }

  @Test
  void a_long_cycle_of_long_keys_stays_within_the_limits() {
    StringBuilder text = new StringBuilder();
    String key = "k".repeat(200);
    for (int i = 0; i < 20; i++) {
      text.append(
          String.format(
              Locale.ROOT, "p%d [0..9]: r %s%d null, w %2$s%d 1\n", i, key, i, (i + 1) % 20));
    }

    Anomaly anomaly = firstAnomaly("serializable", TextHistory.parse(text.toString()));

    assertReadable(anomaly);
    assertThat(anomaly.description()).contains("and 16 more depend on each other in a cycle");
    assertThat(anomaly.dependencies()).hasSize(20);
  }

  @Tag("integration")
  @Test
  void every_anomaly_of_random_register_histories_has_a_short_sentence() {
    RandomHistories histories = new RandomHistories(11);
    checkAll(new TxnChecker(EnumSet.allOf(ConsistencyModel.class)), () -> histories.next(7));
  }

  @Tag("integration")
  @Test
  void every_anomaly_of_random_list_histories_has_a_short_sentence() {
    RandomLists histories = new RandomLists(11);
    checkAll(
        new TxnChecker(EnumSet.allOf(ConsistencyModel.class)).ofLists(), () -> histories.next(6));
  }

  private static void checkAll(TxnChecker checker, Supplier<List<Operation>> histories) {
    List<Anomaly> anomalies = new ArrayList<>();
    for (int i = 0; i < HISTORIES; i++) {
      anomalies.addAll(checker.check(histories.get()).anomalies());
    }
    assertThat(anomalies).hasSizeGreaterThan(HISTORIES / 4);
    anomalies.forEach(TxnReportTest::assertReadable);
    assertThat(anomalies)
        .as("no sentence is truncated")
        .noneMatch(each -> each.reason().endsWith("…"));
  }

  private static void assertReadable(Anomaly anomaly) {
    String reason = anomaly.reason();
    assertThat(reason).hasSizeLessThanOrEqualTo(250).doesNotContain("null's");
    assertThat(NAME.matcher(reason).results().map(MatchResult::group))
        .as(reason)
        .isNotEmpty()
        .isSubsetOf(anomaly.operations().stream().map(each -> "T" + each.index()).toList());
  }

  private static Anomaly firstAnomaly(String model, List<Operation> history) {
    return TxnChecker.ofModels(List.of(model)).check(history).anomalies().getFirst();
  }

  private static List<?> write(int key, int value) {
    return List.of("w", key, value);
  }

  private static List<?> read(int key, Object value) {
    return Arrays.asList("r", key, value);
  }

  private static void add(History history, int process, long from, long to, List<?>... steps) {
    List<List<?>> request =
        Arrays.stream(steps)
            .<List<?>>map(
                step -> step.getFirst().equals("r") ? read((int) step.get(1), null) : step)
            .toList();
    history.ok(process, "txn", request, List.of(steps), from * MILLIS, to * MILLIS);
  }
}

package glomers.bench.checker.txn;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.checker.ProcessorTime;
import glomers.bench.checker.Verdict;
import glomers.bench.checker.txn.SimulatedStore.Isolation;
import glomers.bench.checker.txn.SimulatedStore.Replication;
import glomers.bench.checker.txn.SimulatedStore.Setting;
import glomers.bench.history.Operation;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Measures the checker on histories from many kinds of stores. */
@Tag("integration")
@Order(1)
@Execution(ExecutionMode.CONCURRENT)
class TxnCheckerSpeedTest {
  private static final int MAX_PRINTINGS = 15;

  /**
   * The limit for the most expensive histories, which take two to four times as long as the others.
   */
  private static final int MAX_PRINTINGS_IF_COSTLY = 50;

  @Test
  void twenty_thousand_transactions_are_checked_quickly() {
    assertFastEnough(Setting.of(5, 20_000, Isolation.SERIAL, Replication.CAUSAL));
    assertFastEnough(Setting.of(1, 20_000, Isolation.SERIAL, Replication.NONE).withProcesses(2));
  }

  /** Use {@code -Dglomers.transactions=100000} to try a hundred thousand transactions. */
  @Test
  void the_time_per_transaction_does_not_grow_with_the_history() {
    int transactions = Integer.getInteger("glomers.transactions", 50_000);
    assertFastEnough(Setting.of(5, transactions, Isolation.SERIAL, Replication.CAUSAL));
    assertFastEnough(
        Setting.of(1, transactions, Isolation.SERIAL, Replication.NONE), MAX_PRINTINGS_IF_COSTLY);
  }

  @Test
  void long_transactions_on_few_keys_are_checked_quickly() {
    Setting harsh =
        Setting.of(5, 20_000, Isolation.SERIAL, Replication.CAUSAL)
            .withTransactionsOf(20, 10_000_000);
    assertFastEnough(harsh);
  }

  @Test
  void histories_with_many_violations_or_short_sessions_are_checked_quickly() {
    assertFastEnough(Setting.of(5, 20_000, Isolation.READ_UNCOMMITTED, Replication.BY_ARRIVAL));
    assertFastEnough(Setting.of(5, 20_000, Isolation.READ_COMMITTED, Replication.UNORDERED));
    assertFastEnough(
        Setting.of(1, 20_000, Isolation.SNAPSHOT, Replication.NONE), MAX_PRINTINGS_IF_COSTLY);
    assertFastEnough(
        Setting.of(2, 20_000, Isolation.SERIAL, Replication.CAUSAL).withTransactionsOf(1, 16),
        MAX_PRINTINGS_IF_COSTLY);
    assertFastEnough(
        Setting.of(5, 20_000, Isolation.SERIAL, Replication.CAUSAL).withFailures(0.05, false));
    assertFastEnough(
        Setting.of(1, 20_000, Isolation.SERIAL, Replication.NONE).withFailures(0.05, false),
        MAX_PRINTINGS_IF_COSTLY);
  }

  private static void assertFastEnough(Setting setting) {
    assertFastEnough(setting, MAX_PRINTINGS);
  }

  private static void assertFastEnough(Setting setting, int maxPrintings) {
    List<Operation> history = SimulatedStore.history(setting.withFinalPhase(), 1);
    TxnChecker checker = new TxnChecker(List.of(ConsistencyModel.CAUSAL));
    Verdict verdict = ProcessorTime.within(maxPrintings, checker, history);
    if (setting.isolation() == Isolation.SERIAL) {
      assertThat(verdict.isValid()).as("%s", verdict).isTrue();
    }
  }
}

package glomers.bench.checker.linear;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.checker.ProcessorTime;
import glomers.bench.checker.Verdict;
import glomers.bench.history.Operation;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Measures the checker on a large history. */
@Tag("integration")
final class LinKvSpeedTest {

  private static final int OPERATIONS = 100_000;

  @ParameterizedTest
  @CsvSource({"100, 0, 4", "100, 0.01, 4", "1, 0, 20"})
  void a_hundred_thousand_operations_are_checked_quickly(
      int keys, double unknownShare, int maxPrintings) {
    List<Operation> history = new SimulatedStore(20, keys, unknownShare, 1).history(OPERATIONS);

    Verdict verdict = ProcessorTime.within(maxPrintings, new LinKvChecker(), history);

    assertThat(verdict.isValid()).isTrue();
    assertThat(verdict.undecided()).isEmpty();
  }
}

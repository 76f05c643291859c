package glomers.bench.checker;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.history.Operation;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.List;

/**
 * What a checker costs, as a multiple of what it costs to print the same history. Both are this
 * thread's own time, one right after the other, so the machine's speed cancels out.
 */
public final class ProcessorTime {

  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  /** On a busy machine Java's compiler is late, and the first checks run uncompiled. */
  private static final int MAX_TRIES = 5;

  private ProcessorTime() {}

  /**
   * Checks, again if it has to, and returns the verdict of a check that was within the limit.
   *
   * @param printings the limit; three to fifteen times what was measured. It is there to find a
   *     check whose time grows with the square of the history's length.
   */
  public static Verdict within(int printings, Checker checker, List<Operation> history) {
    for (int tries = 1; ; tries++) {
      long start = THREADS.getCurrentThreadCpuTime();
      Verdict verdict = checker.check(history);
      long checked = THREADS.getCurrentThreadCpuTime();
      assertThat(history.stream().mapToLong(each -> each.toString().length()).sum()).isPositive();
      double ratio = (double) (checked - start) / (THREADS.getCurrentThreadCpuTime() - checked);
      if (ratio < printings || tries == MAX_TRIES) {
        assertThat(ratio).as("the time of the check, in printings").isLessThan(printings);
        return verdict;
      }
    }
  }
}

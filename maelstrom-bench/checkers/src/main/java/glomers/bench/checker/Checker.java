package glomers.bench.checker;

import glomers.bench.history.Operation;
import java.util.List;

/** Checks a history. A checker is a pure function: the same history gives the same verdict. */
@FunctionalInterface
public interface Checker {

  /**
   * Checks a history.
   *
   * @param history all operations, in the order of their invocations
   */
  Verdict check(List<Operation> history);

  /**
   * Returns the checker for a run that was ended before its recovery time and its final reads. That
   * checker must not require the nodes to converge. Override this method if {@link #check} takes
   * the last reads of a history for final reads.
   */
  default Checker withoutConvergence() {
    return this;
  }
}

package glomers.bench.checker.append;

import glomers.bench.checker.Checker;
import glomers.bench.checker.Verdict;
import glomers.bench.checker.txn.ConsistencyModel;
import glomers.bench.checker.txn.TxnChecker;
import glomers.bench.history.Deaths;
import glomers.bench.history.Operation;
import java.util.Collection;
import java.util.List;

/**
 * Checks histories of transactions on lists.
 *
 * @deprecated Use {@link TxnChecker#ofLists}.
 */
@Deprecated
public final class ListAppendChecker implements Checker {
  private final TxnChecker checker;

  /**
   * A checker that demands some models.
   *
   * @param demanded the models that a valid history keeps; at least one
   */
  public ListAppendChecker(Collection<ConsistencyModel> demanded) {
    this(new TxnChecker(demanded).ofLists());
  }

  private ListAppendChecker(TxnChecker checker) {
    this.checker = checker;
  }

  /**
   * A checker that demands models by name.
   *
   * @param names the models' names, as Elle has them
   * @throws IllegalArgumentException if one of them is none
   */
  public static ListAppendChecker ofModels(Collection<String> names) {
    return new ListAppendChecker(TxnChecker.ofModels(names).ofLists());
  }

  /** The same checker, for nodes whose deaths may have taken along what they alone had. */
  public ListAppendChecker excusing(Deaths deaths) {
    return new ListAppendChecker(checker.excusing(deaths));
  }

  /**
   * {@inheritDoc}
   *
   * @throws IllegalArgumentException if one element was appended to one key twice
   */
  @Override
  public Verdict check(List<Operation> history) {
    return checker.check(history);
  }
}

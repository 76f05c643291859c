package glomers.bench.checker.linear;

import glomers.bench.checker.AnomalyType;
import glomers.bench.checker.Checker;
import glomers.bench.checker.Verdict;
import glomers.bench.checker.linear.ObjectVerdicts.Found;
import glomers.bench.history.Operation;
import java.util.List;

/**
 * Decides whether the history of one object, or of many objects of the same kind, is linearizable.
 * An operation of unknown outcome may take effect late or never. A failed operation never takes
 * effect.
 */
public final class LinearizabilityChecker implements Checker {

  /** What it calls a history without an order. */
  public static final AnomalyType NONLINEARIZABLE = AnomalyType.ofMaelstrom("nonlinearizable");

  private final Model<?> model;
  private final SearchLimits limits;
  private final boolean hasKeys;

  private LinearizabilityChecker(Model<?> model, SearchLimits limits, boolean hasKeys) {
    this.model = model;
    this.limits = limits;
    this.hasKeys = hasKeys;
  }

  /**
   * A checker of one object.
   *
   * @param model what it does
   */
  public LinearizabilityChecker(Model<?> model) {
    this(model, SearchLimits.DEFAULT, false);
  }

  /**
   * A checker of many objects, as Jepsen's {@code independent} has them: each input, and each
   * output that isn't JSON null, is an array of the object's key and what the model is to see.
   */
  public static LinearizabilityChecker perKey(Model<?> model) {
    return new LinearizabilityChecker(model, SearchLimits.DEFAULT, true);
  }

  public LinearizabilityChecker within(SearchLimits other) {
    return new LinearizabilityChecker(model, other, hasKeys);
  }

  /**
   * Decides about one object, whose operations have no keys.
   *
   * @throws IllegalArgumentException if the model knows nothing of a function in the history
   */
  public Decision decide(List<Operation> history) {
    return new Search<>(model, history, limits).decide();
  }

  /**
   * {@inheritDoc}
   *
   * @throws IllegalArgumentException if the model knows nothing of a function in the history
   */
  @Override
  public Verdict check(List<Operation> history) {
    return ObjectVerdicts.of(
        history, hasKeys, operations -> new Found(decide(operations), NONLINEARIZABLE));
  }
}

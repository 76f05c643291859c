package glomers.bench.checker.txn;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.checker.Verdict;
import glomers.bench.history.Operation;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class DefinitionTest {
  /** 5,000 histories of each kind take about 20 seconds of processor time. */
  private static final int HISTORIES = Integer.getInteger("glomers.histories", 300);

  private static final TxnChecker OF_REGISTERS =
      new TxnChecker(EnumSet.allOf(ConsistencyModel.class));

  @Tag("integration")
  @Test
  void verdicts_on_small_register_histories_agree_with_the_definitions() {
    RandomHistories histories = new RandomHistories(5);
    compare(false, OF_REGISTERS, () -> histories.next(5));
  }

  @Tag("integration")
  @Test
  void verdicts_on_small_list_histories_agree_with_the_definitions() {
    RandomLists histories = new RandomLists(7);
    compare(true, OF_REGISTERS.ofLists(), () -> histories.next(4));
  }

  private static void compare(
      boolean isOfLists, TxnChecker checker, Supplier<List<Operation>> histories) {
    Map<ConsistencyModel, Integer> counts = new EnumMap<>(ConsistencyModel.class);
    for (int i = 0; i < HISTORIES; i++) {
      List<Operation> history = histories.get();
      Set<ConsistencyModel> kept = ByDefinition.kept(history, isOfLists);
      Verdict verdict = checker.check(history);
      Map<?, ?> levels = (Map<?, ?>) verdict.figures().get("levels");
      for (ConsistencyModel model : ConsistencyModel.values()) {
        boolean isKept = kept.contains(model);
        Object level = levels.get(model.modelName());
        // For lists, a model may be undecided if no read observed some appends.
        boolean isDecided =
            !isOfLists && (TxnChecker.decidedModels().contains(model) || isDecidedOnDemand(model));
        if (isDecided || !level.equals("unknown")) {
          assertThat(level)
              .as("%s of %s: %s", model, history, verdict)
              .isEqualTo(isKept ? "ok" : "violated");
        }
        counts.merge(model, isKept ? 1 : 0, Integer::sum);
      }
      Set<ConsistencyModel> implied = EnumSet.allOf(ConsistencyModel.class);
      implied.removeIf(weaker -> kept.stream().noneMatch(model -> model.implies(weaker)));
      assertThat(kept).as("%s", history).isEqualTo(implied);
    }
    assertThat(counts.values())
        .as("kept by some, broken by others: %s", counts)
        .allMatch(count -> count > HISTORIES / 20 && count < HISTORIES);
  }

  private static boolean isDecidedOnDemand(ConsistencyModel model) {
    return model.modelName().startsWith("strong-")
        || model == ConsistencyModel.SESSION_SERIALIZABLE;
  }

  /**
   * The history has write skew, which snapshot isolation allows, and two appends that no read
   * observed.
   */
  @Test
  void snapshot_isolation_is_decided_even_if_the_last_appends_were_never_read() {
    String history =
        """
        at once: x y +x1
        at once: x y +y1
        +z1
        +z2
        x1 y1
        """;
    TxnChecker checker = new TxnChecker(List.of(ConsistencyModel.SNAPSHOT_ISOLATION)).ofLists();
    Verdict verdict = checker.check(ListText.parse(history));
    assertThat(verdict.undecided()).isEmpty();
    assertThat(verdict.isValid()).isTrue();
    assertThat(((Map<?, ?>) verdict.figures().get("levels")).get("serializable"))
        .isEqualTo("violated");
  }
}

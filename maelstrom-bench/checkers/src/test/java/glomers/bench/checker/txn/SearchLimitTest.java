package glomers.bench.checker.txn;

import static glomers.bench.fixture.Verdicts.findings;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.checker.Verdict.Outcome;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a search which gives up leaves its models undecided. */
final class SearchLimitTest {
  /**
   * Every cycle has two anti-dependencies, so the search for a G-single finds none. From each
   * transaction of d, it visits the anti-dependencies from all transactions of b to all of c, so
   * its work is cubic in the size.
   */
  @ParameterizedTest
  @CsvSource({"2, VALID", "180, UNKNOWN"})
  void a_cycle_search_proves_a_model_only_if_it_finishes(int size, Outcome expected) {
    StringBuilder text = new StringBuilder("a: w x 1\n");
    for (int value = 0; value < size; value++) {
      text.append("b: r x 1, r y null\n");
      text.append("c: w y " + value + "\n");
      text.append("d: r y " + value + ", r x null\n");
    }
    TxnHistory history = new TxnHistory(TextHistory.parse(text.toString()), false);
    List<Edge> edges = new Dependencies(history).versions().edges;
    ConsistencyModel model = ConsistencyModel.named("consistent-view");
    Findings findings = new Findings(false, Set.of(model));

    new DependencyCycles(history, edges, findings, "G-single-item"::equals).find();

    assertThat(findings.outcome(model)).isEqualTo(expected);
  }

  /** The history has too many sessions for the search, but Elle's cycle detection has no limit. */
  @Test
  void an_undecided_history_is_invalid_if_elle_finds_an_anomaly() {
    StringBuilder text = new StringBuilder("writer: w x 1\nreader: r x null\n");
    for (int session = 0; 2 * session * session < Clocks.MAX_ENTRIES; session++) {
      text.append("s" + session + ": w k" + session + " 1\n");
    }
    TxnChecker checker = TxnChecker.ofModels(List.of("strong-snapshot-isolation"));

    assertThat(findings(checker.check(TextHistory.parse(text.toString()))))
        .isEqualTo("G-single-item-realtime undecided*");
  }

  @Test
  void undecided_serializability_leaves_its_equivalent_models_undecided() {
    Findings findings = new Findings(false, Set.copyOf(ConsistencyModel.serial()));
    findings.addUndecided(Set.of(ConsistencyModel.STRICT_SERIALIZABLE), "too large");
    assertThat(ConsistencyModel.serial()).map(findings::outcome).containsOnly(Outcome.VALID);

    findings.addUndecided(Set.of(ConsistencyModel.SERIALIZABLE), "too large");
    assertThat(ConsistencyModel.serial()).map(findings::outcome).containsOnly(Outcome.UNKNOWN);
  }
}

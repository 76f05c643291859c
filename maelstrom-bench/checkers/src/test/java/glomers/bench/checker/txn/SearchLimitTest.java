package glomers.bench.checker.txn;

import static glomers.bench.fixture.Verdicts.findings;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.checker.Verdict.Outcome;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a search which gives up leaves its models undecided. */
final class SearchLimitTest {
  /**
   * Every cycle has two anti-dependencies, so the search for a G-single finds none. From each
   * transaction of session d, it visits and rejects all size² anti-dependencies from session b to
   * session c. The search exceeds its limit if the size is 170 or more.
   */
  @ParameterizedTest
  @CsvSource({"60, VALID", "170, UNKNOWN"})
  void a_cycle_search_proves_a_model_only_if_it_finishes(int size, Outcome expected) {
    StringBuilder text = new StringBuilder("a: w x 1\n");
    for (int value = 0; value < size; value++) {
      text.append("b: r x 1, r y null\n");
      text.append("c: w y " + value + "\n");
      text.append("d: r y " + value + ", r x null\n");
    }

    assertThat(searchForGSingle(text.toString())).isEqualTo(expected);
  }

  /** The search follows the whole chain from each reader, and rejects only the edge at its end. */
  @Tag("integration")
  @Test
  void the_edges_that_a_cycle_search_follows_count_toward_its_limit() {
    int size = 1_700;
    StringBuilder text = new StringBuilder("a: w x 1, w k0 1\n");
    for (int link = 0; link < size; link++) {
      text.append("a: r k" + link + " 1, w k" + (link + 1) + " 1\n");
    }
    text.append("a: r k" + size + " 1, r y null\nb: w y 1\n");
    text.append("reader: r y 1, r x null\n".repeat(size));

    assertThat(searchForGSingle(text.toString())).isEqualTo(Outcome.UNKNOWN);
  }

  @Test
  void a_long_cycle_within_the_limit_is_found() {
    int size = 4_000;
    List<Edge> ring =
        IntStream.range(0, size)
            .mapToObj(id -> new Edge(id, (id + 1) % size, Edge.Kind.WW))
            .toList();

    assertThat(new Graph(size, ring).shortCycle(List.of(0))).isEqualTo(ring);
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

  private static Outcome searchForGSingle(String text) {
    TxnHistory history = new TxnHistory(TextHistory.parse(text), false);
    List<Edge> edges = new Dependencies(history).versions().edges;
    ConsistencyModel model = ConsistencyModel.named("consistent-view");
    Findings findings = new Findings(false, Set.of(model));
    new DependencyCycles(history, edges, findings, "G-single-item"::equals).find();
    return findings.outcome(model);
  }
}

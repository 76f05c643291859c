package glomers.bench.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.AnomalyType;
import glomers.bench.checker.RuleSet;
import glomers.bench.checker.Subject;
import glomers.bench.json.Json;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class RunVerdictTest {

  private static Anomaly ours(String type, String words) {
    return new Anomaly(AnomalyType.ours(type), words, List.of());
  }

  private static RunVerdict verdict(
      RuleSet rules,
      List<Anomaly> anomalies,
      Map<String, Long> counts,
      List<Diagnostic> diagnostics) {
    Map<RuleSet, Validity> validities =
        Map.of(RuleSet.ALL, Validity.INVALID, RuleSet.MAELSTROM, Validity.INVALID);
    return new RunVerdict(
        rules, validities, diagnostics, anomalies, counts, Map.of(), Evidence.NONE);
  }

  @Test
  void the_first_anomaly_of_each_type_is_listed_and_the_rest_are_counted() {
    RunVerdict verdict =
        verdict(
            RuleSet.ALL,
            List.of(ours("a", "1"), ours("a", "2"), ours("b", "3")),
            Map.of("a", 252L, "b", 1L),
            List.of(new Diagnostic(Diagnostic.Kind.UNDECIDED, "no value was ever read")));
    assertThat(verdict.reasons())
        .as("and what could not be decided is no first reason where something was")
        .containsExactly(
            "a (stricter than Maelstrom): 1",
            "b (stricter than Maelstrom): 3",
            "no value was ever read");
    assertThat(verdict.unlistedCounts()).isEqualTo(Map.of("a", 251L));
  }

  @Test
  void further_anomalies_are_only_counted_if_the_failure_has_an_explanation() {
    RunVerdict verdict =
        verdict(
                RuleSet.ALL,
                List.of(ours("a", "1"), ours("b", "2")),
                Map.of("a", 1L, "b", 3L),
                List.of())
            .with(
                new Evidence(
                    List.of(new Explanation(Explanation.Topic.OTHER, "n0 forgot to", List.of())),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of()));
    assertThat(verdict.reasons()).containsExactly("n0 forgot to", "a (stricter than Maelstrom): 1");
    assertThat(verdict.unlistedCounts()).isEqualTo(Map.of("b", 3L));
  }

  @Test
  void under_maelstrom_rules_the_anomalies_of_those_rules_are_listed_first() {
    Anomaly maelstroms = new Anomaly(AnomalyType.ofMaelstrom("lost"), "2", List.of());
    assertThat(
            verdict(RuleSet.MAELSTROM, List.of(ours("a", "1"), maelstroms), Map.of(), List.of())
                .reasons())
        .containsExactly("lost: 2", "a (stricter than Maelstrom): 1");
  }

  @Test
  void exceptions_are_listed_first_then_maelstrom_anomalies_then_stricter_ones() {
    Anomaly lost = new Anomaly(AnomalyType.ofMaelstrom("lost"), "2", List.of());
    assertThat(
            verdict(
                    RuleSet.ALL,
                    List.of(ours("exception", "3"), ours("a", "1"), lost),
                    Map.of(),
                    List.of())
                .anomalies())
        .map(Anomaly::reason)
        .containsExactly(
            "exception (stricter than Maelstrom): 3", "lost: 2", "a (stricter than Maelstrom): 1");
  }

  @Test
  void anomalies_about_the_same_value_are_listed_once() {
    Subject seven = Subject.ofValue(Json.number(7));
    List<Anomaly> anomalies =
        List.of(
            ours("lost", "1").about(seven),
            ours("incomplete-node", "2").about(seven),
            ours("vanished", "3").about(Subject.ofValue(Json.number(8))));
    Map<String, Long> counts = Map.of("lost", 1L, "incomplete-node", 1L, "vanished", 1L);
    RunVerdict verdict = verdict(RuleSet.ALL, anomalies, counts, List.of());
    assertThat(verdict.reasons())
        .containsExactly(
            "lost (stricter than Maelstrom): 1", "vanished (stricter than Maelstrom): 3");
    assertThat(verdict.unlistedCounts()).isEmpty();
  }

  @Test
  void a_count_of_further_anomalies_includes_those_that_restate_the_first() {
    Subject seven = Subject.ofValue(Json.number(7));
    List<Anomaly> anomalies =
        List.of(ours("lost", "1").about(seven), ours("incomplete-node", "2").about(seven));
    Map<String, Long> counts = Map.of("lost", 1L, "incomplete-node", 5L);

    assertThat(verdict(RuleSet.ALL, anomalies, counts, List.of()).unlistedCounts())
        .isEqualTo(Map.of("incomplete-node", 5L));
  }
}

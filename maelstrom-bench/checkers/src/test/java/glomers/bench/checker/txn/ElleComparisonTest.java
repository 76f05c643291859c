package glomers.bench.checker.txn;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.checker.RuleSet;
import glomers.bench.checker.Verdict;
import glomers.bench.checker.Verdict.Outcome;
import glomers.bench.checker.txn.ElleHistories.Recorded;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares the checker with Elle 0.2.2, which Maelstrom uses. Elle's verdicts were recorded by
 * calling {@code elle.rw-register/check} as Maelstrom does, with one model in {@code
 * :consistency-models} and {@code :wfr-keys? true}.
 */
class ElleComparisonTest {
  private static final String RESOURCE = "elle-verdicts.jsonl";

  @Tag("integration")
  @Test
  void the_checker_rejects_every_history_that_elle_rejects_and_some_more() throws IOException {
    List<Recorded> histories = histories();
    assertThat(histories).hasSizeGreaterThanOrEqualTo(20);
    Map<String, Map<String, Integer>> table = new LinkedHashMap<>();
    List<String> accepted = new ArrayList<>();
    for (Recorded judged : histories) {
      judged
          .elle()
          .forEach((model, elle) -> {
            boolean isValid = TxnChecker.ofModels(List.of(model)).check(judged.history()).isValid();
            table
                .computeIfAbsent(model, name -> new TreeMap<>())
                .merge("Elle: %s, checker: %s".formatted(elle, isValid), 1, Integer::sum);
            if (elle.equals("false") && isValid) {
              accepted.add(judged.name() + " " + model);
            }
          });
    }
    assertThat(accepted).as("accepted though Elle refuses them: %s", table).isEmpty();
    List<ConsistencyModel> asked =
        TxnChecker.decidedModels().stream()
            .filter(model -> table.containsKey(model.modelName()))
            .toList();
    assertThat(asked).hasSizeGreaterThanOrEqualTo(7);
    for (ConsistencyModel model : asked) {
      assertThat(table.get(model.modelName()))
          .as("%s", model)
          .containsKeys("Elle: true, checker: true", "Elle: false, checker: false");
    }
    assertThat(table.get("causal-cerone")).containsKey("Elle: true, checker: false");
  }

  @Tag("integration")
  @Test
  void the_verdict_under_maelstrom_rules_matches_elle() throws IOException {
    List<String> differing = new ArrayList<>();
    for (Recorded judged : histories()) {
      judged
          .elle()
          .forEach((model, elle) -> {
            Verdict verdict = TxnChecker.ofModels(List.of(model)).check(judged.history());
            boolean isRefused = verdict.outcome(RuleSet.MAELSTROM) == Outcome.INVALID;
            if (isRefused != elle.equals("false")) {
              differing.add(judged.name() + " " + model + ", Elle: " + elle);
            }
          });
    }
    assertThat(differing).isEmpty();
  }

  /**
   * Returns the recorded histories, from the file named by the {@code elle.verdicts} system
   * property if it is set.
   */
  private static List<Recorded> histories() throws IOException {
    String path = System.getProperty("elle.verdicts");
    if (path != null) {
      return ElleHistories.readRecorded(Files.readAllLines(Path.of(path)));
    }
    try (var resource = ElleComparisonTest.class.getResourceAsStream(RESOURCE)) {
      return ElleHistories.readRecorded(
          new String(resource.readAllBytes(), StandardCharsets.UTF_8).lines().toList());
    }
  }
}

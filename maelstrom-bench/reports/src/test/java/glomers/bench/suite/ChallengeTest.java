package glomers.bench.suite;

import static glomers.bench.options.Setting.NEMESIS;
import static glomers.bench.options.Setting.NODE_COUNT;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.options.Settings;
import glomers.bench.options.TestOptions;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which runs check a challenge. */
final class ChallengeTest {

  private static Challenge challenge(String id) {
    return Course.select(id).getFirst();
  }

  @Test
  void every_challenge_of_the_course_can_be_selected() {
    assertThat(Course.select("all")).hasSize(14);
    assertThat(Course.select("5")).map(Challenge::id).containsExactly("5a", "5b", "5c");
    assertThat(challenge("6b").scenarios()).containsOnlyKeys("6b", "6b-partition");
  }

  @Test
  void quick_runs_keep_the_cluster_size_and_use_partitions_only_if_the_challenge_does() {
    for (Challenge challenge : Course.ALL) {
      List<Settings> runs = challenge.quickRuns(Settings.NONE);
      assertThat(runs)
          .allMatch(run -> run.number(NODE_COUNT) == challenge.hardest().number(NODE_COUNT));
      assertThat(runs.getLast().has(NEMESIS))
          .isEqualTo(challenge.hardest().has(NEMESIS) || challenge.id().matches("3[de]"));
    }
  }

  @Test
  void quick_runs_stay_short_but_wait_as_long_as_the_scenario_lasts() {
    TestOptions options =
        challenge("3b")
            .quickRuns(Settings.parse("--time-limit 60 --node-count 7"))
            .getFirst()
            .toOptions();

    assertThat(options.nodes()).hasSize(7);
    assertThat(options.load().timeLimitSeconds()).isEqualTo(1);
    assertThat(options.load().recoveryDeadlineSeconds()).hasValue(70);
  }

  @Test
  void processes_get_more_quick_runs_with_no_other_faults_and_a_shorter_deadline() {
    for (Challenge challenge : Course.ALL) {
      assertThat(challenge.quickRunsOfProcesses(Settings.NONE))
          .map(Settings::toOptions)
          .allMatch(run -> run.nodes().size() == challenge.hardest().number(NODE_COUNT))
          .allMatch(run -> challenge.toleratesPartitions() || run.adversity().nemeses().isEmpty())
          .allMatch(run -> run.load().recoveryDeadlineSeconds().orElseThrow() == 20);
    }
    assertThat(challenge("3c").quickRunsOfProcesses(Settings.NONE))
        .map(Settings::toOptions)
        .filteredOn(run -> run.adversity().nemesisIntervalSeconds() > 100)
        .hasSize(6);
    assertThat(challenge("4").quickRunsOfProcesses(Settings.parse("--recovery-deadline 3")))
        .hasSize(24)
        .allMatch(run -> run.toOptions().load().recoveryDeadlineSeconds().orElseThrow() == 3);
  }

  @Test
  void a_search_uses_the_faults_and_consistency_model_of_the_challenge() {
    assertThat(challenge("6c").searchSettings().texts())
        .containsEntry("--consistency-models", "read-committed")
        .containsEntry("--nemesis", "partition")
        .doesNotContainKeys("--rate", "--availability");
    assertThat(challenge("3d").searchSettings().texts()).containsEntry("--nemesis", "partition");
    assertThat(challenge("5b").searchSettings().texts())
        .containsEntry("--nemesis", "")
        .containsEntry("--loss", "0");
  }
}

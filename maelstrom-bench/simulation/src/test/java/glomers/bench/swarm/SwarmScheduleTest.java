package glomers.bench.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.swarm.SwarmSchedule.Mode;
import glomers.bench.swarm.SwarmSchedule.Turn;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class SwarmScheduleTest {

  private static final long DEEP_SEED = 1;

  private double seconds;

  private SwarmSchedule timedSearch() {
    seconds = 0;
    return new SwarmSchedule(Mode.BOTH, false, true, 60, () -> seconds);
  }

  /**
   * Runs a search with the given run durations. Returns, for each simulated seed, whether it was a
   * deep run.
   */
  private Map<Long, Boolean> kinds(double deepSeconds, double broadSeconds) {
    SwarmSchedule schedule = timedSearch();
    Map<Long, Boolean> kinds = new TreeMap<>();
    for (long seed = 0; !schedule.isOver(); seed++) {
      if (schedule.begin(seed, false).orElse(null) instanceof Turn turn) {
        kinds.put(seed, turn.isDeep());
        seconds += turn.isDeep() ? deepSeconds : broadSeconds;
        schedule.end(turn, true);
      }
    }
    return kinds;
  }

  @Test
  void the_speed_of_the_machine_does_not_affect_whether_a_seed_is_deep_or_broad() {
    for (Map<Long, Boolean> kinds : List.of(kinds(0.01, 0.5), kinds(1, 1))) {
      assertThat(kinds)
          .containsValues(true, false)
          .allSatisfy((seed, isDeep) -> assertThat(isDeep).isEqualTo(Mode.BOTH.isDeep(seed)));
    }
  }

  @Test
  void broad_runs_take_at_most_a_quarter_of_the_time() {
    assertThat(kinds(0.01, 2).values().stream().filter(isDeep -> !isDeep).count() * 2)
        .isBetween(10L, 15L);
  }

  @Test
  void after_a_failure_under_harsh_conditions_only_seeds_without_them_are_run() {
    SwarmSchedule schedule = timedSearch();
    schedule.end(schedule.begin(DEEP_SEED, true).orElseThrow(), true);
    schedule.failed(true);
    seconds = 5;
    assertThat(schedule.isOver()).isFalse();
    assertThat(schedule.begin(DEEP_SEED, true)).isEmpty();
    assertThat(schedule.begin(DEEP_SEED, false)).isPresent();
    schedule.failed(false);
    assertThat(schedule.isOver()).isTrue();
  }
}

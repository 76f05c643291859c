package glomers.counter.broken;

import static glomers.counter.Trials.CALM;
import static glomers.counter.Trials.RETRIED;
import static glomers.counter.Trials.STORM;

import glomers.core.message.CounterVerbs;
import glomers.core.testing.SilentWhileBusy;
import glomers.counter.Counters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The bench reports the right anomaly for each broken variant. */
final class DetectionTest {

  @Tag("seeded")
  @Test
  void a_retried_add_that_counts_twice_is_reported_as_an_overcount() {
    CALM.areValid(new RecountingProgram());
    RETRIED.allShow("overcount", new RecountingProgram());
    RETRIED.allShow("wrong-sum", new RecountingProgram());
    STORM.allShow("overcount", new RecountingProgram());
  }

  @Tag("seeded")
  @Test
  void a_counter_that_gossips_only_when_idle_serves_stale_reads() {
    var silent =
        new SilentWhileBusy<>(Counters.quiescent(), request -> request instanceof CounterVerbs.Add);
    CALM.areValid(silent);
    CALM.withBoundedStaleness().allShowOnly("stale-read", silent);
  }

  @Tag("integration")
  @Test
  void plain_reads_from_seq_kv_can_end_with_a_wrong_sum() {
    CALM.show("wrong-sum", StaleReadProgram.program());
  }
}

package glomers.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.core.message.KafkaVerbs.ListCommittedOffsets;
import glomers.core.message.KafkaVerbs.ListCommittedOffsetsOk;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the committed offsets of every step. */
final class CommittedOffsetsOfStepsTest {
  @ParameterizedTest
  @ValueSource(strings = {"list", "lin-kv", "owner", "clocks", "leader", "raft"})
  void a_committed_offset_only_grows_and_an_unknown_key_has_none(String step) {
    Scenario log = Scenario.of(Scenario.step(step), 1);
    log.commit("n0", "a", 2);
    log.commit("n0", "a", 5);
    log.commit("n0", "a", 3);
    log.commit("n0", "b", 1);

    var listed =
        log.cluster()
            .ask(
                "n0",
                new ListCommittedOffsets(List.of("a", "b", "c")),
                ListCommittedOffsetsOk.class);
    log.runUntil(listed::isDone, 1_000);

    assertThat(listed.reply().offsets()).isEqualTo(Map.of("a", 5L, "b", 1L));
  }
}

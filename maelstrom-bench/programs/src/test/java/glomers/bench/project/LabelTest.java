package glomers.bench.project;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which challenges a program's name refers to. */
final class LabelTest {

  @ParameterizedTest
  @CsvSource({
    "cmd/3c, 3c",
    "challenge-3c-fault-tolerant, 3c",
    "cmd/03c-fault-tolerant-broadcast, 3c",
    "ch3c, 3c",
    "3/c, 3c",
    "3-broadcast/part-b, 3b",
    "5C1-Kafka-Style-Log, 5c",
    "BroadcastD, 3d",
    "cmd/kafka_b, 5b",
    "transactions-ab, 6a 6b",
    "6bc-distributed, 6b 6c",
    "single-node-kafka, 5a",
    "multi-node-fault-tolerant-broadcast, 3c",
    "efficient-broadcast, 3d 3e",
    "efficient-broadcast-part-II, 3e",
    "efficient-broadcast-1, 3d",
    "txn-read-uncommitted, 6b",
    "txn-read-committed, 6c",
    "c5-log/v2-multi-node, 5b",
    "broadcast, 3",
    "c3-broadcast, 3",
    "3-batched, 3",
    "broadcast-2, 3",
    "1echo, 1",
    "unique_id_gen, 2",
    "4_growonlycounter, 4",
    "replicated-logs, 5",
  })
  void a_name_refers_to_a_topic_or_to_some_of_its_parts(String name, String expected) {
    Label label = Label.of(name, Set.of()).orElseThrow();
    assertThat(label.topic()).isEqualTo(Topic.of(expected));
    assertThat(String.join(" ", label.parts())).isEqualTo(expected.length() == 1 ? "" : expected);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"gossip-glomers", "solutions-2024", "node-v2", "logger", "xtask", "7-extra", "a"})
  void other_names_refer_to_no_challenge(String name) {
    assertThat(Label.of(name, Set.of())).isEmpty();
  }

  @Test
  void the_handled_message_types_take_precedence_over_a_number_in_the_name() {
    assertThat(Label.of("05-fault-tolerant", Set.of(Topic.BROADCAST)))
        .contains(new Label(Topic.BROADCAST, List.of("3c")));
  }
}

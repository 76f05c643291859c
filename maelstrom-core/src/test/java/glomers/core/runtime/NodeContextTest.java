package glomers.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.message.EchoVerbs;
import glomers.core.message.KeyValueVerbs;
import glomers.core.message.PeerMessage;
import glomers.core.node.Archive;
import glomers.core.node.Context;
import glomers.core.node.Journal;
import glomers.core.node.KeyValueStore;
import glomers.core.node.KeyValueStore.Outcome;
import glomers.core.node.NodeProgram;
import glomers.core.testing.NodeDriver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.IntNode;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.StringNode;

/** Tests that the context connects a node to its platform's network, clocks and disk. */
final class NodeContextTest {
  @JsonTypeName("note")
  record Note(String text) implements PeerMessage {}

  private static final Note NOTE = new Note("a");

  private Journal<Note> journal;

  private NodeDriver start(String... options) {
    return new NodeDriver(
        NodeProgram.of(
            EchoVerbs.Request.class,
            Note.class,
            (Context context) -> {
              journal = context.journal(Note.class, _ -> {});
              return _ -> {};
            }),
        "n0",
        2,
        options);
  }

  @Test
  void a_message_is_sent_once() {
    NodeDriver node = start();

    node.context().send("n1", NOTE);
    node.advance(Duration.ofMinutes(1));

    assertThat(node.takeSent()).containsExactly(NodeDriver.to("n1", NOTE));
  }

  @Test
  void the_clocks_are_those_of_the_platform() {
    NodeDriver node = start();
    long startNanos = node.context().nanoTime();

    node.advance(Duration.ofNanos(7));
    node.setWallClockMillis(9);

    assertThat(node.context().nanoTime()).isEqualTo(startNanos + 7);
    assertThat(node.context().wallClockMillis()).isEqualTo(9);
  }

  @Test
  void fingerprints_and_sizes_depend_on_the_content_of_a_body() {
    Context context = start().context();
    Note longer = new Note("a".repeat(101));

    assertThat(context.fingerprint(NOTE))
        .isEqualTo(context.fingerprint(new Note("a")))
        .isNotEqualTo(context.fingerprint(new Note("b")));
    assertThat(context.wireBytes(longer)).isEqualTo(context.wireBytes(NOTE) + 100);
    assertThat(context.heapBytes(longer)).isGreaterThan(context.heapBytes(NOTE));
  }

  @Test
  void the_journal_and_the_archive_survive_a_restart_with_a_data_folder() {
    NodeDriver node = start(Journal.OPTION, "data");
    Archive.Address address = node.context().archive(Note.class).append(NOTE);
    journal.replace(List.of(NOTE));
    node.disk().sync();

    node.restart();

    assertThat(node.replayed()).containsExactly(NOTE);
    assertThat(node.context().archive(Note.class).read(address)).isEqualTo(NOTE);
  }

  @Test
  void without_a_data_folder_the_archive_is_in_memory_and_the_journal_stores_nothing() {
    NodeDriver node = start();
    Archive.Address address = node.context().archive(Note.class).append(NOTE);
    assertThat(node.context().archive(Note.class).read(address)).isEqualTo(NOTE);

    journal.append(NOTE);
    node.disk().sync();
    node.restart();
    assertThat(node.replayed()).isEmpty();
  }

  @Test
  void a_node_with_a_data_folder_cannot_open_its_archive_before_its_journal() {
    NodeProgram<?, ?> archiveFirst =
        NodeProgram.of(
            EchoVerbs.Request.class,
            (Context context) -> {
              context.archive(Note.class);
              context.journal(Note.class, _ -> {});
              return _ -> {};
            });

    assertThatThrownBy(() -> new NodeDriver(archiveFirst, "n0", 1, Journal.OPTION, "data"))
        .hasMessageContaining("Call context.journal before context.archive");
    assertThatNoException().isThrownBy(() -> new NodeDriver(archiveFirst, "n0", 1));
  }

  @Test
  void a_retried_call_to_a_service_appears_in_the_driver_as_its_record() {
    NodeDriver node = start();
    var store = new KeyValueStore<>(node.context(), KeyValueStore.SEQUENTIAL, Long.class);
    var read = NodeDriver.to("seq-kv", new KeyValueVerbs.Read(StringNode.valueOf("sum")));
    List<Outcome<Optional<Long>>> outcomes = new ArrayList<>();

    store.read("sum", outcomes::add);
    assertThat(node.takeSent(KeyValueVerbs.Read.class)).containsExactly(read);

    node.receiveReply(read, new KeyValueVerbs.ReadOk(LongNode.valueOf(7)));
    assertThat(outcomes).containsExactly(new Outcome.Known<>(Optional.of(7L)));
  }

  @Test
  void a_small_long_node_arrives_as_an_int_node() {
    NodeDriver node = start();
    JsonNode sent = LongNode.valueOf(7);

    node.context().send("n1", new EchoVerbs.Echo(sent));

    assertThat(node.takeSentTo("n1", EchoVerbs.Echo.class).getFirst().echo())
        .isEqualTo(IntNode.valueOf(7))
        .isNotEqualTo(sent);
  }

  @Test
  void an_invariant_is_logged_for_the_bench_to_check() {
    NodeDriver node = start();

    node.context().invariant("leader", "n1");

    assertThat(node.logLines()).containsExactly("@invariant leader = n1");
  }
}

package glomers.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.core.message.KafkaVerbs.Request;
import glomers.core.message.KafkaVerbs.Send;
import glomers.core.message.KafkaVerbs.SendOk;
import glomers.core.message.PeerMessage;
import glomers.core.node.Context;
import glomers.core.node.Journal;
import glomers.core.node.NodeProgram;
import glomers.core.node.Options;
import glomers.core.testing.ForwardingContext;
import glomers.kafka.raft.RaftMessage;
import glomers.kafka.raft.server.InstrumentedRaftNode;
import glomers.kafka.raft.server.RaftServer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.StringNode;

/** Checks when a node replaces its journal with a checkpoint, and what the checkpoint keeps. */
class CheckpointTest {

  private boolean isCompactionDue;
  private int checkpoints;

  @Test
  void a_checkpoint_keeps_the_admission_of_a_peer_without_a_disk() {
    isCompactionDue = true;
    Scenario log = cluster(3);
    assertThat(checkpoints).isPositive();
    log.cluster().isolate("n2");
    log.commit("n0", "k", 1); // n2 lacks this entry, so only n0 can win
    log.cluster().crash("n0");
    log.cluster().crash("n1");
    log.cluster().heal();
    log.cluster().restart("n0");
    var send = log.send("n0", "k", 7);
    log.run(3_000);
    assertThat(send.isOk()).isTrue();
  }

  @Tag("integration")
  @Test
  void a_node_takes_a_checkpoint_before_the_journal_outgrows_the_memory_for_its_replay() {
    Scenario log = cluster(1);
    Send send = new Send("k", StringNode.valueOf("x".repeat(1_000_000)));
    for (int i = 0; i < 20; i++) {
      log.cluster().ask("n0", send, SendOk.class);
      log.run(200);
    }
    assertThat(checkpoints).isEqualTo(1);
  }

  /** Starts nodes of which all but n2 have a disk. */
  private Scenario cluster(int nodes) {
    var program = NodeProgram.of(Request.class, RaftMessage.class, this::createNode);
    return Scenario.of(program, nodes, 1, "--data", "simulated");
  }

  private InstrumentedRaftNode createNode(Context context, Options options) {
    return context.self().equals("n2")
        ? RaftServer.create(context, Options.parse(List.of()))
        : RaftServer.create(new ControlledCompaction(context), options);
  }

  /** Lets the test decide whether the journal has grown enough to be compacted. */
  private final class ControlledCompaction extends ForwardingContext {
    ControlledCompaction(Context real) {
      super(real);
    }

    @Override
    public <R extends PeerMessage> Journal<R> journal(Class<R> type, Consumer<R> stored) {
      Journal<R> real = super.journal(type, stored);
      return new Journal<>() {
        @Override
        public void append(R record) {
          real.append(record);
        }

        @Override
        public void replace(Collection<R> snapshot) {
          checkpoints++;
          real.replace(snapshot);
        }

        @Override
        public void compactIfNeeded(Supplier<? extends Iterable<? extends R>> snapshot) {
          if (isCompactionDue) {
            List<R> records = new ArrayList<>();
            snapshot.get().forEach(records::add);
            replace(records);
          }
        }
      };
    }
  }
}

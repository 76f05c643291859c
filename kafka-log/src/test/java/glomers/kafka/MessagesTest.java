package glomers.kafka;

import glomers.core.runtime.CodecAgreement;
import glomers.core.runtime.Nodes;
import glomers.kafka.raft.JournalRecord;
import glomers.kafka.raft.RaftMessage;
import glomers.kafka.segments.Block;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class MessagesTest {

  @Tag("thorough")
  @Test
  void the_generated_codecs_agree_with_jackson() {
    CodecAgreement.check(
        ClocksNode.Update.class,
        ClocksNode.UpdateOk.class,
        OwnerNode.Forward.class,
        LeaderNode.Protocol.class,
        LeaderNode.ForwardOk.class,
        LeaderNode.ReplicateOk.class,
        RaftMessage.class,
        JournalRecord.class,
        Block.class);
  }

  @Test
  void the_warm_up_script_contains_only_valid_messages() throws Exception {
    CodecAgreement.checkWarmUpScript(Nodes.programOf(KafkaProgram::main));
  }
}

package glomers.txn;

import glomers.core.runtime.CodecAgreement;
import glomers.core.runtime.Nodes;
import glomers.core.testing.PipedLesson;
import glomers.txn.deltas.DeltaMessage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class MessagesTest {

  @Tag("integration")
  @Test
  void generated_codecs_agree_with_jackson() {
    CodecAgreement.check(
        DeltaMessage.class,
        DeltaMessage.PullReply.class,
        DeltaMessage.Page.class,
        LastWriterNode.Written.class,
        OptimisticNode.Committed.class,
        OptimisticNode.CommittedOk.class,
        ReadCommittedNode.Committed.class,
        ReadCommittedNode.CommittedOk.class,
        ReadUncommittedNode.WrittenOk.class,
        WholeStateNode.State.class);
  }

  @Test
  void the_warm_up_script_contains_valid_messages() throws Exception {
    CodecAgreement.checkWarmUpScript(Nodes.programOf(TxnProgram::main));
  }

  @Test
  void the_requests_of_the_lesson_get_its_replies_when_they_are_piped() throws Exception {
    PipedLesson.assertReplies(Nodes.programOf(TxnProgram::main));
  }
}

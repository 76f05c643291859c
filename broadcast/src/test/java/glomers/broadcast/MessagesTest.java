package glomers.broadcast;

import glomers.broadcast.hub.HubMessage;
import glomers.broadcast.messages.Gossip;
import glomers.core.runtime.CodecAgreement;
import glomers.core.runtime.Nodes;
import glomers.core.testing.PipedLesson;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class MessagesTest {

  @Tag("integration")
  @Test
  void generated_codecs_agree_with_jackson() {
    CodecAgreement.check(
        FloodNode.Forward.class,
        RetryNode.Forward.class,
        RetryNode.ForwardOk.class,
        BatchNode.Batch.class,
        BatchNode.BatchOk.class,
        Gossip.class,
        HubMessage.class,
        HubMessage.Values.class);
  }

  @Test
  void the_warm_up_script_contains_valid_messages() throws Exception {
    CodecAgreement.checkWarmUpScript(Nodes.programOf(BroadcastProgram::main));
  }

  @Test
  void the_requests_of_the_lesson_get_its_replies_when_they_are_piped() throws Exception {
    PipedLesson.assertReplies(Nodes.programOf(BroadcastProgram::main));
  }
}

package glomers.counter;

import glomers.core.runtime.CodecAgreement;
import glomers.core.runtime.Nodes;
import glomers.core.testing.PipedLesson;
import glomers.counter.quiescent.QuiescentNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class MessagesTest {

  @Tag("integration")
  @Test
  void generated_codecs_agree_with_jackson() {
    CodecAgreement.check(
        QuiescentNode.Gossip.class,
        GCounterNode.State.class,
        SumNode.Sum.class,
        TurnsNode.State.class);
  }

  @Test
  void the_warm_up_script_contains_valid_messages() throws Exception {
    CodecAgreement.checkWarmUpScript(Nodes.programOf(CounterProgram::main));
  }

  @Test
  void the_requests_of_the_lesson_get_its_replies_when_they_are_piped() throws Exception {
    PipedLesson.assertReplies(Nodes.programOf(CounterProgram::main));
  }
}

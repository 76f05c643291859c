package glomers.bench.explain;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.fixture.Scenes;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.recording.RunRecord;
import glomers.bench.verdict.Event;
import glomers.bench.verdict.Explanation;
import glomers.bench.verdict.Explanation.Topic;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a hint needs the messages that it speaks of. */
final class AdviceTest {

  @ParameterizedTest
  @CsvSource({
    "LOOP, n1, DELIVERED, true",
    "LOOP, lin-kv, DELIVERED, false",
    "REPETITION, n1, DELIVERED, true",
    "REPETITION, n1, CUT, false",
    "REPETITION, seq-kv, DELIVERED, false",
    "PROTOCOL, c1, DELIVERED, true",
    "PROTOCOL, n1, DELIVERED, false"
  })
  void a_hint_depends_on_the_receiver_and_the_fate_of_its_message(
      Topic topic, String dest, Fate fate, boolean hasHint) {
    RunRecord run =
        new Scenes().sent(1, 2, "n0", dest, fate, "{\"type\":\"cas\",\"msg_id\":1}").run();
    var explanation =
        new Explanation(topic, "", List.of(new Event.Sent(run.messages().getFirst(), "")));

    assertThat(
            Advice.of(new FailureQueries(new RecordQueries(run), List.of()), List.of(explanation))
                .isPresent())
        .isEqualTo(hasHint);
  }
}

package glomers.bench.seed;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.fixture.Fixtures;
import glomers.bench.history.Operation;
import glomers.bench.network.MessageJournal;
import glomers.bench.network.Packet;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.TestOptions;
import glomers.bench.recording.RunRecord;
import glomers.bench.run.RunObserver;
import glomers.bench.run.RunSpec;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.StringNode;

/** Tests that comparing two runs detects any difference, and reports the first one. */
final class DifferenceTest {

  private static final TestOptions OPTIONS =
      TestOptions.defaults("unique-ids", 1)
          .with("--concurrency 1 --time-limit 2 --rate 5 --recovery 0");

  private static final RunRecord RESULT =
      new RunSpec(OPTIONS, ProgramSource.of(Fixtures.goodUniqueIds()), List.of())
          .run(RunObserver.NONE);

  private static Packet packet(long id, String src, String dest, String json) {
    return new Packet(id, src, dest, json.getBytes(StandardCharsets.UTF_8));
  }

  private static final Packet FIRST = packet(0, "n0", "n1", "{\"a\":1}");

  private static MessageJournal trace(int maxEvents, Consumer<MessageJournal> events) {
    var trace = new MessageJournal(maxEvents);
    events.accept(trace);
    return trace;
  }

  private static Optional<Difference> between(
      Consumer<MessageJournal> first, Consumer<MessageJournal> second) {
    return Difference.between(RESULT, trace(100, first), RESULT, trace(100, second));
  }

  private static long at(long nanos) {
    return RESULT.timing().beganNanos() + nanos;
  }

  @Test
  void identical_runs_have_no_difference() {
    Consumer<MessageJournal> events =
        trace -> {
          trace.saw(FIRST, Fate.PENDING, at(0));
          trace.saw(FIRST, Fate.DELIVERED, at(5_000));
        };
    assertThat(between(events, events)).isEmpty();
  }

  @Test
  void a_different_body_receiver_time_or_fate_is_detected() {
    Consumer<MessageJournal> first = trace -> trace.saw(FIRST, Fate.PENDING, at(5_000));
    String expected = "n0 sent n1 {\"a\":1} at 0.000005000 s";
    assertThat(
            between(
                first,
                trace -> trace.saw(packet(0, "n0", "n1", "{\"a\":2}"), Fate.PENDING, at(5_000))))
        .contains(new Difference(expected, "n0 sent n1 {\"a\":2} at 0.000005000 s"));
    assertThat(
            between(
                first,
                trace -> trace.saw(packet(0, "n0", "n2", "{\"a\":1}"), Fate.PENDING, at(5_000))))
        .contains(new Difference(expected, "n0 sent n2 {\"a\":1} at 0.000005000 s"));
    assertThat(between(first, trace -> trace.saw(FIRST, Fate.PENDING, at(5_001))))
        .contains(new Difference(expected, "n0 sent n1 {\"a\":1} at 0.000005001 s"));
    assertThat(between(trace -> meets(trace, Fate.DELIVERED), trace -> meets(trace, Fate.LOST)))
        .contains(
            new Difference(
                "n1 received {\"a\":1} at 1.000000000 s", "{\"a\":1} was lost at 1.000000000 s"));
  }

  private static void meets(MessageJournal trace, Fate fate) {
    trace.saw(FIRST, Fate.PENDING, at(0));
    trace.saw(FIRST, fate, at(1_000_000_000));
  }

  @Test
  void a_missing_final_event_is_detected() {
    assertThat(
            between(
                trace -> trace.saw(FIRST, Fate.PENDING, at(0)), trace -> meets(trace, Fate.GONE)))
        .contains(
            new Difference(
                "nothing more happened",
                "{\"a\":1} arrived after n1 had stopped at 1.000000000 s"));
  }

  @Test
  void a_long_message_is_abbreviated_around_the_first_difference() {
    String common = "x".repeat(1_000);
    Difference difference =
        between(
                trace ->
                    trace.saw(packet(0, "n0", "n1", common + "one" + common), Fate.PENDING, at(0)),
                trace ->
                    trace.saw(packet(0, "n0", "n1", common + "two" + common), Fate.PENDING, at(0)))
            .orElseThrow();
    assertThat(difference.first()).contains("…x", "xonex", "x…").hasSizeLessThan(220);
    assertThat(difference.second()).contains("…x", "xtwox", "x…").hasSizeLessThan(220);
  }

  @Test
  void a_difference_beyond_the_journal_capacity_is_detected_without_details() {
    MessageJournal first = trace(2, trace -> send(trace, 5, "{}"));
    MessageJournal second = trace(2, trace -> send(trace, 4, "{}"));
    second.saw(packet(4, "n0", "n1", "[]"), Fate.PENDING, at(4));
    assertThat(first.omittedCount()).isPositive();
    assertThat(Difference.between(RESULT, first, RESULT, first)).isEmpty();
    assertThat(Difference.between(RESULT, first, RESULT, second))
        .contains(
            new Difference(
                "an unrecorded event after 2 identical message events", "a different event"));
  }

  private static void send(MessageJournal trace, int count, String json) {
    for (int i = 0; i < count; i++) {
      trace.saw(packet(i, "n0", "n1", json), Fate.PENDING, at(i));
    }
  }

  @Test
  void a_different_operation_is_detected_even_if_all_messages_match() {
    List<Operation> changed = new ArrayList<>(RESULT.history());
    Operation last = changed.removeLast();
    changed.add(
        new Operation(
            last.index(),
            last.process(),
            last.node(),
            last.function(),
            last.input(),
            last.invokedNanos(),
            last.outcome(),
            last.completedNanos(),
            StringNode.valueOf("another"),
            last.error(),
            last.isFinal()));
    RunRecord second =
        RESULT.withEvents(changed, RESULT.faults(), RESULT.messages(), List.of(), RESULT.plan());
    MessageJournal none = trace(1, trace -> {});
    assertThat(Difference.between(RESULT, none, second, none).orElseThrow().second())
        .contains("\"output\":\"another\"");
  }
}

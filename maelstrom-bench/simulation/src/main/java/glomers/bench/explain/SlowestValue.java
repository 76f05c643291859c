package glomers.bench.explain;

import static glomers.bench.text.PlainText.format;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.AnomalyType;
import glomers.bench.checker.SetChecker;
import glomers.bench.checker.Subject;
import glomers.bench.history.Operation;
import glomers.bench.json.JsonSummary;
import glomers.bench.node.origin.BlockedThread;
import glomers.bench.recording.RunRecord;
import glomers.bench.run.OriginReplay;
import glomers.bench.run.RunSpec;
import glomers.bench.text.Seconds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Follows the broadcast value that took longest to spread, in a run that exceeds a latency limit.
 *
 * <p>If a handler was blocked on the way, its line is quoted.
 */
public final class SlowestValue {

  private static final long MIN_NOTED_WAIT_NANOS = 10_000_000;

  private SlowestValue() {}

  /** Returns the value's path to the last node that lacked it, and the line at which it waited. */
  public static List<String> lines(RunRecord record, RunSpec spec) {
    return SetChecker.stableValues(record.checkedHistory()).stream()
        .filter(one -> one.latencyNanos() > 0)
        .max(Comparator.comparingLong(SetChecker.StableValue::latencyNanos))
        .map(slowest -> lines(slowest, record, spec))
        .orElse(List.of());
  }

  private static List<String> lines(
      SetChecker.StableValue slowest, RunRecord record, RunSpec spec) {
    Anomaly slow =
        new Anomaly(AnomalyType.ours("slow"), "", List.of())
            .about(Subject.ofValue(slowest.value()));
    Subjects value = Subjects.of(slow);
    Operation write =
        record.history().stream().filter(value::isWrittenBy).findFirst().orElseThrow();
    List<Operation> lacking =
        record.checkedHistory().stream().filter(value::isMissingFrom).toList();
    Operation read = lacking.getLast();
    long endNanos = read.completedNanos() + slowest.latencyNanos();
    var run = new RecordQueries(OriginReplay.until(spec, endNanos).orElse(record));
    // If a node lacks the value after handling a message, that message only had the same number.
    Map<String, Long> lackedNanos = new HashMap<>();
    lacking.forEach(one -> lackedNanos.put(one.node(), one.invokedNanos() - MIN_NOTED_WAIT_NANOS));
    Predicate<Message> mayCarry =
        one -> one.arrivedNanos() + handlingNanos(one) >= lackedNanos.getOrDefault(one.dest(), 0L);
    List<Message> path = new ValuePath(run, value, write, mayCarry).deliveriesTo(read.node());
    List<Message> hops =
        Stream.concat(run.requestOf(write).stream(), path.reversed().stream()).toList();

    var builder = new TraceBuilder(run, slow);
    builder.add(write, Trace.Relevance.REQUIRED);
    builder.add(read, Trace.Relevance.REQUIRED);
    Map<Message, Long> waits = new LinkedHashMap<>();
    for (int index = 1; index < hops.size(); index++) {
      Message hop = hops.get(index);
      long nanos = hop.sentNanos() - hops.get(index - 1).arrivedNanos();
      waits.put(hop, nanos);
      builder.name(
          hop.event(
              nanos < MIN_NOTED_WAIT_NANOS
                  ? ""
                  : format("after %,d ms at %s", nanos / 1_000_000, hop.sender())));
    }

    List<String> lines = new ArrayList<>();
    lines.add(
        format(
            "  - The slowest value was %s: %s still lacked it %,d ms after it was first acknowledged or read.",
            JsonSummary.brief(slowest.value()), read.node(), slowest.latencyNanos() / 1_000_000));
    new Trace("", builder.lines(), List.of()).text().forEach(line -> lines.add("    " + line));
    lines.addAll(blockedHandler(hops, spec));
    waits.keySet().stream()
        .max(Comparator.comparing(waits::get))
        .filter(hop -> run.senderOf(hop).isPresent())
        .ifPresent(hop -> lines.addAll(Snippets.ofSender(run, hop).briefLines()));
    return lines;
  }

  /**
   * Stops a replay during the slowest handler of the value, and describes what its node waits for.
   */
  private static List<String> blockedHandler(List<Message> hops, RunSpec spec) {
    List<String> lines = new ArrayList<>();
    hops.stream()
        .max(Comparator.comparingLong(SlowestValue::handlingNanos))
        .filter(hop -> handlingNanos(hop) >= MIN_NOTED_WAIT_NANOS)
        .ifPresent(hop -> {
          long nanos = hop.arrivedNanos() + handlingNanos(hop) / 2;
          String when =
              format(
                  "%s took %,d ms to reply to %s. At %s",
                  hop.dest(), handlingNanos(hop) / 1_000_000, hop.sender(), Seconds.of(nanos));
          OriginReplay.until(spec, nanos)
              .ifPresent(stopped -> lines.addAll(describeThreads(stopped, hop, when)));
        });
    return lines;
  }

  private static List<String> describeThreads(RunRecord stopped, Message hop, String when) {
    Predicate<BlockedThread> isHandler =
        one ->
            one.origin().input().equals(OptionalLong.of(hop.traced().id()))
                && !one.location().isEmpty();
    List<BlockedThread> threads =
        stopped.finalState().blockedThreads().getOrDefault(hop.dest(), List.of()).stream()
            .filter(isHandler.or(one -> !one.reason().isNormalWhenIdle()))
            .toList();
    return Stream.concat(
            BlockedThread.describe(threads, when).stream().map("  - "::concat),
            threads.stream()
                .filter(isHandler)
                .limit(1)
                .flatMap(one -> Snippets.ofWaiter(one, stopped.origins()).briefLines().stream()))
        .toList();
  }

  private static long handlingNanos(Message request) {
    return request.reply().map(reply -> reply.sentNanos() - request.arrivedNanos()).orElse(0L);
  }
}

package glomers.bench.run;

import glomers.bench.engine.EventLoop;
import glomers.bench.json.JsonSummary;
import glomers.bench.network.MessageJournal;
import glomers.bench.network.Packet;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.node.Guest;
import glomers.bench.node.origin.BlockedThread;
import glomers.bench.node.origin.OriginLog;
import glomers.bench.recording.Origins;
import glomers.bench.recording.RunRecord;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;

/**
 * Replays a failed run to record the origins of its messages. Recording slows the nodes down, so no
 * other run does it. The origins count only if the replay has the same messages at the same times.
 *
 * <p>A check or a single test also replays the valid run whose hung request it shows. A loop that
 * only waits for more input does not count as a waiting handler. The record depends on the program:
 *
 * <ul>
 *   <li>Go sources, Python, JavaScript and TypeScript: the sender's line, the handled message or
 *       timer, and the waiting handlers, for up to 50,000 messages. The handled message is unknown
 *       in a worker pool, or without the standard JSON parser. The sender's line is unknown if
 *       handlers pass their messages to a separate writer.
 *   <li>Java on {@code maelstrom-core}: the line and the handled message. If a request gets no
 *       reply, also the exception that one of its futures has caught.
 *   <li>Any other JVM, traced or as processes: where threads wait, from the JVM's thread dump. The
 *       dump leaves out virtual threads, and the output says so if the program uses them.
 *   <li>Traced executables with debug information: where threads wait or were preempted.
 * </ul>
 */
public final class OriginReplay implements RunObserver {

  /** The replay of a longer run ends early, so that it delays the report by seconds at most. */
  private static final int MAX_MESSAGES = 50_000;

  /** A message storm repeats itself, so its beginning is enough. */
  private static final int MAX_RUNAWAY_MESSAGES = 10_000;

  /** A chain of this many messages indicates a loop. */
  private static final int LOOP_CHAIN = 50;

  /** This many of a storm's messages contain several laps of its loop. */
  private static final int MAX_LOOP_MESSAGES = 300;

  private static final int STORM_SAMPLE = 500;

  private final int maxMessages;
  private final Optional<String> stormType;
  private OriginLog origins;
  private EventLoop loop;
  private int loopMessages;

  /**
   * When the replay ends, measured from the start of the clients; empty if it has no such limit.
   */
  private OptionalLong endNanos = OptionalLong.empty();

  /** The number of messages after which the replay ended early; empty if it is complete. */
  private OptionalLong stoppedAfter = OptionalLong.empty();

  private OriginReplay(int maxMessages, Optional<String> stormType) {
    this.stormType = stormType;
    this.maxMessages = maxMessages;
  }

  /**
   * Returns a record with its origins and its blocked threads, if the program's runtime records
   * them.
   *
   * @param spec the inputs that produced the record
   */
  public static RunRecord addOrigins(RunRecord record, RunSpec spec) {
    if (!spec.program().recordsOrigins()
        || record.messages().isEmpty()
        || record.endsInHang()
        || !record.origins().equals(Origins.NONE)) {
      return record;
    }
    var observer =
        new OriginReplay(
            record.isRunaway() ? MAX_RUNAWAY_MESSAGES : MAX_MESSAGES, stormType(record));
    try {
      RunRecord replay = spec.run(observer, new MessageJournal());
      return observer.matches(record, replay)
          ? record.withOrigins(
              replay.origins(),
              observer.stoppedAfter.isPresent()
                  ? record.finalState().blockedThreads()
                  : withoutIdleLoops(replay, spec))
          : record;
    } catch (Guest.Unsupported | CancellationException e) {
      return record; // the failure can be explained without origins
    }
  }

  /**
   * Returns the blocked threads of a replay, except those that are back where they waited before
   * the first request. Such a thread is an input loop or a worker that has nothing to do.
   */
  private static Map<String, List<BlockedThread>> withoutIdleLoops(RunRecord replay, RunSpec spec) {
    Map<String, List<BlockedThread>> blocked =
        new LinkedHashMap<>(replay.finalState().blockedThreads());
    if (replay.haveClientsBegun()
        && blocked.values().stream()
            .flatMap(List::stream)
            .anyMatch(one -> one.reason().isNormalWhenIdle())) {
      until(spec, 0)
          .map(run -> run.finalState().blockedThreads())
          .orElse(Map.of())
          .forEach((node, idle) ->
              blocked.computeIfPresent(
                  node,
                  (_, threads) ->
                      threads.stream()
                          .filter(one -> idle.stream().noneMatch(one::hasReturnedTo))
                          .toList()));
    }
    return blocked;
  }

  /**
   * Simulates a test up to a time after the start of its clients. The record has the origins that
   * the runtime knows, and the threads that were blocked at that time.
   */
  public static Optional<RunRecord> until(RunSpec spec, long nanos) {
    var observer = new OriginReplay(Integer.MAX_VALUE, Optional.empty());
    observer.endNanos = OptionalLong.of(nanos);
    return spec.isSimulated() ? observer.run(spec) : Optional.empty();
  }

  /** Runs only the beginning of a test, with origins; empty if its runtime records none. */
  public static Optional<RunRecord> ofBeginning(RunSpec spec) {
    return spec.program().recordsOrigins()
        ? new OriginReplay(MAX_RUNAWAY_MESSAGES, Optional.empty()).run(spec)
        : Optional.empty();
  }

  private Optional<RunRecord> run(RunSpec spec) {
    try {
      return Optional.of(spec.run(this, new MessageJournal()));
    } catch (Guest.Unsupported | CancellationException e) {
      return Optional.empty();
    }
  }

  /** Returns the most frequent type among the last messages of a run that ended in a storm. */
  private static Optional<String> stormType(RunRecord record) {
    if (!record
        .failure()
        .flatMap(RunRecord.Failure::runaway)
        .equals(Optional.of(RunRecord.Runaway.STORM))) {
      return Optional.empty();
    }
    Map<String, Integer> counts = new TreeMap<>();
    record.messages().reversed().stream()
        .limit(STORM_SAMPLE)
        .forEach(one ->
            counts.merge(JsonSummary.body(one.json()).path("type").asString(""), 1, Integer::sum));
    return counts.keySet().stream().max(Comparator.comparing(counts::get));
  }

  /** Requires the storm's own type, because a harmless exchange can form a long chain too. */
  private boolean isInStormLoop(Packet packet) {
    return stormType.filter(type -> type.equals(packet.type())).isPresent()
        && origins.endsChain(packet.id(), LOOP_CHAIN);
  }

  private boolean matches(RunRecord record, RunRecord replay) {
    return stoppedAfter.isPresent()
        ? firstSends(record).equals(firstSends(replay))
        : record.messages().equals(replay.messages());
  }

  /**
   * Lists what was sent and when. The fates differ for the messages that an early end leaves in
   * flight.
   */
  private List<String> firstSends(RunRecord record) {
    return record.messages().stream()
        .filter(one -> !one.isCopy())
        .limit(stoppedAfter.getAsLong())
        .map(one -> (record.timing().beganNanos() + one.sentNanos()) + " " + one.json().hashCode())
        .toList();
  }

  @Override
  public void starts(ActiveRun run) {
    loop = run.loop();
    origins = run.recordOrigins();
  }

  @Override
  public void began(long loopNanos) {
    endNanos.ifPresent(nanos -> loop.after(nanos, loop::stop));
  }

  @Override
  public void saw(Packet packet, Fate fate, long nowNanos) {
    loopMessages += isInStormLoop(packet) ? 1 : 0;
    if (packet.id() >= maxMessages || loopMessages >= MAX_LOOP_MESSAGES) {
      stoppedAfter = OptionalLong.of(stoppedAfter.orElse(packet.id()));
      loop.stop();
    }
  }
}

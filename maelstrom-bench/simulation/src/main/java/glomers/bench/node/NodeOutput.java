package glomers.bench.node;

import static glomers.bench.node.log.OutputLines.MAX_LINE_BYTES;
import static glomers.bench.text.PlainText.format;

import glomers.bench.engine.EventLoop;
import glomers.bench.network.Network;
import glomers.bench.network.NetworkStatistics.ProtocolError;
import glomers.bench.node.log.DataRace;
import glomers.bench.node.log.ExceptionFinder;
import glomers.bench.node.log.Invariants;
import glomers.bench.node.log.LogRecorder;
import glomers.bench.node.log.LogSink;
import glomers.bench.node.log.LoggedExceptions;
import glomers.bench.node.log.OutputLines;
import glomers.bench.node.log.RaceFinder;
import glomers.bench.node.origin.Origin;
import glomers.bench.node.origin.OriginLog;
import glomers.bench.text.Seconds;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Routes the output of a node in any runtime. Messages on STDOUT go to the network, and any other
 * line there is a protocol violation. STDERR goes to the log. Except for logging, use this class
 * only on the event loop's thread.
 */
public final class NodeOutput {

  /** How long a complete message may lack its newline, which some libraries write separately. */
  public static final long NEWLINE_GRACE_NANOS = 3_000_000_000L;

  private static final int MAX_SHOWN_CHARS = 500;

  private final String name;
  public final EventLoop loop;
  private final Network network;
  private final LogSink log;
  private final ExceptionFinder exceptions = new ExceptionFinder();
  private final RaceFinder races = new RaceFinder();
  private final LogRecorder logRecorder;
  private final FailureListener listener;
  private Invariants invariants = new Invariants();
  private long originNanos;
  private Optional<String> refusedCall = Optional.empty();
  private Optional<OriginLog> origins = Optional.empty();
  private volatile long firstExceptionNanos = Long.MAX_VALUE;

  /** Receives a node's fatal failure. */
  @FunctionalInterface
  public interface FailureListener {

    /**
     * Reports a failure that aborts the run.
     *
     * @param isCrash true if the node died or did not start, false if it violated the protocol
     * @param sentence what happened, with the node's name and its last lines of output
     */
    void failed(boolean isCrash, String sentence);
  }

  public NodeOutput(
      String name, EventLoop loop, Network network, LogSink log, FailureListener listener) {
    this.name = name;
    this.loop = loop;
    this.network = network;
    this.log = log;
    this.logRecorder = new LogRecorder(name);
    this.listener = listener;
  }

  /** Measures the times in reports from now on, so that they match the times in the history. */
  public void clientsStart() {
    originNanos = loop.nowNanos();
  }

  /**
   * Formats the time since the clients started. During setup, formats the time since the nodes
   * started.
   */
  String now() {
    return timeOf(loop.nowNanos());
  }

  /** Formats a reading of the loop's clock as a time of the run. */
  String timeOf(long loopNanos) {
    return Seconds.of(loopNanos - originNanos);
  }

  /**
   * Sends this node's invariant reports to the cluster's shared checker. Call it before the node
   * starts.
   */
  public void share(Invariants ofCluster) {
    invariants = ofCluster;
  }

  /** Sets the path of the node's executable, script or project. Call it before the node starts. */
  public void setProgram(Path path) {
    exceptions.setProgram(path.toAbsolutePath().normalize().toString());
  }

  /** Makes the node record the origins of its messages. Call it before the node starts. */
  public void recordOrigins(OriginLog ofCluster) {
    origins = Optional.of(ofCluster);
  }

  /** Returns the log of origins; empty unless this run records them. */
  public Optional<OriginLog> origins() {
    return origins;
  }

  public LogRecorder logRecorder() {
    return logRecorder;
  }

  /** Returns the data races that the node's STDERR reports. */
  public List<DataRace> races() {
    return races.races();
  }

  public String name() {
    return name;
  }

  /**
   * Records a line of STDERR. Thread-safe if the log is.
   *
   * @param logged the line as it should appear in the log
   */
  public void log(String line, String logged) {
    Optional<Origin.Frame> earlier = exceptions.firstFrame();
    for (String part : line.split("\n")) { // a Java node logs a whole stack trace at once
      exceptions.look(part);
    }
    if (firstExceptionNanos == Long.MAX_VALUE && exceptions.count() > 0) {
      firstExceptionNanos = loop.nowNanos();
    }
    if (origins.isPresent() && exceptions.firstFrame().orElse(null) instanceof Origin.Frame frame) {
      origins.get().crash(name, frame);
      origins.get().moveCrash(name, earlier.orElse(frame), frame);
    }
    races.look(line);
    invariants.read(name, loop.nowNanos(), line);
    logRecorder.add(loop.nowNanos(), line);
    log.line(logged);
  }

  /** Returns the first exception in the node's STDERR, with its location. */
  public Optional<String> exception() {
    return exceptions.first();
  }

  /** Records that the simulator has failed a call which it does not support. The node runs on. */
  public void refusedCall(String reason) {
    refusedCall = refusedCall.or(() -> Optional.of(reason));
  }

  public Optional<String> firstRefusedCall() {
    return refusedCall;
  }

  public Optional<LoggedExceptions> loggedExceptions() {
    return exception()
        .map(first -> new LoggedExceptions(exceptions.count(), name, first, firstExceptionNanos));
  }

  void close() {
    log.close();
  }

  /** Describes how the node has just ended, including its first exception. */
  public String ending(String how) {
    return name + " " + how + " at " + now() + exception().map(": "::concat).orElse("") + ".";
  }

  /** Reports that the node has written a file within its own folder. */
  void wrote(String path, String fileName) {
    network.statistics().countFile(name, path, fileName);
  }

  /** Reports that the node has died or did not start. */
  public void crashed(String sentence) {
    listener.failed(true, sentence);
  }

  /** Sends a message that has already been validated. */
  void send(String src, String dest, byte[] json, Origin origin) {
    if (!network.knows(dest)) {
      recordOrigin(OriginLog.REJECTED_LINE, () -> origin);
      misbehaved("sent a message to '" + dest + "', but there is no such node", json, () -> "");
    } else if (json.length > MAX_LINE_BYTES) {
      String what =
          format(
              "sent %s a message of %,d bytes, but the limit is %,d",
              dest, json.length, MAX_LINE_BYTES);
      misbehaved(what, json, () -> "");
    } else {
      recordOrigin(network.nextMessageId(), () -> origin);
      network.send(src, dest, json);
    }
  }

  /**
   * Handles a line of STDOUT.
   *
   * @param line the line without its newline
   * @param lastOutput supplies the node's recent output for an error message
   */
  public void take(byte[] line, Supplier<String> lastOutput) {
    take(line, _ -> Origin.UNKNOWN, lastOutput);
  }

  /** Handles a line of STDOUT, given a function from the message's receiver to its origin. */
  public void take(byte[] line, Function<String, Origin> origin, Supplier<String> lastOutput) {
    Envelope envelope;
    try {
      envelope = Envelope.read(line);
    } catch (Envelope.LimitExceeded e) {
      listener.failed(false, quote(e.getMessage(), line) + lastOutput.get());
      return;
    } catch (IllegalArgumentException e) {
      recordOrigin(OriginLog.REJECTED_LINE, () -> origin.apply(""));
      misbehaved(e.getMessage(), line, lastOutput);
      return;
    }
    // As in Maelstrom, a node may forward a request under the client's name.
    boolean isSenderKnown = network.knows(envelope.src());
    if (!isSenderKnown || !network.knows(envelope.dest())) {
      recordOrigin(OriginLog.REJECTED_LINE, () -> origin.apply(""));
      String stranger = isSenderKnown ? "to '" + envelope.dest() : "as '" + envelope.src();
      misbehaved("sent a message " + stranger + "', but there is no such node", line, lastOutput);
      return;
    }
    if (!envelope.rest().isEmpty()) {
      String rest = OutputLines.shown(envelope.rest(), MAX_SHOWN_CHARS);
      network.statistics().countError(ProtocolError.Kind.UNREAD, name, rest);
    }
    recordOrigin(network.nextMessageId(), () -> origin.apply(envelope.dest()));
    network.sendFromProgram(name, envelope.src(), envelope.dest(), envelope.json());
  }

  private void recordOrigin(long messageId, Supplier<Origin> origin) {
    if (origins.isPresent()) {
      origins.get().add(messageId, origin.get());
    }
  }

  /** Handles an unterminated line of STDOUT whose newline will never come. */
  public void takeOpen(byte[] start, Supplier<String> lastOutput) {
    if (holdsMessage(start)) {
      misbehaved(
          "printed a message without a newline. End each message with one", start, lastOutput);
    }
  }

  private void misbehaved(String what, byte[] line, Supplier<String> lastOutput) {
    String onMaelstrom = "\n  Maelstrom would silently stop reading this node's output.";
    listener.failed(false, quote(what, line) + onMaelstrom + lastOutput.get());
  }

  private String quote(String what, byte[] line) {
    String shown = OutputLines.shown(new String(line, StandardCharsets.UTF_8), MAX_SHOWN_CHARS);
    return format("%s %s.\n  The line, at %s: %s", name, what, now(), shown);
  }

  /** Returns whether an unterminated line contains a complete message. Thread-safe. */
  public static boolean holdsMessage(byte[] line) {
    return line.length > 0 && line[line.length - 1] == '}' && flaw(line).isEmpty();
  }

  /** Returns why a line is not a message, in words that follow the node's name. Thread-safe. */
  public static Optional<String> flaw(byte[] line) {
    try {
      Envelope.read(line);
      return Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.of(e.getMessage());
    }
  }
}

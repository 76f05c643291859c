package glomers.bench.node;

import glomers.bench.network.Packet;
import glomers.bench.node.log.OutputLines;
import glomers.bench.node.origin.Origin;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * A simulated guest that behaves like a process: it blocks on STDIN or on a timer at any point, and
 * writes to STDOUT and STDERR.
 */
public abstract class StreamGuest implements Guest {

  protected final World world;
  protected final OutputLines output;
  protected final OutputLines errors;

  private final Queue<Packet> pipe = new ArrayDeque<>();

  /** Whether the program is blocked on STDIN. */
  protected boolean wantsInput;

  /** When the program's sleep ends, on {@link World#nanoTime}'s clock. */
  protected long wakeUpNanos;

  /** The number of the last line of STDOUT that held a complete message but no newline. */
  private long openLine = -1;

  /** The deadline for that line's newline, on {@link World#nanoTime}'s clock. */
  private long newlineDueNanos = Long.MAX_VALUE;

  @SuppressWarnings("this-escape") // the program writes nothing before it is started
  protected StreamGuest(World world) {
    this.world = world;
    OutputLines log =
        new OutputLines("STDERR", line -> world.log(new String(line, StandardCharsets.UTF_8)));
    this.errors = log;
    this.output =
        new OutputLines(
            "STDOUT",
            line -> {
              world.output().take(line, dest -> originOf(dest, line), log::paragraph);
              if (line.length > OutputLines.MAX_LINE_BYTES) {
                // The overlong line has failed the run. Stop the node, which might otherwise write
                // forever.
                throw new Breakdown("was stopped");
              }
            });
  }

  /** Appends a line to the program's STDIN. */
  protected abstract void addInput(byte[] line);

  /** Announces the message whose line is appended to STDIN next. */
  protected void delivers(Packet packet) {}

  /**
   * Returns the origin of the message that the program has just written. Called only if origins are
   * recorded.
   *
   * @param dest the receiver; empty if the line is no valid message
   */
  protected Origin originOf(String dest, byte[] message) {
    return Origin.UNKNOWN;
  }

  /**
   * Runs the program until it blocks.
   *
   * @return how the program ended, which is printed after the node's name; empty if the program is
   *     only blocked
   */
  protected abstract String goOn();

  /** Returns the error that {@link #goOn} throws for a hang; see {@link Breakdown#ofHang}. */
  protected final Breakdown hang(String place) {
    errors.endOpen();
    return Breakdown.ofHang(place, "");
  }

  private void run() {
    String end = goOn();
    if (!end.isEmpty()) {
      errors.endOpen();
      throw new Breakdown(end);
    }
    checkNewline();
  }

  /** Reports a message without a newline, unless a sleeping thread may still write the newline. */
  private void checkNewline() {
    if (openLine != output.lineCount()) {
      newlineDueNanos = Long.MAX_VALUE;
      if (!NodeOutput.holdsMessage(output.open())) {
        return;
      }
      openLine = output.lineCount();
      newlineDueNanos = world.nanoTime() + NodeOutput.NEWLINE_GRACE_NANOS;
    }
    if (world.nanoTime() >= newlineDueNanos || wantsInput && wakeUpNanos == Long.MAX_VALUE) {
      newlineDueNanos = Long.MAX_VALUE;
      world.output().takeOpen(output.open(), errors::paragraph);
    }
  }

  @Override
  public final void start() {
    run();
  }

  @Override
  public final void arrives(Packet packet) {
    pipe.add(packet);
  }

  /** Queues a message. As for a real process, one read may return several lines. */
  @Override
  public final void receive(Packet packet) {
    if (pipe.peek() != packet) {
      return; // already read with an earlier message
    }
    while (!pipe.isEmpty()) {
      delivers(pipe.element());
      addInput(pipe.remove().toLine());
    }
    if (wantsInput) {
      run();
    }
  }

  @Override
  public final void runTimers() {
    if (world.nanoTime() >= wakeUpNanos) {
      run();
    } else {
      checkNewline();
    }
  }

  @Override
  public final long nextTimerNanos() {
    return Math.min(wakeUpNanos, newlineDueNanos);
  }

  @Override
  public String lastOutput() {
    return OutputLines.lastOutput(errors, output, world.output().exception());
  }
}

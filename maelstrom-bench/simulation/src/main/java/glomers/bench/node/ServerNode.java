package glomers.bench.node;

import glomers.bench.engine.Chance;
import glomers.bench.engine.Decisions;
import glomers.bench.engine.Decisions.Kind;
import glomers.bench.engine.EventLoop;
import glomers.bench.network.Network.Receiver;
import glomers.bench.network.Packet;
import glomers.bench.node.origin.BlockedThread;
import glomers.bench.node.origin.Origin;
import glomers.bench.text.PlainText;
import glomers.core.node.Context;
import glomers.core.node.RequestFailed;
import glomers.core.runtime.NodeFailure;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * One node under test. It schedules its {@link Guest}'s reactions to messages and timers, and
 * implements kills and pauses. Messages are lost while the node is down, and queued while it is
 * paused.
 *
 * <p>Confined to the event loop's thread.
 */
public final class ServerNode implements Receiver {

  /** Creates nodes of one kind. */
  @FunctionalInterface
  public interface Factory {

    /**
     * Creates a node without starting it.
     *
     * @param chance the node's source of randomness, if it is simulated
     * @param decisions the source of its reaction times, if it is simulated
     */
    ServerNode create(NodeOutput output, Chance chance, Decisions decisions);
  }

  private final NodeOutput output;
  private final EventLoop loop;

  /** Creates the guest for each incarnation. */
  private final Function<Guest.World, Guest> starter;

  private final ReactionTime reactionTime;
  private final Chance chance;
  private final Decisions decisions;
  private final SimulatedDisk disk;
  private final SimulatedClock clock;

  private long latestActionNanos;
  private long lastReceiveNanos;

  /** When the program's next timer was due, just before it last received a message. */
  private long timerBeforeReceiveNanos;

  private int starts;
  private long steps;
  private Incarnation incarnation;

  /** The most recently started guest, whether or not it is still running. */
  private Guest latest;

  private boolean isPaused;
  private Optional<LastStep> lastStep = Optional.empty();
  private Optional<Origin.Frame> stoppedAt = Optional.empty();
  private Consumer<String> onEnd = reason -> {};

  ServerNode(
      Function<Guest.World, Guest> starter,
      ReactionTime reactionTime,
      NodeOutput output,
      Chance chance,
      Decisions decisions) {
    this.output = output;
    this.loop = output.loop;
    this.starter = starter;
    this.reactionTime = reactionTime;
    this.chance = chance;
    this.decisions = decisions;
    this.disk = new SimulatedDisk(loop, output.name());
    this.clock = new SimulatedClock(loop);
  }

  /** Starts the node or, after {@link #kill}, restarts it with empty memory. */
  public void start() {
    startAfter(0);
  }

  /** Starts the node, whose program begins to run after a delay. Messages are queued until then. */
  public void startAfter(long delayNanos) {
    try {
      incarnation = new Incarnation(++starts);
    } catch (IllegalArgumentException | Guest.Breakdown e) {
      fail(e);
      return;
    }
    latest = incarnation.guest;
    incarnation.startAfter(delayNanos);
  }

  /**
   * Kills the node immediately, like a power failure. Does nothing if it is already down.
   *
   * @return a description of the journal's last snapshot and of the lost disk data, which is
   *     printed after the node's name; empty if there is neither
   */
  public String kill() {
    List<String> effects = new ArrayList<>();
    if (incarnation != null) {
      incarnation.guest.end();
      incarnation = null;
      List<String> losses = disk.kill();
      disk.snapshotNanos()
          .ifPresent(nanos ->
              effects.add(" had replaced its journal with a snapshot at " + output.timeOf(nanos)));
      effects.addAll(losses);
    }
    isPaused = false;
    return String.join(" and", effects);
  }

  /**
   * Injects or heals a disk fault. It affects only simulated nodes.
   *
   * @param whenEnded receives the reason if the node cannot continue with a broken disk; the node
   *     must then be killed
   */
  public void setDisk(SimulatedDisk.State state, Consumer<String> whenEnded) {
    disk.set(state);
    onEnd = whenEnded;
  }

  /** Calls the listener whenever the node's simulated disk begins a sync. */
  public void observeSyncs(Runnable listener) {
    disk.observeSyncs(listener);
  }

  /** Applies a clock error to the node's simulated clocks, or removes the current error. */
  public void setClock(ClockError error) {
    clock.set(error);
    if (incarnation != null) {
      incarnation.armWakeUp(); // a faster clock reaches the next timer sooner
    }
  }

  /** Sets the resolution of the node's simulated wall clock. Call it before the node starts. */
  public void setWallTickNanos(long nanos) {
    clock.setWallTickNanos(nanos);
  }

  /** Pauses the node until {@link #resume}. */
  public void pause() {
    isPaused = true;
    guest().ifPresent(guest -> guest.setPaused(true));
  }

  /** Resumes the node after {@link #pause}. */
  public void resume() {
    isPaused = false;
    if (incarnation != null) {
      incarnation.guest.setPaused(false);
      incarnation.catchUp();
    }
  }

  /** Waits for the operating system to complete any pending request. Blocks the loop. */
  public void awaitSystem() {
    if (latest != null) {
      latest.awaitSystem();
    }
  }

  /** Reports a crash if the node has exited and the exit has not been reported yet. */
  public void checkIsUp() {
    guest().ifPresent(Guest::checkIsUp);
  }

  /** Stops the node at the end of the run. */
  public void stop() {
    kill();
    awaitSystem(); // flushes the node's last output to its log
    output.close();
  }

  @Override
  public boolean isThere() {
    return incarnation != null;
  }

  @Override
  public void receive(Packet packet) {
    if (incarnation != null) {
      incarnation.receive(packet);
    }
  }

  /**
   * Returns whether the program's current activity results from the last message that it received.
   * That is doubtful once a timer that it had set earlier is due. Only a simulation knows the
   * timers.
   *
   * @param maxNanos how long ago the program may have received the message
   */
  public boolean isReacting(long maxNanos) {
    long nowNanos = loop.nowNanos();
    return nowNanos - lastReceiveNanos <= maxNanos && nowNanos < timerBeforeReceiveNanos;
  }

  /** Returns how often the program has started, or handled a message or its timers. */
  public long steps() {
    return steps;
  }

  private long idleNanos(long timeNanos) {
    return Math.max(0, timeNanos - latestActionNanos);
  }

  private Optional<Guest> guest() {
    return Optional.ofNullable(incarnation).map(alive -> alive.guest);
  }

  /** Returns the program's own object, if this is a Java node that is up and initialized. */
  public Optional<Object> nodeObject() {
    return guest()
        .flatMap(guest -> guest instanceof JavaGuest java ? java.node() : Optional.empty());
  }

  public Optional<String> waitsFor() {
    return guest().flatMap(Guest::waitsFor);
  }

  /** Returns the node's blocked threads; empty if there are none, or they are unknown. */
  public Optional<List<BlockedThread>> blockedThreads() {
    return guest().map(Guest::blockedThreads).filter(threads -> !threads.isEmpty());
  }

  /** Returns the node's log output so far, as paragraphs to print below an error message. */
  public String lastOutput() {
    return guest().map(Guest::lastOutput).orElse("");
  }

  /**
   * Returns the first exception that the node logged, and its origin. Call it when the run has
   * ended.
   */
  public Optional<String> exception() {
    guest().ifPresent(Guest::logHiddenException);
    return output.exception();
  }

  /** Returns the step in which the program failed, if there was one. */
  public Optional<LastStep> lastStep() {
    return lastStep;
  }

  /** Returns the line at which the simulator stopped a Java node, if it did. */
  public Optional<Origin.Frame> stoppedAt() {
    return stoppedAt;
  }

  private void fail(Throwable e) {
    boolean isBreakdown = e instanceof Guest.Breakdown;
    if (disk.hasRefused() && (isBreakdown || e instanceof UncheckedIOException)) {
      onEnd.accept(e.getMessage());
      return;
    }
    // The location of a stack overflow varies between runs, so it is omitted.
    boolean isWhole = e instanceof NodeFailure || e instanceof StackOverflowError;
    String reason = PlainText.line(isWhole ? e.toString() : RequestFailed.describe(e));
    String sentence =
        (e instanceof Guest.Breakdown breakdown
                ? output.ending(e.getMessage())
                    + breakdown.advice().map(it -> " " + it + ".").orElse("")
                : output.name() + " crashed at " + output.now() + ": " + reason)
            + lastOutput();
    if (!(e instanceof AssertionError)) { // a failed assertion may come from a test's listener
      kill();
    }
    boolean isHang = e instanceof Guest.Breakdown end && end.isHang();
    // Other guests run their timers in steps of their own.
    boolean wasTimerDue =
        latest instanceof StreamGuest
            && lastReceiveNanos == loop.nowNanos()
            && timerBeforeReceiveNanos <= lastReceiveNanos;
    lastStep = Optional.of(new LastStep(isHang, lastReceiveNanos, wasTimerDue));
    stoppedAt = e instanceof Guest.Breakdown end ? end.line() : Optional.empty();
    output.crashed(sentence);
  }

  /** The node from one start to the next kill. */
  private final class Incarnation {
    private final Decisions.Subject timers;
    private final long clockOriginNanos;
    private final Guest guest;

    /**
     * Actions that became due while the node was paused. The disk and the network keep running
     * during a pause.
     */
    private final Queue<Runnable> unsent = new ArrayDeque<>();

    private final Queue<Runnable> unread = new ArrayDeque<>();
    private Context.Timer wakeUp = () -> {};
    private long startNanos;
    private long wakeUps;
    private long wakeUpNanos = Long.MAX_VALUE;

    Incarnation(int number) {
      RandomGenerator random = chance.source("node " + output.name() + " incarnation " + number);
      Decisions own = suffix -> decisions.about(output.name() + "/" + number + suffix);
      timers = own.about("");
      disk.start(timers);
      // As for a real process, the monotonic clock has an arbitrary origin, so a node can use it
      // only to measure durations.
      clockOriginNanos = random.nextLong(TimeUnit.DAYS.toNanos(1));
      guest =
          starter.apply(
              new Guest.World(
                  loop, clock, clockOriginNanos, random, own, disk, output, this::whenSafe));
    }

    void startAfter(long delayNanos) {
      startNanos = loop.nowNanos() + delayNanos;
      if (delayNanos == 0) {
        run(guest::start);
      } else {
        at(startNanos, unread, () -> run(guest::start));
      }
    }

    /**
     * Handles a message once the node's reaction time has passed and all earlier messages have been
     * handled.
     */
    void receive(Packet packet) {
      guest.arrives(packet);
      long idleNanos = idleNanos(loop.nowNanos());
      Decisions.Draw draw = random -> reactionTime.drawNanos(random, idleNanos);
      long reactionNanos = packet.decide(Kind.REACTION, reactionTime.usualNanos(), draw);
      latestActionNanos = Math.max(latestActionNanos, loop.nowNanos() + reactionNanos);
      at(
          Math.max(latestActionNanos, startNanos),
          unread,
          () -> {
            lastReceiveNanos = loop.nowNanos();
            timerBeforeReceiveNanos = wakeUpNanos;
            run(() -> guest.receive(packet));
          });
    }

    private void whenSafe(Runnable action) {
      if (disk.safeAtNanos() <= loop.nowNanos()) {
        action.run();
      } else {
        at(disk.safeAtNanos(), unsent, action);
      }
    }

    /** Schedules an action, which is skipped if this incarnation has been killed by then. */
    private void at(long timeNanos, Queue<Runnable> whilePaused, Runnable action) {
      loop.at(
          timeNanos,
          () -> {
            if (incarnation == this && isPaused) {
              whilePaused.add(action);
            } else if (incarnation == this) {
              action.run();
            }
          });
    }

    /** Runs the work deferred by a pause: completed syncs, queued messages and overdue timers. */
    void catchUp() {
      for (Queue<Runnable> waiting : List.of(unsent, unread)) {
        while (incarnation == this && !waiting.isEmpty()) {
          waiting.remove().run();
        }
      }
      if (incarnation == this) {
        run(guest::runTimers);
      }
    }

    /** Runs one step of the guest, and schedules its next timer. */
    void run(Runnable step) {
      steps++;
      try {
        Watchdog.run(guest, step);
        armWakeUp();
      } catch (Guest.Unsupported | OutOfMemoryError e) {
        throw e; // the node need not be at fault
      } catch (RuntimeException | Error e) {
        fail(e);
      }
    }

    private void armWakeUp() {
      long dueNanos = guest.nextTimerNanos();
      long timeNanos =
          dueNanos == Long.MAX_VALUE ? dueNanos : clock.loopNanosAt(dueNanos - clockOriginNanos);
      if (timeNanos < wakeUpNanos) {
        wakeUp.cancel();
        wakeUpNanos = timeNanos;
        long idleNanos = idleNanos(timeNanos);
        Decisions.Draw draw = random -> reactionTime.drawNanos(random, idleNanos);
        long lateNanos =
            timers.decide(Kind.LATENESS, wakeUps++, 0, reactionTime.usualNanos(), draw);
        wakeUp = loop.at(timeNanos + lateNanos, this::wakeUp);
      }
    }

    private void wakeUp() {
      wakeUpNanos = Long.MAX_VALUE;
      if (incarnation == this && !isPaused) {
        run(guest::runTimers);
      }
    }
  }
}

package glomers.bench.node;

import glomers.bench.engine.Chance;
import glomers.bench.engine.Decisions;
import glomers.bench.engine.Decisions.Kind;
import glomers.bench.engine.EventLoop;
import glomers.bench.network.Network.Receiver;
import glomers.bench.network.Packet;
import glomers.bench.text.PlainText;
import glomers.core.node.Context;
import glomers.core.node.RequestFailed;
import glomers.core.runtime.NodeFailure;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * One node under test: it decides when its {@link Guest} does something about a message or about
 * time, and bears kills and pauses. What it is sent while it is down is gone; what it is sent while
 * it is paused waits for it.
 *
 * <p>To be used on the event loop's thread.
 */
public final class ServerNode implements Receiver {

  /** Makes one node of a kind. */
  @FunctionalInterface
  public interface Factory {

    /**
     * Makes a node that is not started yet.
     *
     * @param chance where its own random numbers come from, if it is simulated
     * @param decisions decide when exactly it reacts, if it is simulated
     */
    ServerNode create(NodeOutput output, Chance chance, Decisions decisions);
  }

  private final NodeOutput output;
  private final EventLoop loop;

  /** Makes its guests, one after the other. */
  private final Function<Guest.World, Guest> starter;

  private final ReactionTime reactionTime;
  private final Chance chance;
  private final Decisions decisions;
  private final SimulatedDisk disk;
  private final SimulatedClock clock;

  private long latestActionNanos;
  private int starts;
  private Incarnation incarnation;

  /** The guest that was started last, dead or alive. */
  private Guest latest;

  private boolean isPaused;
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

  /** Starts it, or, after {@link #kill}, starts it again with empty memory. */
  public void start() {
    try {
      incarnation = new Incarnation(++starts);
    } catch (IllegalArgumentException | Guest.Breakdown e) {
      fail(e);
      return;
    }
    latest = incarnation.guest;
    incarnation.run(latest::start);
  }

  /**
   * Ends it at once, as a power failure would. Harmless if it is down.
   *
   * @return what it loses of its disk, to stand behind its name; empty if nothing
   */
  public String kill() {
    String loss = "";
    if (incarnation != null) {
      incarnation.guest.end();
      incarnation = null;
      loss = disk.kill();
    }
    isPaused = false;
    return loss;
  }

  /**
   * Breaks or mends its disk. Only simulated nodes write to it.
   *
   * @param whenEnded told why the node cannot go on with a broken one, if so; it is to be killed
   *     then
   */
  public void setDisk(SimulatedDisk.State state, Consumer<String> whenEnded) {
    disk.set(state);
    onEnd = whenEnded;
  }

  /** Calls the listener whenever the node's simulated disk begins a sync. */
  public void observeSyncs(Runnable listener) {
    disk.observeSyncs(listener);
  }

  /** Gives the node's simulated clocks an error, or corrects them. */
  public void setClock(ClockError error) {
    clock.set(error);
    if (incarnation != null) {
      incarnation.armWakeUp(); // a faster clock reaches the next timer sooner
    }
  }

  /** Stops it from running until {@link #resume}. */
  public void pause() {
    isPaused = true;
    guest().ifPresent(guest -> guest.setPaused(true));
  }

  /** Lets it run on after {@link #pause}. */
  public void resume() {
    isPaused = false;
    if (incarnation != null) {
      incarnation.guest.setPaused(false);
      incarnation.catchUp();
    }
  }

  /** Waits for the system, if it has not done yet what was asked of it. Holds up the loop. */
  public void awaitSystem() {
    if (latest != null) {
      latest.awaitSystem();
    }
  }

  /** Tells of it if it has ended by itself and that has not been noticed yet. */
  public void checkIsUp() {
    guest().ifPresent(Guest::checkIsUp);
  }

  /** Ends it at the end of the run. */
  public void stop() {
    kill();
    awaitSystem(); // what it said before it was killed is in its log then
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

  /** What it has said so far to people, as paragraphs to put under a complaint. */
  public String lastWords() {
    return guest().map(Guest::lastWords).orElse("");
  }

  /** The first exception that it told people of, and where it comes from. */
  public Optional<String> exception() {
    return output.exception();
  }

  private void fail(Throwable e) {
    boolean isTold = e instanceof Guest.Breakdown;
    if (disk.hasRefused() && (isTold || e instanceof UncheckedIOException)) {
      onEnd.accept(e.getMessage());
      return;
    }
    // Where a stack is full differs from run to run, and is better not said.
    boolean isWhole = e instanceof NodeFailure || e instanceof StackOverflowError;
    String reason = PlainText.line(isWhole ? e.toString() : RequestFailed.describe(e));
    String sentence =
        (isTold
                ? output.ending(e.getMessage())
                : output.name() + " crashed at " + output.now() + ": " + reason)
            + lastWords();
    if (!(e instanceof AssertionError)) { // which may be that of a test whose log or listener it is
      kill();
    }
    output.crashed(sentence);
  }

  /** The node between one start and the next kill. */
  private final class Incarnation {
    private final Decisions.Subject timers;
    private final long clockOriginNanos;
    private final Guest guest;

    /** What came due while it was paused. The disk works on meanwhile, and so does the network. */
    private final Queue<Runnable> unsent = new ArrayDeque<>();

    private final Queue<Runnable> unread = new ArrayDeque<>();
    private Context.Timer wakeUp = () -> {};
    private long wakeUps;
    private long wakeUpNanos = Long.MAX_VALUE;

    Incarnation(int number) {
      RandomGenerator random = chance.source("node " + output.name() + " incarnation " + number);
      Decisions own = suffix -> decisions.about(output.name() + "/" + number + suffix);
      timers = own.about("");
      disk.start(timers);
      // Spans are all that a monotonic clock is good for: its origin differs with every process.
      clockOriginNanos = random.nextLong(TimeUnit.DAYS.toNanos(1));
      guest =
          starter.apply(
              new Guest.World(
                  loop, clock, clockOriginNanos, random, own, disk, output, this::whenSafe));
    }

    /** Reacts to a message after a while, and after all before it. */
    void receive(Packet packet) {
      guest.arrives(packet);
      long idleNanos = idleNanos(loop.nowNanos());
      Decisions.Draw draw = random -> reactionTime.drawNanos(random, idleNanos);
      long reactionNanos = packet.decide(Kind.REACTION, reactionTime.usualNanos(), draw);
      latestActionNanos = Math.max(latestActionNanos, loop.nowNanos() + reactionNanos);
      at(latestActionNanos, unread, () -> run(() -> guest.receive(packet)));
    }

    private void whenSafe(Runnable action) {
      if (disk.safeAtNanos() <= loop.nowNanos()) {
        action.run();
      } else {
        at(disk.safeAtNanos(), unsent, action);
      }
    }

    /** Does something at a time, unless it is dead by then. */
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

    /** A process that wakes up finds its records safe, its pipe full and its timers overdue. */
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

    /** Has the guest do something, and sees to it that it is woken up when it wants to be. */
    void run(Runnable step) {
      try {
        Watchdog.run(guest, step);
        armWakeUp();
      } catch (Guest.Unsupported e) {
        throw e; // it is not the node's failure
      } catch (Guest.Breakdown
          | RuntimeException
          | AssertionError
          | LinkageError
          | StackOverflowError e) {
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

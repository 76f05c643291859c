package glomers.bench.node;

import glomers.bench.engine.Chance;
import glomers.bench.engine.Decisions;
import glomers.bench.engine.EventLoop;
import glomers.bench.network.Network.Receiver;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One node under test, in whatever form it runs. What it is sent while it is down is gone; what it
 * is sent while it is paused waits for it.
 *
 * <p>To be used on the event loop's thread.
 */
public abstract class ServerNode implements Receiver {

  final NodeOutput output;
  final EventLoop loop;

  ServerNode(NodeOutput output) {
    this.output = output;
    this.loop = output.loop;
  }

  /** Starts it, or, after {@link #kill}, starts it again with empty memory. */
  public abstract void start();

  /** Waits for the system, if it has not done yet what was asked of it. Holds up the loop. */
  public void awaitSystem() {}

  /**
   * Ends it at once, as a power failure would. Harmless if it is down.
   *
   * @return what it loses of its disk, to stand behind its name; empty if nothing
   */
  public abstract String kill();

  /**
   * Breaks or mends its disk. Only simulated nodes have one.
   *
   * @param whenEnded told why the node cannot go on with a broken one, if so; it is to be killed
   *     then
   */
  public void setDisk(SimulatedDisk.State state, Consumer<String> whenEnded) {}

  /** Stops it from running until {@link #resume}. */
  public abstract void pause();

  /** Lets it run on after {@link #pause}. */
  public abstract void resume();

  /** Tells of it if it has ended by itself and that has not been noticed yet. */
  public void checkIsUp() {}

  /** Ends it at the end of the run. */
  public final void stop() {
    kill();
    awaitSystem(); // what it said before it was killed is in its log then
    output.close();
  }

  /** What it has said so far to people, as paragraphs to put under a complaint. */
  public abstract String lastWords();

  /** The first exception that it told people of, and where it comes from. */
  public final Optional<String> exception() {
    return output.exception();
  }

  public Optional<String> waitsFor() {
    return Optional.empty();
  }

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
}

package glomers.kafka.raft.paper;

import glomers.core.node.Context;
import java.time.Duration;

/**
 * The randomized election timeout of §5.2, which makes split votes rare.
 *
 * <p>Raft needs a timeout well above the network's round-trip time (§5.6). Because that time is
 * unknown, the timeout backs off exponentially while elections fail to produce a leader. It returns
 * to its minimum as soon as there is one, so that the next failover is fast again.
 */
public final class ElectionTimer {

  private static final int MAX_DOUBLINGS = 4;

  private final Context context;
  private final long minTimeoutNanos;

  private long resetNanos;
  private long deadlineNanos;
  private long leaderContactNanos;
  private long electionStartNanos;
  private int electionsWithoutLeader;

  /** The time until which the leader may be silent because it is sending a large message. */
  private long excusedUntilNanos;

  /** Creates a timer that has already expired, so that a cluster elects its first leader early. */
  public ElectionTimer(Context context, Duration minTimeout) {
    this.context = context;
    minTimeoutNanos = minTimeout.toNanos();
    resetNanos = context.nanoTime();
    deadlineNanos = resetNanos;
    excusedUntilNanos = deadlineNanos;
  }

  public boolean hasExpired() {
    return context.nanoTime() >= Math.max(deadlineNanos, excusedUntilNanos);
  }

  public Duration timeout() {
    return Duration.ofNanos(deadlineNanos - resetNanos);
  }

  public Duration remaining() {
    return Duration.ofNanos(Math.max(0, deadlineNanos - context.nanoTime()));
  }

  /** Restarts the timer with a random duration between one and two timeouts. */
  void reset() {
    int doublings = Math.min(Math.max(0, electionsWithoutLeader - 1), MAX_DOUBLINGS);
    long timeoutNanos = minTimeoutNanos << doublings;
    resetNanos = context.nanoTime();
    deadlineNanos = resetNanos + timeoutNanos + context.random().nextLong(timeoutNanos);
  }

  /** Restarts the timer when a follower hears from its leader, or a leader from a quorum. */
  public void onLeaderContact() {
    leaderContactNanos = context.nanoTime();
    electionsWithoutLeader = 0;
    reset();
  }

  boolean isLeaderContactRecent() {
    return context.nanoTime() < Math.max(leaderContactNanos + minTimeoutNanos, excusedUntilNanos);
  }

  void onElectionStarted() {
    electionStartNanos = context.nanoTime();
    electionsWithoutLeader++;
    reset();
  }

  /**
   * Restarts the timer and extends it by the duration of the election. The replies to a new
   * leader's first heartbeats take about as long as the votes did, and it must not step down first.
   */
  void onElectionWon() {
    leaderContactNanos = context.nanoTime();
    reset();
    long electionNanos = context.nanoTime() - electionStartNanos;
    deadlineNanos += Math.min(electionNanos, minTimeoutNanos << MAX_DOUBLINGS);
  }

  /** Keeps the timer from expiring while a large message delays the heartbeats. */
  public void allowDelay(Duration delay) {
    long untilNanos = context.nanoTime() + delay.toNanos() + minTimeoutNanos;
    excusedUntilNanos = Math.max(excusedUntilNanos, untilNanos);
  }
}

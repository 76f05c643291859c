package glomers.core.log;

import java.util.List;

/** Exposes the state of a Raft node, so that the bench's playground can draw it. */
public interface RaftView {

  /** The playground draws at most this many entries from the end of a log. */
  int MAX_ENTRIES = 12;

  /**
   * An entry of the log.
   *
   * @param command a few characters that describe the entry's command
   */
  record ShownEntry(long index, long term, String command) {}

  /**
   * A node's state at one moment.
   *
   * @param role {@code follower}, {@code candidate} or {@code leader}
   * @param log the last entries, at most {@link #MAX_ENTRIES}
   * @param timeoutMillis the duration with which the election timer was last started
   * @param remainingMillis the time until the election timer expires
   */
  record State(
      String role,
      long term,
      List<ShownEntry> log,
      long commitIndex,
      long timeoutMillis,
      long remainingMillis) {}

  /** Returns the node's current state. */
  State raftState();
}

package glomers.bench.node.origin;

import static glomers.bench.text.PlainText.format;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A thread of a node that is waiting for another thread or for a reply.
 *
 * @param location the innermost lines of the program's own source, such as {@code node.go:41};
 *     empty if the program has no debug information
 * @param origin what the runtime has recorded about the thread
 */
public record BlockedThread(
    Reason reason, boolean isGoroutine, List<String> location, Origin origin) {

  /** The number of stack frames in a location: the line that waits, and its caller. */
  public static final int MAX_FRAMES = 2;

  private static final int MAX_REASONS = 3;
  private static final int MAX_LOCATIONS = 3;

  /** Creates a thread that waits at the top of its origin's stack. */
  public static BlockedThread at(Origin origin, Reason reason, boolean isGoroutine) {
    List<String> location =
        origin.stack().stream().map(Origin.Frame::place).distinct().limit(MAX_FRAMES).toList();
    return new BlockedThread(reason, isGoroutine, location, origin);
  }

  /** What a thread waits for, ordered by how likely the wait is to be part of a deadlock. */
  public enum Reason {
    STDOUT_LOCK("for the lock on STDOUT"),
    MUTEX("for a mutex"),
    READ_WRITE_LOCK("for a read-write lock"),
    CHANNEL_SEND("to send on a channel"),
    RPC_REPLY("for the reply to an RPC"),
    FUTURE("for a future"),
    OTHER_THREADS("for other threads to finish"),
    CONDITION("on a condition variable"),
    CHANNEL_RECEIVE("to receive from a channel"),
    QUEUE("on a queue"),
    SELECT("in a select statement"),
    AWAIT("in an await"),
    /** Stands for all the virtual threads of a JVM, which its thread dump leaves out. */
    UNSEEN("where the bench cannot see it");

    private final String phrase;

    Reason(String phrase) {
      this.phrase = phrase;
    }

    /** Returns whether idle workers and timers wait in this way too. */
    public boolean isNormalWhenIdle() {
      return this == CONDITION
          || this == CHANNEL_RECEIVE
          || this == QUEUE
          || this == SELECT
          || this == AWAIT;
    }

    public boolean isLock() {
      return this == STDOUT_LOCK || this == MUTEX || this == READ_WRITE_LOCK;
    }

    /** Returns the words that follow "waiting", such as "for a mutex". */
    public String phrase() {
      return phrase;
    }
  }

  /**
   * Describes why the threads are blocked, with one sentence for each of the wait reasons that most
   * likely indicate a deadlock.
   */
  public static List<String> describe(List<BlockedThread> threads) {
    return describe(threads, "When the run ended");
  }

  /** Describes the threads that were blocked at the moment that a phrase names. */
  public static List<String> describe(List<BlockedThread> threads, String when) {
    List<String> sentences = new ArrayList<>();
    threads.stream()
        .collect(Collectors.groupingBy(BlockedThread::reason, TreeMap::new, Collectors.toList()))
        .values()
        .stream()
        .limit(MAX_REASONS)
        .forEach(alike -> {
          boolean namesTime = sentences.isEmpty() || alike.getFirst().reason == Reason.UNSEEN;
          sentences.add((namesTime ? when + ", " : "") + sentence(alike));
        });
    return sentences;
  }

  private static String sentence(List<BlockedThread> threads) {
    BlockedThread any = threads.getFirst();
    if (any.reason == Reason.UNSEEN) {
      return "virtual threads may have been waiting, but the bench cannot see them. To see where handlers wait, run them on platform threads.";
    }
    Map<String, Long> counts =
        threads.stream()
            .filter(thread -> !thread.location.isEmpty())
            .collect(
                Collectors.groupingBy(BlockedThread::place, TreeMap::new, Collectors.counting()));
    // The thread that causes a deadlock is usually the only one at its source line, while the
    // threads that it blocks accumulate at other lines.
    List<String> places =
        counts.entrySet().stream()
            .sorted(Map.Entry.comparingByValue())
            .map(each ->
                each.getValue() == threads.size()
                    ? "at " + each.getKey()
                    : format("%,d at %s", each.getValue(), each.getKey()))
            .toList();
    return format(
        "%,d %s%s waiting %s%s.",
        threads.size(),
        any.noun(),
        threads.size() == 1 ? " was" : "s were",
        any.reason.phrase,
        places.isEmpty()
            ? " (a debug build shows where)"
            : (places.size() == 1 ? " " : ": ")
                + String.join(", ", places.subList(0, Math.min(places.size(), MAX_LOCATIONS)))
                + (places.size() > MAX_LOCATIONS ? ", …" : ""));
  }

  /**
   * Returns whether this thread waits for work at the same line as an earlier one. A thread that
   * still has the same input has not returned there, but may be stuck.
   */
  public boolean hasReturnedTo(BlockedThread earlier) {
    return reason.isNormalWhenIdle()
        && origin.stack().equals(earlier.origin.stack())
        && (origin.input().isEmpty() || !origin.input().equals(earlier.origin.input()));
  }

  /** Returns the name that the program's language has for this kind of thread. */
  public String noun() {
    return isGoroutine ? "goroutine" : reason == Reason.AWAIT ? "task" : "thread";
  }

  /** Names the line that waits, and its caller. The location must not be empty. */
  public String place() {
    return location.getFirst()
        + (location.size() > 1 ? " (called from " + location.get(1) + ")" : "");
  }
}

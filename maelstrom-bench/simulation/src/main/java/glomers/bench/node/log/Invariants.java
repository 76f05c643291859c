package glomers.bench.node.log;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Compares the facts that the nodes of a run report on STDERR as {@code @invariant KEY = VALUE}.
 * All reports for one key must have the same value. Thread-safe.
 *
 * <p>The check applies to every run, simulated or not. It ignores what common loggers add around a
 * report, such as a timestamp or JSON fields, and remembers the latest 200,000 keys.
 */
public final class Invariants {

  /** The marker may follow any prefix, because logging libraries put a timestamp in front. */
  private static final String MARKER = "@invariant ";

  private static final String SEPARATOR = " = ";

  /** Limits memory use in a long run. When there are more keys, the oldest is evicted. */
  private static final int MAX_KEYS = 200_000;

  private static final int MAX_CONFLICTS = 10;

  /** What one node reported, and when. */
  public record Report(String node, long timeNanos, String value) {
    private Report since(long originNanos) {
      return new Report(node, timeNanos - originNanos, value);
    }
  }

  /** The first report for a key, and the first one that contradicts it. */
  public record Conflict(String key, Report first, Report second) {}

  private final Map<String, Report> firstByKey = new LinkedHashMap<>();
  private final Map<String, Conflict> conflicts = new LinkedHashMap<>();

  /** Records the invariant report in a line of a node's log, if the line has one. */
  public void read(String node, long timeNanos, String line) {
    if (!line.contains(MARKER)) {
      return;
    }
    String report = LogMessages.from(MARKER, line);
    int separator = report.indexOf(SEPARATOR, MARKER.length());
    if (separator >= 0) {
      String key = report.substring(MARKER.length(), separator).strip();
      add(
          key,
          new Report(node, timeNanos, report.substring(separator + SEPARATOR.length()).strip()));
    }
  }

  private synchronized void add(String key, Report report) {
    Report first = firstByKey.putIfAbsent(key, report);
    if (first == null && firstByKey.size() > MAX_KEYS) {
      firstByKey.remove(firstByKey.keySet().iterator().next());
    } else if (first != null
        && !first.value.equals(report.value)
        && conflicts.size() < MAX_CONFLICTS) {
      conflicts.putIfAbsent(key, new Conflict(key, first, report));
    }
  }

  /** Returns the first conflicts, with times counted from the given time on the loop's clock. */
  public synchronized List<Conflict> conflicts(long originNanos) {
    return conflicts.values().stream()
        .map(one ->
            new Conflict(one.key, one.first.since(originNanos), one.second.since(originNanos)))
        .toList();
  }
}

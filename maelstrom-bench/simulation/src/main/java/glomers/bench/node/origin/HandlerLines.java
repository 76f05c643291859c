package glomers.bench.node.origin;

import glomers.bench.node.origin.Origin.Frame;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;

/**
 * Locates the handler of each message, from the lines that ran while the message was being handled.
 * A handler thereby has a line even if it sends nothing, or leaves its reply to a library.
 */
final class HandlerLines {

  /** Lets all handlers share one object for each line. */
  private final Map<Frame, Frame> frames = new HashMap<>();

  private final Map<Long, SequencedSet<Frame>> linesByInput = new HashMap<>();
  private final Map<Frame, Set<String>> typesByLine = new HashMap<>();
  private final Map<List<String>, Set<String>> typesByFunction = new HashMap<>();

  /**
   * The lines that ran before any message had arrived, such as those that wait for the next one.
   */
  private final Set<Frame> startup = new HashSet<>();

  /** The client requests that have their reply, to which later lines have contributed nothing. */
  private final Set<Long> answered = new HashSet<>();

  void answer(long inputId) {
    answered.add(inputId);
  }

  void addStartup(List<Frame> stack) {
    stack.forEach(frame -> startup.add(frame.withoutFunction()));
  }

  /** Records that a message's handler has reached the top of a stack. */
  void add(long inputId, String type, List<Frame> stack) {
    for (Frame frame : stack.reversed()) {
      if (!answered.contains(inputId)) {
        linesByInput
            .computeIfAbsent(inputId, _ -> new LinkedHashSet<>())
            .add(frames.computeIfAbsent(frame, _ -> frame));
      }
      typesByLine.computeIfAbsent(frame.withoutFunction(), _ -> new HashSet<>()).add(type);
      typesByFunction.computeIfAbsent(function(frame), _ -> new HashSet<>()).add(type);
    }
  }

  /**
   * Returns each handler's last line that ran for no other type of message. It prefers a function
   * that did not either, because a dispatcher or a helper may have a branch for one type.
   */
  Map<Long, Frame> byInput() {
    Map<Long, Frame> lines = new TreeMap<>();
    linesByInput.forEach((id, reached) ->
        reached.reversed().stream()
            .filter(line -> !startup.contains(line.withoutFunction()))
            .filter(line -> typesByLine.get(line.withoutFunction()).size() == 1)
            .min(Comparator.comparingInt(line -> typesByFunction.get(function(line)).size()))
            .ifPresent(line -> lines.put(id, line)));
    return lines;
  }

  private static List<String> function(Frame frame) {
    return List.of(frame.file(), frame.function());
  }
}

package glomers.bench.node;

import glomers.bench.node.Origin.Frame;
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

  private final Map<Long, SequencedSet<Frame>> linesByInput = new HashMap<>();
  private final Map<Frame, Set<String>> typesByLine = new HashMap<>();

  /** Records that a message's handler has reached the top of a stack. */
  void add(long inputId, String type, List<Frame> stack) {
    for (Frame call : stack.reversed()) {
      Frame frame = call.withoutFunction();
      linesByInput.computeIfAbsent(inputId, _ -> new LinkedHashSet<>()).add(frame);
      typesByLine.computeIfAbsent(frame, _ -> new HashSet<>()).add(type);
    }
  }

  /**
   * Returns each handler's last line that ran for no other type of message, as a dispatcher's or a
   * helper's lines do.
   */
  Map<Long, Frame> byInput() {
    Map<Long, Frame> lines = new TreeMap<>();
    linesByInput.forEach((id, reached) ->
        reached.reversed().stream()
            .filter(line -> typesByLine.get(line).size() == 1)
            .findFirst()
            .ifPresent(line -> lines.put(id, line)));
    return lines;
  }
}

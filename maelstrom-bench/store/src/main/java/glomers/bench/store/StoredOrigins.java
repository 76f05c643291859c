package glomers.bench.store;

import glomers.bench.node.origin.Origin;
import glomers.bench.node.origin.Origin.Frame;
import glomers.bench.recording.Origins;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/**
 * The contents of {@code origins.json}, which stores each distinct stack once.
 *
 * @param handlers the index of the stack that has only the line of a message's handler, by message
 *     ID
 * @param unparsed absent in the files of earlier releases
 * @param text the source text, by file and line number
 */
record StoredOrigins(
    List<List<Frame>> stacks,
    List<Sent> messages,
    Map<Long, Integer> handlers,
    Map<String, Frame> crashes,
    Optional<Set<Long>> unparsed,
    Map<String, Map<Integer, String>> text) {

  /**
   * The origin of a message.
   *
   * @param stack the index of its stack
   */
  record Sent(long id, int stack, OptionalLong input, boolean isAfterTimer) {}

  static StoredOrigins of(Origins origins) {
    Map<List<Frame>, Integer> indexes = new LinkedHashMap<>();
    List<Sent> messages = new ArrayList<>();
    origins
        .byMessage()
        .forEach((id, origin) -> {
          indexes.putIfAbsent(origin.stack(), indexes.size());
          messages.add(
              new Sent(id, indexes.get(origin.stack()), origin.input(), origin.isAfterTimer()));
        });
    Map<Long, Integer> handlers = new TreeMap<>();
    origins
        .handlers()
        .forEach((id, line) ->
            handlers.put(id, indexes.computeIfAbsent(List.of(line), _ -> indexes.size())));
    return new StoredOrigins(
        List.copyOf(indexes.keySet()),
        messages,
        handlers,
        origins.crashes(),
        Optional.of(origins.unparsed()),
        origins.text());
  }

  Origins toOrigins() {
    Map<Long, Origin> byMessage = new TreeMap<>();
    messages.forEach(one ->
        byMessage.put(one.id, new Origin(stacks.get(one.stack), one.input, one.isAfterTimer)));
    Map<Long, Frame> lines = new TreeMap<>();
    handlers.forEach((id, stack) -> lines.put(id, stacks.get(stack).getFirst()));
    return new Origins(byMessage, lines, crashes, unparsed.orElse(Set.of()), text);
  }
}

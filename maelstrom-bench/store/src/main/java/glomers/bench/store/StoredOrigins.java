package glomers.bench.store;

import glomers.bench.node.Origin;
import glomers.bench.node.Origin.Frame;
import glomers.bench.recording.Origins;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * The contents of {@code origins.json}, which stores each distinct stack once.
 *
 * @param text the source text, by file and line number
 */
record StoredOrigins(
    List<List<Frame>> stacks, List<Sent> messages, Map<String, Map<Integer, String>> text) {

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
    return new StoredOrigins(List.copyOf(indexes.keySet()), messages, origins.text());
  }

  Origins toOrigins() {
    Map<Long, Origin> byMessage = new TreeMap<>();
    messages.forEach(one ->
        byMessage.put(one.id, new Origin(stacks.get(one.stack), one.input, one.isAfterTimer)));
    return new Origins(byMessage, text);
  }
}

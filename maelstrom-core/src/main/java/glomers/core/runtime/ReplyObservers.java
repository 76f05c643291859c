package glomers.core.runtime;

import glomers.core.message.Body;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.function.Consumer;

/**
 * The observers that wait for the reply to a client's request or a peer's call. Like a reply, they
 * identify the request by its sender and its {@code msg_id}. Not thread-safe.
 */
final class ReplyObservers {

  /** Bounds the memory if a node never replies. A reply cache remembers this many requests. */
  private static final int CAPACITY = 1 << 16;

  /** Oldest first. */
  private final SequencedMap<OpenRequest, List<Consumer<Body>>> observers = new LinkedHashMap<>();

  private int count;

  void add(String src, OptionalLong msgId, Consumer<Body> observer) {
    observers.computeIfAbsent(new OpenRequest(src, msgId), _ -> new ArrayList<>(1)).add(observer);
    if (++count > CAPACITY) {
      count -= observers.pollFirstEntry().getValue().size();
    }
  }

  boolean isObserved(String src, OptionalLong msgId) {
    return count > 0 && observers.containsKey(new OpenRequest(src, msgId));
  }

  /** Removes the observers of an observed request, and passes the reply to each of them. */
  void report(String src, OptionalLong msgId, Body reply) {
    List<Consumer<Body>> waiting = observers.remove(new OpenRequest(src, msgId));
    count -= waiting.size();
    waiting.forEach(observer -> observer.accept(reply));
  }
}

package glomers.core.runtime;

import glomers.core.message.Body;
import glomers.core.message.Message;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Consumer;

/**
 * The observers that wait for the reply to a client's request or a peer's call. Not thread-safe.
 *
 * <p>Several messages may share a sender and a {@code msg_id}: a request and its retry, or two
 * requests of a sender that has restarted. An observer therefore waits for the reply to specific
 * messages. A node may also reply to its own copy of a message, which could stand for any of them.
 */
final class ReplyObservers {

  /** Bounds the memory if a node never replies. A reply cache remembers this many requests. */
  private static final int CAPACITY = 1 << 16;

  /**
   * A message whose reply may still be sent.
   *
   * @param message weak, because a request may be large and never get a reply
   * @param observer null if the message was only delivered
   */
  private record Registration(WeakReference<Message<?>> message, Consumer<Body> observer) {}

  /** By sender and {@code msg_id}, oldest first. */
  private final SequencedMap<OpenRequest, List<Registration>> waiting = new LinkedHashMap<>();

  private int count;

  void add(Message<?> message, Consumer<Body> observer) {
    waiting
        .computeIfAbsent(new OpenRequest(message), _ -> new ArrayList<>(1))
        .add(new Registration(new WeakReference<>(message), observer));
    if (++count > CAPACITY) {
      count -= waiting.pollFirstEntry().getValue().size();
    }
  }

  /** Remembers a message that shares an observed {@code msg_id}, so it is not taken for a copy. */
  void noteDelivery(Message<?> message) {
    if (count > 0 && waiting.containsKey(new OpenRequest(message))) {
      add(message, null);
    }
  }

  /**
   * Returns the observers of a reply.
   *
   * @param message the message that the reply is for, or null if only the request is known
   */
  List<Consumer<Body>> of(OpenRequest request, Message<?> message) {
    List<Registration> candidates = count == 0 ? null : waiting.get(request);
    if (candidates == null) {
      return List.of();
    }
    List<Consumer<Body>> observers = new ArrayList<>(1);
    boolean isCopy = true;
    for (Registration candidate : candidates) {
      if (message == null || candidate.message().get() == message) {
        isCopy = false;
        if (candidate.observer() != null && !observers.contains(candidate.observer())) {
          observers.add(candidate.observer());
        }
      }
    }
    return isCopy ? of(request, null) : observers;
  }

  /** Removes some observers of a request, and passes the reply to each of them. */
  void report(OpenRequest request, List<Consumer<Body>> observers, Body reply) {
    List<Registration> registrations = waiting.remove(request);
    count -= registrations.size();
    registrations.removeIf(registration -> observers.contains(registration.observer()));
    if (!registrations.isEmpty()
        && registrations.stream().anyMatch(registration -> registration.observer() != null)) {
      waiting.put(request, registrations);
      count += registrations.size();
    }
    observers.forEach(observer -> observer.accept(reply));
  }
}

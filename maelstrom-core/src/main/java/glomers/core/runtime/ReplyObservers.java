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
 * requests of a sender that has restarted. Each observer therefore waits for the reply to one
 * message. A node may also reply to its own copy of a message, which could stand for any of them.
 */
final class ReplyObservers {

  /** Bounds the memory if a node never replies. A reply cache remembers this many requests. */
  private static final int CAPACITY = 1 << 16;

  /** The reference is weak, because a request may be large and never get a reply. */
  record Observer(WeakReference<Message<?>> message, Consumer<Body> action) {}

  /** By sender and {@code msg_id}, oldest first. */
  private final SequencedMap<OpenRequest, List<Observer>> observers = new LinkedHashMap<>();

  private int count;

  void add(Message<?> message, Consumer<Body> action) {
    observers
        .computeIfAbsent(new OpenRequest(message), _ -> new ArrayList<>(1))
        .add(new Observer(new WeakReference<>(message), action));
    if (++count > CAPACITY) {
      count -= observers.pollFirstEntry().getValue().size();
    }
  }

  /**
   * Returns the observers of a reply.
   *
   * @param message the message that the reply is for, or null if only the request is known
   * @param mayBeCopy false if the runtime has delivered that very message
   */
  List<Observer> of(OpenRequest request, Message<?> message, boolean mayBeCopy) {
    List<Observer> candidates = count == 0 ? null : observers.get(request);
    if (candidates == null) {
      return List.of();
    }
    List<Observer> own = new ArrayList<>(1);
    for (Observer observer : candidates) {
      if (message == null || observer.message().get() == message) {
        own.add(observer);
      }
    }
    return own.isEmpty() && mayBeCopy ? List.copyOf(candidates) : own;
  }

  /** Removes some observers of a request, and passes the reply to each of them. */
  void report(OpenRequest request, List<Observer> some, Body reply) {
    List<Observer> all = observers.get(request);
    if (all.size() == some.size()) {
      observers.remove(request);
    } else {
      all.removeAll(some);
    }
    count -= some.size();
    some.forEach(observer -> observer.action().accept(reply));
  }
}

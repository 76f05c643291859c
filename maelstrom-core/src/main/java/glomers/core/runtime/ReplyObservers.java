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
 * requests of a sender that has restarted. This class tells them apart by identity. It refers to
 * them weakly, because a request may be large and never get a reply.
 */
final class ReplyObservers {

  /** Bounds the memory if a node never replies. A reply cache remembers this many requests. */
  private static final int CAPACITY = 1 << 16;

  /** Bounds the memory if a sender never stops retrying. */
  private static final int MAX_UNOBSERVED_PER_MSG_ID = 8;

  private record Registration(WeakReference<Message<?>> message, Consumer<Body> observer) {}

  /**
   * The messages that share a sender and a {@code msg_id}.
   *
   * @param observed each observer, with the first message that it observes
   * @param unobserved the latest messages that have arrived since, and have no observer
   */
  private record Group(List<Registration> observed, List<WeakReference<Message<?>>> unobserved) {}

  /** Oldest first. */
  private final SequencedMap<OpenRequest, Group> groups = new LinkedHashMap<>();

  private int count;

  /** Records a delivered message, so that its reply does not reach another message's observer. */
  void noteDelivery(Message<?> message) {
    Group group = count == 0 ? null : groups.get(new OpenRequest(message));
    if (group != null) {
      group.unobserved().add(new WeakReference<>(message));
      if (group.unobserved().size() > MAX_UNOBSERVED_PER_MSG_ID) {
        group.unobserved().removeFirst();
      }
    }
  }

  void add(Message<?> message, Consumer<Body> observer) {
    Group group =
        groups.computeIfAbsent(
            new OpenRequest(message), _ -> new Group(new ArrayList<>(1), new ArrayList<>()));
    group.unobserved().removeIf(unobserved -> unobserved.get() == message);
    for (Registration registration : group.observed()) {
      if (registration.observer() == observer) {
        return;
      }
    }
    group.observed().add(new Registration(new WeakReference<>(message), observer));
    if (++count > CAPACITY) {
      count -= groups.pollFirstEntry().getValue().observed().size();
    }
  }

  /**
   * Returns the observers of a reply. The reply to an unknown message, such as a copy or an
   * observed retry, reaches all observers of its {@code msg_id}.
   *
   * @param message the message that the reply is for, or null if only the request is known
   */
  List<Consumer<Body>> of(OpenRequest request, Message<?> message) {
    Group group = count == 0 ? null : groups.get(request);
    if (group == null) {
      return List.of();
    }
    List<Consumer<Body>> observers = new ArrayList<>(1);
    for (Registration registration : group.observed()) {
      if (message == null || registration.message().get() == message) {
        observers.add(registration.observer());
      }
    }
    boolean isUnknown =
        observers.isEmpty()
            && group.unobserved().stream().noneMatch(unobserved -> unobserved.get() == message);
    return isUnknown ? of(request, null) : observers;
  }

  /** Removes some observers of a request, and passes the reply to each of them. */
  void report(OpenRequest request, List<Consumer<Body>> observers, Body reply) {
    List<Registration> observed = groups.get(request).observed();
    if (observed.size() == observers.size()) {
      groups.remove(request);
    } else {
      observed.removeIf(registration -> observers.contains(registration.observer()));
    }
    count -= observers.size();
    observers.forEach(observer -> observer.accept(reply));
  }
}

package glomers.bench.node.origin;

import glomers.bench.network.Packet;
import glomers.bench.node.origin.Origin.Frame;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Collects the origins of a run's messages. Confined to the event loop's thread. */
public final class OriginLog {

  /**
   * Stands for the ID of the line of STDOUT that aborted a run, because it was no valid message.
   */
  public static final long REJECTED_LINE = -1;

  /** Stands for the line at which the simulator stopped a handler, such as one that blocked. */
  public static final long STOPPED_LINE = -2;

  private final Map<Long, Origin> origins = new HashMap<>();

  /** Lets the many messages that have equal stacks share one list. */
  private final Map<List<Frame>, List<Frame>> stacks = new HashMap<>();

  private final HandlerLines handlers = new HandlerLines();
  private final Set<Frame> reached = new HashSet<>();
  private final Map<String, Frame> crashes = new TreeMap<>();
  private final Set<Long> unparsed = new TreeSet<>();
  private boolean areInputsReliable = true;

  public void add(long messageId, Origin origin) {
    if (!origin.equals(Origin.UNKNOWN)) {
      origins.putIfAbsent(
          messageId, origin.at(stacks.computeIfAbsent(origin.stack(), stack -> stack)));
    }
  }

  /**
   * Records that a node has reached the top of a stack.
   *
   * @param input the message that started the running handler, if it is known
   */
  public void reach(List<Frame> stack, Optional<Packet> input) {
    reached.addAll(stack);
    input.ifPresent(one -> handlers.add(one.id(), one.type(), stack));
  }

  /** Records that the handler of a client's request has replied. */
  public void answer(Packet request) {
    handlers.answer(request.id());
  }

  /** Records that a node has reached the top of a stack before it has parsed any message. */
  public void reachAtStartup(List<Frame> stack) {
    reached.addAll(stack);
    handlers.addStartup(stack);
  }

  /** Records the line of a node's exception or exit, unless the node has had an earlier one. */
  public void crash(String node, Frame line) {
    reached.add(line);
    crashes.putIfAbsent(node, line);
  }

  /** Corrects the line of a node's exception, which a chained exception can replace. */
  public void moveCrash(String node, Frame from, Frame to) {
    crashes.replace(node, from, to);
  }

  /**
   * Returns whether a message ends a chain of the given length, in which each message was sent on
   * receiving the previous one.
   */
  public boolean endsChain(long messageId, int length) {
    long id = messageId;
    for (int link = 1; link < length; link++) {
      Origin origin = origins.getOrDefault(id, Origin.UNKNOWN);
      if (origin.input().isEmpty() || origin.isAfterTimer()) {
        return false;
      }
      id = origin.input().getAsLong();
    }
    return true;
  }

  /** Returns a line of each message's handler, by message ID. */
  public Map<Long, Frame> handlers() {
    return areInputsReliable ? handlers.byInput() : Map.of();
  }

  /**
   * Returns the IDs of the messages that are unparsed while their receivers wait, to be updated.
   */
  public Set<Long> unparsed() {
    return unparsed;
  }

  public Map<String, Frame> crashes() {
    return crashes;
  }

  /** Returns the lines that the nodes have reported apart from sending. */
  public Set<Frame> reached() {
    return reached;
  }

  /**
   * Discards all inputs, because the runtime cannot tell which message this program is handling.
   */
  public void distrustInputs() {
    areInputsReliable = false;
  }

  /** Returns an origin without the facts that have proved unreliable. */
  public Origin reliablePart(Origin origin) {
    return areInputsReliable
        ? origin
        : new Origin(origin.stack(), OptionalLong.empty(), origin.isAfterTimer());
  }

  /** Returns the origins by message ID. */
  public Map<Long, Origin> byMessage() {
    Map<Long, Origin> reliable = new TreeMap<>();
    origins.forEach((id, origin) -> reliable.put(id, reliablePart(origin)));
    return reliable;
  }
}

package glomers.bench.network;

import static glomers.bench.network.LinkFaults.MAX_HOLD_NANOS;

import glomers.bench.engine.Decisions;
import glomers.bench.engine.Decisions.Kind;
import glomers.bench.engine.EventLoop;
import glomers.bench.json.Json;
import glomers.bench.network.NetworkStatistics.ProtocolError;
import glomers.bench.network.TracedMessage.Fate;
import glomers.core.node.Context;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Predicate;
import tools.jackson.databind.node.ObjectNode;

/**
 * Delivers messages like Maelstrom's network, with its faults and additional ones. Confined to its
 * loop's thread.
 *
 * <p>Each receiver has a queue ordered by delivery time. It takes the earliest message and sleeps
 * until that message is due; messages that arrive in the meantime wait behind it. A partition drops
 * a message when the receiver takes it.
 */
public final class Network {

  /**
   * The minimum time that a receiver spends on a message. It models the overhead of a real pipe and
   * process. Without it, operations would never overlap on a network without latency.
   */
  private static final long MIN_HANDLING_NANOS = 10_000;

  private static final long MAX_HANDLING_NANOS = 100_000;

  /** The fraction of the requests to services that {@code --service-delay} delays. */
  private static final double SERVICE_DELAY_PROBABILITY = 0.1;

  private final EventLoop loop;
  private final Set<String> nodes;
  private final String firstNode;
  private final boolean isHandlingSimulated;
  private final Decisions decisions;
  private final Map<String, Map<String, Link>> links = new HashMap<>();
  private final Map<String, Inbox> inboxes = new HashMap<>();
  private final Map<String, Long> departedAtNanos = new HashMap<>();
  private final RequestDelays requestDelays = new RequestDelays();

  /** Maps each setup client to the name that identifies it in decisions about its messages. */
  private final Map<String, String> setupClients = new HashMap<>();

  private final NetworkStatistics statistics = new NetworkStatistics();
  private Latency latency;
  private LinkFaults linkFaults;
  private Partition partition = Partition.NONE;
  private final List<Observer> observers = new ArrayList<>();
  private Optional<Predicate<Packet>> interceptor = Optional.empty();
  private Fate fateOfLosses = Fate.LOST;
  private boolean areAllThere;
  private long nextId;
  private long queued;

  @FunctionalInterface
  public interface Observer {

    /**
     * Signals that a message was sent (fate pending), or that it or a duplicate reached its final
     * fate.
     *
     * @param nowNanos the loop's time
     */
    void saw(Packet packet, Fate fate, long nowNanos);
  }

  /** An endpoint of the network: a node, a client or a service. */
  @FunctionalInterface
  public interface Receiver {

    void receive(Packet packet);

    /** Returns whether this endpoint can receive messages. A killed node cannot. */
    default boolean isThere() {
      return true;
    }
  }

  /** A directed link, with the state that all its messages share. */
  private final class Link {
    private final Decisions.Subject subject;
    private final boolean isBetweenNodes;
    private final boolean canBeRetried;
    private long sent;

    Link(String src, String dest) {
      subject =
          decisions.about(
              setupClients.getOrDefault(src, src) + '>' + setupClients.getOrDefault(dest, dest));
      isBetweenNodes = nodes.contains(src) && nodes.contains(dest);
      canBeRetried =
          nodes.contains(dest)
              && !nodes.contains(src)
              && Packet.isClient(src)
              && !setupClients.containsKey(src);
    }
  }

  /**
   * Creates a network.
   *
   * @param nodes the names of the nodes. Link faults affect only messages between them
   * @param isHandlingSimulated whether receivers are busy with each message for a while, as
   *     processes are
   * @param decisions the decisions for each message, whose subjects are named like {@code n0>n1}
   */
  public Network(
      EventLoop loop,
      List<String> nodes,
      Latency latency,
      LinkFaults linkFaults,
      boolean isHandlingSimulated,
      Decisions decisions) {
    this.loop = loop;
    this.nodes = Set.copyOf(nodes);
    this.firstNode = nodes.isEmpty() ? "" : nodes.getFirst();
    this.latency = latency;
    this.linkFaults = linkFaults;
    this.isHandlingSimulated = isHandlingSimulated;
    this.decisions = decisions;
  }

  /**
   * Attaches a receiver to the network.
   *
   * @throws IllegalStateException if the name is taken
   */
  public void attach(String name, Receiver receiver) {
    if (inboxes.putIfAbsent(name, new Inbox(receiver)) != null) {
      throw new IllegalStateException("there is already a '" + name + "' on the network");
    }
  }

  /**
   * Registers a client that sets up a node. Its requests are never duplicated.
   *
   * @param decidedAs the name that identifies the client in decisions about its messages
   */
  public void expectSetupClient(String name, String decidedAs) {
    setupClients.put(name, decidedAs);
  }

  /** Detaches a receiver, and drops the messages that are still addressed to it. */
  public void detach(String name) {
    inboxes.remove(name);
    departedAtNanos.put(name, loop.nowNanos());
  }

  /**
   * Records that all nodes are initialized. From now on, messages between nodes are not protocol
   * errors.
   */
  public void allAreThere() {
    areAllThere = true;
  }

  /** Returns whether a receiver with this name is or was attached. */
  public boolean knows(String name) {
    return inboxes.containsKey(name) || departedAtNanos.containsKey(name);
  }

  public void setPartition(Partition partition) {
    this.partition = partition;
  }

  public void setLinkFaults(LinkFaults faults) {
    linkFaults = faults;
  }

  public void setLatency(Latency latency) {
    this.latency = latency;
  }

  /** Returns whether no partition blocks messages from the sender to the receiver. */
  public boolean hears(String receiver, String sender) {
    return !partition.cuts(sender, receiver);
  }

  public boolean isWhole() {
    return !partition.cutsAnything();
  }

  /**
   * Passes each message between nodes to an interceptor when it is sent. If the interceptor returns
   * true, it is responsible for the message, and must later {@link #drop} or {@link #release} it.
   * Both methods record ordinary decisions, so the plan can replay the run without the interceptor.
   */
  public void intercept(Predicate<Packet> takes) {
    interceptor = Optional.of(takes);
  }

  public void stopIntercepting() {
    interceptor = Optional.empty();
  }

  /** Drops a message that the interceptor took, as a partition would. */
  public void drop(Packet packet) {
    packet.happens(Kind.LOSS, 1);
    report(packet, Fate.CUT);
  }

  /**
   * Reports the losses in a plan as partition drops instead of random loss. Use it if an
   * interceptor dropped those messages in the recorded run.
   */
  public void attributeLossesToPartitions() {
    fateOfLosses = Fate.CUT;
  }

  /** Forwards an intercepted message to its receiver after a delay. */
  public void release(Packet packet, long delayNanos) {
    packet.decide(Kind.HOLD, 0, _ -> loop.nowNanos() + delayNanos - packet.sentNanos());
    loop.after(delayNanos, () -> enqueue(packet, latencyNanos(packet)));
  }

  /** Sends a duplicate of an earlier message after a delay. A message can have one duplicate. */
  public void duplicate(Packet packet, long delayNanos) {
    packet.happens(Kind.COPY, 1);
    release(packet.copied(), delayNanos);
  }

  public void observe(Observer observer) {
    observers.add(observer);
  }

  public NetworkStatistics statistics() {
    return statistics;
  }

  /**
   * Sends a message that a node's program wrote. Records a protocol error if it is sent to another
   * server that Maelstrom may not have started yet. Maelstrom starts its services before the first
   * node, but the other nodes concurrently.
   *
   * @param src the name in the message, which need not be the node's
   */
  public void sendFromProgram(String node, String src, String dest, byte[] json) {
    boolean hasStarted =
        Packet.isClient(dest) || node.equals(firstNode) && Services.NAMES.contains(dest);
    if (!areAllThere && !hasStarted) {
      statistics.countError(ProtocolError.Kind.EARLY, node, dest);
    }
    if (!src.equals(node)) {
      statistics.countError(ProtocolError.Kind.ALIAS, node, src);
    }
    send(node, src, dest, json);
  }

  /** Returns the ID that the next message will get. */
  public long nextMessageId() {
    return nextId;
  }

  /** Sends a message from a client or a service. */
  public void send(String src, String dest, ObjectNode body) {
    ObjectNode message = Json.object().put("src", src).put("dest", dest);
    send(src, dest, Json.bytes(message.set("body", body)));
  }

  public void send(String src, String dest, byte[] json) {
    send(src, src, dest, json);
  }

  private void send(String sender, String src, String dest, byte[] json) {
    Link link =
        links
            .computeIfAbsent(src, unused -> new HashMap<>())
            .computeIfAbsent(dest, unused -> new Link(src, dest));
    Packet packet =
        new Packet(
            nextId++, sender, src, dest, loop.nowNanos(), json, link.subject, link.sent++, 0);
    report(packet, Fate.PENDING);
    // Random faults never drop a service's messages, but a plan may.
    boolean isPlanned = linkFaults == LinkFaults.AS_PLANNED && !packet.involvesClient();
    if (link.isBetweenNodes || isPlanned) {
      if (packet.happens(Kind.LOSS, linkFaults.lossProbability())) {
        report(packet, fateOfLosses);
        return;
      }
      if (link.isBetweenNodes && interceptor.isPresent()) {
        if (!interceptor.get().test(packet)) {
          routeBetweenNodes(packet);
        }
        return; // the interceptor is responsible for duplicates
      }
      routeBetweenNodes(packet);
      if (packet.happens(Kind.COPY, linkFaults.duplicateProbability())) {
        routeBetweenNodes(packet.copied());
      }
    } else if (linkFaults.serviceDelaySeconds().isPresent() && Services.NAMES.contains(dest)) {
      long maxHoldNanos = 1 + (long) (1e9 * linkFaults.serviceDelaySeconds().getAsDouble());
      route(packet, SERVICE_DELAY_PROBABILITY, maxHoldNanos);
    } else {
      enqueue(packet, latencyNanos(packet));
      if (link.canBeRetried && packet.happens(Kind.COPY, linkFaults.retryProbability())) {
        Packet copy = packet.copied();
        long holdNanos = copy.decide(Kind.HOLD, 0, random -> random.nextLong(MAX_HOLD_NANOS));
        loop.after(holdNanos, () -> enqueue(copy, 0));
      }
    }
  }

  private void report(Packet packet, Fate fate) {
    statistics.saw(packet, fate, loop.nowNanos());
    if (fate == Fate.GONE
        && setupClients.containsKey(packet.dest())
        && nodes.contains(packet.src())) {
      // A setup client disconnects after its first reply, so this message is a second reply.
      statistics.countError(ProtocolError.Kind.TWICE, packet.src(), packet.dest());
    }
    for (Observer observer : observers) {
      observer.saw(packet, fate, loop.nowNanos());
    }
  }

  private long latencyNanos(Packet packet) {
    return packet.involvesClient()
        ? 0
        : packet.decide(Kind.LATENCY, latency.meanNanos(), latency::drawNanos);
  }

  private void routeBetweenNodes(Packet packet) {
    route(packet, linkFaults.reorderProbability(), MAX_HOLD_NANOS);
  }

  /** Routes a message, and delays it with the given probability. */
  private void route(Packet packet, double probability, long maxHoldNanos) {
    long latencyNanos = latencyNanos(packet);
    Decisions.Draw hold =
        random -> random.nextDouble() < probability ? 1 + random.nextLong(maxHoldNanos) : 0;
    long holdNanos = probability == 0 ? 0 : packet.decide(Kind.HOLD, 0, hold);
    if (holdNanos > 0) {
      // Delay the message before it enters the receiver's queue, where it would block all others.
      loop.after(holdNanos, () -> enqueue(packet, latencyNanos));
    } else {
      enqueue(packet, latencyNanos);
    }
  }

  private void enqueue(Packet packet, long latencyNanos) {
    Inbox inbox = inboxes.get(packet.dest());
    if (inbox == null) {
      if (nodes.contains(packet.src())
          && Packet.isClient(packet.dest())
          && !setupClients.containsKey(packet.dest())) {
        boolean wasDelayed =
            knows(packet.dest())
                && requestDelays.explain(packet, departedAtNanos.get(packet.dest()));
        statistics.countError(
            wasDelayed ? ProtocolError.Kind.DELAYED_REQUEST : ProtocolError.Kind.LATE,
            packet.src(),
            packet.dest());
      }
      report(packet, Fate.GONE);
    } else {
      inbox.waiting.add(new Due(loop.nowNanos() + latencyNanos, queued++, packet));
      inbox.takeNext();
    }
  }

  /**
   * Drops the undelivered client requests to a node, which were sent to its previous incarnation.
   */
  public void dropRequests(String dest) {
    inboxes.get(dest).dropRequests();
  }

  /** A queued message. Messages that are due at the same time are ordered by arrival. */
  private record Due(long nanos, long sequence, Packet packet) {
    private static final Comparator<Due> ORDER =
        Comparator.comparingLong(Due::nanos).thenComparingLong(Due::sequence);
  }

  private final class Inbox {
    private final Receiver receiver;
    private final PriorityQueue<Due> waiting = new PriorityQueue<>(Due.ORDER);
    private Packet taken;
    private Context.Timer delivery = () -> {};

    Inbox(Receiver receiver) {
      this.receiver = receiver;
    }

    private void takeNext() {
      while (taken == null && !waiting.isEmpty()) {
        Due first = waiting.remove();
        Packet packet = first.packet;
        if (partition.cuts(packet.src(), packet.dest())) {
          report(packet, Fate.CUT);
        } else {
          taken = packet;
          delivery =
              loop.at(
                  Math.max(first.nanos, loop.nowNanos()) + handlingNanos(packet), this::deliver);
        }
      }
    }

    private long handlingNanos(Packet packet) {
      return isHandlingSimulated
          ? packet.decide(
              Kind.HANDLING,
              (MIN_HANDLING_NANOS + MAX_HANDLING_NANOS) / 2,
              random -> random.nextLong(MIN_HANDLING_NANOS, MAX_HANDLING_NANOS))
          : 0;
    }

    private void dropRequests() {
      List<Due> requests =
          waiting.stream().filter(due -> due.packet.involvesClient()).sorted(Due.ORDER).toList();
      waiting.removeAll(requests);
      requests.forEach(due -> report(due.packet, Fate.GONE));
      if (taken != null && taken.involvesClient()) {
        delivery.cancel();
        report(taken, Fate.GONE);
        taken = null;
        takeNext();
      }
    }

    private void deliver() {
      Packet packet = taken;
      taken = null;
      if (inboxes.get(packet.dest()) != this) {
        report(packet, Fate.GONE);
        return;
      }
      if (receiver.isThere()) {
        if (Packet.isClient(packet.src())) {
          requestDelays.delivered(packet, loop.nowNanos(), latency);
        }
        report(packet, Fate.DELIVERED);
        receiver.receive(packet);
      } else {
        report(packet, Fate.GONE);
      }
      takeNext();
    }
  }
}

package glomers.bench.run;

import static glomers.bench.text.PlainText.count;
import static glomers.bench.text.PlainText.format;

import glomers.bench.network.Network;
import glomers.bench.network.Packet;
import glomers.bench.network.Services;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.node.ServerNode;
import glomers.bench.node.WorkLimit;
import glomers.bench.recording.RunRecord;
import glomers.bench.text.Seconds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;

/**
 * Aborts a run whose nodes run away: they forward messages forever, or send ever larger messages.
 * Simulating such a run would take far longer than its virtual time.
 *
 * <p>Work is measured in messages between servers, whatever name they carry in {@code src}, and a
 * large message counts as several. Each operation adds to the budget. A steady rate of work is
 * free, because heartbeats and periodic gossip do not depend on operations, but an idle cluster
 * cannot save that allowance for later.
 *
 * <p>A loop among a few nodes can be slower than the gossip of a correct cluster. Messages at the
 * end of a long chain of reactions are therefore also charged to a second, smaller account. A chain
 * of requests to a service that ends in a reply to a client was no loop, and clears both accounts.
 *
 * <p>The free rate of a large cluster is high enough to hide nodes that resend every value forever.
 * Such {@link Resends} are charged to a third account.
 *
 * <p>A program may also have a {@link WorkLimit}, which neither time nor operations raise.
 *
 * <p>The budget starts at 5,000 messages, and grows by at least 400 with each request of the main
 * load. Messages have grown exponentially if they exceed 8 KB and 16 times the size of all
 * requests.
 */
final class WorkBudget implements Network.Observer {

  /** A message counts as one more for each time that it has this many bytes. */
  private static final double BYTES_PER_MESSAGE = 512;

  /** The free rate has a share for each of the first nodes, and one for each link in use. */
  private static final int FREE_PER_NODE_SECOND = 2_000;

  private static final int MAX_NODES_WITH_SHARE = 10;
  private static final int FREE_PER_LINK_SECOND = 40;
  private static final int CHAINED_FREE_PER_SECOND = 1_000;
  private static final int RESENT_FREE_PER_SECOND = 4_000;

  /**
   * Each request may cause this many messages, and one on every link in use. About half of the
   * requests are reads, so each write may cause an exchange on every link.
   */
  private static final int PER_REQUEST = 400;

  private static final int CHAINED_PER_REQUEST = 200;
  private static final int INITIAL = 5_000;
  private static final int CHAINED_INITIAL = 2_000;

  /** A message is chained if this many messages before it each prompted the next. */
  private static final int LONG_CHAIN = 16;

  private static final long MAX_REACTION_NANOS = 50_000_000;

  /** A {@link WorkLimit} has no free rate for chains, so a node that pauses must end its chain. */
  private static final long MAX_IMMEDIATE_REACTION_NANOS = 5_000_000;

  /** The chain lengths of this many recent messages are kept, and older ones are approximated. */
  private static final int RECENT_MESSAGES = 1 << 14;

  /** No encoding of the clients' data is expected to be this many times larger than that data. */
  private static final int MAX_INFLATION = 16;

  /** A smaller message has not doubled often enough to show how it grows. */
  private static final int MIN_GROWN_BYTES = 8_192;

  /** Growth is measured over this many doublings, because it may begin at any time in a run. */
  private static final int MEASURED_DOUBLINGS = 7;

  /** Linear growth doubles a size once in the second half of a period, quadratic growth twice. */
  private static final int MIN_LATE_DOUBLINGS = 3;

  private static final long LIMIT_INTERVAL_NANOS = 100_000_000;

  /** A point in a run, by its time and by the number of messages so far. */
  private record Moment(long nanos, long messages) {}

  /** Work that has not been paid for by the passage of time, and its limit. */
  private static final class Account {
    private final double initial;
    private double perRequest;
    private double freePerSecond;
    private double spent;
    private long lastNanos;

    Account(double initial, double perRequest, double freePerSecond) {
      this.initial = initial;
      this.perRequest = perRequest;
      this.freePerSecond = freePerSecond;
    }

    /** Charges work, and returns whether the account is overdrawn. */
    boolean charge(double work, long nanos, double requests) {
      spent = Math.max(0, spent - freePerSecond * (nanos - lastNanos) / 1e9) + work;
      lastNanos = nanos;
      return spent > initial + requests * perRequest;
    }
  }

  private final ActiveRun run;
  private final Map<String, ServerNode> nodes;
  private final WorkLimit limit;
  private final Account all;
  private final Account chained;
  private final Account resent =
      new Account(CHAINED_INITIAL, CHAINED_PER_REQUEST, RESENT_FREE_PER_SECOND);
  private final Resends resends = new Resends();
  private final Map<String, Set<String>> receiversBySender = new HashMap<>();
  private final byte[] chainByMessage = new byte[RECENT_MESSAGES];

  /** The chain length of the latest message that each server has received. */
  private final Map<String, Byte> chainByServer = new HashMap<>();

  /** How many chained messages each node has sent since its latest reply to a client. */
  private final Map<String, Long> chainedSinceReply = new HashMap<>();

  /** The nodes whose latest message came from a service. */
  private final Set<String> servedByService = new HashSet<>();

  /** When the largest message so far had doubled in size. */
  private final List<Moment> doublings = new ArrayList<>();

  private double requests;
  private long messages;
  private long bytes;
  private long requestBytes;
  private int doubledBytes;
  private boolean hasAborted;

  WorkBudget(ActiveRun run) {
    this.run = run;
    this.nodes = run.nodes();

    this.all =
        new Account(
            INITIAL,
            PER_REQUEST,
            FREE_PER_NODE_SECOND * Math.min(nodes.size(), MAX_NODES_WITH_SHARE));
    this.chained = new Account(CHAINED_INITIAL, CHAINED_PER_REQUEST, CHAINED_FREE_PER_SECOND);
    this.limit = run.spec.program().workLimit();
    if (!limit.equals(WorkLimit.NONE)) {
      run.loop.after(LIMIT_INTERVAL_NANOS, this::checkTotalWork);
    }
  }

  /** Runs periodically, because timers are work even if they send no message. */
  private void checkTotalWork() {
    if (run.steps() + bytes / BYTES_PER_MESSAGE > limit.maxWork()) {
      abortStorm();
    } else {
      run.loop.after(LIMIT_INTERVAL_NANOS, this::checkTotalWork);
    }
  }

  @Override
  public void saw(Packet packet, Fate fate, long nowNanos) {
    if (Packet.isClient(packet.dest())) {
      chainedSinceReply.remove(packet.sender());
      if (fate == Fate.PENDING
          && servedByService.contains(packet.sender())
          && chainAt(packet.sender()) == LONG_CHAIN) {
        all.spent = 0;
        chained.spent = 0;
      }
      return;
    }
    int slot = (int) (packet.id() % RECENT_MESSAGES);
    int size = packet.json().length;
    if (fate == Fate.DELIVERED) {
      chainByServer.put(packet.dest(), chainByMessage[slot]);
      if (Services.NAMES.contains(packet.sender())) {
        servedByService.add(packet.dest());
      } else {
        servedByService.remove(packet.dest());
        chargeIfResent(packet);
      }
    } else if (fate == Fate.PENDING && Packet.isClient(packet.sender())) {
      chainByMessage[slot] = 0;
      earn(size);
    } else if (fate == Fate.PENDING) {
      if (receiversBySender
          .computeIfAbsent(packet.sender(), _ -> new HashSet<>())
          .add(packet.dest())) {
        all.perRequest++;
        all.freePerSecond += FREE_PER_LINK_SECOND;
        chained.freePerSecond += pacedPerLinkSecond();
      }
      chainByMessage[slot] = chainAt(packet.sender());
      charge(packet.sender(), size, chainByMessage[slot] == LONG_CHAIN);
    }
  }

  /**
   * Returns the work of nodes that send their next request on each reply, as a leader may. The
   * latency limits that work, which is one small request and one small reply in flight on a link.
   */
  private double pacedPerLinkSecond() {
    long millis = run.options.adversity().latency().meanMillis();
    return millis == 0 ? 0 : 2 * 1_000.0 / millis;
  }

  /** Returns the chain length of a message that a server sends now. A timer starts a new chain. */
  private byte chainAt(String server) {
    ServerNode node = nodes.get(server); // null for a service, which sends only replies
    long maxNanos = limit.limitsChains() ? MAX_IMMEDIATE_REACTION_NANOS : MAX_REACTION_NANOS;
    return node == null || node.isReacting(maxNanos)
        ? (byte) Math.min(LONG_CHAIN, chainByServer.getOrDefault(server, (byte) 0) + 1)
        : 0;
  }

  private static double work(int bytes) {
    return 1 + bytes / BYTES_PER_MESSAGE;
  }

  /** Final reads add nothing, because clients repeat them while the nodes are running away. */
  private void earn(int requestSize) {
    if (run.isInMainPhase()) {
      requests += work(requestSize);
      requestBytes += requestSize;
    }
  }

  /** Adds the budget for requests after the main phase, once, however often they are retried. */
  void allowFor(int laterRequests) {
    requests += laterRequests * work(run.options.data().valueBytes());
  }

  private void charge(String sender, int size, boolean isChained) {
    long nanos = run.elapsedNanos();
    messages++;
    bytes += size;
    if (size >= 2 * doubledBytes) {
      doubledBytes = size;
      doublings.add(new Moment(nanos, messages));
    }
    boolean isStuck =
        isChained
            && nodes.containsKey(sender)
            && chainedSinceReply.merge(sender, 1L, Long::sum) > limit.maxChainedMessages();
    boolean isOverdrawn = all.charge(work(size), nanos, requests) || isStuck;
    if (!isOverdrawn && !(isChained && chained.charge(work(size), nanos, requests))) {
      return;
    }
    if (growsExponentially()) {
      abort(RunRecord.Runaway.GROWTH, "the size of the messages between nodes grew exponentially");
    } else {
      abortStorm();
    }
  }

  private void chargeIfResent(Packet packet) {
    boolean isCandidate =
        nodes.size() > MAX_NODES_WITH_SHARE
            && nodes.containsKey(packet.sender())
            && nodes.containsKey(packet.dest())
            && packet.copy() == 0;
    if (isCandidate && resends.isResent(packet) && resent.charge(1, run.elapsedNanos(), requests)) {
      abortStorm();
    }
  }

  /** Processes go on, because contention for the processors limits their rate of messages. */
  private void abortStorm() {
    if (run.spec.isSimulated()) {
      abort(RunRecord.Runaway.STORM, "the nodes exceeded the simulation's budget of work");
    }
  }

  /** Also counts in messages, because larger messages slow processes down. */
  private boolean growsExponentially() {
    return doubledBytes > Math.max(MIN_GROWN_BYTES, MAX_INFLATION * requestBytes)
        && (keepsDoubling(Moment::nanos, run.elapsedNanos())
            || keepsDoubling(Moment::messages, messages));
  }

  private boolean keepsDoubling(ToLongFunction<Moment> clock, long now) {
    List<Moment> recent =
        doublings.subList(Math.max(0, doublings.size() - MEASURED_DOUBLINGS), doublings.size());
    long middle = (clock.applyAsLong(recent.getFirst()) + now) / 2;
    return recent.stream().mapToLong(clock).filter(at -> at > middle).count() >= MIN_LATE_DOUBLINGS;
  }

  /** Only the first call counts, because a node may send many more messages in its last step. */
  private void abort(RunRecord.Runaway runaway, String reason) {
    if (hasAborted) {
      return;
    }
    hasAborted = true;
    String sentence =
        format(
            "%s: the run was aborted at %s, after %s with %,d bytes among nodes and services",
            reason, Seconds.of(run.elapsedNanos()), count(messages, "message"), bytes);
    run.failed(new RunRecord.Failure(false, sentence, "", Optional.of(runaway), Optional.empty()));
  }
}

package glomers.bench.swarm;

import glomers.bench.engine.Decisions;
import glomers.bench.nemesis.FaultEvent;
import glomers.bench.nemesis.NodeFaults;
import glomers.bench.network.Packet;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.run.RunObserver;
import glomers.bench.text.PlainText;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The faults that one or more runs injected.
 *
 * @param faults how often each kind of fault occurred, by its name in the singular
 * @param types the types of the messages between nodes
 * @param disturbedTypes the types of the messages that were dropped or reordered
 */
public record FaultCoverage(
    Map<String, Long> faults, Set<String> types, Set<String> disturbedTypes) {

  public static final FaultCoverage NONE = new FaultCoverage(Map.of(), Set.of(), Set.of());

  /** Limits the number of recorded types, in case a program embeds data in its message types. */
  private static final int MAX_TYPES = 100;

  /** Combines the coverage of these runs with that of other runs. */
  public FaultCoverage plus(FaultCoverage other) {
    Map<String, Long> sums = new TreeMap<>(faults);
    other.faults.forEach((name, count) -> sums.merge(name, count, Long::sum));
    return new FaultCoverage(
        sums, union(types, other.types), union(disturbedTypes, other.disturbedTypes));
  }

  private static Set<String> union(Set<String> some, Set<String> others) {
    if (some.size() >= MAX_TYPES || some.containsAll(others)) {
      return some;
    }
    Set<String> all = new TreeSet<>(some);
    all.addAll(others);
    return all;
  }

  /** Describes the coverage in lines to print below a verdict. */
  public List<String> describe() {
    String counts =
        faults.entrySet().stream()
            .map(each -> PlainText.count(each.getValue(), each.getKey()))
            .collect(Collectors.joining(", "));
    List<String> spared =
        types.stream().filter(type -> !disturbedTypes.contains(type)).sorted().toList();
    String messages =
        types.isEmpty()
            ? "none between nodes"
            : spared.isEmpty()
                ? "all dropped or delayed at least once: " + String.join(", ", new TreeSet<>(types))
                : "never dropped or delayed: " + String.join(", ", spared);
    return List.of(
        "  faults        " + (counts.isEmpty() ? "none" : counts),
        "  message types " + PlainText.line(messages));
  }

  /** Measures the coverage of one run, and notices when the run waits for recovery. */
  public static final class Recorder implements RunObserver {
    private final Set<String> nodes;
    private final Map<String, Long> faults = new TreeMap<>();
    private final Set<String> types = new HashSet<>();
    private final Set<String> disturbedTypes = new HashSet<>();

    /** The highest sequence number that has been delivered on each link. */
    private final Map<Decisions.Subject, Long> newestByLink = new IdentityHashMap<>();

    private volatile boolean isAwaitingRecovery;

    public Recorder(List<String> nodes) {
      this.nodes = Set.copyOf(nodes);
    }

    @Override
    public void saw(Packet packet, Fate fate, long nowNanos) {
      if (fate == Fate.PENDING || !nodes.contains(packet.src()) || !nodes.contains(packet.dest())) {
        return;
      }
      String type = packet.type();
      if (types.size() < MAX_TYPES) {
        types.add(type);
      }
      if (packet.copy() > 0) {
        count("duplicate message");
      } else if (fate != Fate.DELIVERED) {
        disturb(type, "dropped message");
      } else if (newestByLink.merge(packet.link(), packet.number(), Math::max) > packet.number()) {
        disturb(type, "delayed message");
      }
    }

    private void disturb(String type, String fault) {
      count(fault);
      if (types.contains(type)) {
        disturbedTypes.add(type);
      }
    }

    @Override
    public void fault(FaultEvent event) {
      if (event.isStart() && event.isPartition()) {
        count("partition");
      } else if (event.isStart() && !event.nodes().isEmpty()) {
        count(NodeFaults.of(event.kind()).noun());
      }
    }

    private void count(String fault) {
      faults.merge(fault, 1L, Long::sum);
    }

    @Override
    public void awaitsRecovery() {
      isAwaitingRecovery = true;
    }

    /** Returns whether clients have begun to retry. Any thread may call this method. */
    public boolean isAwaitingRecovery() {
      return isAwaitingRecovery;
    }

    /** Returns what the run has covered. Call it when the run has ended. */
    public FaultCoverage coverage() {
      return new FaultCoverage(faults, types, disturbedTypes);
    }
  }
}

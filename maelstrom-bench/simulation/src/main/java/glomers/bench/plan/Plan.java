package glomers.bench.plan;

import glomers.bench.engine.Clock;
import glomers.bench.engine.Decisions;
import glomers.bench.engine.Decisions.Kind;
import glomers.bench.nemesis.FaultSpan;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.TestOptions;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * All decisions of a run. Anything unspecified takes its default: no loss, delay or fault. On
 * virtual time, nodes derive their random numbers from the options' seed, so a plan fully
 * determines a run; on real time, the processes add nondeterminism.
 *
 * @param clock whether the run uses real or virtual time
 * @param options what is tested, and how it is checked
 * @param arguments the nodes' command line
 * @param clients the clients, and the node that each uses
 * @param operations the operations, in chronological order
 * @param faults the node and network faults, ordered by start time
 * @param decisions all other non-default decisions; must not be modified afterwards
 * @param endNanos when faults end, measured from the start of the run. They last longer if
 *     operations are still in progress
 * @param ending the last phase of the run
 */
public record Plan(
    Clock clock,
    TestOptions options,
    List<String> arguments,
    Map<Integer, String> clients,
    List<PlannedOperation> operations,
    List<FaultSpan> faults,
    SortedMap<DecisionName, Long> decisions,
    long endNanos,
    Ending ending) {

  /** The last phase of a run. */
  public enum Ending {
    MAIN_PHASE,
    FINAL_READS,
    /** The probes that follow the final reads if the run has a recovery deadline. */
    PROBES
  }

  static final DecisionName SCHEDULER =
      new DecisionName(Kind.SCHEDULER_VERSION, Decisions.ALL_NODES, 0, 0);

  public Plan {
    arguments = List.copyOf(arguments);
    clients = Collections.unmodifiableMap(new LinkedHashMap<>(clients));
    operations = List.copyOf(operations);
    faults = List.copyOf(faults);
  }

  /** Creates a plan that has either all phases, or only the main phase. */
  public Plan(
      Clock clock,
      TestOptions options,
      List<String> arguments,
      Map<Integer, String> clients,
      List<PlannedOperation> operations,
      List<FaultSpan> faults,
      SortedMap<DecisionName, Long> decisions,
      long endNanos,
      boolean hasFinalPhase) {
    this(
        clock,
        options,
        arguments,
        clients,
        operations,
        faults,
        decisions,
        endNanos,
        hasFinalPhase ? Ending.PROBES : Ending.MAIN_PHASE);
  }

  public boolean hasFinalPhase() {
    return ending != Ending.MAIN_PHASE;
  }

  /** Returns whether the plan's lost messages were dropped by adaptive partitions. */
  public boolean hasAdaptiveDrops() {
    return options.adversity().isAdaptive()
        && options.adversity().linkFaults().lossProbability() == 0;
  }

  /** Returns the planned decisions, with defaults for the rest. They use no randomness. */
  public Decisions toDecisions() {
    Map<DecisionName, Long> planned = new HashMap<>(decisions);
    return subject ->
        (kind, number, copy, usual, draw) ->
            planned.getOrDefault(new DecisionName(kind, subject, number, copy), usual);
  }

  /** Wraps a source of decisions, and records those that differ from the default. */
  public static Decisions recording(Decisions decider, Map<DecisionName, Long> decisions) {
    return name -> {
      Decisions.Subject subject = decider.about(name);
      return (kind, number, copy, usual, draw) -> {
        long decided = subject.decide(kind, number, copy, usual, draw);
        if (decided != usual) {
          decisions.put(new DecisionName(kind, name, number, copy), decided);
        }
        return decided;
      };
    };
  }

  public Plan withOperations(List<PlannedOperation> others) {
    return new Plan(
        clock, options, arguments, clients, others, faults, decisions, endNanos, ending);
  }

  public Plan withFaults(List<FaultSpan> others) {
    return new Plan(
        clock, options, arguments, clients, operations, others, decisions, endNanos, ending);
  }

  public Plan withOptions(TestOptions others) {
    return new Plan(
        clock, others, arguments, clients, operations, faults, decisions, endNanos, ending);
  }

  /** Returns a copy that starts the nodes with another command line. */
  public Plan withArguments(List<String> others) {
    return new Plan(
        clock, options, others, clients, operations, faults, decisions, endNanos, ending);
  }

  public Plan withDecisions(SortedMap<DecisionName, Long> others) {
    return new Plan(
        clock, options, arguments, clients, operations, faults, others, endNanos, ending);
  }

  public Plan withEnd(long nanos) {
    return new Plan(
        clock, options, arguments, clients, operations, faults, decisions, nanos, ending);
  }

  /** Returns a copy without the final phase. */
  public Plan withoutFinalPhase() {
    return endingWith(Ending.MAIN_PHASE);
  }

  public Plan withFinalPhase() {
    return endingWith(Ending.PROBES);
  }

  /** Returns a copy that ends with the final reads, or earlier. */
  public Plan withoutProbes() {
    boolean hasProbes =
        ending == Ending.PROBES && options.load().recoveryDeadlineSeconds().isPresent();
    return hasProbes ? endingWith(Ending.FINAL_READS) : this;
  }

  private Plan endingWith(Ending other) {
    return new Plan(
        clock, options, arguments, clients, operations, faults, decisions, endNanos, other);
  }

  /** Returns the names of the non-default decisions of the given kinds. */
  public List<DecisionName> named(Collection<Kind> kinds) {
    return decisions.keySet().stream().filter(name -> kinds.contains(name.kind())).toList();
  }

  /** Returns a copy with the given change applied to its decisions. */
  public Plan deciding(Consumer<SortedMap<DecisionName, Long>> change) {
    var changed = new TreeMap<>(decisions);
    change.accept(changed);
    return withDecisions(changed);
  }

  /**
   * Returns a copy with the program's {@link ProgramSource#schedulerVersion}, which therefore
   * behaves like a new run.
   */
  public Plan markedFor(ProgramSource program) {
    OptionalLong version = program.schedulerVersion();
    return version.isEmpty() ? this : deciding(all -> all.put(SCHEDULER, version.getAsLong()));
  }

  /** Returns whether the plan was recorded with the given version of the scheduler. */
  public boolean hasSchedulerVersion(long version) {
    return Long.valueOf(version).equals(decisions.get(SCHEDULER));
  }

  /** Returns a copy with the given decisions only. It keeps its scheduler version. */
  public Plan withOnly(Set<DecisionName> kept) {
    return deciding(
        all -> all.keySet().removeIf(name -> !kept.contains(name) && !name.equals(SCHEDULER)));
  }

  public Plan without(Collection<DecisionName> some) {
    return deciding(all -> some.forEach(all::remove));
  }

  /** Returns a copy with one more client, whose operations follow all others. */
  public Plan withClient(int client, String node, List<PlannedOperation> its) {
    Map<Integer, String> more = new LinkedHashMap<>(clients);
    more.put(client, node);
    List<PlannedOperation> all = Stream.concat(operations.stream(), its.stream()).toList();
    return new Plan(clock, options, arguments, more, all, faults, decisions, endNanos, ending);
  }

  public Plan withClients(Predicate<Integer> isKept) {
    Map<Integer, String> rest = new LinkedHashMap<>(clients);
    rest.keySet().removeIf(isKept.negate());
    List<PlannedOperation> asked =
        operations.stream().filter(operation -> isKept.test(operation.client())).toList();
    return new Plan(clock, options, arguments, rest, asked, faults, decisions, endNanos, ending);
  }

  /**
   * Returns a copy with only the given nodes and their clients. The nodes are renumbered
   * consecutively, because a program may rely on node names without gaps.
   */
  public Plan withNodes(List<String> some) {
    Map<String, String> names = new HashMap<>();
    for (int i = 0; i < some.size(); i++) {
      names.put(some.get(i), options.nodes().get(i));
    }
    return NodeRenaming.apply(restrictedTo(some), options.nodes(), names);
  }

  private Plan restrictedTo(List<String> some) {
    List<FaultSpan> left =
        faults.stream().map(fault -> fault.among(some)).filter(fault -> !fault.isEmpty()).toList();
    return withClients(client -> some.contains(clients.get(client)))
        .withOptions(optionsAmong(options, some))
        .withFaults(left);
  }

  /**
   * Returns the options for a smaller cluster. If the original options allowed only a minority to
   * be down, or required one node to stay up, that restriction also applies to the smaller cluster.
   */
  public static TestOptions optionsAmong(TestOptions options, List<String> some) {
    TestOptions fewer = options.withNodes(some);
    int maxDown = options.maxDownOrMinority();
    int nodes = options.nodes().size();
    int limit =
        maxDown <= (nodes - 1) / 2
            ? (some.size() - 1) / 2
            : maxDown < nodes ? some.size() - 1 : maxDown;
    return maxDown > limit ? fewer.withAdversity(fewer.adversity().withMaxDown(limit)) : fewer;
  }
}

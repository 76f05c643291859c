package glomers.core.node;

import java.time.Duration;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A program's guarantees in machine-readable form: which faults it tolerates, and which properties
 * hold under those faults. The bench's {@code swarm} command injects only the declared faults and
 * checks only the declared properties.
 *
 * @param hardships the faults that the program tolerates
 * @param down how many nodes may be crashed or paused at the same time
 * @param durability which acknowledged data survives crashes
 * @param isTotallyAvailable whether every request succeeds as long as no node is crashed or paused
 * @param consistencyModels the names of the consistency models that transactions satisfy, or empty
 *     if there are none
 * @param consistencyModelsAfterKills the consistency models that still hold if nodes crash
 * @param longestLatency the highest mean latency between nodes at which the following time bounds
 *     apply
 * @param recovery the maximum time for all nodes to converge after the last fault
 * @param staleness the maximum staleness of a read while the network is stable; see the bench's
 *     {@code --max-stale}
 * @param stall the maximum time until requests succeed again while a majority is up and connected;
 *     see the bench's {@code --max-stall}
 */
public record Promises(
    Set<Hardship> hardships,
    Down down,
    Durability durability,
    boolean isTotallyAvailable,
    List<String> consistencyModels,
    List<String> consistencyModelsAfterKills,
    Duration longestLatency,
    Duration recovery,
    Optional<Duration> staleness,
    Optional<Duration> stall) {

  /** How many nodes may be down at the same time. */
  public enum Down {
    /** Fewer than half of the nodes. */
    MINORITY,

    /** All nodes but one. */
    ALL_BUT_ONE,

    /** All nodes. */
    ALL,

    /** All nodes but one. The first node, such as a fixed leader, may pause but never crashes. */
    ALL_BUT_FIRST
  }

  /** Which acknowledged data survives when nodes crash. */
  public enum Durability {
    /** All acknowledged data survives. */
    CLUSTER,

    /** Data on a surviving node is kept. Data held only by a crashed node may be lost. */
    SURVIVORS
  }

  /**
   * The default guarantees. The program tolerates partitions, pauses, and lost, duplicated or
   * reordered messages, and it recovers within ten seconds. Nothing else is guaranteed.
   */
  public static final Promises DEFAULTS =
      new Promises(
          EnumSet.of(
              Hardship.PARTITION,
              Hardship.PAUSE,
              Hardship.LOSS,
              Hardship.DUPLICATION,
              Hardship.REORDERING),
          Down.MINORITY,
          Durability.CLUSTER,
          false,
          List.of(),
          List.of(),
          Duration.ofMillis(100),
          Duration.ofSeconds(10),
          Optional.empty(),
          Optional.empty());

  /** Copies the collections, so that the record is immutable. */
  public Promises {
    hardships = Set.copyOf(hardships);
    consistencyModels = List.copyOf(consistencyModels);
    consistencyModelsAfterKills = List.copyOf(consistencyModelsAfterKills);
  }

  /** Returns a copy that tolerates the standard faults: all that need no opting in. */
  public Promises toleratingStandardFaults() {
    return toleratingStandardFaultsExcept();
  }

  /**
   * Returns a copy that tolerates all faults except {@link Hardship#ONE_WAY}, {@link
   * Hardship#CLOCK} and those given.
   */
  public Promises toleratingStandardFaultsExcept(Hardship... exceptions) {
    // Never extend this list: existing programs would then guarantee a fault that they do not know.
    Set<Hardship> all =
        EnumSet.of(
            Hardship.PARTITION,
            Hardship.PAUSE,
            Hardship.KILL,
            Hardship.LOSS,
            Hardship.DUPLICATION,
            Hardship.REORDERING,
            Hardship.REPETITION,
            Hardship.REPETITION_ELSEWHERE);
    all.removeAll(List.of(exceptions));
    return withFaults(all);
  }

  /** Returns a copy that also tolerates the given faults. */
  public Promises alsoTolerating(Hardship... more) {
    Set<Hardship> all = new HashSet<>(hardships);
    all.addAll(List.of(more));
    return withFaults(all);
  }

  private Promises withFaults(Set<Hardship> faults) {
    return withFaultModel(faults, down, durability, isTotallyAvailable);
  }

  /** Returns a copy with the given limit on nodes down at once, and the given durability. */
  public Promises underKills(Down maxDown, Durability newDurability) {
    return withFaultModel(hardships, maxDown, newDurability, isTotallyAvailable);
  }

  /**
   * Returns the guarantees of a program that journals everything it acknowledges. If the options
   * provide a disk, all nodes may crash at once without losing data; otherwise nothing changes.
   */
  public Promises withJournal(Options options) {
    return options.hasDisk() ? underKills(Down.ALL, Durability.CLUSTER) : this;
  }

  /** Returns a copy that guarantees total availability: every request succeeds. */
  public Promises totallyAvailable() {
    return withFaultModel(hardships, down, durability, true);
  }

  /** Returns a copy that guarantees the given consistency models, without and with crashes. */
  public Promises consistent(List<String> models, List<String> modelsAfterKills) {
    return new Promises(
        hardships,
        down,
        durability,
        isTotallyAvailable,
        models,
        modelsAfterKills,
        longestLatency,
        recovery,
        staleness,
        stall);
  }

  /** Returns a copy that guarantees convergence within the given time after the last fault. */
  public Promises recoveringWithin(Duration bound) {
    return withTimeBounds(bound, staleness, stall);
  }

  /**
   * Returns a copy that guarantees reads are stale by at most the given time. A restarted process
   * sends nothing to its peers until it receives a message other than {@code init}, or 5 s have
   * passed. In an idle cluster, the given time starts only then.
   */
  public Promises freshWithin(Duration bound) {
    return withTimeBounds(recovery, Optional.of(bound), stall);
  }

  /** Returns a copy that guarantees requests succeed again within the given time. */
  public Promises availableWithin(Duration bound) {
    return withTimeBounds(recovery, staleness, Optional.of(bound));
  }

  /** Returns a copy whose guarantees hold up to the given mean latency between nodes. */
  public Promises upToLatency(Duration latency) {
    return new Promises(
        hardships,
        down,
        durability,
        isTotallyAvailable,
        consistencyModels,
        consistencyModelsAfterKills,
        latency,
        recovery,
        staleness,
        stall);
  }

  private Promises withFaultModel(
      Set<Hardship> faults, Down newDown, Durability newDurability, boolean isAvailable) {
    return new Promises(
        faults,
        newDown,
        newDurability,
        isAvailable,
        consistencyModels,
        consistencyModelsAfterKills,
        longestLatency,
        recovery,
        staleness,
        stall);
  }

  private Promises withTimeBounds(
      Duration newRecovery, Optional<Duration> newStaleness, Optional<Duration> newStall) {
    return new Promises(
        hardships,
        down,
        durability,
        isTotallyAvailable,
        consistencyModels,
        consistencyModelsAfterKills,
        longestLatency,
        newRecovery,
        newStaleness,
        newStall);
  }

  /** Returns whether the program tolerates the given fault. */
  public boolean tolerates(Hardship fault) {
    return hardships.contains(fault);
  }
}

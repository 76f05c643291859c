package glomers.bench.runner;

import static glomers.bench.text.PlainText.format;

import glomers.bench.engine.MachineLoad;
import glomers.bench.node.Guest;
import glomers.bench.text.PlainText;
import java.util.List;
import java.util.Optional;

/**
 * The record of one attempt at a run. It holds everything that {@link Ruling#after} needs.
 *
 * @param outcome what the attempt showed before it ended
 * @param exceededLimits the limits that a valid run did not meet
 * @param load the machine's load; empty for a simulation, which does not depend on it
 * @param refusal what the simulator refused, whether or not that ended the attempt
 */
public record RunAttempt(
    SeedOutcome outcome,
    Ending ending,
    List<Metric.Row> exceededLimits,
    Optional<Load> load,
    Optional<Guest.Unsupported> refusal) {
  /** Why an attempt ended. */
  public enum Ending {
    /** The run reached its end, or its nodes aborted it. */
    COMPLETE,
    /** The clients of processes stopped early, at a reply that appeared to be wrong. */
    WRONG_REPLY,
    /** The simulator could not continue after something that the program did. */
    REFUSED,
    /** The nodes served their clients, but caused a message storm by polling a service. */
    POLLING,
    /** The simulation had done so much work that processes would be faster. */
    OVER_BUDGET,
    /** A long simulation had sent more messages than its limit allows for the whole run. */
    OVER_LIMIT,
    /** The bench ran out of time or memory, or failed. */
    UNFINISHED
  }

  /** What shared the processors with a cluster of processes. */
  public enum Competition {
    /** Nothing that the bench has detected. */
    NONE,
    OTHER_CLUSTERS,
    OTHER_PROGRAMS
  }

  /**
   * The load during an attempt with processes.
   *
   * @param busyPart the processor utilization, from 0 to 1
   * @param hasOnlySlownessSymptoms whether the run is not valid, had slow or failed requests, and
   *     has no anomaly that slow nodes could not cause
   */
  public record Load(double busyPart, boolean hasOnlySlownessSymptoms, Competition competition) {}

  /** Creates the record of an attempt in which nothing was refused. */
  public RunAttempt(
      SeedOutcome outcome, Ending ending, List<Metric.Row> exceededLimits, Optional<Load> load) {
    this(outcome, ending, exceededLimits, load, Optional.empty());
  }

  /** Creates the record of a simulation that has no metrics. */
  RunAttempt(SeedOutcome outcome, Ending ending) {
    this(outcome, ending, List.of(), Optional.empty());
  }

  RunAttempt with(SeedOutcome other) {
    return new RunAttempt(other, ending, exceededLimits, load, refusal);
  }

  RunAttempt with(Ending other) {
    return new RunAttempt(outcome, other, exceededLimits, load, refusal);
  }

  RunAttempt with(Load other) {
    return new RunAttempt(outcome, ending, exceededLimits, Optional.of(other), refusal);
  }

  RunAttempt withRefusal(Optional<Guest.Unsupported> other) {
    return new RunAttempt(outcome, ending, exceededLimits, load, other);
  }

  /** Returns whether the attempt proves nothing, because the simulator may have made it fail. */
  public boolean mayBeDueToRefusal() {
    return ending == Ending.REFUSED
        || refusal.isPresent() && (outcome.validity().isFailure() || !exceededLimits.isEmpty());
  }

  /**
   * Returns whether the attempt did not pass, but might with more processor time. Waiting for a
   * processor also raises latencies and causes retries, so it can make a valid run exceed a limit.
   */
  boolean mayBeDueToLoad() {
    return load.filter(it -> it.busyPart >= MachineLoad.BUSY)
        .filter(it -> it.hasOnlySlownessSymptoms || !exceededLimits.isEmpty())
        .isPresent();
  }

  /** Describes what the attempt showed, in one line. */
  String finding() {
    return exceededLimits.isEmpty()
        ? outcome.reason().lines().findFirst().orElse("no anomaly")
        : PlainText.join(
            exceededLimits.stream()
                .map(row -> format("%s: %s, limit %s", row.name(), row.value(), row.limit())),
            "; ");
  }

  /** Describes the attempt's seed, its load and its result, in one line. */
  public String summary() {
    return format(
        "seed %d, %s: %s",
        outcome.seed(),
        load.map(it -> format("as processes on a %.0f %% busy machine", 100 * it.busyPart))
            .orElse("simulated"),
        finding());
  }
}

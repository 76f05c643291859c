package glomers.bench.shrink;

import static glomers.bench.text.PlainText.count;
import static glomers.bench.text.PlainText.format;

import glomers.bench.checker.Anomaly;
import glomers.bench.engine.Decisions.Kind;
import glomers.bench.explain.Summary;
import glomers.bench.explain.Trace;
import glomers.bench.plan.Plan;
import glomers.bench.seed.CheckedRun;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The smallest failing run that was found.
 *
 * @param plan its plan
 * @param run its checked result
 * @param anomaly the anomaly that it shares with the original run
 * @param attempts how many smaller runs were tried
 * @param seconds how long that took
 * @param replays how often the plan fails with processes; empty if it is simulated, or if time ran
 *     out
 */
public record Shrunk(
    Plan plan,
    CheckedRun run,
    Anomaly anomaly,
    int attempts,
    double seconds,
    Extent extent,
    Optional<Replays> replays) {

  /** How far shrinking got within its time limit. */
  public enum Extent {
    /** No smaller run was found, so the result is the original run. */
    NONE,
    PARTIAL,
    /** No smaller run failed, but the plan itself fails too seldom to rule such a run out. */
    INTERMITTENT,
    /** No single element can be removed. */
    MINIMAL
  }

  public boolean isMinimal() {
    return extent == Extent.MINIMAL;
  }

  /** Describes the run's size, and whether a smaller run may exist. */
  public String headline() {
    String limit = " (time ran out; see --shrink-seconds)";
    String size = sizeAndReplays();
    String undecided = run.record().isRunaway() ? "run with the storm" : "run without a verdict";
    String noun = run.verdict().validity().isFailure() ? "failing run" : undecided;
    return switch (extent) {
      case MINIMAL -> "Smallest " + noun + ": " + size;
      case INTERMITTENT -> "Smallest " + noun + " found: " + size;
      case PARTIAL -> "Partly shrunk " + noun + ": " + size + limit;
      case NONE -> "Not shrunk: " + size + limit;
    };
  }

  private String sizeAndReplays() {
    return size() + replays.map(known -> "; " + known).orElse("");
  }

  /** Returns the headline and the explanation. */
  public List<String> text() {
    List<String> text = new ArrayList<>(List.of(headline()));
    text.addAll(Summary.findings(run.verdict(), run.record()));
    return text;
  }

  /** Describes the result of shrinking, for the run's report. */
  public List<String> takenAway() {
    String outcome =
        switch (extent) {
          case MINIMAL -> "nothing more can be removed";
          case INTERMITTENT -> "the failure is intermittent, so a smaller run may fail too";
          case PARTIAL, NONE -> "time ran out, so a smaller run may fail too";
        };
    return List.of(
        sizeAndReplays(),
        format("%s in %.1f s; %s.", count(attempts, "attempt"), seconds, outcome));
  }

  /** Counts the elements of a plan that shrinking can remove. */
  static int elements(Plan plan) {
    return plan.options().nodes().size()
        + plan.operations().size()
        + plan.faults().size()
        + plan.decisions().size();
  }

  /** Describes the run's size, such as {@code 2 nodes, 2 operations}. */
  private String size() {
    int losses = plan.named(Set.of(Kind.LOSS)).size();
    int copies = plan.named(Set.of(Kind.COPY)).size();
    int files = plan.named(Set.of(Kind.UNSYNCED)).size();
    int pieces = plan.named(Set.of(Kind.TORN)).size();
    Map<String, Integer> counts = new LinkedHashMap<>();
    counts.put("node", plan.options().nodes().size());
    counts.put("operation", plan.operations().size() + finalOperations());
    counts.put("fault", plan.faults().size());
    counts.put(plan.hasAdaptiveDrops() ? "dropped message" : "lost message", losses);
    counts.put("duplicate message", copies);
    counts.put("incomplete file", files);
    if (isMinimal()) { // a partly shrunk plan has many irrelevant delays
      counts.put("preemption", plan.named(Set.of(Kind.PREEMPTION)).size());
      int stale = plan.named(Set.of(Kind.LAG, Kind.REPLICAS)).size();
      int scheduling =
          plan.named(
                  Set.of(
                      Kind.THREAD_ORDER,
                      Kind.PREEMPTION,
                      Kind.PREEMPTION_STEPS,
                      Kind.SCHEDULER_VERSION,
                      Kind.STAGGER))
              .size();
      counts.put("random thread order", plan.named(Set.of(Kind.THREAD_ORDER)).size());
      counts.put("stale response", stale);
      int others = plan.named(Set.of(Kind.SETUP)).size() + losses + copies + files + pieces;
      counts.put("delay", plan.decisions().size() - others - stale - scheduling);
    }
    counts.values().removeIf(number -> number == 0);
    return counts.entrySet().stream()
        .map(each -> count(each.getValue(), each.getKey()))
        .collect(Collectors.joining(", "));
  }

  /** Returns how many operations of the final phase appear in the trace. */
  private int finalOperations() {
    Trace trace = run.trace();
    return (int)
        run.record().history().stream().filter(one -> one.isFinal() && trace.shows(one)).count();
  }
}

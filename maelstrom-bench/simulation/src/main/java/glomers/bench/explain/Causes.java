package glomers.bench.explain;

import static glomers.bench.text.PlainText.count;
import static glomers.bench.text.PlainText.format;
import static java.util.stream.Collectors.joining;

import glomers.bench.engine.Clock;
import glomers.bench.engine.Decisions.Kind;
import glomers.bench.history.Operation;
import glomers.bench.nemesis.FaultEvent;
import glomers.bench.network.TracedMessage;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.options.Setting;
import glomers.bench.options.Settings;
import glomers.bench.plan.DecisionName;
import glomers.bench.plan.Plan;
import glomers.bench.plan.PlannedOperation;
import glomers.bench.recording.RunRecord;
import glomers.bench.text.PlainText;
import glomers.bench.text.Seconds;
import glomers.bench.verdict.Event;
import glomers.bench.verdict.Explanation;
import glomers.bench.verdict.Explanation.Topic;
import glomers.bench.verdict.Validity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the cause of a failure by experiment. A candidate is a cause only if the same run without
 * it passes (Zeller, "Isolating Cause-Effect Chains from Computer Programs", 2002).
 *
 * <p>The candidates are, in this order: a coarse clock, faults, stale reads from services, delays
 * of messages, the overlap of operations, the early start of the clients, and all other variations
 * of timing. An experiment in which a request still hangs confirms no cause. With processes, the
 * plan must fail in most of its replays, and five runs without the candidate must all pass.
 *
 * <p>Removing any candidate can also change which random numbers a node draws. A simulated
 * experiment therefore counts only if its result also holds with other random numbers.
 */
final class Causes {

  /** A sentence describes this many events, and only counts a larger number. */
  private static final int MAX_NAMED = 3;

  /** The pauses that separate the operations of a race. Periodic gossip may need the longer one. */
  private static final List<Long> GAPS_NANOS = List.of(1_000_000_000L, 5_000_000_000L);

  /** Spacing out more operations than this would make the experiment too long. */
  private static final int MAX_SPACED_OPERATIONS = 12;

  private static final long CRASH_MARGIN_NANOS = 1_000_000_000;

  /** A cause must hold with this many other seeds, out of {@link #MAX_OTHER_SEEDS}. */
  private static final int CONFIRMING_SEEDS = 3;

  private static final int MAX_OTHER_SEEDS = 8;

  private static final Set<Kind> STALENESS = Set.of(Kind.LAG, Kind.REPLICAS);

  /** The decisions that shift events in time, as a real network and a real scheduler do. */
  private static final Set<Kind> TIMING =
      Set.of(
          Kind.HOLD,
          Kind.LATENCY,
          Kind.HANDLING,
          Kind.REACTION,
          Kind.LATENESS,
          Kind.START,
          Kind.PAUSE,
          Kind.SYNC,
          Kind.THREAD_ORDER,
          Kind.PREEMPTION);

  private final FailureQueries failed;
  private final RecordQueries run;
  private final Plan plan;
  private final List<Disturbance> disturbances;
  private final Function<Plan, Trial> experiment;
  private final KeptFaults kept;
  private final Map<Plan, Trial> trials = new HashMap<>();

  Causes(
      FailureQueries failed,
      List<Disturbance> disturbances,
      Function<Plan, Trial> experiment,
      KeptFaults kept) {
    this.failed = failed;
    this.run = failed.recorded();
    this.plan = run.record().plan().orElseThrow();
    this.disturbances = disturbances;
    this.experiment = experiment;
    this.kept = kept;
  }

  /**
   * Tries the most conspicuous candidates first, and returns the first one that is confirmed.
   *
   * @param fact what the run recorded about the failure. A fact replaces the experiment with a
   *     later start, which also hides bugs that are unrelated to startup
   */
  Optional<Explanation> find(Optional<Explanation> fact) {
    if (!run.isComplete()) {
      return Optional.empty();
    }
    return coarseClock()
        .or(this::faults)
        .or(this::staleReplies)
        .or(this::delays)
        .or(this::race)
        .or(() -> fact.isEmpty() ? earlyStart() : Optional.empty())
        .or(() -> without(TIMING, Topic.RACE, "With the default timing"));
  }

  /** Simulates a variant of the plan, and returns the variant if it passes. */
  private Optional<Plan> passing(Plan variant) {
    if (variant.equals(plan)) {
      return Optional.empty();
    }
    // A shrunk run may end just after a crash, which a variant then escapes by merely postponing
    // it.
    boolean mayEndTooSoon =
        !variant.hasFinalPhase()
            && run.record().failure().filter(RunRecord.Failure::isCrash).isPresent();
    Plan control =
        mayEndTooSoon ? variant.withEnd(variant.endNanos() + CRASH_MARGIN_NANOS) : variant;
    Validity validity = trial(control).validity();
    // Most checkers cannot pass a run without final reads, which shrinking may have removed.
    return validity == Validity.UNKNOWN && !control.hasFinalPhase()
        ? passing(control.withFinalPhase())
        : Optional.of(control).filter(_ -> validity == Validity.VALID);
  }

  private Trial trial(Plan variant) {
    return trials.computeIfAbsent(variant, experiment);
  }

  /** Names a fact as the cause, unless its control may have passed by chance. */
  private Optional<Explanation> confirmed(Explanation fact, String condition, Plan control) {
    String sentence = fact.sentence() + " " + condition + ", the same run passes.";
    return Optional.of(
            new Explanation(
                fact.topic(), sentence, fact.events(), Optional.of(control), fact.blocked()))
        .filter(_ -> plan.clock() == Clock.REAL || holdsWithOtherRandomNumbers(control));
  }

  /**
   * Repeats an experiment with other seeds, from which a plan takes only the nodes' random numbers.
   * The control must never fail. A seed confirms the cause if it changes none of the control's
   * messages, or if the original plan fails with that seed too.
   */
  private boolean holdsWithOtherRandomNumbers(Plan control) {
    int confirming = 0;
    for (int offset = 1; offset <= MAX_OTHER_SEEDS && confirming < CONFIRMING_SEEDS; offset++) {
      Trial other = trial(reseeded(control, offset));
      if (other.validity().isFailure()) {
        return false;
      }
      if (other.validity() == Validity.VALID
          && (other.hasMessagesOf(trial(control))
              || trial(reseeded(plan, offset)).validity().isFailure())) {
        confirming++;
      }
    }
    return confirming == CONFIRMING_SEEDS;
  }

  private static Plan reseeded(Plan plan, int offset) {
    return plan.withOptions(plan.options().withSeed(plan.options().seed() + offset));
  }

  // ---------------------------------------------------------------------------------------- faults

  private Optional<Explanation> faults() {
    List<DecisionName> decisions =
        KeptFaults.messageFaults(plan).stream()
            .filter(name -> !kept.decisions().contains(name))
            .toList();
    int faults = plan.faults().size() - kept.spans().size();
    String condition =
        faults + decisions.size() > 1
            ? "Without these faults"
            : faults == 1
                ? "Without this fault"
                : decisions.stream().noneMatch(name -> name.kind() == Kind.LOSS)
                    ? "Without the duplicate"
                    : "If that message arrives";
    // The faults are worth describing even if they cannot be confirmed as the cause.
    return passing(kept.applyTo(plan))
        .flatMap(control ->
            describeFaults().map(fact -> confirmed(fact, condition, control).orElse(fact)));
  }

  private Optional<Explanation> describeFaults() {
    Set<Long> keptLosses = kept.messageIds(Kind.LOSS, run.record().messages());
    Set<Long> keptCopies = kept.messageIds(Kind.COPY, run.record().messages());
    List<Message> cut =
        messages(one -> one.fate() == Fate.CUT && !kept.hasPartitionAt(one.endNanos()));
    List<Message> lost = messages(one -> one.fate() == Fate.LOST && !keptLosses.contains(one.id()));
    List<Message> retries = messages(one -> one.isCopy() && one.involvesClient());
    List<Message> duplicates =
        messages(one -> one.isCopy() && !one.involvesClient() && !keptCopies.contains(one.id()));
    List<FaultEvent> removed =
        run.record().faults().stream().filter(one -> one.isStart() && !kept.includes(one)).toList();
    List<FaultEvent> starts =
        removed.stream().filter(one -> cut.isEmpty() || !one.isPartition()).toList();

    List<String> sentences = new ArrayList<>();
    List<Event> events = new ArrayList<>();
    if (starts.size() > MAX_NAMED && kept.spans().isEmpty()) {
      sentences.add(format("The run had %s.", count(plan.faults().size(), "fault")));
    } else {
      starts.forEach(start -> sentences.add(describe(start)));
      starts.forEach(start -> events.add(new Event.Fault(start)));
    }
    String partitions =
        removed.stream().filter(FaultEvent::isPartition).count() > 1 ? "partitions" : "a partition";
    describe(cut, partitions + " dropped", sentences, events);
    describe(lost, "the network lost", sentences, events);
    describeSilence(Stream.concat(cut.stream(), lost.stream()).toList(), sentences, events);
    describe(retries, "the client retried", sentences, events);
    describe(duplicates, "the network duplicated", sentences, events);

    Topic topic =
        starts.stream().anyMatch(one -> one.kind().takesMemory())
            ? Topic.RESTART
            : !cut.isEmpty() || !lost.isEmpty()
                ? Topic.LOSS
                : retries.isEmpty() && duplicates.isEmpty() ? Topic.OTHER : Topic.DUPLICATION;
    return Optional.of(new Explanation(topic, String.join(" ", sentences), events))
        .filter(_ -> !sentences.isEmpty());
  }

  private List<Message> messages(Predicate<TracedMessage> filter) {
    return run.messages().filter(one -> filter.test(one.traced())).toList();
  }

  private static String describe(FaultEvent start) {
    String nodes = PlainText.list(start.nodes(), start.nodes().size());
    String time = Seconds.of(start.timeNanos());
    // The sentence names no actor, because in the playground the reader injects the faults.
    String verb = start.nodes().size() == 1 ? "was" : "were";
    return switch (start.kind()) {
      case KILL -> format("%s %s killed at %s.", nodes, verb, time);
      case PAUSE -> format("%s %s paused at %s.", nodes, verb, time);
      default -> format("A fault began at %s (%s).", time, start.effect());
    };
  }

  /**
   * Adds a sentence about messages that had the same fate. It quotes a message only if there is no
   * other, because the experiment does not show which of several messages matter.
   */
  private static void describe(
      List<Message> messages, String action, List<String> sentences, List<Event> events) {
    if (messages.isEmpty()) {
      return;
    }
    Message first = messages.getFirst();
    events.add(first.event());
    if (messages.size() == 1) {
      sentences.add(format("%s, and %s it.", first.asSent(), action));
      return;
    }
    boolean isOneLink = messages.stream().allMatch(one -> one.link().equals(first.link()));
    sentences.add(
        format(
            "%s %s%s, the first%s.",
            capitalized(action),
            count(messages.size(), "message"),
            isOneLink ? format(" from %s to %s", first.sender(), first.dest()) : "",
            first.when()));
  }

  /** Adds a sentence about a dropped message that nothing followed on its link, if there is one. */
  private void describeSilence(List<Message> dropped, List<String> sentences, List<Event> events) {
    for (Message last : dropped) {
      if (Facts.silenceAfter(last, failed).orElse(null) instanceof String silence) {
        sentences.add(
            dropped.size() == 1 ? silence : format("After the one%s, %s", last.when(), silence));
        events.add(last.event());
        return;
      }
    }
  }

  static String capitalized(String clause) {
    boolean startsWithName = Character.isDigit(clause.charAt(1)) || clause.matches("\\w+-\\w+ .*");
    return startsWithName ? clause : Character.toUpperCase(clause.charAt(0)) + clause.substring(1);
  }

  // ------------------------------------------------------------------------------------- decisions

  private Optional<Explanation> coarseClock() {
    int tickNanos = plan.options().adversity().clockTickNanos().orElse(1);
    if (tickNanos == 1) {
      return Optional.empty();
    }
    // Another clock also changes the numbers that are seeded with the time, which may have collided
    // by chance.
    boolean mayShareTick = mayShareTick(failed.operations(), tickNanos);
    Explanation fact =
        new Explanation(
            mayShareTick ? Topic.COARSE_CLOCK : Topic.OTHER,
            mayShareTick
                ? format("The wall clock ticked every %,d ns.", tickNanos)
                : "The failure depends on the exact time that a node read from its wall clock.",
            failed.operations().stream().limit(MAX_NAMED).<Event>map(Event.Invoked::new).toList());
    return passing(
            plan.withOptions(Settings.NONE.with(Setting.CLOCK_TICK, 1).applyTo(plan.options())))
        .flatMap(control ->
            confirmed(
                fact,
                mayShareTick
                    ? "With a clock that counts nanoseconds"
                    : "With slightly different readings",
                control));
  }

  /** Returns whether two of the operations were close enough to read the same time. */
  private static boolean mayShareTick(List<Operation> operations, int tickNanos) {
    List<Operation> sorted =
        operations.stream().sorted(Comparator.comparingLong(Operation::invokedNanos)).toList();
    return IntStream.range(1, sorted.size())
        .anyMatch(index ->
            sorted.get(index).invokedNanos() - tickNanos < sorted.get(index - 1).completedNanos());
  }

  private Optional<Explanation> staleReplies() {
    List<KvAccess> stale = run.kvAccesses().stream().filter(KvAccess::isStaleRead).toList();
    if (stale.size() != 1) {
      // The decisions only allow stale reads, so the trace also shows one that happened.
      return without(STALENESS, Topic.STALE_READ, "If the service always uses its latest state")
          .map(cause ->
              stale.isEmpty() ? cause : cause.showing(stale.getLast().request().event("stale")));
    }
    return passing(plan.without(plan.named(STALENESS)))
        .flatMap(control ->
            confirmed(
                stale.getFirst().explainStaleRead(),
                "If the service always uses its latest state",
                control));
  }

  private Optional<Explanation> delays() {
    Set<Kind> kinds = Set.of(Kind.HOLD);
    boolean isOne = plan.named(kinds).size() == 1;
    return without(kinds, Topic.DELAY, isOne ? "Without the delay" : "Without these delays");
  }

  private Optional<Explanation> without(Set<Kind> kinds, Topic topic, String condition) {
    List<Disturbance> removed =
        disturbances.stream()
            .filter(one -> one.decision().filter(name -> kinds.contains(name.kind())).isPresent())
            .toList();
    boolean areNamed = removed.size() <= MAX_NAMED;
    Explanation fact =
        new Explanation(
            topic,
            areNamed
                ? removed.stream().map(one -> capitalized(one.text()) + ".").collect(joining(" "))
                : format(
                    topic == Topic.STALE_READ
                        ? "A service was allowed to use an older state for %,d requests."
                        : "The timing of %,d events differed from the default.",
                    removed.size()),
            removed.stream().filter(_ -> areNamed).flatMap(one -> one.events().stream()).toList());
    return passing(plan.without(plan.named(kinds)))
        .flatMap(control -> confirmed(fact, condition, control));
  }

  // ----------------------------------------------------------------------------------------- races

  /** Tests whether the operations pass if they run one at a time, and in the reverse order. */
  private Optional<Explanation> race() {
    List<PlannedOperation> planned = plan.operations();
    List<Operation> operations = run.operations().filter(one -> !one.isFinal()).toList();
    // Moving operations would also move them out of the faults, which proves nothing about a race.
    if (planned.size() < 2
        || planned.size() > MAX_SPACED_OPERATIONS
        || operations.size() != planned.size()
        || !plan.faults().isEmpty()) {
      return Optional.empty();
    }
    long spanNanos = operations.getLast().invokedNanos() - operations.getFirst().invokedNanos();
    for (long gapNanos : GAPS_NANOS) {
      if (spanNanos < gapNanos
          && passingRetimed(spaced(planned, gapNanos)).orElse(null) instanceof Plan control) {
        boolean isSymmetric =
            planned.size() == 2 && passing(spaced(planned.reversed(), gapNanos)).isPresent();
        String condition =
            format(
                "If they start %s apart%s",
                Seconds.of(gapNanos), isSymmetric ? ", in either order" : "");
        return confirmed(describeRace(operations, spanNanos), condition, control);
      }
    }
    return Optional.empty();
  }

  /**
   * Returns a plan with later operations if it passes because of them. Such a plan also has later
   * final reads, so the original operations must still fail with those reads.
   */
  private Optional<Plan> passingRetimed(Plan control) {
    return passing(control)
        .filter(_ -> !plan.hasFinalPhase() || passing(plan.withEnd(control.endNanos())).isEmpty());
  }

  private Plan spaced(List<PlannedOperation> operations, long gapNanos) {
    long startNanos = plan.operations().getFirst().atNanos();
    return retimed(
        IntStream.range(0, operations.size())
            .mapToObj(index -> operations.get(index).at(startNanos + index * gapNanos))
            .toList());
  }

  /** Returns the plan with other operations, and with the same time after the last of them. */
  private Plan retimed(List<PlannedOperation> operations) {
    long shiftNanos = operations.getLast().atNanos() - plan.operations().getLast().atNanos();
    return plan.withOperations(operations).withEnd(plan.endNanos() + shiftNanos);
  }

  private static Explanation describeRace(List<Operation> operations, long spanNanos) {
    Operation first = operations.getFirst();
    Operation last = operations.getLast();
    String subject =
        operations.size() > 2
            ? format("The %d operations", operations.size())
            : first.node().equals(last.node()) && first.function().equals(last.function())
                ? format("Two %s operations at %s", first.name(), first.node())
                : format(
                    "The %s at %s and the %s at %s",
                    first.name(), first.node(), last.name(), last.node());
    boolean overlap =
        operations.stream()
            .filter(one -> one != last)
            .allMatch(one -> one.completedNanos() > last.invokedNanos());

    return new Explanation(
        Topic.RACE,
        subject
            + (overlap
                ? " overlapped."
                : format(
                    " started within %,d ms of each other.",
                    Math.max(1, Math.ceilDiv(spanNanos, 1_000_000)))),
        operations.stream().<Event>map(Event.Invoked::new).toList());
  }

  /** Tests whether an operation races with what the nodes do when they start. */
  private Optional<Explanation> earlyStart() {
    long gapNanos = GAPS_NANOS.getLast();
    Optional<Operation> first = run.operations().filter(one -> !one.isFinal()).findFirst();
    if (first.isEmpty()
        || plan.operations().isEmpty()
        || first.get().invokedNanos() >= gapNanos
        || !plan.faults().isEmpty()
        || run.record().isRunaway()) {
      return Optional.empty();
    }
    Explanation fact =
        new Explanation(
            Topic.OTHER,
            format("The first operation started at %s.", first.get().began()),
            List.of(new Event.Invoked(first.get())));
    String condition = format("If the clients start %s later", Seconds.of(gapNanos));
    return passingRetimed(
            retimed(
                plan.operations().stream().map(one -> one.at(one.atNanos() + gapNanos)).toList()))
        .flatMap(control -> confirmed(fact, condition, control));
  }
}

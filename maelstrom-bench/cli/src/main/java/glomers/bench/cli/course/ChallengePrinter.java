package glomers.bench.cli.course;

import static glomers.bench.options.Setting.RULES;
import static glomers.bench.text.PlainText.format;

import glomers.bench.checker.RuleSet;
import glomers.bench.cli.output.RunFiles;
import glomers.bench.course.Challenge;
import glomers.bench.explain.BusiestSender;
import glomers.bench.explain.MetricLines;
import glomers.bench.explain.SlowestValue;
import glomers.bench.network.Packet;
import glomers.bench.node.ExitPhrase;
import glomers.bench.node.log.LogLine;
import glomers.bench.project.MissingModule;
import glomers.bench.recording.RunRecord;
import glomers.bench.run.OriginReplay;
import glomers.bench.runner.CombinedResult;
import glomers.bench.runner.Limits;
import glomers.bench.seed.CheckedRun;
import glomers.bench.terminal.Terminal;
import glomers.bench.verdict.Metric;
import glomers.bench.verdict.RunMetrics;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.regex.Pattern;

/** Prints the outcome of a single challenge in full, and saves and explains its failure. */
final class ChallengePrinter {

  private static final Pattern USAGE =
      Pattern.compile(
          "\\b(usage|argv|args|subcommand)\\b|ArrayIndexOutOfBounds.* length 0",
          Pattern.CASE_INSENSITIVE);

  private final CourseCommand command;
  private final Terminal terminal;
  private final CheckOutcome outcome;
  private final Solution solution;
  private final Challenge challenge;

  ChallengePrinter(CourseCommand command, Terminal terminal, CheckOutcome outcome) {
    this.command = command;
    this.terminal = terminal;
    this.outcome = outcome;
    this.solution = outcome.solution();
    this.challenge = solution.challenge();
  }

  void print(double seconds) {
    CombinedResult result = outcome.result();
    String rules =
        solution.given().get(RULES).equals(Optional.of(RuleSet.ALL))
            ? "all rules"
            : "the course's rules";
    String time =
        result.failures().isEmpty()
            ? format("%.1f s", seconds)
            : format(
                "%s, %.1f s in total",
                CheckProgress.timing(outcome.last(), outcome.last().seconds()), seconds);
    terminal.println(
        format(
            "%s  %s (%s, %s)",
            result.validity().word(terminal.hasColor()), outcome.headline(), rules, time));
    if (!result.failures().isEmpty()) {
      CombinedResult.Failure failure = result.failures().getFirst();
      explain(failure);
      if (failure.run().isEmpty()) { // there is no trace, and an earlier run may show the cause
        result.tally().notes().forEach(terminal::println);
        result.stricterFailure().ifPresent(this::explainStricter);
      }
      return;
    }

    outcome.weakEvidence().ifPresent(terminal::println);
    result.tally().notes().forEach(terminal::println);
    comparison().forEach(terminal::println);
    if (outcome.isOverLimit()) {
      explainLimits(solution.tested().testCommand(outcome.lastSpec(), challenge.limits()));
    }
    result.stricterFailure().ifPresent(this::explainStricter);
  }

  private void explain(CombinedResult.Failure failure) {
    if (outcome.isOverLimit()) { // the run has no anomaly to shrink
      terminal.println("  run           " + RunFiles.title(failure.spec().options()));
      terminal.println("  - " + failure.summary().reason());
      // Only a check ends a simulation that can no longer meet its limit.
      explainLimits(command.commandWith(challenge.id(), "--no-quick"));
    } else {
      solution
          .output(terminal)
          .explain(
              failure,
              () -> remarks(failure),
              folder -> solution.regressions().remember(folder, failure));
    }
  }

  private void explainLimits(String reproduction) {
    Limits limits = challenge.limits();
    List<String> lines = new ArrayList<>();
    if (outcome.last().summary().isEndedOverLimit()
        || !limits.ofMessages().areKept(outcome.metrics())) {
      OriginReplay.ofBeginning(outcome.lastSpec())
          .map(BusiestSender::lines)
          .ifPresent(lines::addAll);
    }
    if (!limits.ofLatency().areKept(outcome.metrics())) {
      outcome
          .last()
          .run()
          .ifPresent(run -> lines.addAll(SlowestValue.lines(run.record(), outcome.lastSpec())));
    }
    lines.forEach(terminal::println);
    terminal.println("  reproduce     " + reproduction);
  }

  private void explainStricter(CombinedResult.Failure failure) {
    terminal.println(
        format(
            "  stricter      the course's rules do not count the following failure (%s). To count it and save its report, run: %s",
            failure.summary().findings().iterator().next(),
            command.commandWith(challenge.id(), "--rules", "all")));
    solution.output(terminal).explainStricter(failure, outcome.result().tally().notes());
  }

  private List<String> remarks(CombinedResult.Failure failure) {
    List<String> remarks = new ArrayList<>();
    solution.regressions().originOf(failure).ifPresent(remarks::add);
    outcome.measureIntermittence().ifPresent(remarks::add);
    Optional<RunRecord> recorded = failure.run().map(CheckedRun::record);
    recorded
        .filter(ChallengePrinter::hasEndedEarly)
        .map(this::startAdvice)
        .ifPresent(remarks::addAll);
    recorded
        .filter(record -> record.failure().isPresent())
        .flatMap(record ->
            MissingModule.remedy(record.logs().lines(), solution.choice().program().path()))
        .ifPresent(remedy -> remarks.add("  " + remedy));
    return remarks;
  }

  /** Returns whether a node exited before any node had sent a message. */
  private static boolean hasEndedEarly(RunRecord record) {
    return record.failure().filter(failure -> !failure.ended().isEmpty()).isPresent()
        && record.messages().stream().allMatch(message -> Packet.isClient(message.sender()));
  }

  /** Names the possible causes of an early exit that fit the node's exit status and its log. */
  private List<String> startAdvice(RunRecord record) {
    RunRecord.Failure exit = record.failure().orElseThrow();
    List<LogLine> log = record.logs().lines();
    boolean hasUsage = log.stream().anyMatch(line -> USAGE.matcher(line.text()).find());
    boolean hasLoggedCause = hasUsage || record.logs().exceptions().isPresent();
    List<String> advice = new ArrayList<>();
    if (ExitPhrase.isSuccess(exit.ended(), exit.sentence()) && !hasLoggedCause) {
      advice.add(
          "  Perhaps nothing calls the node's main loop. Check that the program calls that function, and does not only define it.");
    }
    if (solution.runtimes().arguments().isEmpty() && (log.isEmpty() || hasUsage)) {
      advice.add(
          "  If the program needs arguments, add them after --, and record them with --save.");
    }
    return advice;
  }

  /** Suggests what to do after a pass. */
  String nextSteps() {
    if (outcome.result().tally().mayFailOnMaelstrom()) {
      return "Maelstrom may fail this program, as described above. Fix that first, and then run: "
          + command.commandWith(challenge.id());
    }
    if (outcome.uncountedFailure().orElse(null) instanceof String failure) {
      return failure
          + ", so fix that first. To check by the stricter rules, run: "
          + command.commandWith(challenge.id(), "--rules", "all");
    }
    String next =
        challenge
            .next()
            .map(following -> format("challenge %s (%s)", following.id(), following.title()))
            .orElse("you have finished the course");
    return outcome.isSimulated()
        ? next
            + ". To search for races and other rare bugs first, run: "
            + command.commandWith(challenge.id(), "--deep")
        : next
            + ". To try more runs first, run: "
            + command.commandWith(challenge.id(), "--runs", "10");
  }

  /** Shows the solution's metrics beside the course's limits and our solution's metrics. */
  private List<String> comparison() {
    RunMetrics metrics = outcome.metrics();
    Limits limits = challenge.limits();
    List<Double> ours = challenge.ours();
    List<String> lines = new ArrayList<>();
    lines.add(
        "  messages      "
            + Metric.MESSAGES.text(metrics.messagesPerOperation())
            + " per operation"
            + beside(
                metrics.messagesPerOperation(),
                limits.messagesPerOperation(),
                Metric.MESSAGES.number(ours.get(0))));
    if (limits.medianMillis().isPresent()) {
      lines.add(
          MetricLines.stableLatency(
              latency(metrics.medianMillis(), limits.medianMillis(), ours.get(1)),
              latency(metrics.maxMillis(), limits.maxMillis(), ours.get(2))));
    } else if (metrics.medianMillis().isPresent()) {
      lines.add(
          MetricLines.stableLatency(
              Metric.STABLE_MEDIAN.text(metrics),
              Metric.STABLE_MAXIMUM.text(metrics) + " (no limit)"));
    } else if (metrics.operationMedianMillis().isPresent()) {
      lines.add(
          format(
              "  latency       median %s, maximum %s per operation (no limit)",
              Metric.MEDIAN.text(metrics.operationMedianMillis()),
              Metric.MAXIMUM.text(metrics.operationMaxMillis())));
    }
    return lines;
  }

  private static String latency(OptionalDouble millis, OptionalDouble limit, double ours) {
    String value = millis.isPresent() ? Metric.STABLE_MEDIAN.text(millis) : "not measured";
    return value + beside(millis, limit, Metric.STABLE_MEDIAN.number(ours));
  }

  private static String beside(OptionalDouble value, OptionalDouble limit, String ours) {
    if (limit.isEmpty()) {
      return " (no limit; ours " + ours + ")";
    }
    return format(
        " (%s %s; ours %s)",
        Limits.isKept(value, limit) ? "limit" : "OVER the limit of",
        Limits.grouped(limit.getAsDouble()),
        ours);
  }
}

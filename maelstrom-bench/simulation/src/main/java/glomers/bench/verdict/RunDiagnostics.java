package glomers.bench.verdict;

import glomers.bench.history.Operation;
import glomers.bench.json.JsonSummary;
import glomers.bench.nemesis.FaultEvent;
import glomers.bench.network.NetworkStatistics.ProtocolError;
import glomers.bench.node.log.DataRace;
import glomers.bench.options.TestOptions;
import glomers.bench.options.TestOptions.NemesisKind;
import glomers.bench.recording.RunRecord;
import glomers.bench.recording.Unanswered;
import glomers.bench.text.PlainText;
import glomers.bench.text.Seconds;
import glomers.bench.workload.Workload;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Words the warnings and risks that follow from a run's record. They do not change its validity.
 *
 * <p>A reply to a client that has timed out is a risk on Maelstrom. Its warning is omitted with
 * {@code --retry} or {@code --patience}. Pauses and clock faults delay the timers of any program,
 * so a run with either keeps its plain headline.
 *
 * <p>A message to another node or a service before all nodes have replied to {@code init} gets only
 * a remark, because Maelstrom's own demos send that early. The first node may already use the
 * services.
 */
public final class RunDiagnostics {

  private final RunRecord run;
  private final Workload workload;

  RunDiagnostics(RunRecord run, Workload workload) {
    this.run = run;
    this.workload = workload;
  }

  /** Warns of a client's request that got no reply, or else of a timeout that no fault explains. */
  Optional<Diagnostic> unansweredRequest() {
    return run.finalState()
        .unanswered()
        .request()
        .or(this::unexplainedTimeout)
        .map(this::warningOf);
  }

  /** Finds a timeout without a fault, unless its late reply is already reported as a risk. */
  private Optional<Unanswered.Request> unexplainedTimeout() {
    boolean isReported =
        !workload.keepsClients()
            && run.network().errors().keySet().stream().anyMatch(ProtocolError.Kind::isLateReply);
    if (!run.isKnownToBeFaultFree() || isReported) {
      return Optional.empty();
    }
    return run.checkedHistory().stream()
        .filter(Timeouts::hasTimedOut)
        .findFirst()
        .map(
            one -> new Unanswered.Request(one.index(), one.name(), one.node(), one.invokedNanos()));
  }

  private Diagnostic warningOf(Unanswered.Request request) {
    Operation operation = run.operation(request.operation());
    boolean showsInput = request.type().equals(operation.name()) && !operation.input().isNull();
    String description =
        PlainText.format(
            "c%d sent %s%s to %s at %s, and %s",
            operation.process(),
            request.type(),
            showsInput ? " " + JsonSummary.brief(operation.input()) : "",
            request.node(),
            Seconds.of(request.sentNanos()),
            run.isKnownToBeFaultFree()
                ? "timed out without a reply, in a run without faults"
                : "still had no reply at the end of the run");
    return Diagnostic.warning(Diagnostic.NO_REPLY, description);
  }

  /** Warns of requests between nodes that are resent and never answered. */
  Optional<Diagnostic> unansweredCall() {
    return run.finalState().unanswered().call().map(RunDiagnostics::warningOf);
  }

  public static Diagnostic warningOf(Unanswered.Call call) {
    String description =
        PlainText.format(
            "at the end of the run, %s was still resending %,d different %s requests to %s. They arrived, but no reply named one in in_reply_to%s",
            call.src(),
            call.count(),
            call.type().isEmpty() ? "untyped" : call.type(),
            call.dest(),
            call.isConfirmed() ? "" : ". Ignore this if they need no reply");
    return Diagnostic.warning(Diagnostic.UNANSWERED_CALL, description);
  }

  /** Warns of the first data race in the nodes' logs. */
  Optional<Diagnostic> dataRace() {
    List<DataRace> races = run.logs().races();
    if (races.isEmpty()) {
      return Optional.empty();
    }
    String others = races.size() == 1 ? "" : " (and " + (races.size() - 1) + " more)";
    // A race of the setup has its own type, so that it cannot stand for the races of other runs.
    return Optional.of(
        Diagnostic.warning(
            races.getFirst().isWithSetup() ? "setup-race" : DataRace.WARNING,
            "a node's log reports a data race between " + races.getFirst().describe() + others));
  }

  /** Remarks on protocol errors that can fail a run on Maelstrom but not on this bench. */
  List<Diagnostic> protocolErrors() {
    // Report late replies only if each request is delivered once, as on Maelstrom. Otherwise, a
    // late reply may be the reply to a retry.
    TestOptions options = run.options();
    boolean canBeLate =
        !workload.keepsClients()
            && options.adversity().linkFaults().retryProbability() == 0
            && options.load().patienceSeconds().isEmpty();
    return Stream.of(ProtocolError.Kind.values())
        .filter(kind -> !kind.isLateReply() || canBeLate)
        .flatMap(kind -> risk(kind).stream())
        .toList();
  }

  /** Remarks on one kind of protocol error, if the run had it. */
  Optional<Diagnostic> risk(ProtocolError.Kind kind) {
    return run.network().error(kind).map(error -> risk(kind, error));
  }

  private Diagnostic risk(ProtocolError.Kind kind, ProtocolError error) {
    boolean isUnavoidable =
        kind == ProtocolError.Kind.DELAYED_REQUEST
            || kind == ProtocolError.Kind.LATE && causeOfLateTimers().isPresent();
    return new Diagnostic(
        Diagnostic.Kind.RISKY_ON_MAELSTROM,
        sentence(kind, error),
        isUnavoidable ? "" : Diagnostic.typeOfRisk(kind));
  }

  /** Describes the fault that can delay a node's timers, so that no program could reply in time. */
  private Optional<String> causeOfLateTimers() {
    List<NemesisKind> faults =
        run.faults().stream()
            .filter(fault -> fault.isStart() && !fault.nodes().isEmpty())
            .map(FaultEvent::kind)
            .toList();
    if (faults.contains(NemesisKind.PAUSE)) {
      return Optional.of("This happens whenever a node is paused for more than 5 s");
    }
    if (faults.contains(NemesisKind.CLOCK)) {
      return Optional.of("A slow clock can cause this, and Maelstrom has no clock faults");
    }
    return Optional.empty();
  }

  private String sentence(ProtocolError.Kind kind, ProtocolError error) {
    String node = error.node();
    return switch (kind) {
      case EARLY ->
          PlainText.format(
              "%s sent %s a message before all nodes had answered init. Maelstrom accepts that, unless it has not started the receiver yet",
              node, error.object());
      case LATE -> {
        String count = error.count() == 1 ? "" : " (" + error.count() + " late replies)";
        String advice =
            causeOfLateTimers().orElse("Reply within 5 s minus --latency, or not at all");
        yield PlainText.format(
            "%s answered %s after its timeout%s. Maelstrom would then stop reading the output of %s. %s",
            node, error.object(), count, node, advice);
      }
      case DELAYED_REQUEST ->
          PlainText.format(
              "A request of %s timed out because it had waited behind a slow message to %s. On Maelstrom, such latencies can fail a correct program",
              error.object(), node);
      case TWICE ->
          PlainText.format(
              "%s replied to init or topology more than once. Maelstrom can fail that: it stops reading the node's output if the second reply comes after it has closed that client. Send only one reply; some libraries answer init themselves",
              node);
      case UNREAD ->
          PlainText.format(
              "%s wrote text after a message on the same line. The bench and Maelstrom both ignore that text: %s",
              node, error.object());
      case ALIAS ->
          PlainText.format(
              "%s sent a message under the name %s%s. As on Maelstrom, \"src\" decides which latency and partitions apply, and a message under a client's name is not counted in the messages per operation",
              node,
              error.object(),
              error.count() == 1
                  ? ""
                  : PlainText.format(
                      " (%,d messages had another name than their node's)", error.count()));
      case SHARED_FILE ->
          PlainText.format(
              "%s both wrote %s. Each simulated node has its own files, but real processes share them and may get a different verdict. Include the node ID in the file name",
              node, error.object());
    };
  }
}

package glomers.bench.run;

import static java.util.function.Predicate.not;

import glomers.bench.checker.Rule;
import glomers.bench.checker.RuleSet;
import glomers.bench.checker.Verdict;
import glomers.bench.client.Invocation;
import glomers.bench.history.Deaths;
import glomers.bench.history.Operation;
import glomers.bench.recording.RunRecord;
import glomers.bench.verdict.RunChecker;
import glomers.bench.workload.FinalPhase;
import glomers.bench.workload.WorkloadKind;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Ends a run that has a recovery deadline. Clients repeat the final reads until the nodes have
 * converged, and then retry each type of operation until it succeeds. The reads come first, because
 * a new write could repair a replica that would otherwise stay stale.
 *
 * <p>The earlier attempts at the final reads and the retried operations, called <em>probes</em>,
 * are recovery operations in the history. A wrong read is not repeated if that could hide a bug;
 * see {@link BackgroundTraffic}.
 *
 * <p>The reads are not repeated if the nodes send messages only in reaction to requests. If a node
 * refuses a probe, the client tries the next node, but a node must not stay silent. In {@code
 * lin-kv}, one node that serves requests is enough.
 */
final class RecoveryPhase {

  /** The anomalies of nodes that do not serve their final reads yet. */
  private static final Set<String> UNANSWERED =
      Set.of("no-final-read", "unanswered-final-read", "unseen");

  /** Matches the keys and values of an operation, also within strings such as {@code "key-5"}. */
  private static final Pattern NUMBER = Pattern.compile("\\d{1,15}");

  /**
   * Delays the final reads, which would otherwise begin at a round time, together with the nodes'
   * periodic messages. See {@link BackgroundTraffic}.
   */
  static final long READ_OFFSET_NANOS = TimeUnit.MILLISECONDS.toNanos(37);

  private static final long FIRST_BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
  private static final long MAX_BACKOFF_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final ActiveRun run;
  private final WorkloadKind kind;
  private final List<Worker> workers;
  private final long spanNanos;
  private final long startNanos;
  private final BackgroundTraffic traffic;

  private Optional<Operation> unresolved = Optional.empty();

  /**
   * Creates the phase when all faults have ended.
   *
   * @param workers the workers, starting with one per node
   */
  RecoveryPhase(ActiveRun run, List<Worker> workers) {
    this.run = run;
    this.kind = WorkloadKind.of(run.options);
    this.workers = workers;
    this.spanNanos = (long) (1e9 * run.options.load().recoveryDeadlineSeconds().orElseThrow());
    this.startNanos = run.elapsedNanos() + READ_OFFSET_NANOS;
    this.traffic = new BackgroundTraffic(run.nodes(), run.spec.isSimulated());
    run.network.observe(traffic);
  }

  /** Performs the final reads, and repeats them with growing pauses while the nodes may be late. */
  void read(FinalPhase reads) {
    int first = run.history().size();
    traffic.reset();
    run.readFinally(
        reads,
        workers,
        () ->
            repeatLater(
                reads, first, checkConvergence().map(this::obstacle).orElse(Obstacle.NONE)));
  }

  private void repeatLater(FinalPhase reads, int first, Obstacle obstacle) {
    long spentNanos = run.elapsedNanos() - startNanos;
    if (obstacle == Obstacle.NONE || spentNanos >= spanNanos) {
      List<Operation> attempt = run.history().subList(first, run.history().size());
      probe(kind == WorkloadKind.LIN_KV ? unanswered(attempt) : List.of());
      return;
    }
    run.observer.awaitsRecovery();
    run.loop.after(
        Math.min(Math.max(spentNanos, MAX_BACKOFF_NANOS), spanNanos - spentNanos),
        () -> {
          if (run.workload.areFinalReadsCumulative()) {
            read(reads);
          } else if (obstacle == Obstacle.UNANSWERED || !traffic.isOnlyReactions()) {
            run.markAsRecovery(first);
            read(reads);
          } else {
            repeatLater(reads, first, obstacle);
          }
        });
  }

  private List<Invocation> unanswered(List<Operation> reads) {
    return reads.stream()
        .filter(read -> !isServed(read))
        .map(read -> new Invocation(read.function(), read.input()))
        .toList();
  }

  /** Returns whether an operation has a result. A missing key is a result that the checker sees. */
  private boolean isServed(Operation operation) {
    return operation.isOk()
        || kind == WorkloadKind.LIN_KV
            && operation.function().equals("read")
            && operation.errorKind() == Operation.ErrorKind.NO_SUCH_KEY;
  }

  /** What keeps the final reads from passing, if more time could resolve it. */
  private enum Obstacle {
    NONE,
    UNANSWERED,
    LAGGING
  }

  private Optional<Verdict> checkConvergence() {
    if (run.workload.lagAnomalies().isEmpty()) {
      return Optional.empty();
    }
    Deaths excuses = RunChecker.excuses(run.options, run.memoryLosses());
    List<Operation> reads = run.history().stream().filter(not(Operation::isRecovery)).toList();
    try {
      return Optional.of(run.workload.briefChecker(excuses).check(reads));
    } catch (RuntimeException e) {
      return Optional.empty(); // the check of the whole run reports this error
    }
  }

  private Obstacle obstacle(Verdict verdict) {
    Set<String> types = verdict.anomalyCounts().keySet();
    Set<String> lagging = run.workload.lagAnomalies();
    boolean countsAll = run.options.demands().rules() == RuleSet.ALL;
    boolean hasFailedForGood =
        verdict.anomalies().stream()
            .filter(one -> countsAll || one.rule() != Rule.OURS)
            .anyMatch(one -> !UNANSWERED.contains(one.type()) && !lagging.contains(one.type()));
    if (hasFailedForGood) {
      return Obstacle.NONE;
    }
    if (!run.waiting.isEmpty() || types.stream().anyMatch(UNANSWERED::contains)) {
      return Obstacle.UNANSWERED;
    }
    return types.stream().anyMatch(lagging::contains) ? Obstacle.LAGGING : Obstacle.NONE;
  }

  /**
   * Retries each type of operation at every node. A linearizable store needs only one node that
   * serves requests, such as its leader.
   *
   * @param finalReads final reads to retry first
   */
  void probe(List<Invocation> finalReads) {
    if (!run.hasProbes()) {
      run.loop.stop();
      return;
    }
    run.network.statistics().endCounting();
    long unused = firstUnusedNumber();
    int nodes = kind == WorkloadKind.LIN_KV ? 1 : run.options.nodes().size();
    var running = new AtomicInteger(nodes);
    for (int node = 0; node < nodes; node++) {
      Queue<Invocation> pending = new ArrayDeque<>(finalReads);
      pending.addAll(run.workload.recoveryProbes(unused + node));
      run.budget.allowFor(pending.size());
      Runnable onEnd =
          () -> {
            if (running.decrementAndGet() == 0) {
              finish();
            }
          };
      new Prober(pending, node, onEnd).next();
    }
  }

  /** Continues the workload's own keys and values, for which a node may have sized its tables. */
  private long firstUnusedNumber() {
    long highest = -1;
    for (Operation operation : run.history()) {
      for (Matcher number = NUMBER.matcher(operation.input().toString()); number.find(); ) {
        highest = Math.max(highest, Long.parseLong(number.group()));
      }
    }
    return highest + 1;
  }

  private void finish() {
    List<Operation> history = run.history();
    run.unresolved =
        unresolved.map(last ->
            new RunRecord.Unresolved(
                last.index(),
                history.stream()
                    .anyMatch(one -> one.isOk() && one.function().equals(last.function()))));
    run.loop.stop();
  }

  /** A client that retries each of its operations until it succeeds, or the deadline passes. */
  private final class Prober {
    private final Queue<Invocation> pending;
    private final Runnable onEnd;
    private int node;
    private long beganNanos = run.elapsedNanos();
    private int failures;

    Prober(Queue<Invocation> pending, int node, Runnable onEnd) {
      this.pending = pending;
      this.node = node;
      this.onEnd = onEnd;
    }

    void next() {
      if (pending.isEmpty()) {
        onEnd.run();
      } else {
        workers.get(node).invoke(pending.peek(), Operation.RECOVERY_ROUND, this::completed);
      }
    }

    private void completed(Operation operation) {
      int nodes = run.options.nodes().size();
      if (isServed(operation)) {
        pending.remove();
        beganNanos = run.elapsedNanos();
        failures = 0;
        next();
      } else if (++failures >= nodes && run.elapsedNanos() - beganNanos >= spanNanos) {
        unresolved = unresolved.or(() -> Optional.of(operation));
        onEnd.run();
      } else {
        // A node may refuse a request that another node serves, but it must not stay silent.
        if (kind == WorkloadKind.LIN_KV || operation.errorKind() != Operation.ErrorKind.NO_ANSWER) {
          node = (node + 1) % nodes;
        }
        run.observer.awaitsRecovery();
        long backoffNanos = FIRST_BACKOFF_NANOS << Math.min(failures / nodes, Byte.SIZE);
        run.loop.after(Math.min(backoffNanos, MAX_BACKOFF_NANOS), this::next);
      }
    }
  }
}

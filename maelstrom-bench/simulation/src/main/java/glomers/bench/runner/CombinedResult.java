package glomers.bench.runner;

import glomers.bench.engine.LimitClock;
import glomers.bench.recording.RunRecord;
import glomers.bench.run.RunSpec;
import glomers.bench.seed.CheckedRun;
import glomers.bench.seed.CheckedRun.Detail;
import glomers.bench.shrink.Shrinker;
import glomers.bench.shrink.Shrunk;
import glomers.bench.verdict.Validity;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.IntConsumer;

/** The verdict of a {@link Runner}'s runs, and the runs that explain it. */
public final class CombinedResult {

  private static final int MAX_QUICKLY_REPLAYED_MESSAGES = 5_000;

  /** However slow the replays were, the rest of the time limit remains for a few tiny runs. */
  private static final double MAX_SHARE_OF_REPLAYS = 0.75;

  private final Tally tally;
  private final List<RunAttempt> repeatedAttempts;
  private final List<Failure> failures;
  private final Optional<RunAttempt> stricterFailure;
  private final Policy policy;

  /** When the first failure began to be shrunk. All failures share one time limit. */
  private OptionalLong shrinkStartNanos = OptionalLong.empty();

  /** How long the replays of the original runs have taken. */
  private long replayNanos;

  CombinedResult(
      Tally tally,
      List<RunAttempt> repeatedAttempts,
      List<RunAttempt> failures,
      Optional<RunAttempt> stricterFailure,
      Policy policy) {
    this.tally = tally;
    this.repeatedAttempts = repeatedAttempts;
    this.failures = failures.stream().map(Failure::new).toList();
    this.stricterFailure = stricterFailure;
    this.policy = policy;
  }

  public Tally tally() {
    return tally;
  }

  /** Returns the attempts that the tally does not count, because their run was repeated. */
  public List<RunAttempt> repeatedAttempts() {
    return repeatedAttempts;
  }

  public Validity validity() {
    return tally.validity();
  }

  /**
   * Returns the first run with each kind of finding that prevents a pass, starting with the runs
   * that had the mildest conditions. A valid run that exceeds a limit is not among them.
   */
  public List<Failure> failures() {
    return failures;
  }

  /**
   * Returns the first valid run that breaks a stricter rule, as a failure under all rules. The run
   * does not affect the verdict.
   */
  public Optional<Failure> stricterFailure() {
    return stricterFailure.map(RunAttempt::underAllRules).map(Failure::new);
  }

  /** Returns whether there is a {@link #stricterFailure}, without checking its run again. */
  public boolean hasStricterFailure() {
    return stricterFailure.isPresent();
  }

  /** Returns the clock that limits further work on the failures. */
  public LimitClock limitClock() {
    return policy.limitClock();
  }

  /** Returns whether the time for shrinking has been used up. */
  public boolean isShrinkTimeUp() {
    return shrinkStartNanos.isPresent()
        && limitClock().nanoTime() - shrinkStartNanos.getAsLong()
            >= 1e9 * failures.getFirst().shrinkSeconds().orElse(0);
  }

  /** A run that is not valid. It is explained and shrunk on demand, after the verdict is known. */
  public final class Failure {
    private final RunAttempt attempt;
    private Optional<CheckedRun> explained = Optional.empty();

    private Failure(RunAttempt attempt) {
      this.attempt = attempt;
    }

    public ScheduledRun scheduled() {
      return attempt.scheduled();
    }

    public RunSpec spec() {
      return attempt.scheduled().spec();
    }

    public RunSummary summary() {
      return attempt.summary();
    }

    /**
     * Returns the run with its messages, its plan and its explanation; empty if the bench could not
     * finish the run. If a replay differs, the original run is returned.
     */
    public Optional<CheckedRun> run() {
      if (explained.isEmpty()) {
        long startNanos = limitClock().nanoTime();
        explained =
            attempt
                .run()
                .map(this::explain)
                .map(run -> hasTimeLeft(startNanos) ? locate(run) : run);
        replayNanos += limitClock().nanoTime() - startNanos;
      }
      return explained;
    }

    /**
     * Returns the line that counts the exceptions in the nodes' logs, unless the first of them has
     * been quoted.
     *
     * @param isShrunk whether the line appears below a shrunk version of this run
     * @param above the explanation above the line
     */
    public Optional<String> exceptionsLine(boolean isShrunk, List<String> above) {
      Optional<RunRecord> record = attempt.run().map(CheckedRun::record);
      String ended = record.flatMap(RunRecord::failure).map(RunRecord.Failure::ended).orElse("");
      return record
          .flatMap(run -> run.logs().exceptions())
          .filter(logged -> logged.count() > 1 || !logged.node().equals(ended))
          .filter(logged -> above.stream().noneMatch(line -> line.contains(logged.first())))
          .map(logged -> logged.line(isShrunk ? "the run before shrinking" : "this run"));
    }

    private boolean hasTimeLeft(long startNanos) {
      return shrinkSeconds().isEmpty()
          || replayNanos + limitClock().nanoTime() - startNanos <= 1e9 * shrinkSeconds().getAsInt();
    }

    private OptionalInt shrinkSeconds() {
      return policy.shrinkSeconds().apply(spec().program().clock());
    }

    /** Adds the source lines, unless that is slow and the shrunk run will have them. */
    private CheckedRun locate(CheckedRun run) {
      RunRecord record = run.record();
      boolean willShrink = shrinkSeconds().isPresent() && record.haveClientsBegun();
      return !record.isRepeatable()
              || willShrink && record.messages().size() > MAX_QUICKLY_REPLAYED_MESSAGES
          ? run
          : run.withOrigins(spec());
    }

    /**
     * Returns whether a simulation lacks its messages, or is cheap to check for determinism. Single
     * tests and sweeps have repeated their failures already.
     */
    private boolean needsReplay(RunRecord record) {
      boolean isCheap =
          !spec().program().isCostlyToSimulate()
              || shrinkSeconds().isPresent()
                  && record.history().size() <= CheckedRun.MAX_SHORT_OPERATIONS;
      return record.messages().isEmpty()
          || isCheap
              && policy.detail() == Detail.METRICS
              && !record.isRunaway()
              && !record.endsInHang();
    }

    private CheckedRun explain(CheckedRun run) {
      RunSpec spec = spec();
      RunRecord record = run.record();
      if (spec.isSimulated() && needsReplay(record)) {
        return CheckedRun.replayed(spec, record);
      }
      RunRecord planned = record.withPlan(record.plan().orElseGet(spec::toPlan));
      return policy.detail() == Detail.FULL
          ? new CheckedRun(planned, run.verdict())
          : CheckedRun.check(planned, _ -> {});
    }

    /**
     * Returns whether the policy allows shrinking, and a smaller run could explain the failure. The
     * failure must be reproducible, and must follow the setup.
     */
    public boolean canShrink() {
      return shrinkSeconds().isPresent()
          && attempt
              .run()
              .filter(run -> run.verdict().hasSymptom())
              .map(CheckedRun::record)
              .filter(run -> run.isRepeatable() && run.haveClientsBegun())
              .isPresent()
          && run().orElseThrow().record().isRepeatable();
    }

    /** Returns whether a node hung until a time limit stopped it. This needs no replay. */
    public boolean isHang() {
      return attempt.run().filter(run -> run.record().endsInHang()).isPresent();
    }

    /** Shrinks any failure except a hang, for which each attempt would wait. */
    public Optional<Shrunk> shrink(IntConsumer progress) {
      return isHang() ? Optional.empty() : shrinkEvenIfHang(progress);
    }

    /** Returns the smallest run that fails in the same way, if the failure can be shrunk. */
    public Optional<Shrunk> shrinkEvenIfHang(IntConsumer progress) {
      if (!canShrink()) {
        return Optional.empty();
      }
      CheckedRun failed = run().orElseThrow();
      long spentNanos =
          Math.min(replayNanos, (long) (MAX_SHARE_OF_REPLAYS * 1e9 * shrinkSeconds().getAsInt()));
      shrinkStartNanos =
          OptionalLong.of(shrinkStartNanos.orElse(limitClock().nanoTime() - spentNanos));
      return Shrinker.shrink(
          spec().program(),
          failed,
          limitClock(),
          shrinkStartNanos.getAsLong(),
          shrinkSeconds().getAsInt(),
          progress);
    }
  }
}

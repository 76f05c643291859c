package glomers.bench.play;

import glomers.bench.network.Latency;
import glomers.bench.network.LinkFaults;
import glomers.bench.options.TestOptions;
import glomers.bench.options.TestOptions.Adversity;
import glomers.bench.options.TestOptions.Load;
import glomers.bench.options.TestOptions.NemesisKind;
import glomers.bench.play.Choice.Act;
import glomers.bench.run.RunSpec;
import glomers.bench.runner.Limits;
import glomers.bench.seed.CheckedRun;
import glomers.bench.seed.Repetition;
import glomers.bench.verdict.Metric;
import glomers.bench.verdict.RunVerdict;
import glomers.bench.verdict.Validity;
import glomers.bench.workload.Workloads;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * The fault tolerance and the cost of a step, measured by simulating the cluster being played.
 *
 * @param survives whether the step passes without faults, and whether it passes under each fault
 *     that it claims to tolerate
 * @param limitsOfKills the limits of its crash tolerance
 * @param figures its metrics without faults
 */
record StepReport(Map<Act, Boolean> survives, String limitsOfKills, List<Metric.Row> figures) {

  /** The latency of challenges 3d and 3e. */
  private static final Latency LATENCY = new Latency(100, Latency.Distribution.CONSTANT);

  private static final int SECONDS = 5;
  private static final int RATE = 100;
  private static final int SEEDS = 3;

  static StepReport of(Game game) {
    Map<Act, Boolean> survives = new TreeMap<>();
    for (Act act : List.of(Act.ALL, Act.LOSE, Act.TWICE, Act.CUT, Act.KILL)) {
      if (act.hardship.stream().allMatch(game.promises::tolerates)) {
        survives.put(
            act,
            LongStream.range(0, SEEDS)
                .mapToObj(seed -> run(game, act, seed))
                .allMatch(verdict -> verdict.validity() == Validity.VALID));
      }
    }
    return new StepReport(survives, game.limitsOfKills(), costs(run(game, Act.ALL, 0)));
  }

  /**
   * Returns the metrics. For an invalid run, the median stable latency is shown as "never", because
   * the measured value is meaningless if a value was lost.
   */
  private static List<Metric.Row> costs(RunVerdict verdict) {
    List<Metric.Row> rows = Limits.NONE.rows(verdict.metrics());
    Metric median = Metric.STABLE_MEDIAN;
    if (verdict.anomalyCounts().containsKey("lost") && median.of(verdict.metrics()).isEmpty()) {
      // Every value was lost, so none has a latency.
      rows.add(new Metric.Row(median.title(), Metric.Row.NOT_MEASURED, "", true, median.meaning()));
    }
    if (verdict.validity() != Validity.VALID) {
      rows.replaceAll(row ->
          row.name().equals(median.title())
              ? new Metric.Row(row.name(), "never", row.limit(), row.isKept(), row.meaning())
              : row);
    }
    return rows;
  }

  private static RunVerdict run(Game game, Act harm, long seed) {
    TestOptions promised = game.promised(harm == Act.KILL);
    int nodes = game.nodes().size();
    int clients = nodes * Workloads.concurrencyUnit(game.workload(), nodes);
    double often = 0.2;
    var links = new LinkFaults(harm == Act.LOSE ? often : 0, harm == Act.TWICE ? often : 0, 0);
    Set<NemesisKind> nemeses =
        harm == Act.KILL
            ? Set.of(NemesisKind.KILL)
            : harm == Act.CUT ? Set.of(NemesisKind.PARTITION) : Set.of();
    Adversity adversity =
        new Adversity(LATENCY, links, nemeses, 1, promised.adversity().maxDown())
            .withNeverKilled(game.neverKilled())
            .withDurability(promised.adversity().durability());
    Load load = new Load(clients, SECONDS, RATE, 10);
    TestOptions options = promised.withLoad(load).withAdversity(adversity).withSeed(seed);
    return CheckedRun.of(new RunSpec(options, game.program, game.arguments()), Repetition.NEVER)
        .verdict();
  }
}

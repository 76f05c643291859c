package glomers.bench.run;

import glomers.bench.engine.Chance;
import glomers.bench.history.MemoryLoss;
import glomers.bench.history.Operation;
import glomers.bench.workload.FinalPhase;
import glomers.bench.workload.FinalPhase.Questions;
import glomers.bench.workload.FinalPhase.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import tools.jackson.databind.JsonNode;

/**
 * Runs every worker through the final phase at its own pace, and repeats the phase if the nodes
 * differ.
 *
 * <p>If nodes return different counter values or transaction data, a delayed operation may have
 * taken effect between two reads, which is why the phase is repeated once.
 *
 * <p>If a run has no final reads, clients send up to ten extra requests to each node that has
 * served none since its restart.
 */
final class FinalPhaseDriver {

  private static final int REQUESTS_AFTER_RESTART = 10;

  private final ActiveRun run;
  private final FinalPhase phase;
  private final List<Worker> workers;
  private final long pauseNanos;
  private final Runnable onDone;
  private final Map<JsonNode, JsonNode> firstAnswers = new HashMap<>();
  private boolean doNodesDiffer;
  private long startNanos;
  private int round;
  private int atWork;

  /**
   * Creates a driver.
   *
   * @param workers the workers, starting with one per node
   * @param pauseNanos the idle time between two rounds
   */
  FinalPhaseDriver(
      ActiveRun run, FinalPhase phase, List<Worker> workers, long pauseNanos, Runnable onDone) {
    this.run = run;
    this.onDone = onDone;
    this.phase = phase;
    this.workers = workers;
    this.pauseNanos = pauseNanos;
  }

  /**
   * Creates a final phase for a workload that has none. The phase sends a few operations to each
   * node that has not replied since its last restart, which happens if its clients were still
   * waiting for the crashed incarnation. The replies reveal any state that the node lost.
   *
   * @return empty if there is no such node
   */
  static Optional<FinalPhase> afterRestarts(ActiveRun run, List<MemoryLoss> losses) {
    Map<Integer, Long> crashes = new HashMap<>(); // the latest crashes, by node index
    losses.forEach(loss -> crashes.put(run.options.nodes().indexOf(loss.node()), loss.nanos()));
    for (Operation operation : run.history()) {
      int index = run.options.nodes().indexOf(operation.node());
      if (operation.isOk()
          && operation.invokedNanos() > crashes.getOrDefault(index, Long.MAX_VALUE)) {
        crashes.remove(index);
      }
    }
    Chance.Series requests = run.chance.series("what to ask after a restart");
    var sent = new AtomicLong();
    IntFunction<Questions> questions =
        index ->
            (ended, elapsedNanos) -> {
              if (!ended.isEmpty()) {
                run.workload.completed(ended.getLast());
              }
              // Stop sending requests to a node as soon as one of them fails.
              int count = crashes.containsKey(index) ? REQUESTS_AFTER_RESTART : 0;
              if (ended.size() == count || !ended.stream().allMatch(Operation::isOk)) {
                return Optional.empty();
              }
              RandomGenerator random = requests.at(sent.getAndIncrement());
              return Optional.of(new Step(run.workload.next(elapsedNanos, index, random), 0));
            };
    return crashes.isEmpty() ? Optional.empty() : Optional.of(new FinalPhase(questions, false));
  }

  void start() {
    round++;
    startNanos = run.elapsedNanos();
    atWork = workers.size();
    for (int index = 0; index < workers.size(); index++) {
      step(workers.get(index), phase.questions().apply(index), new ArrayList<>());
    }
  }

  private void step(Worker worker, Questions questions, List<Operation> ended) {
    Consumer<Operation> onEnd =
        operation -> {
          ended.add(operation);
          if (phase.isRepeatedIfNodesDiffer() && operation.isOk()) {
            JsonNode first =
                firstAnswers.computeIfAbsent(operation.input(), _ -> operation.output());
            doNodesDiffer |= !first.equals(operation.output());
          }
          step(worker, questions, ended);
        };
    if (questions.next(ended, run.elapsedNanos() - startNanos).orElse(null) instanceof Step step) {
      // A round's first reads begin at one instant, on the real clock too, so each counts as last.
      LongSupplier invokedNanos =
          ended.isEmpty() && step.delayNanos() == 0 ? () -> startNanos : run::elapsedNanos;
      run.loop.after(
          step.delayNanos(), () -> worker.invoke(step.invocation(), round, invokedNanos, onEnd));
    } else if (--atWork == 0) {
      endRound();
    }
  }

  private void endRound() {
    if (round == 1 && doNodesDiffer) {
      run.network.statistics().endCounting(); // Maelstrom has no second round
      run.loop.after(pauseNanos, this::start);
    } else {
      onDone.run();
    }
  }
}

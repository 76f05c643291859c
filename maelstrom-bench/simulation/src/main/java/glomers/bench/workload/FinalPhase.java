package glomers.bench.workload;

import glomers.bench.client.Invocation;
import glomers.bench.history.Operation;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * What clients ask at the end, when all faults are healed and the nodes had time to recover.
 *
 * @param questions what a worker asks, by its place. The first ones, as many as there are nodes,
 *     stand each at another node
 * @param isRepeatedIfNodesDiffer whether there is a second round if a question had several answers:
 *     nodes may have been about to agree, and an operation of unknown outcome may have taken effect
 *     between two answers
 */
public record FinalPhase(IntFunction<Questions> questions, boolean isRepeatedIfNodesDiffer) {

  /** A worker's next step, after a while. */
  public record Step(Invocation invocation, long delayNanos) {}

  /** What one worker asks, one thing after the other. */
  @FunctionalInterface
  public interface Questions {

    /**
     * What it does next; empty if it has done its part.
     *
     * @param ended its operations of this round so far
     * @param elapsedNanos the time since the round began
     */
    Optional<Step> next(List<Operation> ended, long elapsedNanos);
  }

  /** The first workers all ask the same. */
  static FinalPhase ofReads(List<Invocation> reads, int workers, boolean isRepeatedIfNodesDiffer) {
    Questions all =
        (ended, _) -> reads.stream().skip(ended.size()).findFirst().map(read -> new Step(read, 0));
    return new FinalPhase(
        place -> place < workers ? all : (_, _) -> Optional.empty(), isRepeatedIfNodesDiffer);
  }
}

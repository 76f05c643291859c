package glomers.bench.checker.kafka;

import glomers.bench.checker.AnomalyList;
import glomers.bench.history.Operation;
import java.util.ArrayList;
import java.util.List;

/**
 * How far one poll of one key was behind the sends, as {@link KeyLog#lagsNanos} defines it.
 *
 * @param polledNanos the time at which the poll began
 */
public record PollLag(long polledNanos, long lagNanos) {
  /**
   * Returns the lags of a history. It has none if it does not record the offsets that the polls
   * requested.
   *
   * @throws IllegalArgumentException if {@link KafkaChecker} cannot check the history
   */
  public static List<PollLag> of(List<Operation> history) {
    List<PollLag> lags = new ArrayList<>();
    for (KeyLog log : new KafkaHistory(history, new AnomalyList()).logs()) {
      long[] nanos = log.lagsNanos().toArray();
      for (int i = 0; i < nanos.length; i++) {
        lags.add(new PollLag(log.positions.get(i).polledNanos(), nanos[i]));
      }
    }
    return lags;
  }
}

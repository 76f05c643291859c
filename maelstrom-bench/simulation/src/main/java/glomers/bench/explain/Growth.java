package glomers.bench.explain;

import static glomers.bench.text.PlainText.format;
import static java.util.stream.Collectors.joining;

import glomers.bench.verdict.Explanation;
import glomers.bench.verdict.Explanation.Topic;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Describes a type of message between servers that keeps getting larger. */
final class Growth {

  /** Each size that a description names is at least this many times the previous one. */
  private static final double MIN_FACTOR = 1.2;

  private static final int MIN_TOTAL_FACTOR = 2;
  private static final double MIN_TREND = 1.5;

  private static final int MIN_STEPS = 3;
  private static final int MAX_STEPS = 4;

  /** Below this size, growth cannot be what made a run expensive. */
  private static final int MIN_CHARS = 8_192;

  private Growth() {}

  /** Describes the growth of the largest message's type, if such messages are most of the data. */
  static Optional<Explanation> find(RecordQueries run) {
    long total = run.serverMessages().mapToLong(Growth::size).sum();
    long large =
        run.serverMessages().mapToLong(Growth::size).filter(size -> size >= MIN_CHARS).sum();
    return run.serverMessages()
        .filter(_ -> 2 * large > total)
        .max(Comparator.comparingInt(Growth::size))
        .flatMap(largest -> upTo(largest, run));
  }

  /** Describes how the messages of a type grew to a given message, if they grew step by step. */
  static Optional<Explanation> upTo(Message largest, RecordQueries run) {
    List<Message> steps = new ArrayList<>();
    for (Message message : run.serverMessages().takeWhile(one -> one != largest).toList()) {
      if (message.type().equals(largest.type())
          && MIN_FACTOR * size(message) <= size(largest)
          && (steps.isEmpty() || size(message) >= MIN_FACTOR * size(steps.getLast()))) {
        steps.add(message);
      }
    }
    steps.add(largest);
    if (!hasRisingTrend(largest.type(), run)
        || steps.size() < MIN_STEPS
        || size(largest) < MIN_TOTAL_FACTOR * size(steps.getFirst())) {
      return Optional.empty();
    }
    int count = Math.min(MAX_STEPS, steps.size());
    List<Message> named =
        IntStream.range(0, count)
            .mapToObj(step -> steps.get(step * (steps.size() - 1) / (count - 1)))
            .toList();
    String sizes =
        named.stream().map(one -> format("%,d%s", size(one), one.when())).collect(joining(", "));
    String sentence =
        format(
            "The %s messages kept growing. Their length in characters was %s.",
            largest.typeName(), sizes);
    Optional<Message> input = input(largest, run);
    String feedback =
        input
            .map(one ->
                format(
                    " Before %s sent the largest, it had received one of %,d from %s.",
                    largest.sender(), size(one), one.sender()))
            .orElse("");
    return Optional.of(
        new Explanation(
            Topic.GROWTH,
            sentence + feedback,
            Stream.concat(named.stream(), input.stream())
                .distinct()
                .map(one -> one.event(format("%,d characters", size(one))))
                .toList()));
  }

  /**
   * Distinguishes growth from sizes that merely vary, by comparing the later half with the earlier.
   */
  private static boolean hasRisingTrend(String type, RecordQueries run) {
    int[] sizes =
        run.serverMessages()
            .filter(one -> one.type().equals(type))
            .mapToInt(Growth::size)
            .toArray();
    int middle = sizes.length / 2;
    double earlier = Arrays.stream(sizes, 0, middle).average().orElse(0);
    return Arrays.stream(sizes, middle, sizes.length).average().orElse(0) >= MIN_TREND * earlier;
  }

  /**
   * Returns the latest message of the same type that a sender had received, if it was large too.
   */
  private static Optional<Message> input(Message sent, RecordQueries run) {
    return run.receivedUntil(sent.sender(), sent.sentNanos()).stream()
        .filter(one -> one.type().equals(sent.type()) && size(one) < size(sent))
        .findFirst()
        .filter(one -> size(one) >= MIN_CHARS);
  }

  private static int size(Message message) {
    return message.traced().json().length();
  }
}

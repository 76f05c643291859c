package glomers.bench.play;

import glomers.bench.checker.Anomaly;
import glomers.bench.history.Operation.ErrorKind;
import glomers.bench.verdict.Event;
import glomers.bench.verdict.Explanation;
import glomers.bench.verdict.RunVerdict;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Names the kind of a failure, so that a page can select a hint without parsing sentences. */
public final class FailureKinds {

  private FailureKinds() {}

  /**
   * Returns the topics of a run's explanations, such as {@code stale-read}, and then the type of
   * its decisive anomaly. The most specific name comes first. That is {@code malformed-reply} if
   * there is a {@link #hiddenMalformedReply}, and {@code store-race} if two nodes overwrote each
   * other's writes to a key-value service.
   */
  public static List<String> of(RunVerdict verdict) {
    List<Explanation> explanations = verdict.evidence().explanations();
    Stream<String> storeRace =
        explanations.stream().filter(FailureKinds::isStoreRace).map(_ -> "store-race");
    Stream<String> topics =
        explanations.stream()
            .map(Explanation::topic)
            .filter(topic -> topic != Explanation.Topic.OTHER)
            .map(FailureKinds::name);
    Stream<String> malformed = hiddenMalformedReply(verdict).map(Anomaly::type).stream();
    return Stream.of(
            malformed, storeRace, topics, verdict.decisiveAnomaly().map(Anomaly::type).stream())
        .flatMap(kinds -> kinds)
        .distinct()
        .toList();
  }

  /**
   * Returns the first malformed reply of a run that an anomaly has failed. A client discards such a
   * reply, so other anomalies may call a value missing although the node sent it.
   */
  public static Optional<Anomaly> malformedReply(RunVerdict verdict) {
    return verdict.anomalies().stream()
        .filter(anomaly -> anomaly.type().equals("malformed-reply"))
        .findFirst()
        .filter(_ -> verdict.decisiveAnomaly().isPresent());
  }

  /** Returns the {@link #malformedReply}, unless the decisive anomaly is itself about one. */
  static Optional<Anomaly> hiddenMalformedReply(RunVerdict verdict) {
    boolean isDecisive =
        verdict.decisiveAnomaly().stream()
            .flatMap(anomaly -> anomaly.operations().stream().limit(1))
            .anyMatch(operation -> operation.errorKind() == ErrorKind.MALFORMED_REPLY);
    return malformedReply(verdict).filter(_ -> !isDecisive);
  }

  private static boolean isStoreRace(Explanation explanation) {
    return name(explanation.topic()).equals("race")
        && explanation.events().stream()
            .anyMatch(
                event -> event instanceof Event.Sent sent && sent.message().dest().endsWith("-kv"));
  }

  private static String name(Explanation.Topic topic) {
    return switch (topic) {
      case LOOP, REPETITION -> "storm";
      case OVERWRITE -> "race";
      default -> topic.name().toLowerCase(Locale.ROOT).replace('_', '-');
    };
  }
}

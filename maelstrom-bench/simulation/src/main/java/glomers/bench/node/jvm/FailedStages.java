package glomers.bench.node.jvm;

import glomers.bench.node.Guest;
import glomers.core.runtime.OpenRequest;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Keeps the exceptions that a node's futures have caught. A later stage may handle such an
 * exception, so it matters only if its request never gets a reply. Not thread-safe.
 */
final class FailedStages {
  private final Map<OpenRequest, Throwable> latestByRequest = new LinkedHashMap<>();
  private Supplier<Optional<OpenRequest>> currentRequest = Optional::empty;

  /**
   * Connects this object to its node, which is created after the program's {@code main} has run.
   */
  void follow(Supplier<Optional<OpenRequest>> runningRequest) {
    currentRequest = runningRequest;
  }

  /** Attributes a stage's failure to the request that the node is handling now. */
  void watch(CompletionStage<?> stage) {
    currentRequest
        .get()
        .ifPresent(request ->
            stage.whenComplete((_, failure) -> {
              if (failure != null) {
                add(request, failure);
              }
            }));
  }

  private void add(OpenRequest request, Throwable failure) {
    latestByRequest.keySet().removeIf(OpenRequest::isAnswered);
    boolean isWrapper = failure instanceof CompletionException && failure.getCause() != null;
    latestByRequest.put(request, isWrapper ? failure.getCause() : failure);
  }

  /** Logs the exception of the first request that still has no reply, and forgets all of them. */
  void logFirstUnanswered(Consumer<String> log) {
    latestByRequest.keySet().removeIf(OpenRequest::isAnswered);
    latestByRequest.values().stream()
        .findFirst()
        .ifPresent(failure -> {
          log.accept("failed on a stage of a future: " + failure);
          Arrays.stream(failure.getStackTrace())
              .takeWhile(frame -> !frame.getClassName().startsWith(Guest.class.getPackageName()))
              .forEach(frame -> log.accept("    at " + frame));
        });
    latestByRequest.clear();
  }
}

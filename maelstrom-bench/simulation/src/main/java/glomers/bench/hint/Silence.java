package glomers.bench.hint;

import glomers.bench.history.Operation;
import glomers.bench.history.Operation.ErrorKind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/** Why a node answers no more. */
final class Silence {

  /** Who waits longer for a lock does not wait for somebody who is at work. */
  private static final long MIN_WAIT_NANOS = 1_000_000_000;

  private Silence() {}

  /** {@code c0 → n0 add; n0 → seq-kv read; seq-kv → n0 read_ok; (nothing more from n0)} */
  static Optional<String> hanging(FailedRun run) {
    List<Operation> open =
        run.operations()
            .filter(one -> one.errorKind() == ErrorKind.NO_ANSWER && run.isReadToTheEnd())
            .filter(one -> !run.isStopped(one.node(), one.invokedNanos(), one.completedNanos()))
            .toList();
    for (Operation first : open) {
      Optional<Said> request =
          requestOf(run, first).filter(said -> said.hasArrived() && said.answer().isEmpty());
      if (request.isPresent()) {
        Predicate<Operation> isAlike =
            one -> one.node().equals(first.node()) && one.function().equals(first.function());
        long count = open.stream().filter(isAlike).count();
        if (count == 1 && run.done(first.function()).anyMatch(isAlike)) {
          return Optional.empty(); // a single one may have been lost in some other way
        }
        String more = count == 1 ? "" : ", the first of " + count + " such requests";
        return Optional.of(
            request.get().tell("{dest} never answered {text} at {sent}%s. ", more)
                + whatItWaitsFor(run, request.get(), first.function()));
      }
    }
    return Optional.empty();
  }

  private static Optional<Said> requestOf(FailedRun run, Operation operation) {
    return run.talk()
        .filter(said -> said.src().equals("c" + operation.process()))
        .filter(said -> said.sentNanos() >= operation.invokedNanos())
        .findFirst()
        .filter(said -> said.sentNanos() <= operation.completedNanos());
  }

  private static String whatItWaitsFor(FailedRun run, Said silent, String function) {
    List<Said> since =
        run.talk()
            .filter(said -> said.src().equals(silent.dest()))
            .filter(said -> said.sentNanos() >= silent.sentNanos())
            .toList();
    for (Said request : since) {
      if (request.isAnswer()
          && request.type().equals(silent.type() + "_ok")
          && request.body().path("in_reply_to").equals(silent.body().path("msg_id"))) {
        return request.tell("It sent the answer to {dest}, not to ") + silent.src();
      }
      if (!request.isRequest() || request.message().involvesClient()) {
        continue;
      }
      if (request.answer().filter(Said::hasArrived).isEmpty()) {
        boolean isLost = !request.hasArrived() || request.answer().isPresent();
        return request.tell("Perhaps it waits for {dest}'s answer to {text}, ")
            + (isLost
                ? "but the network lost that. Wait with a time limit, and ask again"
                : "which never came. They may wait for each other: hold no lock while you wait");
      }
      if (since.getLast().sentNanos() < request.answer().get().endNanos()) {
        return request.tell(
            "{dest} answered its {text}, and it has said nothing since. Perhaps the thread that reads STDIN waits for that answer, and so can't read it");
      }
    }
    return run.done(function).findAny().isEmpty()
        ? "No node ever answered a %s. Does the program handle a type of exactly that name?"
            .formatted(silent.type())
        : "Perhaps it is still at an earlier message: it loops or sleeps there, or waits for a lock that is never released";
  }

  /** {@code n0 locks a; n1 locks b; lin-kv refuses b to n0, and a to n1, again and again} */
  static Optional<String> locked(FailedRun run) {

    Map<String, Access> waiting = new LinkedHashMap<>();
    Map<String, String> stuck = new LinkedHashMap<>();
    for (Access access : run.wasAsked("txn") ? Access.all(run) : List.<Access>of()) {
      Optional<JsonNode> wanted = Optional.of(access.request().body().path("to"));
      if (access.isRefused() && access.held().equals(wanted)) {
        Access first = waiting.computeIfAbsent(access.who(), _ -> access);
        if (access.nanos() - first.nanos() >= MIN_WAIT_NANOS) {
          String owner =
              access.tell("{other}").equals(access.node()) ? "it locked itself" : "{other} locked";
          stuck.put(
              access.who(),
              access.tell("{node} waits for {key} in {store}, which " + owner + " at {since}"));
        }
      } else if (access.written().isPresent()) {
        waiting.remove(access.who());
        stuck.remove(access.who());
      }
    }
    return stuck.values().stream()
        .limit(2)
        .reduce("%s, and %s"::formatted)
        .map(words ->
            words + ". Give each lock back, and lock keys in the same order everywhere, each once");
  }
}

package glomers.bench.hint;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toSet;

import glomers.bench.history.Operation;
import glomers.bench.json.Json;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Slips of counters, which nodes tell each other or keep in one of Maelstrom's stores. */
final class Counters {

  private static final String[] SUMS = {"wrong-sum", "overcount", "nodes-disagree"};

  private Counters() {}

  /** A hint for runs with a wrong sum, which is told the read that shows it. */
  static Hint ofWrongSum(BiFunction<FailedRun, Operation, Optional<String>> hint) {
    return run ->
        run.first("wrong-sum").flatMap(sum -> hint.apply(run, sum.operations().getLast()));
  }

  /** What clients asked to add, whatever came of it. */
  private static Stream<Operation> additions(FailedRun run) {
    return run.operations()
        .filter(one -> one.function().equals("add") && one.input().asLong(0) != 0);
  }

  private static long sum(Stream<Operation> additions) {
    return additions.mapToLong(one -> one.input().asLong()).sum();
  }

  /** What clients had asked a node to add by a moment. */
  private static long asked(FailedRun run, String node, long untilNanos) {
    return sum(
        additions(run).filter(one -> one.node().equals(node) && one.invokedNanos() <= untilNanos));
  }

  /** What a node acknowledged of the additions that began after a moment. */
  private static long added(FailedRun run, String node, long fromNanos) {
    return sum(
        additions(run)
            .filter(one -> one.isOk() && one.node().equals(node))
            .filter(one -> one.invokedNanos() >= fromNanos));
  }

  /** {@code n0 reads 5; n1 reads 5; n0 writes 6; n1 writes 7} */
  static Optional<String> lostUpdate(FailedRun run) {
    Map<String, JsonNode> known = new HashMap<>();
    List<Access> all = run.first(SUMS).isPresent() ? Access.all(run) : List.of();
    // What nobody reads matters to no answer.
    Set<String> placesRead =
        all.stream().filter(Access::isRead).map(Access::place).collect(toSet());
    for (Access access : all) {
      boolean isOver = access.before().filter(one -> !one.node().equals(access.node())).isPresent();
      if (isOver
          && access.request().type().equals("write")
          && known.containsKey(access.who())
          && !access.held().equals(Optional.of(known.get(access.who())))
          && placesRead.contains(access.place())) {
        return Optional.of(
            access.tell(
                "{node} wrote {written} to {key} in {store} at {sent}, over {held}, which {other} had written at {since} and {node} had not read. Use cas, and start again with a read if it is refused"));
      }
      if (access.isRead() || access.written().isPresent()) {
        known.put(access.who(), access.written().or(access::read).orElse(Json.number(0)));
      }
    }
    return Optional.empty();
  }

  /** {@code n1 writes 46; seq-kv answers n0 with 45; n0 answers a client with 45} */
  static Optional<String> staleRead(FailedRun run, Operation wrong) {
    // What the node answered comes from its last look at each key.
    Map<String, Access> lasts = new LinkedHashMap<>();
    Access.all(run).stream()
        .filter(access -> access.node().equals(wrong.node()))
        .filter(access -> access.nanos() >= wrong.invokedNanos())
        .filter(access -> access.nanos() <= wrong.completedNanos())
        .filter(access -> access.isRead() || access.written().isPresent())
        .forEach(access -> lasts.put(access.who(), access));
    return lasts.values().stream()
        .filter(access -> access.isRead() && !access.read().equals(access.held()))
        .findFirst()
        .map(access ->
            access.tell(
                "{store} answered {node} with an old value of {key}, {read}: {other} had written {held} at {since}. {store} may do that. Only a request that changes something sees the newest value"));
  }

  /**
   * {@code c0 → n0 add 3; n0 raises the sum by 3; n0 raises the sum by 3}, or by nothing. Nodes
   * that talk with each other may store something in each other's name.
   */
  static Optional<String> unbalanced(FailedRun run) {
    if (run.first(SUMS).isEmpty() || run.amongNodes().findAny().isPresent()) {
      return Optional.empty();
    }
    long all = sum(additions(run)); // what grows by more is a clock, or a number drawn by chance
    Map<String, List<Access>> byNode =
        Access.all(run).stream()
            .filter(one -> one.isRefused() || one.written().isPresent() && raise(one) <= all)
            .collect(groupingBy(Access::node, LinkedHashMap::new, toList()));
    for (List<Access> raises : byNode.values()) {
      Access first = raises.getFirst();
      long stored = raises.stream().mapToLong(Counters::raise).sum();
      long asked = asked(run, first.node(), Long.MAX_VALUE);
      long added = added(run, first.node(), 0);
      boolean isLess = stored < added && run.isReadToTheEnd();
      if ((isLess || stored > asked)
          && raises.stream().map(Access::who).distinct().count() == 1
          && !run.isStopped(first.node(), 0, Long.MAX_VALUE)) {
        String fact = "{node}'s clients added %d, but it raised {key} in {store} by %d in all. ";
        String mend =
            raises.stream()
                .filter(access -> isLess && access.isRefused())
                .findFirst()
                .map(access ->
                    access.tell(
                        "{store} refused its cas at {sent}, since the value had changed: read again then, and repeat the cas"))
                .orElse("Store each addition once, before you acknowledge it");
        return Optional.of(first.tell(fact.formatted(isLess ? added : asked, stored)) + mend);
      }
    }
    return Optional.empty();
  }

  private static long raise(Access access) {
    long before = access.held().map(value -> value.asLong(0)).orElse(0L);
    return access.written().map(value -> value.asLong(0) - before).orElse(0L);
  }

  /** {@code c1 → n1 add 3; n1 is killed; (nobody had heard of it)} */
  static Optional<String> diedWithIt(FailedRun run, Operation wrong) {
    return Values.diedWith(run, additions(run), run.amongServers().map(Said::message).toList());
  }

  /** {@code c0 → n0 add 3; n0 → n1 sum 3; c1 → n1 add 4; n1 → n0 sum 7} */
  static Optional<String> toldSums(FailedRun run, Operation wrong) {
    List<Said> sums = run.amongNodes().filter(said -> said.number() != 0).toList();
    Set<JsonNode> deltas = additions(run).map(Operation::input).collect(toSet());
    return sums.stream()
        .filter(said -> said.number() > asked(run, said.src(), said.sentNanos()))
        // Who passes on an addition, or has the only counter, tells no such sum.
        .filter(said -> !deltas.contains(Json.number(said.number())))
        .filter(said -> sums.stream().anyMatch(other -> other.src().equals(said.dest())))
        .findFirst()
        .map(said ->
            said.tell(
                "{src} told {dest} {text} at {sent}, when its own clients had added %d. Such a sum does not say whose additions are in it. Keep a number for each node, and add these up",
                asked(run, said.src(), said.sentNanos())));
  }

  /** {@code n1 → n0 sum=3; c1 → n1 add 4; (n0 hears nothing more from n1)} */
  static Optional<String> heardNoMore(FailedRun run, Operation wrong) {
    Map<String, Said> lasts = new HashMap<>();
    run.amongNodes()
        .filter(said -> said.dest().equals(wrong.node()) && said.hasArrived())
        .filter(said -> said.endNanos() < wrong.invokedNanos())
        .forEach(said -> lasts.put(said.src(), said));
    return lasts.values().stream()
        .filter(last -> added(run, last.src(), last.sentNanos() + 1) != 0)
        .findFirst()
        .map(last ->
            last.tell(
                "{dest} heard nothing from {src} after {sent}, when {src} was still to be told of additions of %d. Repeat what may have been lost",
                added(run, last.src(), last.sentNanos() + 1)));
  }
}

package glomers.bench.page;

import static glomers.bench.text.PlainText.format;
import static java.util.function.Predicate.not;
import static java.util.stream.Collectors.joining;

import glomers.bench.explain.SendSites;
import glomers.bench.history.Operation;
import glomers.bench.network.Packet;
import glomers.bench.network.TracedMessage;
import glomers.bench.node.origin.Origin;
import glomers.bench.node.origin.Origin.Frame;
import glomers.bench.recording.Origins;
import glomers.bench.store.StoredRun;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The code that a report shows for a selected message or operation.
 *
 * @param listings the distinct listings, as plain text
 * @param byMessage the indexes of the listings of each message's sender and handler, by message ID
 * @param byOperation the indexes of the listings of each operation's reply or handler, by the
 *     operation's index
 */
record SourceData(
    List<String> listings,
    Map<Long, List<Integer>> byMessage,
    Map<Integer, List<Integer>> byOperation) {

  /** The line at the top of a stack, and what happened to a message there. */
  private record Listing(String verb, List<Frame> stack) {

    String text(Origins origins) {
      Frame site = stack.getFirst();
      StringJoiner lines =
          new StringJoiner("\n")
              .add(
                  stack.stream()
                      .map(origins::place)
                      .collect(joining(", from ", verb + " at ", "")));
      origins
          .around(site)
          .forEach((number, text) ->
              lines.add(format("%s %4d | %s", number == site.line() ? ">" : " ", number, text)));
      return lines.toString();
    }
  }

  static SourceData of(StoredRun run) {
    Origins origins = run.origins();
    if (origins.equals(Origins.NONE)) {
      return new SourceData(List.of(), Map.of(), Map.of());
    }
    SendSites sites = new SendSites(run.messages(), origins);
    Map<Listing, Integer> indexes = new LinkedHashMap<>();
    Map<Long, List<Integer>> byMessage = new TreeMap<>();
    for (TracedMessage message : run.messages()) {
      Origin origin = origins.of(message.id());
      Optional<Listing> sender =
          sites
              .of(origin)
              .map(site ->
                  new Listing(
                      "Sent", origin.stack().stream().dropWhile(not(site::equals)).toList()));
      Optional<Listing> handler =
          Optional.ofNullable(origins.handlers().get(message.id()))
              .map(line -> new Listing("Handled", List.of(line)));
      byMessage.put(
          message.id(),
          Stream.concat(sender.stream(), handler.stream())
              .map(one -> indexes.computeIfAbsent(one, _ -> indexes.size()))
              .toList());
    }
    byMessage.values().removeIf(List::isEmpty);
    return new SourceData(
        indexes.keySet().stream().map(one -> one.text(origins)).toList(),
        byMessage,
        ofOperations(run, byMessage));
  }

  private static Map<Integer, List<Integer>> ofOperations(
      StoredRun run, Map<Long, List<Integer>> byMessage) {
    Map<String, NavigableMap<Long, Long>> requests = new HashMap<>();
    Map<String, NavigableMap<Long, Long>> replies = new HashMap<>();
    for (TracedMessage message : run.messages()) {
      if (Packet.isClient(message.sender())) {
        requests
            .computeIfAbsent(message.sender(), _ -> new TreeMap<>())
            .putIfAbsent(message.sentNanos(), message.id());
      } else if (message.hasArrived() && Packet.isClient(message.dest())) {
        replies
            .computeIfAbsent(message.dest(), _ -> new TreeMap<>())
            .putIfAbsent(message.endNanos(), message.id());
      }
    }
    Map<Integer, List<Integer>> byOperation = new TreeMap<>();
    for (Operation operation : run.history()) {
      String client = "c" + operation.process();
      Stream.of(
              Optional.ofNullable(replies.get(client))
                  .map(all -> all.higherEntry(operation.invokedNanos())),
              Optional.ofNullable(requests.get(client))
                  .map(all -> all.ceilingEntry(operation.invokedNanos())))
          .flatMap(Optional::stream)
          .filter(message -> message.getKey() <= operation.completedNanos())
          .flatMap(message -> Stream.ofNullable(byMessage.get(message.getValue())))
          .findFirst()
          .ifPresent(listings -> byOperation.put(operation.index(), listings));
    }
    return byOperation;
  }
}

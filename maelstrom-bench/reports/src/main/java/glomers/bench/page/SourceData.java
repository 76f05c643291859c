package glomers.bench.page;

import static glomers.bench.text.PlainText.format;
import static java.util.stream.Collectors.joining;

import glomers.bench.explain.SendSites;
import glomers.bench.history.Operation;
import glomers.bench.network.Packet;
import glomers.bench.network.TracedMessage;
import glomers.bench.node.Origin;
import glomers.bench.node.Origin.Frame;
import glomers.bench.recording.Origins;
import glomers.bench.store.FinishedRun;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;

/**
 * The code that a report shows for a selected message or operation.
 *
 * @param listings the distinct listings, as plain text
 * @param byMessage the index of each message's listing, by message ID
 * @param byOperation the index of the listing of each operation's reply, by the operation's index
 */
record SourceData(
    List<String> listings, Map<Long, Integer> byMessage, Map<Integer, Integer> byOperation) {

  static SourceData of(FinishedRun run) {
    Origins origins = run.origins();
    SendSites sites = new SendSites(run.messages(), origins);
    var data = new SourceData(new ArrayList<>(), new TreeMap<>(), new TreeMap<>());
    Map<List<Frame>, Integer> indexes = new HashMap<>();
    Map<String, NavigableMap<Long, Long>> repliesByClient = new HashMap<>();
    for (TracedMessage message :
        origins.byMessage().isEmpty() ? List.<TracedMessage>of() : run.messages()) {
      Origin origin = origins.of(message.id());
      sites
          .of(origin)
          .ifPresent(site -> {
            List<Frame> stack =
                origin.stack().subList(origin.stack().indexOf(site), origin.stack().size());
            if (indexes.putIfAbsent(stack, indexes.size()) == null) {
              data.listings.add(listing(stack, origins));
            }
            data.byMessage.put(message.id(), indexes.get(stack));
          });
      if (message.hasArrived() && Packet.isClient(message.dest())) {
        repliesByClient
            .computeIfAbsent(message.dest(), _ -> new TreeMap<>())
            .putIfAbsent(message.endNanos(), message.id());
      }
    }
    for (Operation operation : run.history()) {
      Optional.ofNullable(repliesByClient.get("c" + operation.process()))
          .map(replies -> replies.higherEntry(operation.invokedNanos()))
          .filter(reply -> reply.getKey() <= operation.completedNanos())
          .map(reply -> data.byMessage.get(reply.getValue()))
          .ifPresent(index -> data.byOperation.put(operation.index(), index));
    }
    return data;
  }

  private static String listing(List<Frame> stack, Origins origins) {
    Frame site = stack.getFirst();
    StringJoiner lines =
        new StringJoiner("\n")
            .add(stack.stream().map(Frame::place).collect(joining(", from ", "Sent at ", "")));
    origins
        .around(site)
        .forEach((number, text) ->
            lines.add(format("%s %4d | %s", number == site.line() ? ">" : " ", number, text)));
    return lines.toString();
  }
}

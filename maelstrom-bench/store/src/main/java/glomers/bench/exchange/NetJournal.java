package glomers.bench.exchange;

import glomers.bench.history.Operation;
import glomers.bench.json.Json;
import glomers.bench.nemesis.FaultEvent;
import glomers.bench.network.Packet;
import glomers.bench.network.Services;
import glomers.bench.network.TracedMessage;
import glomers.bench.network.TracedMessage.Fate;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.fressian.FressianReader;
import org.fressian.Reader;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads Maelstrom's {@code net-journal}: one Fressian file per thread, which records each send and
 * receive. The journal and the history use different clocks, so times are shifted to align the
 * clients' sends with their invocations.
 */
public final class NetJournal {

  /** A message sent within this time of the end of the run may still have been in flight. */
  private static final long PENDING_NANOS = 500_000_000;

  private static final int ALIGNED_BY = 200;

  private static final Set<Object> TAGS = Set.of("ev", "msg", "key", "map");

  private record Event(long id, long nanos, boolean isReceipt, Message message) {}

  private record Message(long id, String src, String dest, Object body) {

    String type() {
      return body instanceof Map<?, ?> fields ? String.valueOf(fields.get("type")) : "";
    }

    String json() {
      ObjectNode json = Json.object().put("src", src).put("dest", dest);
      return json.set("body", Json.value(body)).toString();
    }
  }

  private NetJournal() {}

  /**
   * Reads a journal. A missing journal is empty.
   *
   * @param history the operations, in the order of invocation
   * @param faults the starts and ends of partitions, in chronological order
   */
  public static List<TracedMessage> read(
      Path folder, List<Operation> history, List<FaultEvent> faults) throws IOException {
    List<Event> events = new ArrayList<>();
    if (Files.isDirectory(folder)) {
      try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*.fressian")) {
        for (Path file : files) {
          readFile(file, events);
        }
      }
    }
    events.sort(Comparator.comparingLong(Event::nanos).thenComparingLong(Event::id));
    Map<Long, Long> receipts = new HashMap<>();
    events.stream()
        .filter(Event::isReceipt)
        .forEach(event -> receipts.putIfAbsent(event.message.id, event.nanos));
    List<TracedMessage> messages = new ArrayList<>();
    long offset = offset(events, history);
    for (Event event : events.stream().filter(one -> !one.isReceipt).toList()) {
      Message message = event.message;
      Long receipt = receipts.get(message.id);
      long sent = event.nanos - offset;
      // The journal does not record drops. Only a partition drops a message, and only between
      // nodes.
      boolean isDropped =
          isNode(message.src)
              && isNode(message.dest)
              && isPartitionedAfter(sent, faults)
              && event.nanos <= events.getLast().nanos - PENDING_NANOS;
      Fate fate = receipt != null ? Fate.DELIVERED : isDropped ? Fate.CUT : Fate.PENDING;
      long ended = receipt == null ? sent : Math.max(receipt - offset, sent);
      messages.add(
          new TracedMessage(
              message.id, message.src, message.dest, sent, fate, ended, false, message.json()));
    }
    return messages;
  }

  private static boolean isNode(String name) {
    return !Packet.isClient(name) && !Services.NAMES.contains(name);
  }

  /** Returns whether a partition was in effect at the given time or later. */
  private static boolean isPartitionedAfter(long nanos, List<FaultEvent> faults) {
    boolean isPartitioned = false;
    for (FaultEvent fault : faults) {
      if (isPartitioned && fault.timeNanos() >= nanos) {
        return true;
      }
      isPartitioned = fault.isStart();
    }
    return isPartitioned;
  }

  private static void readFile(Path file, List<Event> events) throws IOException {
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file), 1 << 16)) {
      FressianReader reader =
          new FressianReader(in, tag -> TAGS.contains(tag) ? NetJournal::tagged : null, false);
      while (true) {
        if (reader.readObject() instanceof Event event) {
          events.add(event);
        }
      }
    } catch (EOFException e) {
      // This is the normal end of the file, because Maelstrom does not store the number of events.
    } catch (RuntimeException e) {
      throw new IOException("cannot read " + file + ": " + e, e);
    }
  }

  /** Reads a value that has one of Maelstrom's or Clojure's tags. */
  private static Object tagged(Reader in, Object tag, int count) throws IOException {
    return switch (tag.toString()) {
      case "ev" ->
          new Event(in.readInt(), in.readInt(), text(in).equals("recv"), (Message) in.readObject());
      case "msg" -> new Message(in.readInt(), text(in), text(in), in.readObject());
      case "key" -> {
        in.readObject(); // skip the namespace, which is always empty
        yield text(in);
      }
      default -> map((List<?>) in.readObject());
    };
  }

  private static String text(Reader in) throws IOException {
    return String.valueOf(in.readObject());
  }

  private static Map<Object, Object> map(List<?> entries) {
    Map<Object, Object> map = new LinkedHashMap<>();
    for (int i = 0; i + 1 < entries.size(); i += 2) {
      map.put(entries.get(i), entries.get(i + 1));
    }
    return map;
  }

  /** Returns how far the journal's clock is ahead of the history's. */
  private static long offset(List<Event> events, List<Operation> history) {
    Set<String> functions = history.stream().map(Operation::function).collect(Collectors.toSet());
    List<Event> requests =
        events.stream()
            .filter(event -> !event.isReceipt && Packet.isClient(event.message.src))
            .filter(event -> functions.contains(event.message.type()))
            .limit(Math.min(history.size(), ALIGNED_BY))
            .toList();
    return IntStream.range(0, requests.size())
        .mapToLong(place -> requests.get(place).nanos - history.get(place).invokedNanos())
        .sorted()
        .skip((requests.size() - 1) / 2) // select the median
        .findFirst()
        .orElse(events.isEmpty() ? 0 : events.getFirst().nanos);
  }
}

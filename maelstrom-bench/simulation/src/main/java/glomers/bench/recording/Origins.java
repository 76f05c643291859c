package glomers.bench.recording;

import glomers.bench.node.origin.Origin;
import glomers.bench.node.origin.Origin.Frame;
import glomers.bench.node.origin.OriginLog;
import glomers.bench.text.PlainText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The origins of a run's messages, with the source text that the nodes ran.
 *
 * @param byMessage the known origins, by message ID
 * @param handlers a line that the receiver of a message ran for it, by message ID
 * @param crashes the line of each node's first exception or exit, by node
 * @param unparsed the IDs of the messages that a node left unparsed for at least a second or until
 *     the end of the run, while it waited for more input
 * @param text the lines around every recorded frame, by file and line number
 */
public record Origins(
    Map<Long, Origin> byMessage,
    Map<Long, Frame> handlers,
    Map<String, Frame> crashes,
    Set<Long> unparsed,
    Map<String, Map<Integer, String>> text) {

  public static final Origins NONE = new Origins(Map.of(), Map.of(), Map.of(), Set.of(), Map.of());

  /** The code that computes a message usually precedes the line that sends it. */
  private static final int LINES_BEFORE = 8;

  private static final int LINES_AFTER = 4;
  private static final int MAX_LINE_CHARS = 200;

  /**
   * Copies the source text of some origins.
   *
   * @param others further origins whose text is needed, such as those of blocked threads
   * @param reader returns the lines of a file
   */
  public static Origins quoting(
      Map<Long, Origin> byMessage, Stream<Origin> others, Function<String, List<String>> reader) {
    Map<String, List<String>> files = new HashMap<>();
    Map<String, Map<Integer, String>> text = new TreeMap<>();
    List<Frame> frames =
        Stream.concat(byMessage.values().stream(), others)
            .flatMap(one -> one.stack().stream())
            .distinct()
            .toList();
    for (Frame frame : frames) {
      List<String> lines = files.computeIfAbsent(frame.file(), reader);
      int last = Math.min(lines.size(), frame.line() + LINES_AFTER);
      for (int number = Math.max(1, frame.line() - LINES_BEFORE); number <= last; number++) {
        String line = lines.get(number - 1).replace("\t", "    ").stripTrailing();
        text.computeIfAbsent(frame.file(), _ -> new TreeMap<>())
            .put(number, PlainText.line(PlainText.cut(line, MAX_LINE_CHARS)));
      }
    }
    return new Origins(byMessage, Map.of(), Map.of(), Set.of(), text);
  }

  /** Copies a log's facts with their source text; see {@link #quoting(Map, Stream, Function)}. */
  public static Origins quoting(
      OriginLog log, Stream<Origin> others, Function<String, List<String>> reader) {
    Origin reached = Origin.UNKNOWN.at(List.copyOf(log.reached()));
    Origins sends = quoting(log.byMessage(), Stream.concat(others, Stream.of(reached)), reader);
    return new Origins(sends.byMessage, log.handlers(), log.crashes(), log.unparsed(), sends.text);
  }

  /**
   * Names a line, with as many of its file's folders as distinguish that file from the other
   * recorded files.
   */
  public String place(Frame frame) {
    String file = frame.file();
    int slash = file.lastIndexOf('/');
    while (slash > 0 && filesEndingIn(file.substring(slash)).count() > 1) {
      slash = file.lastIndexOf('/', slash - 1);
    }
    return file.substring(slash + 1) + ":" + frame.line();
  }

  /** Finds a recorded line by the name of its file; empty if that is ambiguous. */
  public Optional<Frame> find(String fileName, int line) {
    List<String> files =
        filesEndingIn("/" + fileName).filter(file -> text.get(file).containsKey(line)).toList();
    return files.size() == 1
        ? Optional.of(new Frame(files.getFirst(), line, ""))
        : Optional.empty();
  }

  private Stream<String> filesEndingIn(String suffix) {
    return text.keySet().stream().filter(file -> file.endsWith(suffix));
  }

  public Origin of(long messageId) {
    return byMessage.getOrDefault(messageId, Origin.UNKNOWN);
  }

  /** Returns the lines around a frame, by number; nothing if its file could not be read. */
  public SortedMap<Integer, String> around(Frame frame) {
    SortedMap<Integer, String> lines = new TreeMap<>(text.getOrDefault(frame.file(), Map.of()));
    lines
        .keySet()
        .removeIf(
            number -> number < frame.line() - LINES_BEFORE || number > frame.line() + LINES_AFTER);
    return lines;
  }
}

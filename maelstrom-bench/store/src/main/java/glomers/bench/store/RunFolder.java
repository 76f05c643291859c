package glomers.bench.store;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import glomers.bench.exchange.EventWriter;
import glomers.bench.exchange.InputLimits;
import glomers.bench.exchange.OperationLines;
import glomers.bench.exchange.RunLines;
import glomers.bench.history.Operation;
import glomers.bench.json.Json;
import glomers.bench.nemesis.FaultEvent;
import glomers.bench.network.TracedMessage;
import glomers.bench.node.log.LogLine;
import glomers.bench.recording.HistoryWriter;
import glomers.bench.recording.Origins;
import glomers.bench.recording.RunRecord;
import glomers.bench.runner.Limits;
import glomers.bench.text.PlainText;
import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;

/**
 * The folder of one run, {@code store/<workload>/<time>/}. As on Maelstrom, the links {@code
 * store/<workload>/latest}, {@code store/latest} and {@code store/current} point to the newest run.
 *
 * <p>Files are written atomically. A missing file reads as empty, and a malformed file causes an
 * {@link IOException} that names it.
 *
 * @param path the folder
 */
public record RunFolder(Path path) {

  /** The verdict, metrics, anomalies and options. */
  public static final String RESULTS = "results.json";

  /** The decisions of a failed run, for replay. */
  public static final String PLAN = "plan.json";

  /** The folder of the shrunk run, within that of the original. */
  public static final String SHRUNK = "shrunk";

  static final String HISTORY = "history.jsonl";
  static final String FAULTS = "faults.jsonl";
  static final String MESSAGES = "messages.jsonl";
  private static final String TIMED_LOGS = "logs.jsonl";
  private static final String ORIGINS = "origins.json";
  private static final String LIMITS = "limits.json";
  private static final String LOGS = "node-logs";

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS", Locale.ROOT);
  private static final Pattern NAME = Pattern.compile("(\\d{8}T\\d{6}\\.\\d{3})(Z?)(-\\d+)?");

  /**
   * Creates the folder for a run that starts now.
   *
   * @throws IOException if it cannot be created
   */
  public static RunFolder create(Path store, String workload) throws IOException {

    Path parent = Files.createDirectories(store.resolve(workload));
    IgnoreFile.prepare(store);
    Path folder = createNew(parent, LocalDateTime.now(ZoneId.systemDefault()).format(TIME));
    RunFolder made = at(folder);
    link(parent.resolve("latest"), folder.getFileName());
    for (String name : List.of("latest", "current")) {
      link(store.resolve(name), Path.of(workload).resolve(folder.getFileName()));
    }
    return made;
  }

  /** Creates a unique folder, even if another run starts in the same millisecond. */
  private static Path createNew(Path parent, String time) throws IOException {
    for (int i = 1; ; i++) {
      try {
        return Files.createDirectory(parent.resolve(i == 1 ? time : time + "-" + i));
      } catch (FileAlreadyExistsException e) {
        // The folder exists. Try the next number.
      }
    }
  }

  /**
   * Parses a folder name as a start time. The bench uses local time, and Maelstrom uses UTC with
   * the suffix Z.
   */
  public static Optional<Instant> started(String name) {
    Matcher matcher = NAME.matcher(name);
    if (!matcher.matches()) {
      return Optional.empty();
    }
    try {
      ZoneId zone = matcher.group(2).isEmpty() ? ZoneId.systemDefault() : ZoneOffset.UTC;
      return Optional.of(LocalDateTime.parse(matcher.group(1), TIME).atZone(zone).toInstant());
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  /**
   * Returns the run folders of a store, including Maelstrom's. Links and unreadable folders are
   * skipped.
   */
  public static List<Path> all(Path store) {
    return folders(store).flatMap(RunFolder::folders).toList();
  }

  static Stream<Path> folders(Path parent) {
    return names(parent)
        .filter(name -> !name.startsWith("."))
        .map(parent::resolve)
        .filter(child -> Files.isDirectory(child, LinkOption.NOFOLLOW_LINKS));
  }

  /** Returns the sorted entries of a folder; empty if it is unreadable. */
  private static Stream<String> names(Path folder) {
    return Stream.ofNullable(folder.toFile().list()).flatMap(Stream::of).sorted();
  }

  /** Returns the nodes that have a log, in numeric order. */
  public List<String> loggedNodes() {
    return names(path.resolve(LOGS))
        .filter(name -> name.endsWith(".log"))
        .map(name -> name.substring(0, name.length() - ".log".length()))
        .sorted(Comparator.comparingInt(String::length))
        .toList();
  }

  /**
   * Creates a run folder at the given path, without updating the {@code latest} and {@code current}
   * links.
   *
   * @throws IOException if it cannot be created
   */
  public static RunFolder at(Path folder) throws IOException {
    Files.createDirectories(folder.resolve(LOGS));
    return new RunFolder(folder);
  }

  /**
   * Replaces a link to a run atomically. Does nothing if the file system has no links, or if
   * anything else has the link's name.
   */
  private static void link(Path link, Path target) throws IOException {
    if (Files.exists(link, LinkOption.NOFOLLOW_LINKS) && !isLinkToRun(link)) {
      return;
    }
    Path fresh =
        link.resolveSibling("." + link.getFileName() + "." + ProcessHandle.current().pid());
    try {
      Files.deleteIfExists(fresh);
      Files.createSymbolicLink(fresh, target);
      Files.move(fresh, link, ATOMIC_MOVE, REPLACE_EXISTING);
    } catch (IOException | UnsupportedOperationException e) {
      Files.deleteIfExists(fresh);
    }
  }

  /** Returns whether the bench or Maelstrom made a link. Its run may have been deleted since. */
  private static boolean isLinkToRun(Path link) throws IOException {
    return Files.isSymbolicLink(link)
        && NAME.matcher(String.valueOf(Files.readSymbolicLink(link).getFileName())).lookingAt();
  }

  /** Writes history, faults, messages and logs, and returns the history's hash. */
  String write(RunRecord run) throws IOException {
    String[] hash = new String[1];
    write(HISTORY, out -> hash[0] = HistoryWriter.write(run.history(), out));
    write("history.edn", out -> EventWriter.write(run.checkedHistory(), out));
    write(FAULTS, out -> HistoryWriter.writeFaults(run.faults(), out));
    write(MESSAGES, out -> HistoryWriter.writeMessages(run.messages(), out));
    write(TIMED_LOGS, out -> HistoryWriter.writeLogs(run.logs().lines(), out));
    if (run.origins().equals(Origins.NONE)) {
      Files.deleteIfExists(path.resolve(ORIGINS)); // the folder may have held another run
    } else {
      write(ORIGINS, out -> out.write(Json.bytes(StoredOrigins.of(run.origins()))));
    }
    return hash[0];
  }

  Origins origins() throws IOException {
    Path file = path.resolve(ORIGINS);
    try {
      return Files.exists(file)
          ? Json.convert(
                  Json.parse(Files.readAllBytes(InputLimits.loadable(file))), StoredOrigins.class)
              .toOrigins()
          : Origins.NONE;
    } catch (RuntimeException e) {
      throw new IOException(file + " is corrupt. Delete it, or run the test again.", e);
    }
  }

  public void writeText(String name, String text) throws IOException {
    write(name, out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
  }

  interface Content {
    void writeTo(OutputStream out) throws IOException;
  }

  private void write(String name, Content content) throws IOException {
    Path unfinished = path.resolve("." + name + ".unfinished");
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(unfinished), 1 << 16)) {
      content.writeTo(out);
    }
    Files.move(unfinished, path.resolve(name), ATOMIC_MOVE, REPLACE_EXISTING);
  }

  /**
   * Opens a node's log for writing. Each line is flushed, so the log can be read during the run.
   */
  public PrintWriter openLog(String node) {
    try {
      return new PrintWriter(Files.newBufferedWriter(log(node)), true);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + log(node), e);
    }
  }

  /** Writes each node's log from a run's record, for a run that did not stream its logs. */
  public void writeLogs(RunRecord run) throws IOException {
    for (String node : loggedNodes()) { // an earlier shrunk run may have had more nodes
      Files.delete(log(node));
    }
    for (String node : run.options().nodes()) {
      Files.write(
          log(node),
          run.logs().lines().stream()
              .filter(line -> line.node().equals(node))
              .map(line -> PlainText.line(line.text()) + "\n")
              .collect(Collectors.joining())
              .getBytes(StandardCharsets.UTF_8));
    }
  }

  public Path log(String node) {
    return path.resolve(LOGS).resolve(node + ".log");
  }

  /** Returns whether the folder has results written by the bench. */
  public boolean hasResults() {
    return Files.exists(path.resolve(RESULTS));
  }

  /** Returns the operations in the order of invocation. */
  public List<Operation> history() throws IOException {
    List<Operation> lines = read(HISTORY, line -> RunLines.operation(Json.parse(line)));
    var history = new OperationLines();
    try {
      for (int i = 0; i < lines.size(); i++) {
        history.add(lines.get(i), i + 1);
      }
    } catch (IOException e) {
      throw new IOException("cannot read " + path.resolve(HISTORY) + ": " + e.getMessage(), e);
    }
    return history.toList();
  }

  public List<FaultEvent> faults() throws IOException {
    return read(FAULTS, RunLines::fault);
  }

  /** Returns the nodes' STDERR with timestamps, in chronological order. */
  public List<LogLine> logs() throws IOException {
    return read(TIMED_LOGS, RunLines::log);
  }

  /** Returns the messages in the order of sending. */
  public List<TracedMessage> messages() throws IOException {
    List<TracedMessage> messages = read(MESSAGES, RunLines::message);
    messages.sort(Comparator.comparingLong(TracedMessage::id));
    return messages;
  }

  /** Parses a file's lines. If the bench was killed, the last line may be truncated. */
  private <T> List<T> read(String name, Function<String, T> parser) throws IOException {
    Path file = path.resolve(name);
    List<T> all = new ArrayList<>();
    if (Files.exists(file)) {
      try (BufferedReader reader = Files.newBufferedReader(InputLimits.loadable(file))) {
        for (String line = reader.readLine(); line != null; line = reader.readLine()) {
          try {
            all.add(parser.apply(line));
          } catch (JacksonException | IllegalArgumentException | IndexOutOfBoundsException e) {
            if (reader.readLine() != null || hasResults()) {
              throw new IOException(
                  PlainText.format("cannot read line %d of %s: %s", all.size() + 1, file, e), e);
            }
          }
        }
      }
    }
    return all;
  }

  public void writeLimits(Limits limits) throws IOException {
    writeText(LIMITS, Json.pretty(limits) + "\n");
  }

  /** Returns the limits that the run was checked against, if any. */
  public Limits limits() throws IOException {
    Path file = path.resolve(LIMITS);
    try {
      return Files.exists(file)
          ? Json.convert(Json.parse(Files.readAllBytes(InputLimits.loadable(file))), Limits.class)
          : Limits.NONE;
    } catch (JacksonException e) {
      throw new IOException(file + " is not JSON: " + e.getOriginalMessage(), e);
    }
  }
}

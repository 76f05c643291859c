package glomers.bench.exchange;

import static glomers.bench.flag.Flags.require;

import glomers.bench.file.UserText;
import glomers.bench.history.History;
import glomers.bench.history.Operation;
import glomers.bench.json.Json;
import glomers.bench.text.PlainText;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Extracts a history from text. It accepts Jepsen events as EDN or JSON maps, Jepsen log lines such
 * as {@code 0 :invoke :read nil}, and the bench's own operations. Surrounding text is skipped,
 * including brackets, log prefixes, shell prompts and Markdown fences.
 */
public final class HistoryReader {

  private static final String FORMS =
      "expected events like {:type :invoke, :process 0, :f :read, :value nil}, the same as"
          + " JSON, or Jepsen's log";

  private static final Pattern TYPE = Pattern.compile(":(?:invoke|ok|fail|info)");
  private static final Pattern CLIENT = Pattern.compile("\\d{1,18}|:nemesis");

  /** Every supported format contains a match of this pattern, or the word {@code invoke}. */
  private static final Pattern OK = Pattern.compile("[:\"]ok\\b");

  /** A log may describe a long setup before its first event. */
  private static final int MAX_CHARS_BEFORE_EVENT = 30_000_000;

  private static final int MAX_SHOWN = 100;

  private final Edn text;
  private final Consumer<String> notes;
  private final OperationLines operations = new OperationLines();
  private final List<ObjectNode> events = new ArrayList<>();

  /** Whether the events are log lines. If so, maps in the text are logged data, not events. */
  private boolean isLog;

  /**
   * Why the first unreadable map was rejected. This is not fatal, because logs contain arbitrary
   * text.
   */
  private Optional<String> flaw = Optional.empty();

  private HistoryReader(Reader reader, String name, Consumer<String> notes) throws IOException {
    this.notes = notes;
    try {
      String content = readAll(reader, InputLimits.MAX_HISTORY_CHARS);
      text = new Edn(content);
      readText(content);
      events.forEach(Vocabulary::makePlain);
    } catch (CharacterCodingException e) {
      throw new IOException(name + ": " + UserText.NO_TEXT, e);
    } catch (AbortedRun e) {
      throw new IOException(name + " " + e.getMessage(), e);
    } catch (IOException e) {
      throw new IOException("cannot read " + name + ": " + e.getMessage(), e);
    }
  }

  /**
   * Reads all text. Refuses an input that is too long, or whose long beginning has no event, before
   * it fills the heap.
   */
  static String readAll(Reader reader, long maxChars) throws IOException {
    List<String> chunks = new ArrayList<>(); // a growing buffer would need three times the memory
    char[] buffer = new char[1 << 16];
    long length = 0;
    for (int count = reader.read(buffer); count >= 0; count = reader.read(buffer)) {
      chunks.add(new String(buffer, 0, count));
      boolean endsBeginning =
          length < MAX_CHARS_BEFORE_EVENT && length + count >= MAX_CHARS_BEFORE_EVENT;
      length += count;
      if (endsBeginning && !hasSignOfEvent(String.join("", chunks))) {
        throw new IOException("its beginning contains no events; " + FORMS);
      }
      if (length > maxChars) {
        throw new IOException("it " + InputLimits.exceeds(maxChars));
      }
    }
    return String.join("", chunks);
  }

  /** Searches for the plain words first, which is many times faster than matching a pattern. */
  private static boolean hasSignOfEvent(String text) {
    return text.contains("invoke") || text.contains("ok") && OK.matcher(text).find();
  }

  /**
   * Reads a history.
   *
   * @param name the input's name in error messages
   * @param nodes the node names in order, for formats that omit them. If empty, each process counts
   *     as its own node, named {@code p} and its number
   * @param concurrency the number of client threads
   * @param notes receives remarks for the user on how the input was interpreted
   * @throws IOException if the input is unreadable or is not a history
   */
  public static List<Operation> read(
      Reader text, String name, List<String> nodes, int concurrency, Consumer<String> notes)
      throws IOException {
    HistoryReader reader = new HistoryReader(text, name, notes);
    boolean areOurs = !reader.operations.isEmpty();
    List<Operation> history =
        areOurs
            ? reader.operations.toList()
            : new EventHistory(reader.events, nodes, concurrency).operations();
    Stream<? extends JsonNode> asked =
        areOurs
            ? history.stream().map(Operation::input)
            : reader.events.stream()
                .filter(event -> !EventHistory.word(event, "type").equals("ok"));
    if (asked.anyMatch(HistoryReader::hasWholeDecimal)) {
      history = history.stream().map(HistoryReader::withWholeNumbers).toList();
    }
    return History.withEndedSessions(history);
  }

  /**
   * Returns whether a request contains an integer written as a decimal, such as 1.0, which shows
   * that the history's tool writes all integers this way. Otherwise, a 1.0 in a reply came from the
   * node, and is treated as different from 1, as on Maelstrom.
   */
  private static boolean hasWholeDecimal(JsonNode asked) {
    return asked.isContainer()
        ? asked.valueStream().anyMatch(HistoryReader::hasWholeDecimal)
        : asked.isFloatingPointNumber() && Json.whole(asked).isPresent();
  }

  private static Operation withWholeNumbers(Operation one) {
    JsonNode input = Json.canonical(one.input());
    return one.as(one.function(), input, one.outcome(), Json.canonical(one.output()));
  }

  /** Reads a history that Maelstrom stored, including its faults. */
  public static EventHistory readEvents(Path file, List<String> nodes, int concurrency)
      throws IOException {
    List<ObjectNode> events = events(file);
    Path table = file.resolveSibling("history.txt");
    if (events.stream().anyMatch(KafkaEvents::lacksResult) && Files.isRegularFile(table)) {
      restorePolls(events, events(table));
    }
    return new EventHistory(events, nodes, concurrency);
  }

  private static List<ObjectNode> events(Path file) throws IOException {
    try (Reader text = Files.newBufferedReader(file)) {
      return new HistoryReader(text, file.toString(), _ -> {}).events;
    }
  }

  /**
   * Copies the results of final polls, which Maelstrom 0.2.3 writes only to {@code history.txt}.
   * That file has the same events in the same order, unless it is damaged.
   */
  private static void restorePolls(List<ObjectNode> events, List<ObjectNode> ofTable) {
    if (events.size() == ofTable.size()) {
      for (int i = 0; i < events.size(); i++) {
        if (KafkaEvents.lacksResult(events.get(i))) {
          events.get(i).set("value", ofTable.get(i).get("value"));
        }
      }
    }
  }

  private void readText(String content) throws IOException {
    StringBuilder beginning = new StringBuilder();
    String before = "";
    int lineBefore = 0;
    while (text.next() != Edn.END) {
      int line = text.line();
      before = readWord(line == lineBefore ? before : "", line);
      lineBefore = line;
      if (beginning.length() < MAX_SHOWN) {
        beginning.append(before).append(' ');
      }
    }
    if (isEmpty() && JepsenLog.isLog(content)) {
      throw new AbortedRun(JepsenLog.describeAbort(content));
    }
    if (flaw.isPresent() && !isLog) {
      throw new IOException(flaw.get());
    }
    if (!operations.isEmpty() && !events.isEmpty()) {
      throw new IOException("it mixes this bench's history format with Jepsen's");
    }
    String words = beginning.toString().strip();
    if (isEmpty() && !words.isEmpty()) {
      throw new IOException("it contains no events and begins with \"" + words + "\"; " + FORMS);
    }
  }

  private boolean isEmpty() {
    return operations.isEmpty() && events.isEmpty();
  }

  /**
   * Reads a map, a word, or the rest of a logged event, and returns it as text for error messages.
   *
   * @param before the previous word on the line
   */
  private String readWord(String before, int line) throws IOException {
    boolean isMap = !isLog && text.isMap();
    try {
      if (isMap) {
        return add(text.value(), line);
      }
      String word = text.token();
      if (TYPE.matcher(word).matches() && CLIENT.matcher(before).matches()) {
        isLog = true;
        events.add(logged(before, word));
      }
      return word.isEmpty() ? Character.toString(text.take()) : word;
    } catch (IOException e) {
      if (text.peek() == Edn.END && text.line() - line <= 1 && !isEmpty()) {
        notes.accept(
            "it ends in the middle of line " + line + "; only the preceding lines are checked");
      } else if (isMap) {
        flaw = flaw.or(() -> Optional.of(e.getMessage()));
      } else {
        throw e;
      }
      return "";
    }
  }

  /**
   * Keeps a map if it is an event or an operation. Returns any other map as text for error
   * messages.
   */
  private String add(JsonNode value, int line) {
    try {
      if (value.has("function") && value.has("outcome")) {
        operations.add(operation(value), line);
      } else if (TYPE.matcher(":" + EventHistory.word(value, "type")).matches()) {
        events.add((ObjectNode) value);
      } else {
        Object type = value.has("type") ? value.get("type") : "missing";
        boolean isEvent = value.has("f") || value.has("process");
        require(!isEvent, "an event's type must be invoke, ok, fail or info, not %s", type);
        return brief(value);
      }
    } catch (IllegalArgumentException e) {
      flaw =
          flaw.or(() -> Optional.of("line " + line + ": " + e.getMessage() + ": " + brief(value)));
    } catch (IOException e) {
      flaw = flaw.or(() -> Optional.of(e.getMessage()));
    }
    return "";
  }

  private static Operation operation(JsonNode value) {
    for (String field : List.of("process", "invokedNanos")) {
      require(value.path(field).isNumber(), "an operation's %s must be a number", field);
    }
    Operation operation = RunLines.operation(value);
    boolean isBackwards = operation.isOk() && operation.completedNanos() < operation.invokedNanos();
    require(!isBackwards, "an operation ended before it began");
    require(operation.index() >= 0, "an operation's index is negative");
    return operation;
  }

  private static String brief(JsonNode value) {
    return PlainText.cut(value.toString(), MAX_SHOWN);
  }

  /**
   * Parses the rest of a log line, which has a process, a type, a function, a value and an optional
   * error.
   */
  private ObjectNode logged(String client, String type) throws IOException {
    ObjectNode event = Json.object().put("type", type);
    event.set("process", new Edn(client).value());
    for (String field : List.of("f", "value")) {
      if (text.hasMoreInLine()) {
        event.set(field, text.value());
      }
    }
    boolean mayHaveError = type.equals(":fail") || type.equals(":info");
    if (mayHaveError && text.hasMoreInLine() && text.peek() != ']') {
      // The error may be arbitrary text.
      event.set("error", text.peek() == '[' ? text.value() : Json.text(text.restOfLine().strip()));
    }
    return event;
  }

  /** Signals that the input is a valid log of a run that ended before its first operation. */
  private static final class AbortedRun extends IOException {

    private static final long serialVersionUID = 1L;

    AbortedRun(String description) {
      super(description);
    }
  }
}

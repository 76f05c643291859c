package glomers.bench.store;

import static glomers.bench.text.PlainText.label;

import glomers.bench.exchange.JepsenLog;
import glomers.bench.flag.Flags;
import glomers.bench.flag.ShellWords;
import glomers.bench.json.Json;
import glomers.bench.nemesis.NodeFaults;
import glomers.bench.options.TestOptions.NemesisKind;
import glomers.bench.text.PlainText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * What a stored run tested. The program comes from the run's command line, which Maelstrom and
 * every release of the bench have recorded.
 *
 * @param program the program with its arguments; empty if the command names none, as for a JUnit
 *     test
 * @param faults the faults that the test's options enabled
 * @param latency describes the network's latency; empty if it had none
 * @param harness says in a word or two how the nodes ran; empty if that is unknown
 */
public record RunSetup(
    Optional<String> program, List<String> faults, Optional<String> latency, String harness) {
  public static final RunSetup UNKNOWN =
      new RunSetup(Optional.empty(), List.of(), Optional.empty(), "");

  /** An absolute path is shortened to this many names. */
  private static final int MAX_PATH_NAMES = 3;

  private static final String NONE_OCCURRED = " (none occurred)";

  private static final List<String> LINK_FAULTS =
      List.of("loss", "duplicate", "reorder", "retry", "late-retries", "service-delay");

  /** Describes the run that has the given folder and results. */
  public static RunSetup of(Path folder, JsonNode results) throws IOException {
    List<String> words =
        results.has("command")
            ? ShellWords.split(results.path("command").asString(""), ShellWords.Syntax.SHELL)
                .stream()
                .map(ShellWords.Token::value)
                .toList()
            : JepsenLog.arguments(folder.resolve("jepsen.log"));
    return new RunSetup(
        option(words, "--bin")
            .map(bin -> (shortened(bin) + " " + arguments(words, folder)).strip()),
        faults(words, results),
        latency(words, results),
        harness(words, results));
  }

  /** Describes a complete run, and counts the faults of its nemesis. */
  public static RunSetup of(StoredRun run) throws IOException {
    RunSetup setup = of(run.folder().path(), run.results());
    List<String> faults = new ArrayList<>(setup.faults);
    // The stored events do not tell the two kinds of partition apart.
    boolean hasOneWay = faults.contains(label(NemesisKind.ONE_WAY));
    for (NemesisKind kind : NemesisKind.values()) {
      if (!hasOneWay || kind.scheduled() != NemesisKind.PARTITION) {
        faults.replaceAll(fault -> fault.equals(label(kind)) ? counted(kind, run) : fault);
      }
    }
    return new RunSetup(setup.program, faults, setup.latency, setup.harness);
  }

  /** Counts the faults of one kind that affected a node or a link. */
  private static String counted(NemesisKind kind, StoredRun run) {
    boolean hasLinks = run.results().at("/options/nodes").size() > 1;
    long count =
        run.faults().stream()
            .filter(event -> event.kind() == kind && event.isStart())
            .filter(event -> event.isPartition() ? hasLinks : !event.nodes().isEmpty())
            .count();
    if (count == 0) {
      return label(kind) + (run.isMaelstroms() ? "" : NONE_OCCURRED);
    }
    return PlainText.count(
        count, kind == NemesisKind.PARTITION ? label(kind) : NodeFaults.of(kind).noun());
  }

  /** Returns an option's last value, which overrides the earlier ones. */
  static Optional<String> option(List<String> words, String flag) {
    Optional<String> value = Optional.empty();
    for (int i = 0; i < words.size() && !words.get(i).equals("--"); i++) {
      if (words.get(i).startsWith(flag + "=")) {
        value = Optional.of(words.get(i).substring(flag.length() + 1));
      } else if (words.get(i).equals(flag) && i + 1 < words.size()) {
        value = Optional.of(words.get(i + 1));
      }
    }
    return value;
  }

  private static String shortened(String path) {
    List<String> names = List.of(path.split("/"));
    return path.startsWith("/") && names.size() > MAX_PATH_NAMES + 1
        ? "…/" + String.join("/", names.subList(names.size() - MAX_PATH_NAMES, names.size()))
        : path;
  }

  private static String arguments(List<String> words, Path folder) {
    List<String> given = words.stream().dropWhile(word -> !word.equals("--")).skip(1).toList();
    if (!given.isEmpty() || option(words, "--plan").isEmpty()) {
      return ShellWords.printable(given);
    }
    try {
      JsonNode plan = Json.parse(Files.readAllBytes(folder.resolve(RunFolder.PLAN)));
      return ShellWords.printable(
          plan.path("arguments").valueStream().map(JsonNode::asString).toList());
    } catch (IOException | JacksonException e) {
      return "(with the arguments of its plan)"; // a replay that passes stores no plan
    }
  }

  /** Reads the faults from the stored options or, for a run of Maelstrom, from the command. */
  private static List<String> faults(List<String> words, JsonNode results) {
    JsonNode options = results.path("options");
    List<String> faults = new ArrayList<>();
    if (!options.has("nemesis")) {
      option(words, "--nemesis").ifPresent(faults::add);
      return faults;
    }
    String remark = results.path("fault-count").asInt(-1) == 0 ? NONE_OCCURRED : "";
    options.path("nemesis").forEach(kind -> faults.add(kind.asString("") + remark));
    for (String name : LINK_FAULTS) {
      double value = options.path(name).asDouble(0);
      if (value > 0) {
        faults.add("--" + name + " " + Flags.text(value));
      }
    }
    // A plan can drop a message that no option accounts for, for example one from the playground.
    if (faults.isEmpty() && option(words, "--plan").isPresent()) {
      faults.add("as in its plan");
    }
    return faults;
  }

  private static Optional<String> latency(List<String> words, JsonNode results) {
    return results
        .path("options")
        .optional("latency")
        .map(millis -> Flags.text(millis.asDouble(0)))
        .or(() -> option(words, "--latency"))
        .filter(millis -> !millis.equals("0"))
        .map(millis -> "network latency " + millis + " ms");
  }

  private static String harness(List<String> words, JsonNode results) {
    if (results.has(StoredRun.MAELSTROMS_VALID)) {
      return "on Maelstrom";
    }
    if (results.path("simulated").asBoolean(false)) {
      return "simulated";
    }
    return option(words, "--bin").isPresent() ? "in real time" : "";
  }

  /** Lists the faults. An imported history names no program, and may have had any faults. */
  public String describeFaults() {
    return faults.isEmpty() && program.isPresent() ? "none" : String.join(", ", faults);
  }
}

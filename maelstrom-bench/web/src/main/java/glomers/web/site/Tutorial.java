package glomers.web.site;

import glomers.bench.course.Challenge;
import glomers.bench.course.Course;
import glomers.bench.json.Json;
import glomers.bench.play.Lessons;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.commonmark.node.FencedCodeBlock;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts the tutorial's Markdown files to the data of its page. Each folder is a chapter, and
 * each of its files except {@code chapter.md} is a screen. Both are ordered by their names.
 *
 * <p>On the page, a screen that builds on the previous screen continues the learner's program, if
 * the learner has reached the previous goal and the screen's additions fit that code. Otherwise it
 * starts from our code. The File menu offers both our code and the learner's last program from an
 * earlier screen of the chapter. Changes to the helpers {@code send}, {@code reply} and {@code rpc}
 * carry over to the later screens on which the learner has yet to write code.
 */
final class Tutorial {

  /** The tutorial's folder, relative to the repository. */
  static final String FOLDER = "maelstrom-bench/web/tutorial";

  private static final String CHAPTER = "chapter.md";

  /**
   * A screen.
   *
   * @param data the page's data, as {@code Screen} in {@code globals.d.ts} declares it
   * @param check the body of the JavaScript function that checks the goal, if there is one
   */
  record Screen(ObjectNode data, Optional<String> check) {}

  private final Function<String, String> addresses;
  private final JsonNode lessons = Lessons.json();
  private final List<Screen> screens = new ArrayList<>();

  /** The IDs in use. The page's storage has keys for the first two. */
  private final Set<String> ids = new HashSet<>(Set.of("passed", "reached"));

  /** The program that the previous screen ends with; empty at the start of a chapter. */
  private String program = "";

  private Tutorial(Function<String, String> addresses) {
    this.addresses = addresses;
  }

  /**
   * Reads all screens.
   *
   * @param addresses maps a path in the repository to its address on the site
   * @throws IllegalArgumentException if a file does not have the format of a screen
   */
  static List<Screen> read(Path folder, Function<String, String> addresses) throws IOException {
    var tutorial = new Tutorial(addresses);
    Map<String, String> commonHints = ScreenFile.read(folder.resolve("hints.md")).hints();
    for (Path chapterFolder : sorted(folder).stream().filter(Files::isDirectory).toList()) {
      ScreenFile chapter = ScreenFile.read(chapterFolder.resolve(CHAPTER));
      tutorial.program = "";
      for (Path file : sorted(chapterFolder)) {
        if (file.toString().endsWith(".md") && !file.endsWith(CHAPTER)) {
          tutorial.add(ScreenFile.read(file), chapter, commonHints);
        }
      }
    }
    return List.copyOf(tutorial.screens);
  }

  /** Returns a script that defines {@code SCREENS}. */
  static String script(List<Screen> screens) {
    return screens.stream()
        .map(screen ->
            String.format(
                Locale.ROOT,
                "{ ...%s, check: %s },\n",
                Json.line(screen.data()),
                screen
                    .check()
                    .map(body -> "async (cluster) => {\n" + body + "}")
                    .orElse("undefined")))
        .collect(Collectors.joining("", "const SCREENS = [\n", "];\n"));
  }

  private static List<Path> sorted(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(file -> !file.getFileName().toString().startsWith(".")).sorted().toList();
    }
  }

  private void add(ScreenFile file, ScreenFile chapter, Map<String, String> commonHints) {
    String id = file.requiredValue("id");
    file.require(id.matches("[a-z0-9-]+"), "has an ID with characters other than a-z, 0-9 and -.");
    file.require(ids.add(id), "has an ID that is already in use.");

    ObjectNode data = Json.object().put("id", id).put("title", file.title());
    data.putObject("chapter").put("id", chapter.requiredValue("id")).put("title", chapter.title());
    data.put("text", Markdown.toHtml(file.requiredSection(""), Optional::of));
    data.put("goal", Markdown.toHtml(file.requiredSection("Goal"), Optional::of));
    data.put("moves", file.value("moves").orElse("")).put("nodeCount", file.integer("nodes", 0));
    ArrayNode messages = data.putArray("messages");
    Stream.concat(chapter.code("Messages").stream(), file.code("Messages").stream())
        .flatMap(block -> block.getLiteral().lines())
        .forEach(messages::add);

    Map<String, String> hints = new LinkedHashMap<>(commonHints);
    hints.putAll(chapter.hints());
    hints.putAll(file.hints());
    data.set("hints", Json.value(hints));

    Optional<String> check = file.code("Check").stream().findFirst().map(one -> one.getLiteral());
    file.code("Cases").forEach(block -> data.put("cases", block.getLiteral()));
    file.code("Probes").forEach(block -> data.put("probes", block.getLiteral()));
    addLinks(data, file, chapter);
    addPrograms(data, file);
    addTests(data, file, chapter, check.isPresent());
    file.require(
        check.isPresent() || !data.has("solutionMoves"),
        "is solved by moves, so it needs a \"Check\" section.");
    screens.add(new Screen(data, check));
  }

  /** Adds the addresses of the screen's section in the lesson, and of its Java step. */
  private void addLinks(ObjectNode data, ScreenFile file, ScreenFile chapter) {
    String lesson = chapter.requiredValue("lesson");
    data.put("lesson", addresses.apply(lesson) + "#" + file.requiredValue("section"));
    Optional<String> step = file.value("step");
    step.ifPresent(name -> data.put("step", name));
    String source =
        step.map(name -> sourceOf(name, lesson, file))
            .orElseGet(() -> chapter.requiredValue("java"));
    data.put("java", addresses.apply(source));
  }

  private String sourceOf(String step, String lesson, ScreenFile file) {
    String folder = lesson.substring(0, lesson.indexOf('/'));
    return Lessons.FOLDERS.entrySet().stream()
        .filter(entry -> entry.getValue().equals(folder))
        .map(entry -> lessons.path(entry.getKey()).path("steps").path(step).path("source"))
        .filter(JsonNode::isString)
        .map(source -> folder + "/" + source.asString())
        .findFirst()
        .orElseThrow(() -> file.error("names the step \"" + step + "\", which its lesson lacks."));
  }

  /**
   * Adds the starting code and the solution. If the starting code continues the previous screen's,
   * its patches are added too, so that the page can apply them to the reader's own program.
   */
  private void addPrograms(ObjectNode data, ScreenFile file) {
    List<FencedCodeBlock> start = file.code("Start");
    if (!program.isEmpty() && start.stream().allMatch(block -> block.getInfo().equals("diff"))) {
      ArrayNode patches = data.putArray("patches");
      start.stream()
          .map(block -> Patch.parse(block.getLiteral()))
          .forEach(patch -> patches.addArray().add(patch.before()).add(patch.after()));
    }
    start.forEach(block -> apply(block, file));
    file.require(!program.isEmpty(), "begins a chapter, so it needs a \"Start\" section.");
    data.put("start", program);

    List<FencedCodeBlock> solution = file.code("Solution");
    file.require(!solution.isEmpty(), "lacks a \"Solution\" section with a code block.");
    if (solution.getFirst().getInfo().equals("moves")) {
      data.put(
          "solutionMoves",
          String.join("/", solution.getFirst().getLiteral().strip().split("\\s+")));
    } else {
      solution.forEach(block -> apply(block, file));
    }
    data.put("solution", program);
  }

  private void apply(FencedCodeBlock block, ScreenFile file) {
    switch (block.getInfo()) {
      case "js" -> program = block.getLiteral();
      case "diff" ->
          program =
              Patch.parse(block.getLiteral())
                  .applyTo(program)
                  .orElseThrow(() ->
                      file.error(
                          "has a diff whose old lines are not in the program exactly once:\n"
                              + block.getLiteral()));
      default -> throw file.error("has a code block that is neither \"js\" nor \"diff\".");
    }
  }

  /** Adds the full test, and the runs that check the goal. */
  private static void addTests(
      ObjectNode data, ScreenFile file, ScreenFile chapter, boolean hasScript) {
    Optional<Challenge> challenge = file.value("challenge").map(id -> challenge(id, file));
    ObjectNode test =
        challenge
            .map(ChallengeTests::full)
            .orElseGet(() ->
                Json.object()
                    .put("flags", chapter.requiredValue("test"))
                    .put("seeds", chapter.integer("seeds", 1)));
    data.set("test", test);

    ArrayNode runs = data.putArray("runs");
    List<String> variants = file.values("runs");
    for (String variant : variants.isEmpty() && !hasScript ? List.of("quick") : variants) {
      if (variant.equals("quick")) {
        runs.addAll(
            ChallengeTests.quick(
                challenge.orElseThrow(() -> file.error("has quick runs, but no challenge."))));
        continue;
      }
      // The page lets a later flag override an earlier one.
      String flags = test.path("flags").asString() + (variant.equals("full") ? "" : " " + variant);
      String limits =
          runs.isEmpty() ? file.value("limits").orElse(test.path("limits").asString("")) : "";
      for (int seed = 1; seed <= file.integer("seeds", 1); seed++) {
        runs.addObject().put("flags", flags).put("limits", limits).put("seed", seed);
      }
    }

    data.set("expects", Json.value(file.values("expects")));
    data.set(
        "ignores",
        Json.value(
            Stream.of(chapter, file).flatMap(one -> one.values("ignores").stream()).toList()));
  }

  private static Challenge challenge(String id, ScreenFile file) {
    return Course.ALL.stream()
        .filter(challenge -> challenge.id().equals(id))
        .findFirst()
        .orElseThrow(() -> file.error("names the challenge \"" + id + "\", which does not exist."));
  }
}

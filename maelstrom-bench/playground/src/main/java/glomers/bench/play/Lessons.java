package glomers.bench.play;

import glomers.bench.json.Json;
import glomers.bench.page.Template;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ObjectNode;

/**
 * Extracts each step's idea, its weakness and an example run from the lessons' Markdown, so that
 * the playground and the lessons agree.
 */
public final class Lessons {

  /** The folder of each workload's challenge, in course order. */
  public static final Map<String, String> FOLDERS = new LinkedHashMap<>();

  static {
    for (String name : List.of("echo", "unique-ids", "broadcast", "g-counter")) {
      FOLDERS.put(name, name);
    }
    FOLDERS.put("kafka", "kafka-log");
    FOLDERS.put("txn-rw-register", "txn-rw-register");
  }

  /** The lesson on the last step of the {@code kafka} workload. It follows the challenges. */
  public static final String RAFT = "kafka-log/raft.md";

  private static final Pattern TITLE = Pattern.compile("# Challenge (\\d): (.*)");

  /** Matches a row of a lesson's table of steps, which starts with a link to the step's source. */
  private static final Pattern STEP = Pattern.compile("\\| \\[`([\\w-]+)`]\\(([^)]*)\\) \\|.*");

  /**
   * Matches an example run, which is written like the playground's URL. Within the run, {@code |}
   * marks the position at which the playground opens.
   */
  public static final Pattern RUN = Pattern.compile("<!-- play: ([^/]+/([^/]*)/.*?) -->");

  /** Matches the run that replaces the preceding example on a cluster of another size. */
  private static final Pattern VARIANT = Pattern.compile("<!-- with (\\d) nodes: (.*) -->");

  /** Matches the size of the smallest cluster for the preceding example, and the reason. */
  private static final Pattern MINIMUM = Pattern.compile("<!-- needs (\\d) nodes: (.*) -->");

  private Lessons() {}

  /** Returns the Markdown of a challenge's lesson. */
  public static String text(String workload) {
    return textOf(FOLDERS.get(workload) + "/README.md");
  }

  /** Returns the Markdown of the lesson with the given path in the repository. */
  public static String textOf(String path) {
    return Template.resource("/glomers/bench/lessons/" + path);
  }

  /** Returns each workload's title, and each step's idea, weakness, source file and example run. */
  public static ObjectNode json() {
    ObjectNode lessons = Json.object();
    for (String workload : FOLDERS.keySet()) {
      String text = text(workload) + (workload.equals("kafka") ? textOf(RAFT) : "");
      lessons.set(workload, lesson(text.lines().toList()));
    }
    return lessons;
  }

  private static ObjectNode lesson(List<String> lines) {
    ObjectNode lesson = Json.object();
    Matcher title = TITLE.matcher(lines.getFirst());
    if (title.matches()) {
      lesson.put("title", title.group(1) + " " + title.group(2));
    }
    ObjectNode steps = lesson.putObject("steps");
    List<String> heads = List.of();
    ObjectNode example = Json.object();
    for (String line : lines) {
      Matcher step = STEP.matcher(line);
      Matcher run = RUN.matcher(line);
      Matcher variant = VARIANT.matcher(line);
      Matcher minimum = MINIMUM.matcher(line);
      if (line.isBlank()) {
        heads = List.of(); // other tables link to source files, too
      } else if (line.startsWith("| step |")) {
        heads = cells(line);
      } else if (step.matches() && heads.contains("breaks on")) {
        List<String> cells = cells(line);
        steps
            .putObject(step.group(1))
            .put("idea", cells.get(heads.indexOf("idea")))
            .put("breaksOn", cells.get(heads.indexOf("breaks on")))
            .put("source", step.group(2));
      } else if (run.matches() && steps.get(run.group(2)) instanceof ObjectNode known) {
        example = known.putObject("example").put("run", run.group(1)); // the last example wins
      } else if (variant.matches()) {
        example.put("runWith" + variant.group(1), variant.group(2));
      } else if (minimum.matches()) {
        example.put("minNodes", Integer.parseInt(minimum.group(1))).put("reason", minimum.group(2));
      }
    }
    return lesson;
  }

  /** Splits a table row into cells, and replaces links with their text. */
  private static List<String> cells(String row) {
    return Arrays.stream(row.split("\\|"))
        .map(cell -> cell.strip().replaceAll("\\[([^]]*)]\\([^)]*\\)", "$1").replaceAll("[`*]", ""))
        .toList();
  }
}

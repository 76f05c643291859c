package glomers.web.site;

import glomers.bench.page.Html;
import glomers.bench.page.Lessons;
import glomers.bench.suite.Challenge;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A lesson of the course, which is the README of a challenge's module.
 *
 * @param folder the module's folder
 * @param summary the README's first sentence, in Markdown
 * @param concepts the terms that the lesson introduces
 * @param parts the parts of the challenge that the editor offers
 */
record Lesson(
    int number,
    String title,
    String folder,
    String summary,
    String concepts,
    List<Challenge> parts) {

  private static final Pattern OPENING =
      Pattern.compile(
          "# Challenge (?<number>\\d): (?<title>.*)\\s+> .*\\s+(?<summary>[^.]*\\.)"
              + "(?s:.*?)\\*\\*Concepts:\\*\\* (?<concepts>.*)");

  /** Reads all lessons, in the order of the course. */
  static List<Lesson> readAll(List<Challenge> challenges) {
    return Lessons.FOLDERS.keySet().stream().map(workload -> read(workload, challenges)).toList();
  }

  private static Lesson read(String workload, List<Challenge> challenges) {
    String folder = Lessons.FOLDERS.get(workload);
    Matcher opening = OPENING.matcher(Lessons.text(workload));
    if (!opening.lookingAt()) {
      throw new IllegalArgumentException(
          folder
              + "/README.md must start with a title, a quote with links to other lessons, the"
              + " problem, and a line that lists its **Concepts:**");
    }
    return new Lesson(
        Integer.parseInt(opening.group("number")),
        opening.group("title"),
        folder,
        opening.group("summary"),
        opening.group("concepts"),
        challenges.stream().filter(challenge -> challenge.workload().equals(workload)).toList());
  }

  String address() {
    return folder + "/index.html";
  }

  /**
   * Returns the HTML attribute that lists the lesson's challenges. {@code progress.js} reads it to
   * mark the lesson as passed.
   */
  String progressAttribute() {
    return parts.stream()
        .map(Challenge::id)
        .collect(Collectors.joining(" ", "data-challenges=\"", "\""));
  }

  /** Returns a small link to the editor for each part. */
  String partLinks(String root) {
    return parts.stream()
        .map(part ->
            "<a class=\"button part\" href=\"%swrite.html#%s\" data-challenges=\"%2$s\" title=\"%s\">%2$s</a>"
                .formatted(root, part.id(), Html.escape(part.title())))
        .collect(Collectors.joining("\n"));
  }
}

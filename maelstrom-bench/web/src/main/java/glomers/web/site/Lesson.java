package glomers.web.site;

import glomers.bench.course.Challenge;
import glomers.bench.page.Html;
import glomers.bench.play.Lessons;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A lesson of the course, which is the README of a challenge's module, or the page on Raft.
 *
 * @param path the Markdown file's path in the repository
 * @param summary the README's first sentence, in Markdown
 * @param concepts the terms that the lesson introduces
 * @param parts the parts of the challenge that the tutorial offers; empty beyond the course
 */
record Lesson(
    int number, String title, String path, String summary, String concepts, List<Challenge> parts) {

  private static final Pattern OPENING =
      Pattern.compile(
          "# (?:Challenge \\d: )?(?<title>.*)\\s+> .*\\s+(?<summary>[^.]*\\.)"
              + "(?s:.*?)\\*\\*Concepts:\\*\\* (?<concepts>.*)");

  /** Reads all lessons, in the order of the course. */
  static List<Lesson> readAll(List<Challenge> challenges) {
    List<Lesson> course = new ArrayList<>();
    Lessons.FOLDERS.forEach((workload, folder) -> {
      var parts = challenges.stream().filter(part -> part.workload().equals(workload)).toList();
      course.add(read(course.size() + 1, folder + "/README.md", parts));
    });
    course.add(read(course.size() + 1, Lessons.RAFT, List.of()));
    return course;
  }

  private static Lesson read(int number, String path, List<Challenge> parts) {
    Matcher opening = OPENING.matcher(Lessons.textOf(path));
    if (!opening.lookingAt()) {
      throw new IllegalArgumentException(
          path
              + " must start with a title, a quote with links to other lessons, the"
              + " problem, and a line that lists its **Concepts:**");
    }
    return new Lesson(
        number,
        opening.group("title"),
        path,
        opening.group("summary"),
        opening.group("concepts"),
        parts);
  }

  String address() {
    return path.replace("README.md", "index.md").replace(".md", ".html");
  }

  /**
   * Returns the HTML attribute that lists the lesson's challenges. {@code progress.js} reads it to
   * mark the lesson as passed.
   */
  String progressAttribute() {
    if (parts.isEmpty()) {
      return "";
    }
    return parts.stream()
        .map(Challenge::id)
        .collect(Collectors.joining(" ", "data-challenges=\"", "\""));
  }

  /** Returns a paragraph with a label and a small link to the tutorial for each part. */
  String partLinks(String label, String root) {
    if (parts.isEmpty()) {
      return String.format(
          Locale.ROOT,
          "<p class=\"parts\"><span>Beyond the course</span>\n<a class=\"button\" href=\"%stutorial.html#raft\">Build it</a></p>",
          root);
    }
    return parts.stream()
        .map(part ->
            String.format(
                Locale.ROOT,
                "<a class=\"button part\" href=\"%stutorial.html#%s\" data-challenges=\"%2$s\" title=\"%s\">%2$s</a>",
                root,
                part.id(),
                Html.escape(part.title())))
        .collect(
            Collectors.joining("\n", "<p class=\"parts\"><span>" + label + "</span>\n", "</p>"));
  }
}

package glomers.bench.project;

import glomers.bench.course.Course;
import glomers.bench.file.UserText;
import glomers.bench.flag.ShellWords;
import glomers.bench.text.PlainText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The file in which a learner records the program for a challenge, one {@link ChoiceLine} for each.
 * A number without a letter, such as 3, applies to all parts of that challenge.
 */
record ChoiceFile(Path path) {

  static final String NAME = "maelstrom-bench.txt";

  private static final String HEADER = "# challenge | program [options of test] [-- arguments]";

  /** Returns a directory's file, whose name may be in another letter case. */
  static ChoiceFile in(Path directory) {
    Path usual = directory.resolve(NAME);
    return new ChoiceFile(SourceTree.ignoringCase(usual).orElse(usual));
  }

  /** Returns the file by which a line identifies its program: the named file, or else this one. */
  Path programOf(ChoiceLine line) {
    return line.program().map(path::resolveSibling).orElse(path).normalize();
  }

  /** Returns the line that applies to a challenge. */
  Optional<ChoiceLine> line(String challenge) {
    List<ChoiceLine> entries = entries();
    return Stream.of(challenge, challenge.substring(0, 1))
        .flatMap(name -> entries.stream().filter(entry -> entry.challenge().equals(name)))
        .findFirst();
  }

  List<ChoiceLine> entries() {
    List<String> lines = lines();
    List<ChoiceLine> entries = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      try {
        ChoiceLine.parse(i + 1, lines.get(i)).ifPresent(entry -> add(entry, entries));
      } catch (IllegalArgumentException e) {
        throw new ProjectException(
            "Line %d of %s %s:\n  %s\nValid lines look like these:\n  3c | cmd/broadcast -- --batch 100\n  4  | build: make | run: build/counter",
            i + 1, path, e.getMessage(), lines.get(i).strip());
      }
    }
    return entries;
  }

  private static void add(ChoiceLine entry, List<ChoiceLine> entries) {
    String challenge = entry.challenge();
    ChoiceLine.require(
        challenge.matches("[1-6]") || Course.challenges().contains(challenge),
        PlainText.format(
            "names the challenge '%s', which is not one of %s",
            challenge, String.join(", ", Course.challenges())));
    ChoiceLine.require(
        entries.stream().noneMatch(other -> other.challenge().equals(challenge)),
        "repeats the challenge " + challenge);
    entries.add(entry);
  }

  private List<String> lines() {
    try {
      return Files.exists(path) ? UserText.lines(path) : List.of(HEADER);
    } catch (IOException e) {
      throw new ProjectException("Cannot read %s: %s.", path, e.getMessage());
    }
  }

  /**
   * Adds or replaces the line of a challenge, and keeps all other lines.
   *
   * @param commands the line whose commands are kept
   */
  void record(String challenge, List<String> words, Optional<ChoiceLine> commands) {
    List<String> lines = new ArrayList<>(lines());
    entries().stream()
        .filter(entry -> entry.challenge().equals(challenge))
        .forEach(entry -> lines.remove(entry.number() - 1));
    List<String> columns = new ArrayList<>(List.of(challenge));
    commands.flatMap(ChoiceLine::build).ifPresent(command -> columns.add("build: " + command));
    commands.flatMap(ChoiceLine::run).ifPresent(command -> columns.add("run: " + command));
    if (!words.isEmpty()) {
      // A path that looks like a command needs a prefix.
      columns.add(ShellWords.join(words).replaceFirst("(?i)^(build|run):", "./$0"));
    }
    lines.add(readable(String.join(" | ", columns)));
    try {
      Files.write(path, lines);
    } catch (IOException e) {
      throw new ProjectException("Cannot write %s: %s.", path, e);
    }
  }

  /** Refuses a line that would make the whole file unreadable. */
  private static String readable(String line) {
    try {
      ChoiceLine.require(line.lines().count() == 1, "has a line break in a path or an argument");
      ChoiceLine.parse(0, line);
      return line;
    } catch (IllegalArgumentException e) {
      throw new ProjectException(
          "Cannot save this choice in %s, because it %s. Change that word, or leave out --save.",
          NAME, e.getMessage());
    }
  }
}

package glomers.bench.project;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One line of the choice file, such as {@code 3c | cmd/x -- arguments} or {@code 3c | build: make |
 * run: build/node | -- arguments}.
 *
 * @param program the program's path; empty if there is a run command
 * @param options the options of {@code test}, possibly with {@code --} and the node's arguments
 */
record ChoiceLine(
    int number,
    String challenge,
    Optional<String> program,
    List<String> options,
    Optional<String> build,
    Optional<String> run) {

  /** Word processors substitute curly quotes, which count only at the start of a word or value. */
  private static final Pattern QUOTED =
      Pattern.compile("'([^']*)'|\"([^\"]*)\"|(?<![^\\h|=])(?:[“„]([^“”]*)[”“]|‘([^’]*)’)");

  /** Matches a shell's {@code ||}, a bar or a word. */
  private static final Pattern TOKEN = Pattern.compile("\\|\\|?|(?:" + QUOTED + "|[^\\h|'\"])++");

  private static final Pattern COMMAND = Pattern.compile("(?i)(build|run) ?: ?(.*)");

  /**
   * Parses a line; empty if it is blank or a comment.
   *
   * @throws IllegalArgumentException with a phrase that says what is wrong with the line
   */
  static Optional<ChoiceLine> parse(int number, String text) {
    List<List<String>> columns = columns(text.strip());
    if (columns.isEmpty()) {
      return Optional.empty();
    }
    require(columns.size() > 1, "has no bar between the challenge and the program");
    require(columns.getFirst().size() == 1, "must begin with one challenge");
    Map<String, String> commands = new HashMap<>();
    List<String> words = new ArrayList<>();
    for (List<String> column : columns.subList(1, columns.size())) {
      Matcher command = COMMAND.matcher(String.join(" ", column));
      if (command.matches()) {
        String kind = command.group(1).toLowerCase(Locale.ROOT);
        require(!command.group(2).isEmpty(), "has an empty " + kind + " command");
        require(
            commands.put(kind, withStraightQuotes(command.group(2))) == null,
            "has two " + kind + " commands");
      } else {
        require(
            words.isEmpty() || column.getFirst().equals("--") && !words.contains("--"),
            "has a column that is neither a command nor -- with arguments");
        column.forEach(word -> words.add(unquoted(word)));
      }
    }
    boolean hasProgram = !words.isEmpty() && !words.getFirst().startsWith("-");
    require(hasProgram || commands.containsKey("run"), "has neither a program nor a run command");
    require(
        !hasProgram || !commands.containsKey("run"),
        "has both a program and a run command. For a pipeline, write a script");
    require(
        words.stream().noneMatch(word -> word.matches("[–—−].*")),
        "has a typographic dash in place of two hyphens");
    return Optional.of(
        new ChoiceLine(
            number,
            unquoted(columns.getFirst().getFirst()).toLowerCase(Locale.ROOT),
            hasProgram ? Optional.of(words.removeFirst()) : Optional.empty(),
            words,
            Optional.ofNullable(commands.get("build")),
            Optional.ofNullable(commands.get("run"))));
  }

  /** Returns the choice of a program with this line's options. */
  Choice choosing(Program chosen) {
    return new Choice(
        chosen,
        "recorded in " + ChoiceFile.NAME,
        options.stream().takeWhile(word -> !word.equals("--")).toList(),
        options.stream().dropWhile(word -> !word.equals("--")).skip(1).toList());
  }

  /**
   * Returns the words that may name the program's source files. The files that a command builds or
   * redirects its output to are left out, because every check writes them.
   */
  Stream<String> inputs() {
    Stream<String> runWords =
        TOKEN
            .matcher(run.orElse(""))
            .results()
            .map(word -> unquoted(word.group()))
            .takeWhile(word -> !word.contains(">"))
            .filter(word -> word.matches("[^-].*\\.\\w+"));
    return build.isPresent() ? Stream.empty() : Stream.concat(program.stream(), runWords);
  }

  /** Splits a line into the words of its columns, and drops comments and empty columns. */
  private static List<List<String>> columns(String text) {
    List<List<String>> columns = new ArrayList<>(List.of(new ArrayList<>()));
    Matcher tokens = TOKEN.matcher(text);
    for (int end = 0; !text.substring(end).matches("\\h*"); end = tokens.end()) {
      require(
          tokens.find() && text.substring(end, tokens.start()).matches("\\h*"),
          "has an unclosed quote");
      String token = tokens.group();
      if (token.matches(expectsValue(columns) ? "#+" : "#.*")) {
        break;
      }
      require(
          !token.matches("[“„‘].*") || QUOTED.matcher(token).lookingAt(), "has an unclosed quote");
      if (token.equals("|")) {
        columns.add(new ArrayList<>());
      } else {
        columns.getLast().add(token);
      }
    }

    columns.removeIf(List::isEmpty);
    return columns;
  }

  /**
   * Returns whether the next word is a path or an argument of the node. Released files contain such
   * words unquoted even if they begin with #, so only a # by itself begins a comment there.
   */
  private static boolean expectsValue(List<List<String>> columns) {
    List<String> column = columns.getLast();
    return column.isEmpty()
        ? columns.stream().filter(words -> !words.isEmpty()).count() == 1
        : column.contains("--") || column.getLast().matches("--store|--nodes-file");
  }

  private static String unquoted(String word) {
    return QUOTED.matcher(word).replaceAll("$1$2$3$4");
  }

  private static String withStraightQuotes(String command) {
    return QUOTED
        .matcher(command)
        .replaceAll(
            match -> match.group(3) != null ? "\"$3\"" : match.group(4) != null ? "'$4'" : "$0");
  }

  static void require(boolean condition, String problem) {
    if (!condition) {
      throw new IllegalArgumentException(problem);
    }
  }
}

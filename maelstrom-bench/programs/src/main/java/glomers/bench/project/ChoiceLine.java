package glomers.bench.project;

import glomers.bench.flag.ShellWords;
import glomers.bench.flag.ShellWords.Syntax;
import glomers.bench.flag.ShellWords.Token;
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

  private static final Pattern COMMAND = Pattern.compile("(?i)(build|run) ?: ?(.*)");

  private static final Pattern KEY = Pattern.compile("(\\w[\\w-]*) ?:.*");

  /**
   * Parses a line; empty if it is blank or a comment.
   *
   * @throws IllegalArgumentException with a phrase that says what is wrong with the line
   */
  static Optional<ChoiceLine> parse(int number, String text) {
    List<List<Token>> columns = columns(text.strip());
    if (columns.isEmpty()) {
      return Optional.empty();
    }
    require(columns.size() > 1, "has no bar between the challenge and the program");
    require(columns.getFirst().size() == 1, "must begin with one challenge");
    boolean hasRun = columns.stream().anyMatch(column -> text(column).matches("(?i)run ?:.*"));
    Map<String, String> commands = new HashMap<>();
    List<String> words = new ArrayList<>();
    for (List<Token> column : columns.subList(1, columns.size())) {
      Matcher command = COMMAND.matcher(text(column));
      if (command.matches()) {
        String kind = command.group(1).toLowerCase(Locale.ROOT);
        require(!command.group(2).isEmpty(), "has an empty " + kind + " command");
        require(commands.put(kind, command.group(2)) == null, "has two " + kind + " commands");
      } else {
        // A column that begins with a word and a colon has a key, unless it is the program's path.
        Matcher key = KEY.matcher(text(column));
        boolean isPath = words.isEmpty() && !hasRun && !text(column).matches("\\S+: [^-].*");
        if (key.matches() && !isPath) {
          throw new IllegalArgumentException(
              "has the unknown key '" + key.group(1) + "'; known: build, run");
        }
        require(
            words.isEmpty() || column.getFirst().source().equals("--") && !words.contains("--"),
            "has a column that is neither a command nor -- with arguments");
        column.forEach(word -> words.add(word.value()));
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
            columns.getFirst().getFirst().value().toLowerCase(Locale.ROOT),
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
        ShellWords.split(run.orElse(""), Syntax.SHELL).stream()
            .map(Token::value)
            .takeWhile(word -> !word.contains(">"))
            .filter(word -> word.matches("[^-].*\\.\\w+"));
    return build.isPresent() ? Stream.empty() : Stream.concat(program.stream(), runWords);
  }

  /** Splits a line into the words of its columns, and drops comments and empty columns. */
  private static List<List<Token>> columns(String text) {
    List<List<Token>> columns = new ArrayList<>(List.of(new ArrayList<>()));
    for (Token token : ShellWords.split(text, Syntax.COLUMNS)) {
      if (token.source().matches(expectsValue(columns) ? "#+" : "#.*")) {
        break;
      }
      require(token.kind() != ShellWords.Kind.UNCLOSED, "has an unclosed quote");
      if (token.isBar()) {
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
  private static boolean expectsValue(List<List<Token>> columns) {
    List<String> column = sources(columns.getLast());
    return column.isEmpty()
        ? columns.stream().filter(words -> !words.isEmpty()).count() == 1
        : column.contains("--") || column.getLast().matches("--store|--nodes-file");
  }

  private static String text(List<Token> column) {
    return String.join(" ", sources(column));
  }

  private static List<String> sources(List<Token> column) {
    return column.stream().map(Token::source).toList();
  }

  static void require(boolean condition, String problem) {
    if (!condition) {
      throw new IllegalArgumentException(problem);
    }
  }
}

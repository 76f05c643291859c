package glomers.bench.project;

import glomers.bench.course.Challenge;
import glomers.bench.course.Course;
import glomers.bench.flag.ShellWords;
import glomers.bench.flag.ShellWords.Syntax;
import glomers.bench.flag.ShellWords.Token;
import glomers.bench.options.Settings;
import glomers.bench.text.PlainText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A {@code maelstrom test} command that a learner wrote down in a README, a script or a comment. It
 * is evidence about which program solves a challenge, and is never executed.
 *
 * @param number the line's number in its file
 * @param challenges the challenges whose scenarios the command resembles most; empty if it differs
 *     from each in several options
 * @param bin the value of {@code --bin}
 * @param arguments the node's arguments
 * @param hasVariables whether a variable or a placeholder, whose value is unknown, may hold an
 *     argument
 * @param build the command before it, if that command seems to build a program
 */
record TestLine(
    Path file,
    int number,
    List<String> challenges,
    String bin,
    List<String> arguments,
    boolean hasVariables,
    Optional<String> build) {

  /** The options in which the scenarios of one topic differ. */
  private static final List<String> DISTINCTIVE =
      List.of("--node-count", "--nemesis", "--latency", "--consistency-models");

  /** Separates the paths that a start script in any language mentions. */
  private static final String SEPARATORS = "[\\s\"'`,=]+";

  /** Matches a command such as {@code nim c node.nim} at the start of a line. */
  private static final Pattern BUILD =
      Pattern.compile(
          "^[\\s@$`]*([a-z][\\w.-]* (?:build|compile|export|c|run -m)(?: [^#`&|;$]*)?)(?=[#`&;]|$)");

  private static final Pattern VARIABLE = Pattern.compile("\\$|[<{]\\w|\\{\\{");

  private static final String WORKFLOWS = ".github/workflows";

  /** Finds the commands in a repository. Logs are left out, because they record old runs. */
  static List<TestLine> findAll(Path root) {
    List<Path> files = new ArrayList<>(SourceTree.filesIfFew(root));
    files.addAll(SourceTree.entries(root.resolve(WORKFLOWS)));
    List<TestLine> found = new ArrayList<>();
    for (Path file : files) {
      String text = SourceTree.extension(file).matches("log|edn") ? "" : SourceTree.text(file);
      List<String> lines = text.contains("--bin") ? text.lines().toList() : List.of();
      for (int i = 0; i < lines.size(); i++) {
        int number = i + 1;
        String command = lines.get(i).strip();
        while (command.endsWith("\\") && i + 1 < lines.size()) {
          command = command.substring(0, command.length() - 1) + " " + lines.get(++i).strip();
        }
        parse(file, number, command, buildBefore(lines, number)).ifPresent(found::add);
      }
    }
    return found;
  }

  /** Looks at the command's own line, and at the line before a series of test commands. */
  private static Optional<String> buildBefore(List<String> lines, int number) {
    Stream<String> previous =
        lines.subList(0, number - 1).reversed().stream()
            .filter(line -> !line.isBlank() && !line.contains("--bin"))
            .limit(1);
    return Stream.concat(Stream.of(lines.get(number - 1)), previous)
        .flatMap(line -> BUILD.matcher(line).results())
        .map(match -> match.group(1).strip())
        .findFirst();
  }

  private static Optional<TestLine> parse(
      Path file, int number, String command, Optional<String> build) {
    return EmbeddedCommand.readings(command)
        .flatMap(text -> parseOptions(file, number, text, build).stream())
        .findFirst();
  }

  private static Optional<TestLine> parseOptions(
      Path file, int number, String text, Optional<String> build) {
    List<Token> tokens =
        ShellWords.split(text, Syntax.SHELL).stream()
            .takeWhile(
                token -> token.kind() == ShellWords.Kind.WORD && !token.source().startsWith("#"))
            .toList();
    List<String> words =
        tokens.stream()
            .map(Token::value)
            .takeWhile(word -> !word.equals("--"))
            .flatMap(word -> Stream.of(word.split("=", word.startsWith("-") ? 2 : 1)))
            .map(word -> word.equals("--workload") ? "-w" : word.replaceFirst(",$", ""))
            .toList();
    // A command with --simulate demonstrates the bench, often on a deliberately broken program.
    if (!words.contains("-w") || value(words, "--bin").isEmpty() || words.contains("--simulate")) {
      return Optional.empty();
    }
    Map<String, Long> agreement = new HashMap<>();
    for (Challenge challenge : Course.ALL) {
      if (challenge.workload().equals(value(words, "-w"))) {
        for (Settings scenario : challenge.scenarios().values()) {
          long equal =
              DISTINCTIVE.stream()
                  .filter(
                      it -> value(scenario.words(), it).equals(value(words, it).split(",", 2)[0]))
                  .count();
          agreement.merge(challenge.id(), equal, Math::max);
        }
      }
    }
    long best = agreement.values().stream().max(Long::compare).orElse(0L);
    List<String> challenges =
        agreement.keySet().stream()
            .filter(id -> agreement.get(id) == best && best >= DISTINCTIVE.size() - 1)
            .toList();
    List<Token> arguments = arguments(tokens, text);
    // A variable before "--" may just as well hold options of Maelstrom.
    List<Token> separated = tokens.stream().dropWhile(it -> !it.value().equals("--")).toList();
    List<Token> known =
        arguments.stream().filter(it -> !isVariable(it) || separated.contains(it)).toList();
    return Optional.of(
        new TestLine(
            file,
            number,
            challenges,
            value(words, "--bin"),
            known.stream().map(Token::value).toList(),
            arguments.stream().anyMatch(TestLine::isVariable),
            build));
  }

  /**
   * Returns the words after {@code --bin} that are no option's value, and those after {@code --}.
   */
  private static List<Token> arguments(List<Token> tokens, String text) {
    List<String> options =
        tokens.stream().map(Token::value).takeWhile(word -> !word.equals("--")).toList();
    int bin = (int) options.stream().takeWhile(word -> !word.matches("--bin(=.*)?")).count();
    List<Token> arguments = new ArrayList<>();
    for (int i = bin + 1; i < options.size(); i++) {
      boolean isValue = options.get(i - 1).matches("-[^=]*");
      // Several words at the end are the rest of a sentence.
      boolean isInCommand =
          tokens.stream().skip(i).anyMatch(later -> later.value().startsWith("--"))
              || text.matches(
                  "[^`]* --\\S+[ =]+[^`\\s]+ +" + Pattern.quote(tokens.get(i).source()));
      if (isInCommand && !isValue && !options.get(i).startsWith("-")) {
        arguments.add(tokens.get(i));
      }
    }
    tokens.stream().skip(options.size() + 1L).forEach(arguments::add);
    return arguments;
  }

  private static boolean isVariable(Token word) {
    return VARIABLE.matcher(word.source().replaceAll("'[^']*'|\\\\.", "")).find();
  }

  /** Returns the node's arguments; empty if one of them is a variable. */
  List<String> literalArguments() {
    return hasVariables ? List.of() : arguments;
  }

  private static String value(List<String> words, String option) {
    return words.stream().dropWhile(word -> !word.equals(option)).skip(1).findFirst().orElse("");
  }

  /** Returns the programs that the command may test; several if its file name is ambiguous. */
  List<Program> programsAmong(List<Program> programs, Path root) {
    List<Program> found = namedBy(bin, programs, root);
    if (found.isEmpty()) {
      found = startedByWrapper(programs, root);
    }
    // A command in a subdirectory is about the programs there, whatever it calls their executable.
    List<Program> local =
        filter(
            found.isEmpty() ? programs : found,
            program ->
                !file.getParent().equals(root) && program.path().startsWith(file.getParent()));
    return local.size() == 1 || !local.isEmpty() && !found.isEmpty() ? local : found;
  }

  /** Returns whether {@code --bin} is named after parts other than the given one. */
  boolean namesOtherPart(String challenge) {
    return Label.of(bin, Set.of(Topic.of(challenge)))
        .filter(label -> !label.parts().isEmpty() && !label.parts().contains(challenge))
        .isPresent();
  }

  /** Returns the phrase that cites this command as the reason for a choice. */
  String asReason(Path root) {
    return PlainText.format("tested in %s:%d", root.relativize(file), number);
  }

  /** Returns the script that {@code --bin} names, if it exists. */
  Optional<Path> script(Path root) {
    return locations(bin, root).filter(it -> !it.equals(file) && Script.isSource(it)).findFirst();
  }

  /** Returns the start script that {@code --bin} names in place of a program, if there is one. */
  Optional<Path> startScript(Program program, Path root) {
    return script(root).filter(it -> !it.equals(program.path()));
  }

  /**
   * Returns the file in the repository that {@code --bin} names. It may not have been built yet.
   */
  Optional<Path> executable(Path root) {
    // Only the variables that stand for the current directory have a known value.
    boolean isLiteral = bin.matches("(?i)(\\$[({]?(pwd|curdir)[)}]?/)?[^~$<{]+");
    return script(root)
        .or(() ->
            locations(bin, root)
                .filter(_ -> isLiteral)
                .min(Comparator.comparingLong(TestLine::missingNames)));
  }

  private static long missingNames(Path path) {
    return SourceTree.ancestors(path).filter(Files::notExists).count();
  }

  /** Returns the directory in which the command probably runs. */
  Path directory(Path root) {
    return file.getParent().endsWith(WORKFLOWS) ? root : file.getParent();
  }

  /** Returns the programs that a start script mentions, if {@code --bin} names such a script. */
  private List<Program> startedByWrapper(List<Program> programs, Path root) {
    String script = SourceTree.text(locations(bin, root).toList());
    return script.contains("\0")
        ? List.of()
        : script
            .lines()
            .filter(line -> !line.strip().startsWith("#"))
            .flatMap(line -> Stream.of(line.split(SEPARATORS)))
            .filter(word -> word.matches(".*\\w[/.]\\w.*"))
            .flatMap(word -> namedBy(word, programs, root).stream())
            .distinct()
            .toList();
  }

  /** Matches a path to the program at it, else to the one around it, else to those of its name. */
  private List<Program> namedBy(String path, List<Program> programs, Path root) {
    List<Path> locations = locations(path, root).toList();
    String name = path.replaceFirst(".*/", "").replaceFirst("(-\\d+\\.\\d.*)?\\.\\w+$", "");
    List<Predicate<Program>> rules =
        List.of(
            program -> locations.contains(program.path()),
            // The path may be absolute on the author's machine.
            program ->
                root.relativize(program.path()).getNameCount() > 1
                    && path.endsWith("/" + root.relativize(program.path())),
            program -> program.declaredName().filter(name::equals).isPresent(),
            program ->
                !file.startsWith(program.path())
                    && locations.stream().anyMatch(it -> it.startsWith(program.path())),
            program -> SourceTree.stem(program.path()).equals(name),
            program ->
                SourceTree.stem(program.path()).matches("Program|[mM]ain")
                    && program.path().getParent().endsWith(name));
    return rules.stream()
        .map(rule -> filter(programs, rule))
        .filter(matches -> !matches.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  private Stream<Path> locations(String path, Path root) {
    String relative = path.replaceFirst("^\\$[^/]*/", ""); // such as $PWD/
    return Stream.of(directory(root), root)
        .filter(_ -> relative.matches("\\p{Graph}+"))
        .map(directory -> directory.resolve(relative).normalize())
        .filter(location -> location.startsWith(root))
        .distinct();
  }

  private static List<Program> filter(List<Program> programs, Predicate<Program> rule) {
    return programs.stream().filter(rule).toList();
  }
}

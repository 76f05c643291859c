package glomers.bench.suite;

import glomers.bench.flag.Flags;
import glomers.bench.flag.ShellWords;
import glomers.bench.flag.ShellWords.Syntax;
import glomers.bench.flag.ShellWords.Token;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * One test of a suite.
 *
 * @param name its name in the table of results
 * @param arguments the arguments of the {@code test} command
 * @param limits the options of the {@code limits} command; empty for no limits
 */
public record Scenario(String name, List<String> arguments, List<String> limits) {

  /**
   * Parses a suite. Each line has the form {@code name | options of test | options of limits},
   * where the last part is optional. Spaces separate words, a quoted word may contain spaces and
   * bars, and a line that starts with {@code #} is a comment.
   *
   * @throws IllegalArgumentException if a line is malformed; the message names the line
   */
  public static List<Scenario> list(List<String> lines) {
    List<Scenario> scenarios = new ArrayList<>();
    Set<String> names = new HashSet<>();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i).strip();
      if (!line.isEmpty() && !line.startsWith("#")) {
        Scenario scenario = parse(line, i + 1);
        require(names.add(scenario.name()), i + 1, "repeats the name '" + scenario.name() + "'");
        scenarios.add(scenario);
      }
    }
    Flags.require(
        !scenarios.isEmpty(),
        "The list is empty. Write one test per line: NAME | OPTIONS OF test.");
    return scenarios;
  }

  private static Scenario parse(String line, int number) {
    List<List<String>> parts = new ArrayList<>(List.of(new ArrayList<>()));
    for (Token token : ShellWords.split(line, Syntax.SUITE)) {
      require(token.kind() != ShellWords.Kind.UNCLOSED, number, "has an unclosed quote");
      if (token.isBar()) {
        parts.add(new ArrayList<>());
      } else {
        parts.getLast().add(token.value());
      }
    }
    require(
        parts.size() == 2 || parts.size() == 3,
        number,
        "must be NAME | OPTIONS OF test, optionally with | OPTIONS OF limits");
    require(parts.get(0).size() == 1, number, "must begin with a one-word name");
    require(!parts.get(1).isEmpty(), number, "has no options for the test command");
    return new Scenario(
        parts.get(0).getFirst(), parts.get(1), parts.size() == 3 ? parts.get(2) : List.of());
  }

  private static void require(boolean condition, int number, String problem) {
    Flags.require(condition, "Line %d of the list %s.", number, problem);
  }
}

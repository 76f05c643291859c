package glomers.bench.suite;

import glomers.bench.flag.Flags;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One test of a list of tests.
 *
 * @param name what it is called in the table
 * @param arguments the command line of {@code test}, without the word {@code test}
 * @param limits the options of {@code limits} that hold for it; none if empty
 */
public record Scenario(String name, List<String> arguments, List<String> limits) {

  private static final Pattern BAR_OR_WORD =
      Pattern.compile("\\||(?:[^\\s|'\"]|'[^']*'|\"[^\"]*\")+");

  private static final Pattern QUOTED = Pattern.compile("'([^']*)'|\"([^\"]*)\"");

  /**
   * Reads a list of scenarios: one a line, its name, its test's options and, if it has any, its
   * limits, with a bar between.
   *
   * <pre>
   * # name | options of test | options of limits
   * eb-one | -w broadcast --bin broadcast.jar -- --round-millis 250 | --max-millis 600
   * </pre>
   *
   * Blanks separate words; a word in quotes may hold blanks and bars. Lines that begin with {@code
   * #} are for people.
   *
   * @throws IllegalArgumentException if a line cannot be understood, with a sentence that names it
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
    Matcher words = BAR_OR_WORD.matcher(line);
    while (words.find()) {
      if (words.group().equals("|")) {
        parts.add(new ArrayList<>());
      } else {
        parts.getLast().add(QUOTED.matcher(words.group()).replaceAll("$1$2"));
      }
    }
    require(words.replaceAll("").isBlank(), number, "has an unclosed quote");
    require(
        parts.size() == 2 || parts.size() == 3,
        number,
        "must be NAME | OPTIONS OF test, optionally with | OPTIONS OF limits");
    require(parts.get(0).size() == 1, number, "must begin with a name of one word");
    require(!parts.get(1).isEmpty(), number, "has no options of test");
    return new Scenario(
        parts.get(0).getFirst(), parts.get(1), parts.size() == 3 ? parts.get(2) : List.of());
  }

  private static void require(boolean condition, int number, String problem) {
    Flags.require(condition, "Line %d of the list %s.", number, problem);
  }
}

package glomers.bench.cli;

import glomers.bench.cli.course.CourseCommand;
import glomers.bench.text.PlainText;
import glomers.bench.verdict.Metric;
import java.util.ArrayList;
import java.util.List;
import java.util.ResourceBundle;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * Lists a command's options in its help. The short help has the command's most useful options, and
 * the full help groups all of them by subject. {@code help.properties} defines both selections.
 */
final class OptionHelp {

  static final String FULL = "--help-all";

  private OptionHelp() {}

  static void install(CommandLine command, boolean isFull) {
    command
        .getCommandSpec()
        .usageMessage()
        .abbreviateSynopsis(true)
        .sortOptions(false)
        .autoWidth(false);
    command
        .getHelpSectionMap()
        .put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, help -> render(help, isFull));
    command
        .getHelpSectionMap()
        .put(
            UsageMessageSpec.SECTION_KEY_FOOTER,
            help -> help.footer(Metric.STABLE_MEDIAN.meaning()));
  }

  private static String render(Help help, boolean isFull) {
    CommandSpec command = help.commandSpec();
    ResourceBundle texts = command.resourceBundle();
    List<OptionSpec> rest = new ArrayList<>(command.options());
    rest.removeIf(option ->
        option.hidden()
            || command.name().equals(CourseCommand.NAME)
                && CourseCommand.REFUSED.contains(option.longestName()));
    rest.replaceAll(option -> withOwnDefault(option, texts, "own-default." + command.name()));
    String shortKey = "short-help." + command.name();
    if (!texts.containsKey(shortKey)) {
      return list(help, rest);
    }
    if (!isFull) {
      return list(help, take(rest, texts.getString(shortKey) + " help-all"));
    }
    StringBuilder groups = new StringBuilder();
    for (int number = 1; texts.containsKey("group." + number); number++) {
      String[] group = texts.getString("group." + number).split(": ");
      List<OptionSpec> options = take(rest, group[1]);
      groups.append(
          options.isEmpty() ? "" : PlainText.format("%n%s:%n%s", group[0], list(help, options)));
    }
    return list(help, rest) + groups;
  }

  /** Replaces the default of {@code test} for an option whose value this command chooses. */
  private static OptionSpec withOwnDefault(OptionSpec option, ResourceBundle texts, String key) {
    if (!texts.containsKey(key)) {
      return option;
    }
    String[] own = texts.getString(key).split(": ");
    if (Stream.of(own[1].split(" ")).noneMatch(name -> option.longestName().equals("--" + name))) {
      return option;
    }
    String meaning = String.join(" ", option.description()).replaceFirst(" Default: .*", "");
    return OptionSpec.builder(option.names())
        .paramLabel(option.paramLabel())
        .type(option.type())
        .description(meaning.replace("%", "%%") + " Default: " + own[0] + ".")
        .build();
  }

  /** Removes the options with the given names from a list, and returns them in that order. */
  private static List<OptionSpec> take(List<OptionSpec> options, String names) {
    List<OptionSpec> taken =
        Stream.of(names.split(" "))
            .flatMap(
                name -> options.stream().filter(option -> option.longestName().equals("--" + name)))
            .toList();
    options.removeAll(taken);
    return taken;
  }

  private static String list(Help help, List<OptionSpec> options) {
    return help.optionListExcludingGroups(
        options, help.createDefaultLayout(), null, help.parameterLabelRenderer());
  }
}

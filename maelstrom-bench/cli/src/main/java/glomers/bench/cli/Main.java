package glomers.bench.cli;

import glomers.bench.course.Challenge;
import glomers.bench.node.Guest;
import glomers.bench.project.ProjectException;
import glomers.bench.terminal.ShutdownHook;
import glomers.bench.terminal.Terminal;
import glomers.bench.terminal.UsageException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.ResourceBundle;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.UnmatchedArgumentException;

/** The entry point of {@code maelstrom-bench}. */
@Command(
    name = "maelstrom-bench",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      TestCommand.class,
      SwarmCommand.class,
      ShrinkCommand.class,
      TradeOffCommand.class,
      LimitsCommand.class,
      ReportCommand.class,
      CheckCommand.class,
      SuiteCommand.class,
      MergeCommand.class,
      AnalyzeCommand.class,
      ServeCommand.class,
      PlayCommand.class,
      PerfCommand.class,
      CompletionCommand.class,
    })
public final class Main implements Runnable {

  private static final int STATUS_USAGE = 254;
  private static final int STATUS_BROKEN = 255;

  /** The character that Java substitutes for bytes that are invalid in the current locale. */
  private static final char UNREADABLE = '\uFFFD';

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      scope = ScopeType.INHERIT)
  boolean isHelpWanted;

  final Terminal terminal;

  /** Receives error messages about an invalid command line or a failed build. */
  final PrintWriter errors;

  /** The unmodified command-line arguments. */
  final List<String> arguments;

  private Main(Terminal terminal, PrintWriter errors, List<String> arguments) {
    this.terminal = terminal;
    this.errors = errors;
    this.arguments = arguments;
  }

  /** Runs the bench, and exits with the same status codes as Maelstrom. */
  public static void main(String[] arguments) {
    Locale.setDefault(Locale.ROOT); // format numbers identically in all locales
    PrintWriter err = new PrintWriter(System.err, true);
    MemoryShortage.endsTheProcess(STATUS_BROKEN, err);
    try {
      System.exit(run(List.of(arguments), Terminal.standard(), err));
    } catch (Error e) { // for example, out of memory; the JVM's own status 1 means "invalid"
      System.exit(breakdown(e, err));
    }
  }

  private static int breakdown(Throwable e, PrintWriter err) {
    if (MemoryShortage.isCauseOf(e)) {
      ShutdownHook.killDescendants(); // the run's own cleanup may also have run out of memory
      MemoryShortage.reportOnce(err);
      return STATUS_BROKEN;
    }
    ShutdownHook.blockIfTerminating();
    err.println("maelstrom-bench crashed. This is a bug. Please report it:");
    e.printStackTrace(err);
    return STATUS_BROKEN;
  }

  /**
   * Runs the bench and returns the exit status.
   *
   * @param err receives usage errors
   */
  static int run(List<String> arguments, Terminal terminal, PrintWriter err) {
    List<String> words = new ArrayList<>(arguments);
    // Arguments after -- belong to the node. Escape @name as @@name, or picocli reads it as a file.
    if (words.contains("--")) {
      words
          .subList(words.indexOf("--"), words.size())
          .replaceAll(word -> word.replaceFirst("^@", "@@"));
    }
    return program(arguments, terminal, err).execute(words.toArray(String[]::new));
  }

  static CommandLine program(List<String> arguments, Terminal terminal, PrintWriter err) {
    return new CommandLine(new Main(terminal, err, arguments))
        .addSubcommand(
            CourseCommand.NAME, new CourseCommand(), Challenge.selectors().toArray(String[]::new))
        .setResourceBundle(ResourceBundle.getBundle("glomers.bench.cli.help"))
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setOverwrittenOptionsAllowed(true) // the last value wins, as in Maelstrom
        .setExecutionStrategy(parsed -> {
          noteOverwrittenOptions(parsed, terminal);
          return new CommandLine.RunLast().execute(parsed);
        })
        .setColorScheme(Help.defaultColorScheme(terminal.hasColor() ? Help.Ansi.ON : Help.Ansi.OFF))
        .setParameterExceptionHandler((e, unused) -> {
          err.println(explain(e, e.getCommandLine().getCommandSpec().qualifiedName()));
          return STATUS_USAGE;
        })
        .setExecutionExceptionHandler((e, unused, parsed) -> {
          if (e instanceof UsageException
              || e instanceof ProjectException
              || e instanceof Guest.Unsupported) {
            ShutdownHook.blockIfTerminating();
            err.println(e.getMessage());
            return STATUS_USAGE;
          }
          return breakdown(e, err);
        });
  }

  /** Prints which value is used for each option that was given with conflicting values. */
  private static void noteOverwrittenOptions(ParseResult parsed, Terminal terminal) {
    if (!parsed.hasSubcommand()) {
      return;
    }
    for (OptionSpec option : parsed.subcommand().matchedOptions().stream().distinct().toList()) {
      List<String> values = option.originalStringValues();
      if (!option.isMultiValue() && values.stream().distinct().count() > 1) {
        terminal.println(
            "%s is given more than once (%s). Using the last value, %s."
                .formatted(option.longestName(), String.join(", ", values), values.getLast()));
      }
    }
  }

  /** Returns a usage error, with suggestions for a misspelled option and a pointer to the help. */
  static String explain(ParameterException e, String command) {
    List<String> similar =
        e instanceof UnmatchedArgumentException unmatched && unmatched.isUnknownOption()
            ? unmatched.getSuggestions()
            : List.of();
    String guess = similar.isEmpty() ? "" : " Did you mean " + String.join(" or ", similar) + "?";
    return "%s.%s All options: %s --help".formatted(sentence(e), guess, command);
  }

  /** Rewrites picocli's error message for end users. */
  private static String sentence(ParameterException e) {

    if (e.getMessage().indexOf(UNREADABLE) >= 0) {
      return "The current locale cannot represent the command line. Run the command with LC_ALL=C.UTF-8";
    }
    if (e instanceof UnmatchedArgumentException unmatched && !unmatched.isUnknownOption()) {
      String word = unmatched.getUnmatched().getFirst();
      String commands = String.join(", ", e.getCommandLine().getSubcommands().keySet());
      return commands.isEmpty()
          ? "'" + word + "' is not expected here"
          : "Unknown command '" + word + "'. Known: " + commands;
    }
    return e.getMessage()
        .replaceFirst("\\.\\z", "")
        .replaceAll("is not an? (int|long)$", "is not an integer")
        .replaceAll("is not a double$", "is not a number");
  }

  @Override
  public void run() {
    throw new UsageException(
        "No command given. To check your solution of a challenge, run: maelstrom-bench 3c. All commands:"
            + " maelstrom-bench --help");
  }
}

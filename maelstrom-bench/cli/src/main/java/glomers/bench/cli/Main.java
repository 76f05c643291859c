package glomers.bench.cli;

import glomers.bench.cli.course.CourseCommand;
import glomers.bench.cli.options.ParseErrors;
import glomers.bench.cli.options.Session;
import glomers.bench.cli.options.Subcommand;
import glomers.bench.cli.run.PerfCommand;
import glomers.bench.cli.run.ShrinkCommand;
import glomers.bench.cli.run.SuiteCommand;
import glomers.bench.cli.run.SwarmCommand;
import glomers.bench.cli.run.TestCommand;
import glomers.bench.cli.run.TradeOffCommand;
import glomers.bench.cli.stored.AnalyzeCommand;
import glomers.bench.cli.stored.CheckCommand;
import glomers.bench.cli.stored.LimitsCommand;
import glomers.bench.cli.stored.MergeCommand;
import glomers.bench.cli.stored.PlayCommand;
import glomers.bench.cli.stored.ReportCommand;
import glomers.bench.cli.stored.ServeCommand;
import glomers.bench.course.Course;
import glomers.bench.engine.LimitClock;
import glomers.bench.launch.LaunchException;
import glomers.bench.node.Guest;
import glomers.bench.plan.PlanFormatException;
import glomers.bench.project.ProjectException;
import glomers.bench.terminal.ShutdownHook;
import glomers.bench.terminal.Terminal;
import glomers.bench.terminal.UsageException;
import glomers.bench.text.PlainText;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.ResourceBundle;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;

/** The entry point of {@code maelstrom-bench}. */
@Command(name = "maelstrom-bench", synopsisSubcommandLabel = "COMMAND")
public final class Main implements Runnable {

  private static final int STATUS_USAGE = 254;
  private static final int STATUS_BROKEN = 255;

  @Option(
      names = {"-h", "--help", OptionHelp.FULL},
      usageHelp = true,
      scope = ScopeType.INHERIT)
  boolean isHelpWanted;

  @Option(
      names = {"-V", "--version"},
      versionHelp = true)
  boolean isVersionWanted;

  private Main() {}

  /** Runs the bench, and exits with the same status codes as Maelstrom. */
  public static void main(String[] arguments) {
    runAndExit(List.of(arguments), LimitClock.SYSTEM);
  }

  static void runAndExit(List<String> arguments, LimitClock clock) {
    Locale.setDefault(Locale.ROOT); // for libraries, the compiler and simulated Java nodes
    Terminal terminal = Terminal.standard(); // may replace System.err
    PrintWriter err = new PrintWriter(System.err, true, System.err.charset());
    MemoryShortage.endsTheProcess(
        arguments.isEmpty() ? "" : arguments.getFirst(), STATUS_BROKEN, err);
    try {
      System.exit(run(new Session(terminal, err, arguments, clock)));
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

  /** Runs the bench and returns the exit status. */
  static int run(Session session) {
    return program(session)
        .setExpandAtFiles(false)
        .execute(session.arguments().toArray(String[]::new));
  }

  static CommandLine program(Session session) {
    List<String> arguments = session.arguments();
    Terminal terminal = session.terminal();
    PrintWriter err = session.errors();
    CommandLine program = new CommandLine(new Main());
    List<Subcommand> commands =
        List.of(
            new TestCommand(session),
            new SwarmCommand(session),
            new ShrinkCommand(session),
            new TradeOffCommand(session),
            new LimitsCommand(session),
            new ReportCommand(session),
            new CheckCommand(session),
            new SuiteCommand(session),
            new MergeCommand(session),
            new AnalyzeCommand(session),
            new ServeCommand(session),
            new PlayCommand(session),
            new PerfCommand(session),
            new CompletionCommand(session),
            new CourseCommand(session));
    // Inspecting all commands takes a quarter of a second, so inspect only the one that is named.
    String first = arguments.stream().findFirst().orElse("");
    List<Subcommand> named =
        commands.stream().filter(command -> names(command).contains(first)).toList();
    for (Subcommand command : named.isEmpty() ? commands : named) {
      List<String> names = names(command);
      program.addSubcommand(
          names.getFirst(), command, names.stream().skip(1).toArray(String[]::new));
    }

    String version =
        ResourceBundle.getBundle("glomers.bench.cli.version", Locale.ROOT).getString("version");
    program.getCommandSpec().version("maelstrom-bench " + version);
    program
        .getSubcommands()
        .values()
        .forEach(command -> OptionHelp.install(command, arguments.contains(OptionHelp.FULL)));
    return program
        .setOut(new PrintWriter(terminal.out(), true, terminal.out().charset()))
        .setResourceBundle(ResourceBundle.getBundle("glomers.bench.cli.help", Locale.ROOT))
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setOverwrittenOptionsAllowed(true) // the last value wins, as in Maelstrom
        .setExecutionStrategy(parsed -> {
          noteOverwrittenOptions(parsed, terminal);
          return new CommandLine.RunLast().execute(parsed);
        })
        .setColorScheme(Help.defaultColorScheme(terminal.hasColor() ? Help.Ansi.ON : Help.Ansi.OFF))
        .setParameterExceptionHandler((e, unused) -> {
          session.printError(
              ParseErrors.explain(e, e.getCommandLine().getCommandSpec().qualifiedName()));
          return STATUS_USAGE;
        })
        .setExecutionExceptionHandler((e, unused, parsed) -> {
          if (e instanceof UsageException
              || e instanceof ProjectException
              || e instanceof LaunchException
              || e instanceof PlanFormatException
              || e instanceof Guest.Unsupported) {
            ShutdownHook.blockIfTerminating();
            session.printError(e.getMessage());
            return STATUS_USAGE;
          }
          return breakdown(e, err);
        });
  }

  /** Returns a command's name, followed by its aliases. */
  private static List<String> names(Subcommand command) {
    String name = command.getClass().getAnnotation(Command.class).name();
    return command instanceof CourseCommand
        ? Stream.concat(Stream.of(name), Course.selectors().stream()).toList()
        : List.of(name);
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
            PlainText.format(
                "%s is given more than once (%s). Using the last value, %s.",
                option.longestName(), String.join(", ", values), values.getLast()));
      }
    }
  }

  @Override
  public void run() {
    throw new UsageException(
        "No command given. To check your solution of a challenge, run: maelstrom-bench 3c. All commands:"
            + " maelstrom-bench --help");
  }
}

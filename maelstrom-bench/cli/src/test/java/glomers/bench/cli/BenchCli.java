package glomers.bench.cli;

import glomers.bench.cli.options.Session;
import glomers.bench.engine.LimitClock;
import glomers.bench.fixture.Runs;
import glomers.bench.program.CommandLines;
import glomers.bench.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Runs the bench's command line in this process, and captures its output. */
record BenchCli(int status, String out, String err) {

  /** How often a run is repeated if a slow machine made it fail. */
  static final int MAX_RETRIES = 5;

  private static final List<String> TIME_LIMITS = List.of("--time", "--seed-time");

  /** Runs the bench in the JVM that {@link #inOwnJvm} starts. */
  public static void main(String[] arguments) {
    Main.runAndExit(List.of(arguments), clockFor(List.of(arguments)));
  }

  static Session session(List<String> arguments, Terminal terminal, PrintWriter err) {
    return new Session(terminal, err, arguments, clockFor(arguments));
  }

  /**
   * Returns a stopped clock, unless the command sets a time limit. A test sets a limit only to see
   * it expire, so its assertions must not depend on how much work finishes before the limit. On the
   * stopped clock, a search ends only after its {@code --runs}, or at a failure that needs no harsh
   * condition. A failed check also simulates several whole runs of its scenario, so tests shorten
   * the scenarios that have a high rate.
   */
  private static LimitClock clockFor(List<String> arguments) {
    return Collections.disjoint(arguments, TIME_LIMITS) ? Runs.STOPPED_CLOCK : LimitClock.SYSTEM;
  }

  /** Runs a command line whose arguments are separated by spaces. */
  static BenchCli run(String commandLine, String... more) {
    List<String> arguments = new ArrayList<>(CommandLines.split(commandLine));
    arguments.addAll(List.of(more));
    return run(arguments, clockFor(arguments));
  }

  /** Runs a command whose limits on the bench's own work are measured by the given clock. */
  static BenchCli run(List<String> arguments, LimitClock clock) {
    var out = new ByteArrayOutputStream();
    var err = new StringWriter();
    var terminal = new Terminal(new PrintStream(out, true, StandardCharsets.UTF_8), false, false);
    int status = Main.run(new Session(terminal, new PrintWriter(err, true), arguments, clock));
    return new BenchCli(status, out.toString(StandardCharsets.UTF_8), err.toString());
  }

  /** Runs a command line in a new JVM, with additional environment variables. */
  static BenchCli inOwnJvm(Path directory, Map<String, String> environment, String commandLine)
      throws IOException, InterruptedException {
    List<String> words =
        new ArrayList<>(
            List.of(
                ProcessHandle.current().info().command().orElse("java"),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                BenchCli.class.getName()));
    words.addAll(CommandLines.split(commandLine));
    Path err = Files.createTempFile("bench-", ".err");
    try {
      var builder = new ProcessBuilder(words).directory(directory.toFile());
      builder.environment().putAll(environment);
      Process bench = builder.redirectError(err.toFile()).start();
      String out = new String(bench.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return new BenchCli(bench.waitFor(), out, Files.readString(err));
    } finally {
      Files.delete(err);
    }
  }

  /**
   * Runs a command line whose nodes are processes, and therefore subject to real timeouts. A failed
   * run is retried if the bench reports that the machine was overloaded.
   */
  static BenchCli runProcesses(String commandLine) {
    return retryWhile(BenchCli::failedFromOverload, () -> run(commandLine));
  }

  /** Runs a command, and repeats it a few times while its result shows a missed real timeout. */
  static BenchCli retryWhile(Predicate<BenchCli> wasTooSlow, Supplier<BenchCli> command) {
    BenchCli bench = command.get();
    for (int retry = 0; retry < MAX_RETRIES && wasTooSlow.test(bench); retry++) {
      bench = command.get();
    }
    return bench;
  }

  private boolean failedFromOverload() {
    return status != 0
        && (out.contains("this machine is overloaded")
            || out.contains("other programs kept the processors busy"));
  }
}

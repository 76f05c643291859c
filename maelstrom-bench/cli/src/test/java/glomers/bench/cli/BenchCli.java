package glomers.bench.cli;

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
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Runs the bench's command line in this process, and captures its output. */
record BenchCli(int status, String out, String err) {

  /** How often a run is repeated if a slow machine made it fail. */
  static final int MAX_RETRIES = 5;

  /** Lets shrinking finish, however slow the machine is. */
  static final String SHRINK_FULLY = " --shrink-seconds 3600";

  /** Runs a command line whose arguments are separated by spaces. */
  static BenchCli run(String commandLine, String... more) {
    List<String> arguments = new ArrayList<>(CommandLines.split(commandLine));
    arguments.addAll(List.of(more));
    var out = new ByteArrayOutputStream();
    var err = new StringWriter();
    var terminal = new Terminal(new PrintStream(out, true, StandardCharsets.UTF_8), false, false);
    int status = Main.run(arguments, terminal, new PrintWriter(err, true));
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
                Main.class.getName()));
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

package glomers.bench.cli;

import glomers.bench.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Runs the bench's command line in this process, and captures its output. */
record BenchCli(int status, String out, String err) {

  /** Runs a command line whose arguments are separated by spaces. */
  static BenchCli run(String commandLine, String... more) {
    List<String> arguments = new ArrayList<>(List.of(commandLine.split(" ")));
    arguments.addAll(List.of(more));
    var out = new ByteArrayOutputStream();
    var err = new StringWriter();
    var terminal = new Terminal(new PrintStream(out, true, StandardCharsets.UTF_8), false, false);
    int status = Main.run(arguments, terminal, new PrintWriter(err, true));
    return new BenchCli(status, out.toString(StandardCharsets.UTF_8), err.toString());
  }

  /**
   * Runs a command line whose nodes are processes, and therefore subject to real timeouts. A failed
   * run is retried if the bench reports that the machine was overloaded.
   */
  static BenchCli runProcesses(String commandLine) {
    BenchCli bench = run(commandLine);
    while (bench.status != 0 && bench.out.contains("this machine is overloaded")) {
      bench = run(commandLine);
    }
    return bench;
  }
}

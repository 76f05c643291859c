package glomers.bench.cli.options;

import glomers.bench.engine.LimitClock;
import glomers.bench.terminal.Terminal;
import java.io.PrintWriter;
import java.util.List;

/**
 * One invocation of the bench.
 *
 * @param errors receives error messages about an invalid command line or a failed build
 * @param arguments the unmodified command-line arguments
 * @param limitClock measures the time limits of searching and shrinking
 */
public record Session(
    Terminal terminal, PrintWriter errors, List<String> arguments, LimitClock limitClock) {
  /** Prints an error message, and wraps it on a terminal. */
  public void printError(String message) {
    errors.println(terminal.wrapError(message));
  }
}

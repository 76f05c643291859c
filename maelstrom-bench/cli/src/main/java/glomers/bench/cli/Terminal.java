package glomers.bench.cli;

import static glomers.bench.text.PlainText.format;

import glomers.bench.text.PlainText;
import java.io.Console;
import java.io.IOException;
import java.io.PrintStream;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The bench's console output. It uses colours and a live progress line only on a terminal. */
final class Terminal {

  private static final String ERASE_LINE = "\r\u001b[K";

  /** A verdict that we painted: it begins a line, or stands in a table behind a scenario's name. */
  private static final Pattern PAINTED =
      Pattern.compile("(\\| [^|\u001b]* \\| )?\u001b\\[1;3\\dm[^\u001b]*\u001b\\[0m");

  /** How long an analysis goes on before a log hears of it again. */
  private static final long ANALYSIS_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** So many take a while to analyse. */
  private static final int MANY_OPERATIONS = 1_000_000;

  private final PrintStream out;
  private final boolean isInteractive;
  private final boolean hasColor;
  private boolean isLineOpen;

  Terminal(PrintStream out, boolean isInteractive, boolean hasColor) {
    this.out = out;
    this.isInteractive = isInteractive;
    this.hasColor = hasColor;
  }

  static Terminal standard() {
    Console console = System.console();
    return of(System.out, console != null && console.isTerminal(), System.getenv());
  }

  /**
   * What may be done where the given stream leads. A dumb terminal can neither erase a line nor
   * colour a word, and colours give way to a {@code NO_COLOR} that is not empty (no-color.org).
   *
   * @param environment the process's variables
   */
  static Terminal of(PrintStream out, boolean isTerminal, Map<String, String> environment) {
    boolean isCapable = isTerminal && !"dumb".equals(environment.get("TERM"));
    boolean isColorWanted = environment.getOrDefault("NO_COLOR", "").isEmpty();
    return new Terminal(out, isCapable, isCapable && isColorWanted);
  }

  boolean isInteractive() {
    return isInteractive;
  }

  boolean hasColor() {
    return hasColor;
  }

  /**
   * Prints a line for good. Whatever others have said in it, it is one line, and steers nothing.
   */
  synchronized void println(String line) {
    if (isLineOpen) {
      out.print(ERASE_LINE);
      isLineOpen = false;
    }
    Matcher painted = PAINTED.matcher(line);
    int ours = hasColor && painted.lookingAt() ? painted.end() : 0;
    out.println(line.substring(0, ours) + PlainText.line(line.substring(ours)));
    out.flush();
  }

  /** Shows a line until the next one; where lines cannot be erased it stays. */
  synchronized void progress(String line) {
    out.print(isInteractive ? ERASE_LINE + line : line + System.lineSeparator());
    out.flush();
    isLineOpen = isInteractive;
  }

  /**
   * Shows how far the analysis of a run is: which checker is at work, on a terminal; elsewhere now
   * and then, if it takes long.
   *
   * @param isSimulated whether nothing need be said of it unless it takes long
   * @return to be told the name of each checker as it begins
   */
  Consumer<String> analysis(int operations, boolean isSimulated) {
    String what = format("  analysing %,d operations", operations);
    if (!isSimulated || isInteractive || operations >= MANY_OPERATIONS) {
      progress(what);
    }
    long[] shownNanos = {System.nanoTime()};
    return checker -> {
      if (isInteractive || System.nanoTime() - shownNanos[0] >= ANALYSIS_NANOS) {
        progress(what + ": " + checker);
        shownNanos[0] = System.nanoTime();
      }
    };
  }

  /**
   * Runs a program that talks to the same people as we do, to its end. If this process is ended
   * meanwhile, so is the program.
   *
   * @return its status
   * @throws IOException if it cannot be started
   */
  int run(ProcessBuilder builder) throws IOException, InterruptedException {
    Process process = start(builder);
    try (var _ = ShutdownHook.of(process::destroy)) {
      relayOutput(process);
      return process.waitFor();
    }
  }

  /** Starts a program. The caller must then call {@link #relayOutput}, and end the program. */
  Process start(ProcessBuilder builder) throws IOException {
    // Inherited streams let it see for itself whether this is a terminal.
    Process process =
        (out == System.out ? builder.inheritIO() : builder.redirectErrorStream(true)).start();
    process.getOutputStream().close();
    return process;
  }

  /** Prints a started program's output until it ends, unless the program prints here directly. */
  void relayOutput(Process process) {
    process.inputReader().lines().forEach(this::println);
  }
}

package glomers.bench.terminal;

import glomers.bench.text.PlainText;
import java.io.Console;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.ProcessBuilder.Redirect;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The bench's console output. It uses colours, word wrapping and a live progress line only on a
 * terminal.
 */
public final class Terminal {

  private static final String ERASE_LINE = "\r\u001b[K";

  /**
   * Matches a verdict that the bench itself coloured. It appears at the start of a line, or after
   * the first cell of a table row.
   */
  private static final Pattern PAINTED =
      Pattern.compile("(\\| [^|\u001b]* \\| )?\u001b\\[1;3\\dm[^\u001b]*\u001b\\[0m");

  /** The interval between analysis progress lines when the output is not a terminal. */
  private static final long ANALYSIS_NANOS = TimeUnit.SECONDS.toNanos(5);

  /**
   * The number of operations above which the analysis is slow enough to need a progress message.
   */
  private static final int MANY_OPERATIONS = 1_000_000;

  private static final int DEFAULT_COLUMNS = 80;

  /** A progress line leaves room for an ellipsis, the echo of Ctrl-C and the cursor. */
  private static final int PROGRESS_MARGIN = 4;

  /** These keep a progress line in one row even if the window has become narrower. */
  private static final String AUTOWRAP_OFF = "\u001b[?7l";

  private static final String AUTOWRAP_ON = "\u001b[?7h";

  private final PrintStream out;
  private final boolean isStandardOutput;
  private final boolean isInteractive;
  private final boolean hasColor;
  private final int columns;
  private boolean isLineOpen;
  private boolean isExiting;

  public Terminal(PrintStream out, boolean isInteractive, boolean hasColor) {
    this(out, isInteractive, hasColor, DEFAULT_COLUMNS);
  }

  private Terminal(PrintStream out, boolean isInteractive, boolean hasColor, int columns) {
    this.out = out;
    this.columns = columns;
    this.isStandardOutput = out == System.out; // loading a Java node later replaces System.out
    this.isInteractive = isInteractive;
    this.hasColor = hasColor;
  }

  /**
   * Returns the terminal of this process. From then on, any output to STDERR erases its progress
   * line.
   */
  public static Terminal standard() {
    Console console = System.console();
    Terminal detected = of(System.out, console != null && console.isTerminal(), System.getenv());
    if (!detected.isInteractive) {
      return detected;
    }
    var terminal = new Terminal(System.out, true, detected.hasColor, windowColumns());
    Runtime.getRuntime().addShutdownHook(new Thread(terminal::endProgress));
    System.setErr(terminal.erasingProgress(System.err));
    return terminal;
  }

  /** Returns a stream that erases the progress line before it writes to the given stream. */
  PrintStream erasingProgress(PrintStream errors) {
    var erasing =
        new FilterOutputStream(errors) {
          @Override
          public void write(byte[] bytes, int offset, int length) {
            eraseProgress();
            errors.write(bytes, offset, length);
          }
        };
    return new PrintStream(erasing, true, errors.charset());
  }

  /** Asks {@code stty} for the width of the window, because the JDK has no API for it. */
  private static int windowColumns() {
    var stty =
        new ProcessBuilder("stty", "size")
            .redirectInput(Redirect.INHERIT)
            .redirectError(Redirect.DISCARD);
    try (var output = stty.start().inputReader()) {
      int columns = Integer.parseInt(output.readAllAsString().strip().replaceFirst(".* ", ""));
      return columns > PROGRESS_MARGIN ? columns : DEFAULT_COLUMNS;
    } catch (IOException | NumberFormatException e) {
      return DEFAULT_COLUMNS;
    }
  }

  /**
   * Detects the capabilities of an output stream. A dumb terminal supports neither line erasure nor
   * colours, and a non-empty {@code NO_COLOR} disables colours (no-color.org).
   *
   * @param environment the environment variables
   */
  public static Terminal of(PrintStream out, boolean isTerminal, Map<String, String> environment) {
    boolean isCapable = isTerminal && !"dumb".equals(environment.get("TERM"));
    boolean isColorWanted = environment.getOrDefault("NO_COLOR", "").isEmpty();
    return new Terminal(out, isCapable, isCapable && isColorWanted);
  }

  /** Returns the stream itself, for text that contains nothing from a node. */
  public PrintStream out() {
    return out;
  }

  public boolean isInteractive() {
    return isInteractive;
  }

  public boolean hasColor() {
    return hasColor;
  }

  /**
   * Prints a permanent line, and {@linkplain WordWrap wraps} it on a terminal. Line breaks and
   * control characters are escaped, because the text may come from a node.
   */
  public void println(String line) {
    print(isInteractive ? WordWrap.rows(escaped(line), columns) : List.of(escaped(line)));
  }

  /** Prints a line that is not prose, such as a node's output. It is escaped, but never wrapped. */
  public void printVerbatim(String line) {
    print(List.of(escaped(line)));
  }

  /** Returns an error message for STDERR, wrapped if that stream is a terminal too. */
  public String wrapError(String message) {
    return isInteractive && isStandardErrorTerminal() ? WordWrap.error(message, columns) : message;
  }

  /** Asks {@code test}, because the JDK examines only STDIN and STDOUT. */
  private static boolean isStandardErrorTerminal() {
    var test = new ProcessBuilder("test", "-t", "2").inheritIO();
    try {
      return test.start().onExit().join().exitValue() == 0;
    } catch (IOException e) {
      return false;
    }
  }

  private String escaped(String line) {
    Matcher painted = PAINTED.matcher(line);
    int ours = hasColor && painted.lookingAt() ? painted.end() : 0;
    return line.substring(0, ours) + PlainText.line(line.substring(ours));
  }

  private synchronized void print(List<String> rows) {
    eraseProgress();
    rows.forEach(out::println);
    out.flush();
  }

  private synchronized void eraseProgress() {
    if (isLineOpen) {
      out.print(ERASE_LINE);
      out.flush();
      isLineOpen = false;
    }
  }

  /**
   * Shows a progress line. On a terminal, the next line overwrites it, so it is truncated to one
   * row.
   */
  public synchronized void progress(String line) {
    if (!isInteractive) {
      out.println(line);
    } else if (!isExiting) {
      isLineOpen = true;
      out.print(
          ERASE_LINE
              + AUTOWRAP_OFF
              + PlainText.cut(PlainText.line(line), columns - PROGRESS_MARGIN)
              + AUTOWRAP_ON);
    }
    out.flush();
  }

  /** Erases the progress line for good, for example after Ctrl-C. */
  synchronized void endProgress() {
    isExiting = true;
    eraseProgress();
  }

  /**
   * Returns a listener that shows which checker is running. A terminal shows every checker. Other
   * outputs get a line only every few seconds.
   *
   * @param isSimulated whether the run is simulated, in which case a short analysis is not logged
   * @return a listener to call with each checker's name when that checker starts
   */
  public Consumer<String> analysis(int operations, boolean isSimulated) {
    String what = "  analyzing " + PlainText.count(operations, "operation");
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
   * Runs a child process that shares this terminal, and waits for it to exit. Terminating the bench
   * also terminates the child.
   *
   * @return the child's exit status
   * @throws IOException if the child cannot be started
   */
  public int run(ProcessBuilder builder) throws IOException, InterruptedException {
    Process process = start(builder);
    try (var _ = ShutdownHook.of(process::destroy)) {
      relayOutput(process);
      return process.waitFor();
    }
  }

  /** Starts a child process. The caller must call {@link #relayOutput} and terminate the child. */
  public Process start(ProcessBuilder builder) throws IOException {
    eraseProgress();
    // With inherited streams, the child can detect whether it writes to a terminal.
    Process process =
        (isStandardOutput ? builder.inheritIO() : builder.redirectErrorStream(true)).start();
    process.getOutputStream().close();
    return process;
  }

  /**
   * Prints a child's output until the child exits. Does nothing if the child inherited the streams.
   */
  public void relayOutput(Process process) {
    process.inputReader().lines().forEach(this::printVerbatim);
  }
}

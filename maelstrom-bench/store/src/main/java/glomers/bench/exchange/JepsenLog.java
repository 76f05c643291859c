package glomers.bench.exchange;

import glomers.bench.node.log.LogLine;
import glomers.bench.text.PlainText;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads from {@code jepsen.log} how a Maelstrom run was started, and why it has no operations. */
public final class JepsenLog {

  private static final int MAX_QUOTED_LINES = 8;
  private static final int MAX_LINE_CHARS = 300;

  /** The start of an entry, in the format of the log file or of the console. */
  private static final Pattern ENTRY =
      Pattern.compile(
          "(?:\\d{4}-\\d\\d-\\d\\d \\S+\\s+)?(INFO|WARN|ERROR)\\s+\\[.*?\\b(?:jepsen|maelstrom)\\.[\\w.-]+.*");

  private static final Pattern EXCEPTION_CLASS = Pattern.compile("^(?:[a-z]\\w*\\.)+\\w+: ");

  /** Jepsen uses only double quotes, and leaves apostrophes unquoted, unlike a shell. */
  private static final Pattern WORD = Pattern.compile("\"((?:[^\"\\\\]++|\\\\.)*+)\"|\\S+");

  private static final String LAUNCHER = "lein run ";

  private JepsenLog() {}

  /** Returns the arguments with which Maelstrom was started; empty if the log lacks them. */
  public static List<String> arguments(Path log) throws IOException {
    if (!Files.isRegularFile(log)) {
      return List.of();
    }
    // This reader tolerates malformed characters, which a node's output may have left in the log.
    try (var reader =
        new BufferedReader(
            new InputStreamReader(Files.newInputStream(log), StandardCharsets.UTF_8))) {
      return reader
          .lines()
          .dropWhile(line -> !line.endsWith("Command line:"))
          .skip(1)
          .limit(1)
          .filter(line -> line.startsWith(LAUNCHER))
          .flatMap(line -> WORD.matcher(line.substring(LAUNCHER.length())).results())
          .map(word ->
              word.group(1) == null ? word.group() : word.group(1).replaceAll("\\\\(.)", "$1"))
          .toList();
    }
  }

  static boolean isLog(String text) {
    return text.lines().anyMatch(line -> ENTRY.matcher(line.strip()).matches());
  }

  /**
   * Describes an aborted run, including the first error in its log. The result is meant to be
   * appended to the file's name.
   */
  static String describeAbort(String text) {
    List<String> error = firstError(text);
    return "is a Maelstrom log without any operations, so there is nothing to check. "
        + (error.isEmpty()
            ? "The log contains no error."
            : "Its first error is:\n  " + String.join("\n  ", error));
  }

  /** Returns the first non-empty warning or error message, without its stack frames. */
  private static List<String> firstError(String text) {
    List<String> lines = new ArrayList<>();
    String firstHeader = "";
    boolean isInError = false;
    for (String line : text.lines().toList()) {
      Matcher entry = ENTRY.matcher(line.strip());
      if (entry.matches() && !lines.isEmpty()) {
        break;
      } else if (entry.matches()) {
        isInError = !entry.group(1).equals("INFO");
        firstHeader =
            isInError && firstHeader.isEmpty() ? line.strip().replace('\t', ' ') : firstHeader;
      } else if (isInError && !LogLine.isStackFrame(line)) {
        lines.add(EXCEPTION_CLASS.matcher(line).replaceFirst(""));
      }
    }
    return (lines.isEmpty() ? firstHeader.lines() : lines.stream())
        .limit(MAX_QUOTED_LINES)
        .map(line -> PlainText.line(PlainText.cut(line, MAX_LINE_CHARS)))
        .toList();
  }
}

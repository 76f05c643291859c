package glomers.bench.node.log;

import glomers.bench.node.origin.Origin;
import glomers.bench.node.origin.OwnCode;
import glomers.bench.text.PlainText;
import glomers.core.runtime.NodeHost;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Counts the exceptions in a program's STDERR, and finds the first one and its source line. It
 * understands the stack traces of Java, JavaScript, Python, Ruby, Go and Rust. Source lines in
 * libraries and runtimes are not reported. The first exception often causes the later ones.
 * Thread-safe.
 */
public final class ExceptionFinder {

  private static final String EXCEPTION =
      "[\\w.$]*(?:Error|Exception|RequestFailed)(?: \\[\\w+])?(?:: .*)?";

  /** Java, JavaScript and Go print the message first, then the stack, innermost frame first. */
  private static final Pattern WHAT =
      Pattern.compile(
          "(?:Exception in thread \".*?\" |Uncaught |failed on .*?: )?"
              + "("
              + EXCEPTION
              + "|(?:panic|fatal error): .*)");

  /** An exception after a logger's prefix. A cause belongs to the preceding exception. */
  private static final Pattern PREFIXED_WHAT =
      Pattern.compile("(?!Caused by: )\\S.{0,200}? (" + EXCEPTION + ")");

  /** The heading of the stack that JavaScript's {@code console.trace} prints. */
  private static final Pattern CONSOLE_TRACE = Pattern.compile("Trace(?:: .*)?");

  /** A Java frame has no path, so its package has to show that it belongs to a library. */
  private static final Pattern AT =
      Pattern.compile(
          "\\s+at (?!java|jdk\\.|sun\\.|tools\\.jackson|com\\.fasterxml|glomers\\.core\\.|glomers\\.bench\\.node\\.)"
              + "(?:.*? \\(|async )?(?:file://)?(.*?([^\\s()/:]+:\\d+))(?::\\d+)?\\)?");

  /** The frames from here on belong to the code that runs a Java node, such as the bench. */
  private static final String HOST_FRAME = "at " + NodeHost.class.getName() + ".";

  /** Go prints the function of a frame on one line, and its file on the next. */
  private static final Pattern GO_AT = Pattern.compile("\\t(.+\\.go):(\\d{1,9}).*");

  /** Python prints the stack first, innermost frame last. */
  private static final Pattern PYTHON =
      Pattern.compile("(?<!Group )Traceback \\(most recent call last\\):");

  /**
   * Python prefixes the members of an exception group with a vertical bar. The first member is
   * reported, because it is more informative than the group.
   */
  private static final Pattern PYTHON_GROUP = Pattern.compile("^ +\\| ");

  /** The line between two chained exceptions, which may be a member of a group. */
  private static final Pattern PYTHON_CHAIN =
      Pattern.compile("( +\\| )?(During handling of the above|The above exception was the direct)");

  private static final Pattern PYTHON_AT =
      Pattern.compile("\\s+File \"((?:.*/)?(.+?))\", line (\\d+).*");

  /** A syntax error has a location but no stack trace. */
  private static final Pattern PYTHON_SYNTAX =
      Pattern.compile("\\s+File \"(?:.*/)?(.+?)\", line (\\d+)");

  /** Node.js prints the line that threw above the stack. A syntax error has no other location. */
  private static final Pattern NODE_HEADING =
      Pattern.compile("(?:file://)?((?:.*/)?([^/\\s]+\\.[cm]?[jt]s:\\d+))");

  private static final Pattern RUST =
      Pattern.compile("thread .* panicked at (?:'(.*)', )?(.*/|)([^/]+:\\d+):\\d+:?");

  private static final Pattern RUBY =
      Pattern.compile("(.*/|)([^/]+\\.rb:\\d+):in .*?: (.* \\(\\S+\\))");

  /**
   * Keywords for a cheap prefilter. A line can belong to a stack trace only if it is indented, ends
   * with a digit, or contains one of these keywords.
   */
  private static final List<String> KEYWORDS =
      List.of("Error", "Exception", "RequestFailed", "panic", "fatal error", "Traceback", ".rb:");

  /** A frame with an absolute path, as Go, JavaScript and Python print it. */
  private static final Pattern PATH_AND_LINE =
      Pattern.compile("(/[^/].*?\\.\\w+)(?::|\", line )(\\d{1,9})");

  private static final Pattern JAVA_FRAME =
      Pattern.compile("[ /]((?:\\w+\\.)*)[\\w$]+\\.[\\w$<>]+\\((\\w+\\.(?:java|kt)):(\\d{1,9})\\)");

  /** What Python and Node.js print around an exception: a heading, source text and a version. */
  private static final Pattern SCRIPT_CONTEXT =
      Pattern.compile(
          "(?m)^(Traceback .*|  File \".*(\n    .*){1,20}|.*s:\\d+\n.*\n *\\^+|Node\\.js v.*)$");

  private static final int MAX_MESSAGE_CHARS = 500;

  /** A message that is further above a stack trace is an unrelated log line. */
  private static final int MAX_MESSAGE_LINES = 50;

  /** Matches a frame of Java or JavaScript, including frames in libraries. */
  private static final Pattern ANY_AT = Pattern.compile("\\s+at .*(?::\\d+|\\))");

  private String program = "";
  private long linesSinceWhat;
  private String what = "";
  private String place = "";

  /** The line of STDERR from which the place was taken. */
  private String placeLine = "";

  /** Whether the next unindented line is the exception's message. */
  private boolean isWhatNext;

  /** Whether a stack trace has followed the message. */
  private boolean hasStack;

  private String previous = "";
  private Optional<String> first = Optional.empty();
  private Optional<Origin.Frame> firstFrame = Optional.empty();
  private long count;

  /**
   * Whether the current traceback continues the previous one, as Python's chained exceptions do.
   */
  private boolean isChained;

  /**
   * Whether the first exception is internal to a library, so that one chained to it says more: it
   * passed no line of the program, or is the cancellation by which asyncio implements a timeout.
   */
  private boolean isFirstInternal;

  /** Sets the path of the program, which distinguishes its own files from those of libraries. */
  public synchronized void setProgram(String path) {
    program = path;
  }

  public synchronized void look(String written) {
    String above = previous;
    previous = written;
    linesSinceWhat++;
    isChained |= count > 0 && PYTHON_CHAIN.matcher(written).lookingAt();
    if (!isWhatNext && !mayMatch(written)) {
      return;
    }
    String line = PYTHON_GROUP.matcher(written).replaceFirst("");
    if (!isWhatNext && ANY_AT.matcher(line).matches()) {
      readHeading(above);
    }
    Matcher match;
    if (isWhatNext) {
      if ((match = PYTHON_AT.matcher(line)).matches() && isOwn(match.group(1))) {
        place = match.group(2) + ":" + match.group(3);
        placeLine = line;
      } else if (!line.startsWith(" ") && !line.isEmpty()) {
        found(line, place);
      }
    } else if (!what.isEmpty() && line.stripLeading().startsWith(HOST_FRAME)) {
      found(what, "");
    } else if (!what.isEmpty() && (match = AT.matcher(line)).matches() && isOwn(match.group(1))) {
      placeLine = line;
      found(what, match.group(2));
    } else if (!what.isEmpty() && LogLine.isStackFrame(line)) {
      hasStack |= !line.isBlank();
      if (ownGoFrame(above, line).orElse(null) instanceof Origin.Frame frame) {
        placeLine = line;
        found(what, frame.place());
      }
    } else if ((match = WHAT.matcher(line)).matches()) {
      begin(match.group(1));
      if (!place.isEmpty()) {
        found(what, place);
      }
    } else if (PYTHON.matcher(line).find()) {
      isWhatNext = true;
    } else if ((match = PYTHON_SYNTAX.matcher(line)).matches()) {
      isWhatNext = true;
      place = match.group(1) + ":" + match.group(2);
      placeLine = line;
    } else if ((match = NODE_HEADING.matcher(line)).matches()) {
      place = isOwn(match.group(1)) ? match.group(2) : "";
      placeLine = line;
    } else if ((match = RUBY.matcher(line)).matches()) {
      found(match.group(3), isOwn(match.group(1)) ? match.group(2) : "");
    } else if ((match = RUST.matcher(line)).matches()) {
      isWhatNext = true;
      place = isOwn(match.group(2)) ? match.group(3) : "";
      if (match.group(1) != null) {
        found(match.group(1), place);
      }
    }
  }

  /** The bench usually runs in the project, whereas a launcher may be anywhere. */
  private boolean isOwn(String file) {
    return OwnCode.contains(file, program)
        || OwnCode.contains(file, System.getProperty("user.dir", ""));
  }

  private Optional<Origin.Frame> ownGoFrame(String functionLine, String fileLine) {
    String function = functionLine.replaceFirst("^created by ", "");
    return Optional.of(GO_AT.matcher(fileLine))
        .filter(Matcher::matches)
        .map(at -> new Origin.Frame(at.group(1), Integer.parseInt(at.group(2)), function))
        .filter(frame -> OwnCode.contains(frame, program));
  }

  /**
   * Returns whether a line may belong to a stack trace. This test must be cheap, because Go's
   * Maelstrom library logs every message.
   */
  private static boolean mayMatch(String line) {
    for (String keyword : KEYWORDS) {
      if (line.contains(keyword)) {
        return true;
      }
    }
    return !line.isEmpty()
        && (Character.isWhitespace(line.charAt(0))
            || Character.isDigit(line.charAt(line.length() - 1)));
  }

  /** Decides from the line above a frame which exception, if any, the frame belongs to. */
  private void readHeading(String above) {
    if (WHAT.matcher(above).matches()) {
      return;
    }
    Matcher prefixed = PREFIXED_WHAT.matcher(above);
    if (prefixed.matches()) {
      begin(prefixed.group(1));
    } else if (CONSOLE_TRACE.matcher(above).matches()
        || !hasStack && linesSinceWhat > MAX_MESSAGE_LINES) {
      begin("");
    }
  }

  private void begin(String message) {
    if (hasStack) {
      found(what, ""); // the previous exception had only library frames
    }
    what = message;
    linesSinceWhat = 0;
  }

  private void found(String exception, String at) {
    boolean replacesFirst = isFirstInternal && isChained && count == 1 && !at.isEmpty();
    if (first.isEmpty() || replacesFirst) {
      isFirstInternal = at.isEmpty() || exception.startsWith("asyncio.exceptions.CancelledError");
      first = Optional.of(describe(exception, at));
      firstFrame = at.isEmpty() ? Optional.empty() : frame(placeLine);
    }
    if (!isChained) {
      count++;
    }

    what = "";
    place = "";
    isWhatNext = false;
    hasStack = false;
    isChained = false;
  }

  private static String describe(String exception, String at) {
    String message = PlainText.cut(exception, MAX_MESSAGE_CHARS);
    return at.isEmpty() ? message : message + " at " + at;
  }

  /** Matches the lines of a node's log that add nothing to its {@link #first} exception. */
  public static Predicate<String> restating(String exception, Stream<String> log) {
    String place = exception.substring(exception.lastIndexOf(' ') + 1);
    Matcher context = SCRIPT_CONTEXT.matcher(String.join("\n", log.toList()));
    List<String> contextLines = new ArrayList<>();
    while (context.find()) {
      contextLines.addAll(context.group().lines().toList());
    }
    return line -> {
      Matcher heading = WHAT.matcher(line.lines().findFirst().orElse(""));
      return exception.startsWith(heading.matches() ? heading.group(1) : line)
          || line.contains(place) && (RUST.matcher(line).matches() || line.endsWith("/" + place))
          || contextLines.contains(line);
    };
  }

  private static Optional<Origin.Frame> frame(String line) {
    Matcher match = JAVA_FRAME.matcher(line);
    if (match.find()) {
      String file = match.group(1).replace('.', '/') + match.group(2);
      return Optional.of(new Origin.Frame(file, Integer.parseInt(match.group(3)), ""));
    }
    match = PATH_AND_LINE.matcher(line.contains("file://") ? line.replace("%20", " ") : line);
    return match.find()
        ? Optional.of(new Origin.Frame(match.group(1), Integer.parseInt(match.group(2)), ""))
        : Optional.empty();
  }

  /** Returns the source line of the first exception, if its stack trace identifies the file. */
  public synchronized Optional<Origin.Frame> firstFrame() {
    return firstFrame;
  }

  public synchronized long count() {
    return count + (hasStack ? 1 : 0);
  }

  /** Returns the first exception with its location, if there was one. */
  public synchronized Optional<String> first() {
    return first.or(() -> hasStack ? Optional.of(describe(what, place)) : Optional.empty());
  }
}

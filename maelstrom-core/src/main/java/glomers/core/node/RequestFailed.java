package glomers.core.node;

import glomers.core.message.ErrorCode;
import glomers.core.message.ErrorReply;
import java.util.List;

/** An exception that a handler throws to make the runtime reply with an error. */
public final class RequestFailed extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private static final String HOST_CLASS = "glomers.core.runtime.NodeHost";
  private static final List<String> LIBRARY_PREFIXES =
      List.of("glomers.core.", "glomers.bench.node.", "tools.jackson.", "java.", "jdk.");

  /** The error code sent to the client. */
  private final ErrorCode code;

  /** Creates a failure with one of Maelstrom's error codes and a human-readable description. */
  public RequestFailed(ErrorCode code, String text) {
    super(text);
    this.code = code;
  }

  /** Returns the error reply for a request whose handler threw the given exception. */
  public static ErrorReply replyFor(RuntimeException exception) {
    return exception instanceof RequestFailed failed
        ? failed.toReply()
        : new ErrorReply(ErrorCode.CRASH, "internal error: " + describe(exception));
  }

  /** Describes an exception, including the line of the program's own code that caused it. */
  public static String describe(Throwable exception) {
    List<StackTraceElement> frames = List.of(exception.getStackTrace());
    // Ignore the frames outside NodeHost: they belong to the code that runs the program.
    int end = frames.size();
    while (end > 1 && !frames.get(end - 1).getClassName().equals(HOST_CLASS)) {
      end--;
    }
    return frames.subList(0, end).stream()
        .filter(RequestFailed::isProgramFrame)
        .findFirst()
        .or(() -> frames.stream().findFirst())
        .map(frame -> exception + " at " + frame)
        .orElseGet(exception::toString);
  }

  /** Returns whether a frame is in the program, rather than in the JDK, a library or the bench. */
  private static boolean isProgramFrame(StackTraceElement frame) {
    return LIBRARY_PREFIXES.stream().noneMatch(frame.getClassName()::startsWith);
  }

  /** Returns the error reply to send. */
  public ErrorReply toReply() {
    return new ErrorReply(code, getMessage());
  }
}

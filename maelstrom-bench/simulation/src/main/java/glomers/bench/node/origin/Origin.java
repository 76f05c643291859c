package glomers.bench.node.origin;

import java.util.List;
import java.util.OptionalLong;

/**
 * Where a node's program was, and what it was handling, when it sent a message or began to wait.
 * Runtimes record these facts, and leave out those that they do not know.
 *
 * @param stack the calls of the program's own code, innermost first
 * @param input the ID of the last message that the handler had received. That is the message that
 *     started the handler, or a reply to one of the handler's requests
 * @param isAfterTimer whether a timer has started or resumed the handler since that input
 */
public record Origin(List<Frame> stack, OptionalLong input, boolean isAfterTimer) {

  public static final Origin UNKNOWN = new Origin(List.of(), OptionalLong.empty(), false);

  /** The number of calls that a stack keeps. */
  public static final int MAX_FRAMES = 8;

  /**
   * A line of the program's own source.
   *
   * @param file the path under which the runtime knows the file
   * @param function the enclosing function, possibly qualified; empty if it has no name
   */
  public record Frame(String file, int line, String function) {

    /**
     * Returns the line by itself. Go gives a function another name wherever it inlines the
     * function.
     */
    public Frame withoutFunction() {
      return new Frame(file, line, "");
    }

    /** Returns the file's name and the line, as in {@code main.go:42}. */
    public String place() {
      return file.substring(file.lastIndexOf('/') + 1) + ":" + line;
    }
  }

  public Origin at(List<Frame> otherStack) {
    return new Origin(otherStack, input, isAfterTimer);
  }

  public Origin afterTimer() {
    return new Origin(stack, input, true);
  }

  /** Returns the origin of a handler that has just received a message. */
  public static Origin handling(long messageId) {
    return new Origin(List.of(), OptionalLong.of(messageId), false);
  }
}

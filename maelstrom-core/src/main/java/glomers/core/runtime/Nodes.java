package glomers.core.runtime;

import glomers.core.message.PeerMessage;
import glomers.core.message.Request;
import glomers.core.node.Context;
import glomers.core.node.Node;
import glomers.core.node.NodeProgram;
import glomers.core.runtime.startup.Help;
import glomers.core.runtime.startup.Launcher;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * The entry point for a node's {@code main}. It runs a program on STDIN and STDOUT until the input
 * ends.
 *
 * <p>The bench's simulation calls the same {@code main} through {@link #programOf}, so it tests
 * exactly the program that would run as a process.
 */
public final class Nodes {

  /**
   * Set only while {@link #programOf} calls a {@code main} on this thread. {@code run} then adds
   * its program to this list, instead of starting it.
   */
  private static final ThreadLocal<List<NodeProgram<?, ?>>> CAPTURED_PROGRAMS = new ThreadLocal<>();

  /**
   * A node's {@code main} method. The interface is serializable so that a test can find out which
   * method a reference names, and reload its class for every node.
   *
   * @param <X> the exception that the method may throw
   */
  @FunctionalInterface
  public interface Main<X extends Exception> extends Serializable {

    /** Runs the method. */
    void run(String[] commandLine) throws X;
  }

  private Nodes() {}

  /**
   * Runs a node that has no peer messages and no options.
   *
   * @param requestType the sealed family of the requests that the node handles
   * @param node creates the node when {@code init} arrives
   */
  public static <R extends Request> void run(
      String[] commandLine, Class<R> requestType, Function<Context, Node<R, PeerMessage>> node) {
    run(commandLine, NodeProgram.of(requestType, node));
  }

  /**
   * Runs a program. The process exits with status 1 if the input, the output or the journal fails,
   * with 2 if the options are invalid, and with 3 if the node fails.
   */
  public static void run(String[] commandLine, NodeProgram<?, ?> program) {
    start(commandLine, _ -> program);
  }

  /**
   * Runs the step that {@code --step NAME} selects, or the last step by default.
   *
   * @throws IllegalArgumentException in a simulation, if no step has that name; a process prints
   *     the error and exits
   */
  public static void run(String[] commandLine, Step... steps) {
    start(commandLine, arguments -> Step.choose(Help.otherArguments(arguments), steps));
  }

  private static void start(
      String[] commandLine, Function<String[], NodeProgram<?, ?>> programFor) {
    if (CAPTURED_PROGRAMS.get() == null) {
      Launcher.launch(programFor, commandLine);
    } else {
      CAPTURED_PROGRAMS.get().add(programFor.apply(commandLine));
    }
  }

  /**
   * Returns the program that a {@code main} method would run for a command line. Thread-safe.
   *
   * @throws IllegalArgumentException if the method does not run exactly one program, or rejects the
   *     command line
   * @throws X if the method throws it
   */
  public static <X extends Exception> NodeProgram<?, ?> programOf(
      Main<X> main, String... commandLine) throws X {
    List<NodeProgram<?, ?>> programs = new ArrayList<>();
    var outer = CAPTURED_PROGRAMS.get();
    CAPTURED_PROGRAMS.set(programs);
    try {
      main.run(commandLine);
    } finally {
      CAPTURED_PROGRAMS.set(outer);
    }
    return switch (programs.size()) {
      case 0 ->
          throw new IllegalArgumentException(
              "main does not start a node: it must call glomers.core.runtime.Nodes.run");
      case 1 -> programs.getFirst();
      default ->
          throw new IllegalArgumentException(
              "main starts a second node: to choose between nodes, use glomers.core.runtime.Step");
    };
  }
}

package glomers.bench.node.origin;

import glomers.bench.network.Packet;
import glomers.bench.node.origin.Origin.Frame;
import glomers.core.runtime.NodeHost;
import java.util.Arrays;
import java.util.List;

/**
 * Tracks what a Java node is handling. Its handlers never block, so only a timer needs to carry
 * that state.
 */
public final class JavaOrigins {

  private static final List<String> LIBRARIES =
      List.of("java.", "jdk.", "kotlin.", "glomers.core.", "glomers.bench.node.");

  /**
   * The state of the running handler. In a timer, the stack is that of the call which set the
   * timer.
   */
  private Origin current = Origin.UNKNOWN;

  private boolean hasEarlyMessages;

  /**
   * Begins the handler of a message. The host delays early messages, and handles them together with
   * {@code init}.
   */
  public void receives(Packet packet, boolean isInitialized) {
    hasEarlyMessages |= !isInitialized && !packet.type().equals("init");
    current = !isInitialized && hasEarlyMessages ? Origin.UNKNOWN : Origin.handling(packet.id());
  }

  /** Returns a timer's action that continues the running handler. */
  public Runnable continuing(Runnable action) {
    Origin origin = here(true).afterTimer();
    return () -> {
      current = origin;
      action.run();
    };
  }

  /**
   * Returns the origin of the running code.
   *
   * @param mayBeRetry whether the host may be resending a call, which then has the call's stack
   */
  public Origin here(boolean mayBeRetry) {
    List<Frame> stack =
        Arrays.stream(new Throwable().getStackTrace())
            .takeWhile(call -> !call.getClassName().equals(NodeHost.class.getName()))
            .filter(call -> call.getFileName() != null && call.getLineNumber() > 0)
            .filter(call -> LIBRARIES.stream().noneMatch(call.getClassName()::startsWith))
            .limit(Origin.MAX_FRAMES)
            .map(JavaOrigins::frame)
            .toList();
    return stack.isEmpty() && mayBeRetry ? current : current.at(stack);
  }

  /** Converts an element of a stack trace, which must name its file. */
  public static Frame frame(StackTraceElement call) {
    String folder =
        call.getClassName()
            .substring(0, call.getClassName().lastIndexOf('.') + 1)
            .replace('.', '/');
    return new Frame(folder + call.getFileName(), call.getLineNumber(), call.getMethodName());
  }
}

package glomers.bench.node.jvm;

import glomers.core.runtime.Nodes;
import java.util.List;

/**
 * Keeps the rest of a simulated node's {@code main} from running. In a process, {@code Nodes.run}
 * returns only when the input ends, and a node under test is killed before that. A simulation needs
 * its thread back, so it unwinds the stack without running any {@code catch} or {@code finally}
 * block. Only a node's rewritten code calls this class.
 */
public final class GuestMain {
  private GuestMain() {}

  /** Follows each call of {@code Nodes.run}. */
  public static void suspend() {
    List<Class<?>> callers =
        StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
            .walk(frames ->
                frames
                    .<Class<?>>map(frame -> frame.getDeclaringClass().getNestHost())
                    .takeWhile(type -> type != LoadedProgram.class)
                    .toList());
    if (callers.contains(Nodes.class)) {
      return; // the program itself has called Nodes.programOf
    }
    GuestSystem.environment().isLeavingMain = true;
    throw new Error("main is suspended");
  }

  /** Replaces {@link ScopedValue.Carrier#run}. */
  public static void run(ScopedValue.Carrier bindings, Runnable code) {
    call(
        bindings,
        () -> {
          code.run();
          return null;
        });
  }

  /** Replaces {@link ScopedValue.Carrier#call}, and keeps the bindings of a suspended main. */
  public static <R, X extends Throwable> R call(
      ScopedValue.Carrier bindings, ScopedValue.CallableOp<? extends R, X> code) throws X {
    try {
      return bindings.call(code);
    } finally {
      JavaEnvironment.current()
          .filter(node -> node.isLeavingMain)
          .ifPresent(node -> node.bindingsOfMain.add(bindings));
    }
  }

  /** Begins each exception handler. */
  public static void skipHandlerIfSuspended() {
    if (JavaEnvironment.current().filter(node -> node.isLeavingMain).isPresent()) {
      throw new Error("main is suspended");
    }
  }
}

package glomers.web.instead.glomers.core.runtime.startup;

import glomers.core.node.NodeProgram;
import java.util.function.Supplier;

/** A stub, because a browser has no standard streams. */
public final class Launcher {
  private Launcher() {}

  public static void launch(Supplier<NodeProgram<?, ?>> program, String[] commandLine) {
    throw new IllegalStateException("no process");
  }
}

package glomers.web.instead.glomers.core.runtime.startup;

import glomers.core.node.NodeProgram;
import java.util.function.Function;

/** A stub, because a browser has no standard streams. */
public final class Launcher {
  private Launcher() {}

  public static void launch(
      Function<String[], NodeProgram<?, ?>> programFor, String[] commandLine) {
    throw new IllegalStateException("no process");
  }
}

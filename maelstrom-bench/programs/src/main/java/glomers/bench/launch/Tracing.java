package glomers.bench.launch;

import glomers.bench.linux.TracedProgram;
import glomers.bench.node.Guest;
import glomers.bench.program.Launch;
import java.io.IOException;
import java.util.List;

/** Loads programs for simulation at the system call level, where this machine allows that. */
public final class Tracing {

  private Tracing() {}

  /** Returns whether this machine lets the bench trace programs. */
  public static boolean isAvailable() {
    try {
      TracedProgram.requireTracing(TemporaryFolder.create());
      return true;
    } catch (Guest.Unsupported | IOException e) {
      return false;
    }
  }

  static TracedProgram load(Launch launch, NodeOptions node) throws IOException {
    return TracedProgram.load(
        launch, TemporaryFolder.create(), node.keepsFiles(), node.preemption());
  }

  /** Loads a program and starts it once, so that an unsupported call is refused before any run. */
  static TracedProgram loadAndProbe(Launch launch, List<String> arguments, NodeOptions node)
      throws IOException {
    TracedProgram traced = load(launch, node);
    traced.probe(arguments, _ -> false);
    return traced;
  }
}

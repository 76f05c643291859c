package glomers.bench.project;

/** The use for which a program is built. Most programs have one build that serves all of them. */
public enum Target {
  /** Running as processes. */
  PROCESSES,

  /** Simulation at the system call level. */
  TRACING,

  /** The fastest simulation. Building fails for a Go program that cannot run in lockstep. */
  SIMULATION,

  /** Simulation as WebAssembly, for the programs that list it in {@link Program#simulations}. */
  WEBASSEMBLY;

  /** Returns whether the node runs as the process that Maelstrom would start. */
  boolean isOrdinaryProcess() {
    return this == PROCESSES || this == TRACING;
  }
}

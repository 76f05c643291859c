package glomers.bench.node.jvm;

/**
 * Which uses of real files the simulator for Java refuses, so that the program moves to its next
 * runtime. The nodes of all runs share the user's folder, so they would change it, and read each
 * other's files.
 */
public enum FileAccess {
  /** Refuses nothing, because there is no other runtime. */
  UNRESTRICTED,
  /**
   * Refuses a node that both reads and writes files. A node that only logs gets the right verdict.
   */
  READ_OR_WRITE,
  /**
   * Like {@link #READ_OR_WRITE}, but refuses nothing if the program declares guarantees. A search
   * needs them, and cannot learn them from a traced program.
   */
  READ_OR_WRITE_UNLESS_GUARANTEED,
  /** Refuses the first write. */
  READ_ONLY
}

package glomers.uniqueids;

import glomers.core.runtime.Nodes;
import glomers.core.runtime.Step;

/**
 * Challenge 2: unique IDs.
 *
 * <p>Each step is a node that runs on its own. {@link Guarantees} lists the faults that each step
 * tolerates, and {@link Wiring} turns each node into a program.
 */
public final class UniqueIdsProgram {

  private UniqueIdsProgram() {}

  /** Runs the step that {@code --step} names, or the last one, on STDIN and STDOUT. */
  public static void main(String[] commandLine) {
    Nodes.run(
        commandLine,
        new Step("counting", Wiring.counting(CountingNode::new)),
        new Step("incarnation", Wiring.incarnation(IncarnationNode::new)));
  }
}

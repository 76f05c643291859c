package glomers.bench.node.jvm;

import glomers.bench.node.Guest;
import glomers.bench.node.Guest.Breakdown;
import glomers.bench.node.Watchdog;

/**
 * Enforces a {@link FileAccess}. A node's rewritten code calls these methods before it uses a file.
 */
public final class GuestFiles {

  private GuestFiles() {}

  public static void beforeRead() {
    GuestSystem.environment().hasReadFile = true;
    refuseIfStateful();
  }

  public static void beforeWrite() {
    GuestSystem.environment().hasWrittenFile = true;
    refuseIfStateful();
  }

  private static void refuseIfStateful() {
    JavaEnvironment node = GuestSystem.environment();
    if (node.hasReadFile && node.hasWrittenFile) {
      refuse();
    }
  }

  public static void refuse() {
    String reason =
        "The simulator for Java cannot give each node its own files, which "
            + GuestSystem.caller()
            + " needs";
    throw Watchdog.stop(
        new Breakdown(
            Guest.Unsupported.withRemedy(
                reason, "log to System.err, and keep state in context.journal")));
  }
}

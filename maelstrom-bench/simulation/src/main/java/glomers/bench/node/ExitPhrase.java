package glomers.bench.node;

/**
 * The words in which the bench's runtimes report a node's exit. A run's record has the exit status
 * only in these words, so this class both writes and recognizes them.
 */
public final class ExitPhrase {

  private ExitPhrase() {}

  /** Describes an exit, as a phrase to append to the node's name. */
  public static String of(int status) {
    return "exited with status " + status;
  }

  /**
   * Returns whether a sentence of {@link NodeOutput#ending} reports a node's exit with status 0.
   */
  public static boolean isSuccess(String node, String ending) {
    return ending.startsWith(node + " " + of(0) + " ");
  }
}

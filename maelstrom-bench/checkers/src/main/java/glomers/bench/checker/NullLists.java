package glomers.bench.checker;

import glomers.bench.history.Operation;

/**
 * Describes a reply that has {@code null} instead of a list. Maelstrom treats it as an empty list,
 * but the protocol does not allow null there, and it breaks clients that distinguish the two.
 */
public final class NullLists {

  /** What it is called. */
  public static final AnomalyType NULL_FOR_LIST = AnomalyType.ours("null-for-list");

  private NullLists() {}

  /**
   * Says what is wrong, and how to mend it where it mostly comes from.
   *
   * @param answer the part of the answer that is null, as JSON
   * @param mend the beginning of the list in Go
   */
  public static String describe(Operation operation, String answer, String mend) {
    return "%s returned %s instead of a list. Maelstrom accepts that. In Go, write %s"
        .formatted(operation.node(), answer, mend);
  }
}

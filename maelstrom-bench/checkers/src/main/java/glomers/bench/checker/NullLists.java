package glomers.bench.checker;

import glomers.bench.history.Operation;
import glomers.bench.text.PlainText;

/**
 * Warns about a reply that has {@code null} instead of a list. Go encodes a nil slice this way, and
 * Maelstrom treats it as an empty list, but the protocol specifies a list.
 */
public final class NullLists {

  private NullLists() {}

  /**
   * Adds the warning.
   *
   * @param field the part of the reply that is null, as JSON
   * @param fix how to create an empty list in Go
   */
  public static void warn(AnomalyList findings, Operation operation, String field, String fix) {
    findings.addWarning(
        "null-for-list",
        () ->
            PlainText.format(
                "%s returned %s instead of a list (%s). Maelstrom accepts that. In Go, write %s",
                operation.node(), field, operation.legend(), fix));
  }
}

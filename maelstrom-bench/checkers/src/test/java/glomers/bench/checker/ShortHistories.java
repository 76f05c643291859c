package glomers.bench.checker;

import glomers.bench.fixture.Histories;
import glomers.bench.history.Operation;
import glomers.bench.history.Operation.Outcome;
import java.util.ArrayList;
import java.util.List;

/**
 * Parses set and counter histories, whose operations are separated by semicolons:
 *
 * <pre>
 *   n0 +7            an acknowledged addition, unless followed by "fails" or "unknown"
 *   n0 [7,8]         a read of a set; a counter read has a number instead
 *   n0 final [7,8]   a final read; "final2" is the second round
 *   n0 fails         a read that fails
 *   n0 +7 slowly     an operation that overlaps the next two
 * </pre>
 */
final class ShortHistories {

  private ShortHistories() {}

  static List<Operation> parse(String text) {
    Histories history = new Histories();
    long millis = 0;
    for (String operation : text.split(";")) {
      add(history, new ArrayList<>(List.of(operation.strip().split(" "))), millis);
      millis += 10;
    }
    return history.list();
  }

  private static void add(Histories history, List<String> words, long millis) {
    long endMillis = millis + (words.remove("slowly") ? 27 : 5);
    Outcome outcome =
        words.remove("fails") ? Outcome.FAIL : words.remove("unknown") ? Outcome.INFO : Outcome.OK;
    int round = words.remove("final") ? 1 : words.remove("final2") ? 2 : 0;
    boolean isAdd = words.getLast().startsWith("+");
    String value = words.getLast().substring(isAdd ? 1 : 0);
    if (round > 0 && outcome == Outcome.OK) {
      history.finalRead(round, words.getFirst(), millis, endMillis, value);
    } else {
      history.add(
          words.getFirst(),
          isAdd ? "add" : "read",
          isAdd ? value : "null",
          millis,
          outcome,
          endMillis,
          outcome == Outcome.OK ? value : "null",
          round > 0);
    }
  }
}

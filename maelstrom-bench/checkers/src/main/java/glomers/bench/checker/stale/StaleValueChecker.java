package glomers.bench.checker.stale;

import glomers.bench.checker.Checker;
import glomers.bench.checker.Subject;
import glomers.bench.checker.Verdict;
import glomers.bench.checker.stale.Freshness.CheckedPeriod;
import glomers.bench.history.Operation;
import glomers.bench.text.PlainText;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/**
 * Checks that grow-only sets, including broadcast, catch up: a read must contain every value that
 * it is required to reflect.
 *
 * @param freshness determines which additions a read must reflect
 */
public record StaleValueChecker(Freshness freshness) implements Checker {

  private static final int MAX_VALUES_NAMED = 3;

  @Override
  public Verdict check(List<Operation> history) {
    StaleReads found = new StaleReads();
    Predicate<Operation> isRead = operation -> operation.function().equals("read");
    for (CheckedPeriod period : freshness.checkedPeriods(history, isRead.negate(), isRead)) {
      Map<JsonNode, Integer> places = new HashMap<>();
      period.writes().forEach(write -> places.putIfAbsent(write.input(), places.size()));
      List<Operation> due = new ArrayList<>();
      period.replay(due::add, read -> check(period, read, due, places, found));
    }
    return found.toVerdict();
  }

  /**
   * Checks one read. {@code places} gives each value an index in write order, which allows the read
   * to be represented as a bit set.
   */
  private static void check(
      CheckedPeriod period,
      Operation read,
      List<Operation> due,
      Map<JsonNode, Integer> places,
      StaleReads found) {
    if (due.isEmpty()) {
      return;
    }
    found.checked();
    BitSet present = new BitSet();
    read.output().valueStream().map(places::get).filter(Objects::nonNull).forEach(present::set);
    List<Operation> missing =
        present.nextClearBit(0) >= due.size()
            ? List.of()
            : due.stream().filter(write -> !present.get(places.get(write.input()))).toList();
    if (!missing.isEmpty()) {
      List<Operation> named = missing.stream().limit(MAX_VALUES_NAMED).toList();
      String count = missing.size() + " value" + (missing.size() == 1 ? "" : "s");
      String values = PlainText.join(named.stream().map(StaleValueChecker::describe), ", ");
      String lack = "lacks " + count + ": " + values + (missing.size() > named.size() ? ", …" : "");
      Subject subject = Subject.ofValues(named.stream().map(Operation::input).toList());
      found.add(period.side(), read, lack, missing, subject);
    }
  }

  private static String describe(Operation write) {
    return PlainText.format(
        "%s (acknowledged by %s at %s)", write.input(), write.node(), write.ended());
  }
}

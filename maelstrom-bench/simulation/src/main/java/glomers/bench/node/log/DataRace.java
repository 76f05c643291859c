package glomers.bench.node.log;

import glomers.bench.node.origin.Origin.Frame;
import glomers.bench.node.origin.OwnCode;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Two accesses to the same memory that nothing orders, as Go's race detector has reported them.
 *
 * @param isWithSetup whether one access belongs to the handler of {@code init} or {@code topology}.
 *     Clients wait for those replies, so such a race is mostly harmless
 */
public record DataRace(Access earlier, Access later, boolean isWithSetup) {

  /** The type of the warning about a race in a node's log. */
  public static final String WARNING = "data-race";

  /**
   * A read or a write.
   *
   * @param frame the innermost line of the program's own code or, if there is none, of a library
   */
  public record Access(boolean isWrite, Frame frame) {

    /** Describes the access, as in "a write at main.go:12". */
    public String describe() {
      return (isWrite ? "a write at " : "a read at ") + frame.place();
    }
  }

  /**
   * Returns one race for each pair of lines, with the races of the setup last. The detector
   * sometimes loses the caller of a map operation, so a race without both own lines yields to one
   * that has them.
   */
  public static List<DataRace> distinct(List<DataRace> races) {
    Set<List<String>> seen = new HashSet<>();
    return races.stream()
        .filter(one -> one.hasOwnLines() || races.stream().noneMatch(one::isLocatedBy))
        .sorted(
            Comparator.comparing(DataRace::isWithSetup)
                .thenComparing(one -> !one.hasOwnLines())
                .thenComparing(one -> one.lines().toString())
                .thenComparing(DataRace::describe))
        .filter(one -> seen.add(one.lines()))
        .toList();
  }

  private boolean hasOwnLines() {
    return OwnCode.contains(earlier.frame) && OwnCode.contains(later.frame);
  }

  private boolean isLocatedBy(DataRace other) {
    return other.hasOwnLines()
        && other.isWithSetup == isWithSetup
        && !Collections.disjoint(lines(), other.lines());
  }

  private List<String> lines() {
    return Stream.of(earlier, later)
        .map(one -> one.frame.file() + ":" + one.frame.line())
        .sorted()
        .toList();
  }

  /** Returns both accesses, starting with a write. */
  public List<Access> accesses() {
    return earlier.isWrite ? List.of(earlier, later) : List.of(later, earlier);
  }

  public String describe() {
    return accesses().getFirst().describe() + " and " + accesses().getLast().describe();
  }
}

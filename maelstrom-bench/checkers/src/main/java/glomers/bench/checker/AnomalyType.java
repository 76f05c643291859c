package glomers.bench.checker;

/**
 * A kind of violation.
 *
 * @param name the established name, for example {@code lost-write} or {@code G1a}
 * @param rule how Maelstrom treats this violation, according to its source code
 */
public record AnomalyType(String name, Rule rule) {

  /** One that the real Maelstrom finds, too, or that is of a workload which it does not have. */
  public static AnomalyType ofMaelstrom(String name) {
    return new AnomalyType(name, Rule.MAELSTROM);
  }

  /** One that the real Maelstrom passes. */
  public static AnomalyType ours(String name) {
    return new AnomalyType(name, Rule.OURS);
  }
}

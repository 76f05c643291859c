package glomers.bench.plan;

import glomers.bench.engine.Decisions.Kind;

/**
 * Identifies one decision in a run.
 *
 * @param kind its kind
 * @param subject what the decision concerns: a link such as {@code n0>n1}, a node, an incarnation
 *     such as {@code n0/1}, or a service
 * @param number its index among the subject's decisions of this kind, from 0
 * @param copy 1 for a duplicate that the network adds, otherwise 0
 */
public record DecisionName(Kind kind, String subject, long number, int copy)
    implements Comparable<DecisionName> {

  /** Returns a copy with another subject and number. */
  public DecisionName at(String otherSubject, long otherNumber) {
    return new DecisionName(kind, otherSubject, otherNumber, copy);
  }

  @Override
  public int compareTo(DecisionName other) {
    // A long run sorts all its decisions, so this avoids the cost of a chain of comparators.
    int order = subject.compareTo(other.subject);
    order = order != 0 ? order : Long.compare(number, other.number);
    order = order != 0 ? order : Integer.compare(copy, other.copy);
    return order != 0 ? order : kind.compareTo(other.kind);
  }
}

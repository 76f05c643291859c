package glomers.bench.workload;

import glomers.bench.options.TestOptions;
import glomers.bench.text.PlainText;
import java.util.stream.Stream;

/** The built-in workloads, with the properties that other parts of the bench depend on. */
public enum WorkloadKind {
  ECHO,
  UNIQUE_IDS,
  BROADCAST,
  G_COUNTER,
  PN_COUNTER,
  G_SET,
  LIN_KV,
  KAFKA,
  TXN_RW_REGISTER,
  TXN_LIST_APPEND,
  /** A workload that a user registered. */
  CUSTOM;

  public static WorkloadKind named(String name) {
    return Stream.of(values())
        .filter(kind -> PlainText.label(kind).equals(name))
        .findFirst()
        .orElse(CUSTOM);
  }

  public static WorkloadKind of(TestOptions options) {
    return named(options.workload());
  }

  /** Returns whether each read returns every value that was ever added. */
  public boolean isSet() {
    return this == BROADCAST || this == G_SET;
  }

  public boolean isCounter() {
    return this == G_COUNTER || this == PN_COUNTER;
  }

  public boolean isTransactional() {
    return this == TXN_RW_REGISTER || this == TXN_LIST_APPEND;
  }

  /** Returns whether a request may access several keys of a pool. */
  public boolean hasKeyPool() {
    return this == KAFKA || isTransactional();
  }

  /** Returns whether replicas may lag, and the final reads check that they have converged. */
  public boolean converges() {
    return isSet() || isCounter() || hasKeyPool();
  }
}

package glomers.bench.workload;

import glomers.bench.options.TestOptions;
import glomers.bench.text.PlainText;
import java.util.stream.Stream;

/**
 * The built-in workloads, with the properties that other parts of the bench depend on.
 *
 * <p>With {@code --generator strict}, the workloads change as follows:
 *
 * <ul>
 *   <li>{@code lin-kv}: each key is written once, and then changes only by compare-and-set to a
 *       unique value. The written keys are read at the end. This reveals lost or diverging updates.
 *   <li>{@code broadcast}, {@code g-set} and {@code kafka}: values are unique, scattered numbers.
 *       This reveals a node that confuses a value with a list index or an offset.
 *   <li>{@code kafka}: a client is assigned all keys in use before it polls. This reveals a poll
 *       that skips a message in a short run.
 *   <li>Counters: the magnitude of each delta is between 1 and 1,000. This reveals a lost addition
 *       that a duplicated addition would otherwise hide.
 *   <li>Transactions: values are unique across keys, and most transactions read a register before
 *       they write it. This reveals values under the wrong key, and anomalies that depend on the
 *       order of versions.
 * </ul>
 */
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

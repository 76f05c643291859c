package glomers.bench.checker.txn;

import glomers.bench.checker.Subject;
import glomers.bench.history.Operation.Outcome;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** One state of a key: a register's value, or a list's prefix that ends in a given element. */
final class Version {
  /** Stands for no transaction. */
  static final int NOBODY = -1;

  /** The place of a version that comes after all known places, in an unknown order. */
  static final int UNKNOWN = Integer.MAX_VALUE;

  /** Its index in {@link TxnHistory#versions}. */
  final int number;

  final Key key;

  /** The register's value or the list's last element; JSON null for the initial version. */
  final JsonNode value;

  /** The transaction that asked to write it; null if none did. */
  final Transaction author;

  /** The author's id if others may see the version, and else {@link #NOBODY}. */
  int writer = NOBODY;

  /** Whether its author wrote the key again. */
  boolean isIntermediate;

  /** Its index in {@link Key#order}; -1 for the initial version. */
  int place = UNKNOWN;

  /** The versions that it is known to have replaced. */
  List<Version> replaced = List.of();

  /** The transaction of each read that returned it. */
  final List<Transaction> readers = new ArrayList<>(0);

  Version(int number, Key key, JsonNode value, Transaction author) {
    this.number = number;
    this.key = key;
    this.value = value;
    this.author = author;
  }

  boolean isInitial() {
    return this == key.initial;
  }

  boolean isAborted() {
    return author != null && author.operation.outcome() == Outcome.FAIL;
  }

  /** The versions that a read of this one shows: a list contains its earlier versions. */
  List<Version> shown() {
    return place == UNKNOWN ? List.of(this) : key.order.subList(0, place + 1);
  }

  Subject subject() {
    return Subject.ofVersion(key.name, value);
  }
}

package glomers.bench.checker.txn;

import glomers.bench.checker.txn.Key.SessionWrites;
import glomers.bench.checker.txn.Transaction.Step;
import glomers.bench.history.Operation;
import glomers.bench.json.Json;
import glomers.bench.text.PlainText;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * The transactions of a history, their sessions, and the versions that they read and wrote.
 *
 * <p>A transaction of unknown outcome took effect if another one read from it. Otherwise it adds no
 * constraints: it is the last operation of its process, so it can be ordered last or left out.
 */
final class TxnHistory {
  final boolean isOfLists;
  final List<Transaction> transactions = new ArrayList<>();
  final Map<JsonNode, Key> keys = new LinkedHashMap<>();
  final List<Version> versions = new ArrayList<>();

  /** Each process's transactions that took effect, in order. */
  final List<List<Transaction>> sessions = new ArrayList<>();

  /**
   * Builds the history from the {@code txn} operations.
   *
   * @throws IllegalArgumentException if a value is written to the same key twice, or is null,
   *     because a read would then not identify its writer
   */
  TxnHistory(List<Operation> operations, boolean isOfLists) {
    this.isOfLists = isOfLists;
    for (Operation operation : operations) {
      if (operation.function().equals("txn")) {
        transactions.add(new Transaction(size(), operation, isOfLists));
        addWrites(transactions.getLast());
      }
    }
    transactions.forEach(this::addReads);
    if (isOfLists) {
      keys.values().forEach(this::orderByLongestList);
    }
    addSessions();
    sessions.forEach(session -> session.forEach(this::keepLastWrites));
  }

  int size() {
    return transactions.size();
  }

  Transaction transaction(int id) {
    return transactions.get(id);
  }

  private Key key(JsonNode name) {
    Key key = keys.get(name);
    if (key == null) {
      key = new Key(keys.size(), name);
      keys.put(name, key);
      key.initial = addVersion(key, Json.nothing(), null);
      key.initial.place = -1;
    }
    return key;
  }

  /**
   * Returns the version with the given value. It has no author if no transaction wrote that value.
   */
  Version version(Key key, JsonNode value) {
    Version version = key.versions.get(value);
    return version == null ? addVersion(key, value, null) : version;
  }

  private Version addVersion(Key key, JsonNode value, Transaction author) {
    versions.add(new Version(versions.size(), key, value, author));
    key.versions.put(value, versions.getLast());
    return versions.getLast();
  }

  private void addWrites(Transaction transaction) {
    transaction.writes = new ArrayList<>(2);
    Map<Key, Version> last = new HashMap<>();
    for (Step step : transaction.asked) {
      Key key = key(step.key);
      if (step.isWrite && key.versions.containsKey(step.value)) {
        throw new IllegalArgumentException(
            PlainText.format(
                "values must be unique within a key, but %s %s %s to key %s again",
                transaction, isOfLists ? "appends" : "writes", step.value, key.name));
      } else if (step.isWrite) {
        Version version = addVersion(key, step.value, transaction);
        version.writer = version.isAborted() ? Version.NOBODY : transaction.id;
        transaction.writes.add(version);
        Version earlier = last.put(key, version);
        if (earlier != null) {
          earlier.isIntermediate = true;
          // An intermediate append stays visible in its list, whereas an intermediate register
          // value is overwritten.
          earlier.writer = isOfLists ? earlier.writer : Version.NOBODY;
        }
      }
    }
  }

  private void addReads(Transaction transaction) {
    Set<Key> written = new HashSet<>();
    for (Step step : transaction.answered) {
      Key key = key(step.key);
      JsonNode value = step.value;
      if (isOfLists && !step.isWrite) {
        if (value.size() > key.longest.size()) {
          key.longest = value;
          key.longestReader = transaction;
        }
        value = value.isEmpty() ? Json.nothing() : value.get(value.size() - 1);
      }
      step.version = version(key, value);
      if (step.isWrite) {
        written.add(key);
      } else if (isOfLists || !written.contains(key)) {
        transaction.reads.add(step.version);
        step.version.readers.add(transaction);
      }
    }
  }

  /** Orders a key's versions as in its longest list. All other versions come after those. */
  private void orderByLongestList(Key key) {
    key.order = key.longest.valueStream().map(value -> version(key, value)).distinct().toList();
    List<Version> last = List.of(key.initial);
    for (Version version : key.order) {
      version.replaced = last;
      version.place = last.getFirst().place + 1;
      // T0 appends 1 to x. T1 appends 2 and aborts. T2 appends 3. T2 must follow T0, because T1 has
      // no effect.
      last = version.writer == Version.NOBODY ? List.of(version, last.getLast()) : List.of(version);
    }
    for (Version version : key.versions.values()) {
      version.replaced = version.place == Version.UNKNOWN ? last : version.replaced;
    }
  }

  /**
   * Assigns each transaction that took effect to its session, and discards the writes of all other
   * transactions.
   */
  private void addSessions() {
    BitSet isRead = new BitSet();
    versions.stream()
        .filter(version -> version.place != Version.UNKNOWN || !version.readers.isEmpty())
        .filter(version -> version.writer != Version.NOBODY)
        .forEach(version -> isRead.set(version.writer));
    Map<Integer, Integer> byProcess = new HashMap<>();
    for (Transaction each : transactions) {
      if (each.operation.isOk() || isRead.get(each.id)) {
        each.session = byProcess.computeIfAbsent(each.operation.process(), none -> sessions.size());
        if (each.session == sessions.size()) {
          sessions.add(new ArrayList<>());
        }
        sessions.get(each.session).add(each);
      } else {
        each.writes.forEach(version -> version.writer = Version.NOBODY);
        each.writes = List.of();
      }
    }
  }

  private void keepLastWrites(Transaction transaction) {
    Map<Key, Version> last = new LinkedHashMap<>();
    for (Version version : transaction.writes) {
      // An element that no read observed comes after every observed element.
      last.merge(version.key, version, (a, b) -> b.place >= a.place ? b : a);
    }
    transaction.writes = List.copyOf(last.values());
    for (Version version : transaction.writes) {
      List<SessionWrites> writes = version.key.writes;
      if (writes.isEmpty() || writes.getLast().session() != transaction.session) {
        writes.add(new SessionWrites(transaction.session, new ArrayList<>(1)));
      }
      writes.getLast().versions().add(version);
      if (!isOfLists) {
        List<Version> read = transaction.readBefore(version.key);
        version.replaced = read.isEmpty() ? List.of(version.key.initial) : read;
      }
    }
  }
}

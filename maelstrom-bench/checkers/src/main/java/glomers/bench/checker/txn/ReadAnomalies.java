package glomers.bench.checker.txn;

import glomers.bench.checker.Anomaly;
import glomers.bench.checker.AnomalyType;
import glomers.bench.checker.Subject;
import glomers.bench.checker.txn.Transaction.Step;
import glomers.bench.history.Operation;
import glomers.bench.json.Excerpt;
import glomers.bench.json.Json;
import glomers.bench.text.PlainText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** Finds the replies and reads that are wrong regardless of the order of the transactions. */
final class ReadAnomalies {
  private static final int MAX_JSON_CHARS = 80;

  private record Read(Transaction reader, Key key, JsonNode value) {}

  private final TxnHistory history;
  private final Findings findings;
  private final Set<Version> fromThinAir = new HashSet<>();

  /** For each key, the shortest list that is not a prefix of the longest list. */
  private final Map<Key, Read> contradictions = new HashMap<>();

  private ReadAnomalies(TxnHistory history, Findings findings) {
    this.history = history;
    this.findings = findings;
  }

  static void find(TxnHistory history, Findings findings) {
    ReadAnomalies anomalies = new ReadAnomalies(history, findings);
    history.transactions.forEach(anomalies::checkForm);
    history.keys.values().forEach(anomalies::checkLongestList);
    history.transactions.forEach(anomalies::checkReads);
  }

  private void checkForm(Transaction transaction) {
    Operation operation = transaction.operation;
    if (transaction.hasMalformedRequest) {
      String text =
          PlainText.format(
              "%s acknowledged %s, although the request is not a valid transaction: %s",
              operation.node(), transaction, Excerpt.of(operation.input()));
      findings.add("malformed-transaction", Subject.NONE, text, transaction);
    }
    if (transaction.hasMalformedReply) {
      String text = malformedReply(transaction);
      findings.add("malformed-reply", Subject.NONE, text, transaction);
    }
  }

  /** Describes the first mismatch between the micro-operations of the request and the reply. */
  private String malformedReply(Transaction transaction) {
    JsonNode request = transaction.operation.input();
    JsonNode reply = transaction.operation.output();
    if (!reply.isArray() || reply.size() != request.size()) {
      return PlainText.format(
          "%s requested %s, but the reply was %s",
          transaction,
          PlainText.cut(request.toString(), MAX_JSON_CHARS),
          PlainText.cut(reply.toString(), MAX_JSON_CHARS));
    }
    int index = transaction.firstMismatch(history.isOfLists);
    return PlainText.format(
        "%s requested the micro-operation %s, but the reply has %s in its place",
        transaction,
        PlainText.cut(request.path(index).toString(), MAX_JSON_CHARS),
        PlainText.cut(reply.path(index).toString(), MAX_JSON_CHARS));
  }

  private void checkLongestList(Key key) {
    Read longest = new Read(key.longestReader, key, key.longest);
    key.order.forEach(version -> checkWasWritten(longest, version));
    Version aborted = null;
    for (Version version : key.order) {
      if (aborted == null && version.isAborted()) {
        aborted = version;
      } else if (aborted != null && version.author != null && version.author.operation.isOk()) {
        // T0 appends 1 to x and aborts. T1 appends 2. T2 reads x = [1, 2].
        String text =
            PlainText.format(
                "%s aborted, but key %s kept its element %s, and %s appended %s after it",
                aborted.author,
                key,
                Excerpt.of(aborted.value),
                version.author,
                Excerpt.of(version.value));
        Subject both = Subject.ofVersions(key.name, List.of(aborted.value, version.value));
        findings.add("dirty-update", both, text, aborted.author, version.author, longest.reader);
        aborted = null;
      }
    }
  }

  private void checkReads(Transaction reader) {
    Map<Key, List<Step>> stepsByKey = new HashMap<>();
    for (Step step : reader.answered) {
      List<Step> before = stepsByKey.computeIfAbsent(step.version.key, none -> new ArrayList<>(2));
      if (!step.isWrite) {
        Read read = new Read(reader, step.version.key, step.value);
        if (!before.isEmpty() && history.isOfLists) {
          checkOwnList(read, before);
        } else if (!before.isEmpty()) {
          checkOwnRegister(read, before);
        }
        List<Version> shown = history.isOfLists ? elements(read) : List.of(step.version);
        for (int i = 0; i < shown.size(); i++) {
          checkAuthor(read, shown.get(i), i == shown.size() - 1, before);
        }
      }
      before.add(step);
    }
  }

  /**
   * Checks internal consistency. Examples: T0 writes x = 2 and then reads x = 1, or it reads x = 1
   * and then x = 2.
   */
  private void checkOwnRegister(Read read, List<Step> before) {
    Step known =
        before.reversed().stream()
            .filter(step -> step.isWrite)
            .findFirst()
            .orElse(before.getLast());
    if (!known.value.equals(read.value)) {
      String type = known.isWrite ? "internal" : "unrepeatable-read";
      String text =
          known.isWrite
              ? "%s wrote key %s = %s, but then read that key as %s"
              : "%s read key %s twice and got different values: first %s, then %s";
      findings.add(
          // The version of Elle that Maelstrom uses treats null as an unknown value.
          known.value.isNull() ? AnomalyType.ours(type) : AnomalyType.ofMaelstrom(type),
          Subject.ofVersion(read.key.name, read.value),
          PlainText.format(
              text,
              read.reader,
              read.key,
              Excerpt.differing(known.value, read.value),
              Excerpt.differing(read.value, known.value)),
          read.reader);
    }
  }

  /**
   * Checks that a list equals the transaction's previous read of it, followed by its appends since
   * then.
   */
  private void checkOwnList(Read read, List<Step> before) {
    List<Step> since = before.reversed().stream().takeWhile(step -> step.isWrite).toList();
    List<JsonNode> appended = since.reversed().stream().map(step -> step.value).toList();
    boolean wasRead = since.size() < before.size();
    List<JsonNode> expected = new ArrayList<>();
    if (wasRead) {
      before.reversed().get(since.size()).value.forEach(expected::add);
    }
    expected.addAll(appended);
    List<JsonNode> found = read.value.valueStream().toList();
    int skipped = wasRead ? 0 : Math.max(0, found.size() - expected.size());
    if (found.subList(skipped, found.size()).equals(expected)) {
      return;
    }
    JsonNode key = read.key.name;

    if (!found.containsAll(appended)) {
      // T0 appends 1 to x and then reads x = [].
      String text =
          PlainText.format(
              "%s appended %s to key %s, but then read %s, which lacks that element",
              read.reader,
              Excerpt.of(
                  appended.stream()
                      .filter(element -> !found.contains(element))
                      .findFirst()
                      .orElseThrow()),
              read.key,
              Excerpt.of(read.value));
      findings.add("lost-own-append", Subject.ofKey(key), text, read.reader);
    }
    // T0 reads x = [1], appends 2 and then reads x = [1, 3, 2]. The version of Elle that Maelstrom
    // uses treats null as an unknown list.
    JsonNode own = Json.array().addAll(expected);
    String text =
        wasRead
            ? PlainText.format(
                "%s read key %s as %s, but its own earlier operations imply %s",
                read.reader,
                read.key,
                Excerpt.differing(read.value, own),
                Excerpt.differing(own, read.value))
            : PlainText.format(
                "%s, which does not end with the elements %s that it had appended",
                words(read, read.value.size()), Excerpt.of(own));
    boolean wasNull = appended.isEmpty() && before.getLast().value.isNull();
    findings.add(
        wasNull ? AnomalyType.ours("unrepeatable-read") : AnomalyType.ofMaelstrom("internal"),
        Subject.ofKey(key),
        text,
        read.reader);
  }

  /**
   * Returns a list's versions, and checks that the list is a prefix of the longest list and has no
   * duplicates.
   */
  private List<Version> elements(Read read) {
    Key key = read.key;
    int size = read.value.size();
    int common = 0;
    while (common < size && read.value.get(common).equals(key.longest.get(common))) {
      common++;
    }
    if (common == size && key.order.size() == key.longest.size()) {
      return key.order.subList(0, size);
    } else if (common < size) {
      if (!contradictions.containsKey(key)) {
        findings.add("incompatible-order", () -> incompatible(contradictions.get(key)));
      }
      contradictions.merge(key, read, (known, other) -> size < known.value.size() ? other : known);
    }
    List<Version> versions = read.value.valueStream().map(v -> history.version(key, v)).toList();
    versions.forEach(version -> checkWasWritten(read, version));
    Set<JsonNode> seen = new HashSet<>();
    List<JsonNode> again = read.value.valueStream().filter(v -> !seen.add(v)).distinct().toList();
    if (!again.isEmpty()) {
      // T0 appends 1 to x. T1 reads x = [1, 1].
      JsonNode element = again.getFirst();
      String text =
          PlainText.format(
              "%s, which contains %s more than once",
              words(read, indexOf(read, element)), Excerpt.of(element));
      findings.add("duplicate-elements", Subject.ofVersion(key.name, element), text, read.reader);
    }
    return versions;
  }

  /** Describes incompatible orders. Example: T0 reads x = [1], and T1 reads x = [2]. */
  private static Anomaly incompatible(Read read) {
    Key key = read.key;
    String text =
        PlainText.format(
            "%s read key %s as %s, but %s read it as %s, so they disagree on the order of appends",
            read.reader,
            key,
            Excerpt.differing(read.value, key.longest),
            key.longestReader,
            Excerpt.differing(key.longest, read.value));
    return new Anomaly(
            AnomalyType.ofMaelstrom("incompatible-order"),
            text,
            List.of(read.reader.operation, key.longestReader.operation))
        .about(Subject.ofKey(key.name));
  }

  /** Checks that some transaction wrote the value that was read. */
  private void checkWasWritten(Read read, Version version) {
    if (version.author == null && !version.isInitial() && fromThinAir.add(version)) {
      add("thin-air-read", read, version, "no transaction wrote %s", read.reader);
    }
  }

  /**
   * Checks that a version was allowed to be visible to its reader.
   *
   * @param isLast false for the earlier elements of a list
   * @param before the reader's earlier steps on the key
   */
  private void checkAuthor(Read read, Version version, boolean isLast, List<Step> before) {
    Transaction author = version.author;
    if (author == null) {
      checkWasWritten(read, version);
    } else if (author == read.reader) {
      if (before.stream().noneMatch(step -> step.isWrite && step.version == version)) {
        // T0 reads x = 7 and then writes x = 7.
        add("future-read", read, version, "it wrote %s itself only after that read", author);
      }
    } else if (version.isAborted()) {
      // T0 writes x = 1 and aborts. T1 reads x = 1.
      add(
          "G1a",
          read,
          version,
          "%s was written by " + author + ", which aborted",
          author,
          read.reader);
    } else if (isLast && version.isIntermediate) {
      // T0 writes x = 1 and then x = 2. T1 reads x = 1.
      String flaw =
          "%s is an intermediate value: "
              + author
              + " wrote that key again in the same transaction";
      add("G1b", read, version, flaw, author, read.reader);
    }
  }

  /**
   * Reports a read of a version that must not be visible.
   *
   * @param flaw the reason, as a format that takes the version's value
   */
  private void add(String type, Read read, Version version, String flaw, Transaction... shown) {
    String text =
        words(read, indexOf(read, version.value))
            + ", but "
            + PlainText.format(flaw, Excerpt.of(version.value));
    findings.add(type, version.subject(), text, shown);
  }

  private static int indexOf(Read read, JsonNode element) {
    return (int) read.value.valueStream().takeWhile(each -> !each.equals(element)).count();
  }

  /** Describes a read. A long list is abbreviated to the elements around the index. */
  private static String words(Read read, int index) {
    return PlainText.format(
        "%s read key %s as %s", read.reader, read.key, Excerpt.around(read.value, index));
  }
}

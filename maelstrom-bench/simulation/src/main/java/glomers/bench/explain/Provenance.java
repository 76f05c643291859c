package glomers.bench.explain;

import static java.util.function.Predicate.not;

import glomers.bench.checker.Anomaly;
import glomers.bench.explain.Trace.Relevance;
import glomers.bench.history.Operation;
import glomers.bench.network.Services;
import glomers.bench.verdict.Explanation;
import glomers.bench.verdict.WrongReplies;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Follows a wrong reply backwards through the messages and key-value writes that it depends on, to
 * the operations that its data came from (Buneman et al., "Why and Where: A Characterization of
 * Data Provenance", 2001). It follows the recorded {@link Handlers}, and the value itself.
 *
 * <p>A value that nodes copy is followed by its {@link ValuePath}. A value that they compute, such
 * as a sum, appears in no earlier message, so every update that a node received is a source of it.
 * The record does not show what a node did with a message, so the result is a selection of events
 * and never a claim.
 */
final class Provenance {

  private static final int MAX_REQUESTS = 4;
  private static final int MAX_CLIENT_UPDATES = 2;
  private static final int MAX_STEPS = 2_000;

  /** How many of a node's latest messages are examined to find a source among them. */
  private static final int MAX_LOOK_BACK = 200;

  /** The sources within this many steps of the wrong reply are its immediate sources. */
  private static final int NEAR_STEPS = 1;

  /** A long path keeps this many messages at each end, where it began and where it went wrong. */
  private static final int MAX_AT_EACH_END = 12;

  private final RecordQueries run;
  private final Subjects subjects;
  private final long endNanos;
  private final boolean isComputed;
  private final boolean isDuplicate;
  private final boolean isAboutCommit;

  /** The distance of each source from the wrong reply, in the order of discovery. */
  private final Map<Message, Integer> steps = new LinkedHashMap<>();

  private final Queue<Message> unvisited = new ArrayDeque<>();

  /** The sources that only pass a value on unchanged, such as a read of the latest write. */
  private final Set<Message> links = new HashSet<>();

  /** The keys in key-value services to which the anomaly's values were written. */
  private final Set<String> locations = new HashSet<>();

  /** The writes that a stale read did not return. */
  private final Set<Message> missedWrites = new HashSet<>();

  /**
   * The messages that show a value wrong: a drop, a second copy in a store, or an update without
   * it.
   */
  private final Set<Message> wrong = new LinkedHashSet<>();

  /** The resends after a drop, and the acquisitions of a lock. */
  private final Set<Message> context = new LinkedHashSet<>();

  private final List<KvAccess> replacements = new ArrayList<>();
  private final Set<Message> carriers = new LinkedHashSet<>();

  private Provenance(RecordQueries run, Anomaly anomaly, long endNanos) {
    this.run = run;
    this.subjects = Subjects.of(anomaly);
    this.isDuplicate = anomaly.type().startsWith("duplicate");
    this.isAboutCommit = anomaly.type().equals("lost-commit");
    this.endNanos = endNanos;
    this.isComputed = subjects.items().isEmpty();
  }

  /** Follows the data of an anomaly. */
  static Provenance of(RecordQueries run, Anomaly anomaly, long endNanos) {
    Subjects subjects = Subjects.of(anomaly);
    List<Operation> operations = starts(run, anomaly, subjects, endNanos);
    var provenance = new Provenance(run, anomaly, endNanos);
    subjects
        .versions()
        .forEach(version ->
            operations.stream()
                .filter(version::isWrittenBy)
                .findFirst()
                .ifPresent(write -> provenance.followValue(version, write, operations)));
    operations.forEach(provenance::startAtReply);
    provenance.followLocks(operations);
    provenance.walk();
    return provenance;
  }

  /**
   * Returns the wrong replies and the writes of the anomaly's values. If no reply is wrong, returns
   * the first operation that did not succeed.
   */
  private static List<Operation> starts(
      RecordQueries run, Anomaly anomaly, Subjects subjects, long endNanos) {
    List<Operation> own = WrongReplies.evidence(anomaly);
    if (own.stream().noneMatch(Operation::isOk)) {
      // The requests that a runaway run has left open are only bystanders.
      Stream<Operation> open =
          run.operations().filter(one -> !one.isOk() && !run.record().isRunaway());
      return (own.isEmpty() ? open : own.stream()).limit(1).toList();
    }
    Stream<Operation> writes =
        subjects
            .versions()
            .flatMap(version ->
                run
                    .operations()
                    .filter(one -> one.invokedNanos() <= endNanos && version.isWrittenBy(one))
                    .reduce((_, later) -> later)
                    .stream());
    Stream<Operation> replies = own.stream().filter(one -> !subjects.isWriteOfAnother(one));
    return Stream.concat(
            writes,
            Stream.concat(
                replies.limit(TraceSelector.MAX_REQUIRED_OPERATIONS - 1), Stream.of(own.getLast())))
        .distinct()
        .toList();
  }

  /** Returns whether the anomaly may depend on a request. A computed value may depend on any. */
  boolean dependsOn(Message request) {
    return isComputed && request.sentNanos() <= endNanos
        || steps.containsKey(request)
        || request.reply().filter(steps::containsKey).isPresent();
  }

  /** Describes the first write to a service that blindly replaced one of the anomaly's values. */
  Optional<Explanation> replacement() {
    return replacements.stream()
        .filter(one -> one.request().type().equals("write"))
        .findFirst()
        .map(one ->
            one.explainReplacement(handled(one.request()), one.lastWrite().flatMap(this::handled)));
  }

  /**
   * Returns the first message that shows a value wrong before any reply does. A later line may only
   * have passed on what it received.
   */
  Optional<Message> firstWrong() {
    return wrong.stream().min(Comparator.comparingLong(Message::sentNanos));
  }

  /** Follows a value from its write to the store, and to the nodes that should have returned it. */
  private void followValue(Subjects version, Operation write, List<Operation> operations) {
    followStores(version, write);
    var path = new ValuePath(run, version, write, one -> one.sentNanos() <= endNanos);
    for (Operation read : operations.stream().filter(not(version::isWrittenBy)).toList()) {
      for (Message carrier : path.to(read.node())) {
        carriers.add(carrier);
        if (carrier.traced().fate().isMissed()) {
          wrong.add(carrier);
          path.resendsBy(carrier.sender()).forEach(context::add);
        }
      }
      if (version.isMissingFrom(read)) {
        path.firstUpdateWithout(read).ifPresent(wrong::add);
      }
    }
  }

  /** Adds the requests that stored a value, and the write that replaced it. */
  private void followStores(Subjects version, Operation write) {
    List<Message> requests =
        run.requestOf(write)
            .filter(run.handlers()::isRecorded)
            .map(this::requests)
            .orElseGet(() ->
                run.sentUntil(write.node(), write.completedNanos()).stream()
                    .filter(one -> one.isToService() && version.isStoredBy(one))
                    .limit(1)
                    .toList());
    requests.forEach(request -> reach(request.reply().orElse(request), 0));
    requests.stream()
        .filter(one -> isDuplicate && version.isStoredTwiceBy(one))
        .forEach(wrong::add);
    // An earlier write with the same number is more likely a counter of offsets.
    requests.stream()
        .filter(version::isStoredBy)
        .findFirst()
        .flatMap(run::accessOf)
        .ifPresent(stored -> addReplacement(stored, version));
  }

  /**
   * Adds an equal cas that succeeded for two of the operations, as the acquisition of a lock does,
   * if the write that reset its key in between did not come from the first operation.
   */
  private void followLocks(List<Operation> operations) {
    List<Message> requests =
        operations.stream().flatMap(one -> run.requestOf(one).stream()).toList();
    Map<JsonNode, Message> holders = new HashMap<>();
    for (KvAccess access : run.kvAccesses()) {
      Message cas = access.request();
      if (cas.type().equals("cas")
          && handled(cas).filter(requests::contains).isPresent()
          && KvAccess.written(cas).isPresent()
          && subjects.hasKeyIn(cas)
          && holders.put(cas.payload(), cas) instanceof Message earlier) {
        Optional<Message> reset =
            run.nextWrite(earlier)
                .filter(one -> one != cas && !handled(one).equals(handled(earlier)));
        reset.ifPresent(wrong::add);
        reset.ifPresent(_ -> context.addAll(List.of(earlier, cas)));
      }
    }
  }

  private void addReplacement(KvAccess stored, Subjects version) {
    locations.add(stored.location());
    run.kvAccesses().stream()
        .dropWhile(one -> one != stored)
        .filter(one ->
            one.request().sentNanos() <= endNanos && KvAccess.written(one.request()).isPresent())
        .filter(
            one -> one.location().equals(stored.location()) && !version.isStoredBy(one.request()))
        .findFirst()
        .ifPresent(one -> {
          replacements.add(one);
          wrong.add(one.request());
          reach(one.request(), 0);
        });
  }

  private void startAtReply(Operation operation) {
    Optional<Message> commit = isAboutCommit ? run.commitOf(operation) : Optional.empty();
    commit.ifPresent(one -> reach(one, 0));
    inputs(
            commit.or(() -> run.requestOf(operation)),
            operation.node(),
            operation.completedNanos(),
            operation.isOk())
        .forEach(one -> reach(one, 0));
  }

  private void reach(Message message, int distance) {
    if (steps.putIfAbsent(message, distance) == null) {
      unvisited.add(message);
    }
  }

  private void walk() {
    while (!unvisited.isEmpty() && steps.size() < MAX_STEPS) {
      Message message = unvisited.remove();
      sources(message).forEach(source -> reach(source, steps.get(message) + 1));
    }
  }

  /**
   * Returns the sources to show, with their relevance. A client's request stands for its operation.
   */
  Map<Message, Relevance> select() {
    Map<Message, Relevance> selected = new LinkedHashMap<>();
    List<Message> path =
        steps.keySet().stream().filter(one -> steps.get(one) == 0 || !links.contains(one)).toList();
    // The earliest sources are where the data began only if the walk got that far.
    path.stream()
        .filter(_ -> unvisited.isEmpty())
        .sorted(Comparator.comparingLong(Message::sentNanos))
        .limit(MAX_AT_EACH_END)
        .forEach(one -> selected.put(one, Relevance.REACTION));
    path.stream()
        .filter(one -> steps.get(one) <= NEAR_STEPS || !isComputed || !unvisited.isEmpty())
        .limit(MAX_AT_EACH_END)
        .forEach(
            one -> selected.put(one, isDecisive(one) ? Relevance.RELATED : Relevance.REACTION));
    carriers.stream().limit(MAX_AT_EACH_END).forEach(one -> selected.put(one, Relevance.REACTION));
    Stream.concat(wrong.stream(), context.stream())
        .forEach(one -> selected.put(one, Relevance.RELATED));
    return selected;
  }

  /**
   * Returns whether a source is an operation, a drop, a refused update, a stale read, or an access
   * to the wrong data.
   */
  private boolean isDecisive(Message source) {
    return !source.hasArrived()
        || source.isFromClient()
        || source.isError()
            && source.request().filter(one -> !one.type().equals("read")).isPresent()
            && steps.get(source) == 0
        || isAtLocation(source.request().orElse(source))
        || missedWrites.contains(source)
        || isComputed && steps.get(source) == 0 && (missedWrites.isEmpty() || isStale(source));
  }

  private boolean isStale(Message reply) {
    return reply.request().flatMap(run::accessOf).filter(KvAccess::isStaleRead).isPresent();
  }

  private boolean isAtLocation(Message request) {
    return run.accessOf(request).filter(one -> locations.contains(one.location())).isPresent();
  }

  // --------------------------------------------------------------------------------------- sources

  private List<Message> sources(Message message) {
    if (message.isFromClient()) {
      // An update may have ended with a refused request, even after it was acknowledged.
      return run.handlers().sentFor(message).reversed().stream()
          .filter(Message::isToService)
          .limit(1)
          .filter(one -> one.reply().filter(Message::isError).isPresent())
          .toList();
    }
    if (message.isToService()) {
      return run.accessOf(message).map(this::sourcesOfWrite).orElse(List.of());
    }
    if (message.request().orElse(null) instanceof Message request) {
      return request.isToService()
          ? run.accessOf(request).map(this::sourcesOfResult).orElse(List.of())
          : inputs(Optional.of(request), message.sender(), message.sentNanos(), message.hasData());
    }
    return sourcesOfUpdate(message);
  }

  /** Returns the writes that a service's reply reflects, or should have reflected. */
  private List<Message> sourcesOfResult(KvAccess access) {
    Message request = access.request();
    if (KvAccess.written(request).isPresent()) {
      return List.of(request);
    }
    if (access.isStaleRead()) {
      access.lastWrite().ifPresent(missedWrites::add);
    }
    Optional<Message> returned =
        Stream.iterate(access.lastWrite(), Optional::isPresent, this::previousWrite)
            .limit(MAX_LOOK_BACK)
            .flatMap(Optional::stream)
            .filter(write -> KvAccess.written(write).equals(KvAccess.returned(request)))
            .findFirst();
    return Stream.concat(returned.stream(), access.lastWrite().stream()).toList();
  }

  private Optional<Message> previousWrite(Optional<Message> write) {
    return write.flatMap(run::accessOf).flatMap(KvAccess::lastWrite);
  }

  /** Returns the message that prompted a write, the read before it, and the write it replaced. */
  private List<Message> sourcesOfWrite(KvAccess access) {
    Message write = access.request();
    if (KvAccess.written(write).isEmpty()) {
      return List.of();
    }
    if (isComputed && KvAccess.written(write).equals(access.latest())) {
      links.add(write);
      return access.lastWrite().stream().toList();
    }
    Optional<Message> read = access.ownRead();
    List<Message> sources = new ArrayList<>();
    handled(write).ifPresent(sources::add);
    if (sources.isEmpty() && isComputed) {
      sources.addAll(updates(write.sender(), write.sentNanos()));
    }
    if (sources.isEmpty() && access.lastWrite().isEmpty()) {
      links.add(write); // it only initializes the key
    }
    // A write that is based on the latest value loses nothing, so its predecessors hold no copied
    // value that it lacks.
    boolean isBasedOnLatest =
        write.type().equals("cas")
            || read.filter(one -> KvAccess.returned(one).equals(access.latest())).isPresent();
    if (isComputed || !isBasedOnLatest && steps.get(write) <= NEAR_STEPS) {
      access.lastWrite().ifPresent(sources::add);
    }
    if (!isBasedOnLatest) {
      read.flatMap(Message::reply).ifPresent(sources::add);
    }
    return sources;
  }

  /** Returns the sources of a message that a node sent to a peer without being asked for it. */
  private List<Message> sourcesOfUpdate(Message update) {
    if (!isComputed) {
      return handled(update).filter(subjects::hasValueIn).stream().toList();
    }
    Optional<Message> read =
        run.handlers()
            .trigger(update)
            .filter(
                one -> one.request().flatMap(run::accessOf).filter(KvAccess::isRead).isPresent());
    read.filter(not(this::isStale)).ifPresent(links::add);
    return read.map(List::of).orElseGet(() -> updates(update.sender(), update.sentNanos()));
  }

  /** Returns the update whose handler sent a message. */
  private Optional<Message> handled(Message sent) {
    return run.handlers()
        .handled(sent)
        .filter(one -> !one.isReply() && !one.isSetup() && one.hasData());
  }

  /**
   * Returns what a node received for a reply: the results of its own requests or, if it made none
   * and computes its reply from memory, the latest updates.
   */
  private List<Message> inputs(
      Optional<Message> request, String node, long replyNanos, boolean hasResult) {
    List<Message> results =
        request.map(this::requests).orElse(List.of()).stream()
            .map(one -> one.reply().orElse(one))
            .toList();
    return results.isEmpty() && isComputed && hasResult ? updates(node, replyNanos) : results;
  }

  /**
   * Returns the last requests of a handler, latest first. If it made many, or only reads, those
   * that are not about the anomaly's data are left out.
   */
  private List<Message> requests(Message handled) {
    List<Message> all =
        run.handlers().sentFor(handled).reversed().stream()
            .filter(one -> !one.traced().involvesClient() && !one.isReply())
            .filter(one -> one.isToService() || one.isRequest())
            .toList();
    Set<Object> exchanges = new HashSet<>(); // a repeated exchange is shown once
    Predicate<Message> hasValue =
        one -> subjects.hasValueIn(one) || one.reply().filter(subjects::hasValueIn).isPresent();
    return Stream.<Predicate<Message>>of(this::isAtLocation, hasValue, subjects::hasKeyIn)
        .filter(_ ->
            all.size() > MAX_REQUESTS || all.stream().allMatch(one -> one.type().equals("read")))
        .map(filter -> all.stream().filter(filter).toList())
        .filter(not(List::isEmpty))
        .findFirst()
        .orElse(all)
        .stream()
        .filter(one ->
            exchanges.add(List.of(one.dest(), one.payload(), one.reply().map(Message::payload))))
        .limit(MAX_REQUESTS)
        .toList();
  }

  /**
   * Returns the latest updates of clients, and each server's latest change, even if it was dropped.
   */
  private List<Message> updates(String node, long nanos) {
    Stream<Message> ofClients =
        run.receivedUntil(node, nanos).stream()
            .filter(one -> one.isFromClient() && !one.isSetup() && one.hasData())
            .limit(MAX_CLIENT_UPDATES);
    Stream<Message> ofPeers =
        Stream.concat(run.record().options().nodes().stream(), Services.NAMES.stream().sorted())
            .flatMap(peer -> latestChange(peer, node, nanos).stream());
    return Stream.concat(ofClients, ofPeers).toList();
  }

  /** Returns the first delivery of the latest payload on a link, or else its last attempt. */
  private Optional<Message> latestChange(String src, String dest, long nanos) {
    Optional<Message> change = Optional.empty();
    List<Message> sent = run.sentUntil(src, nanos);
    for (Message message : sent.subList(0, Math.min(sent.size(), MAX_LOOK_BACK))) {
      if (!message.dest().equals(dest)
          || message.hasArrived() && message.arrivedNanos() > nanos
          || !message.hasData()) {
        continue;
      }
      if (change.filter(later -> !later.payload().equals(message.payload())).isPresent()) {
        break;
      }
      if (change.isEmpty() || message.hasArrived()) {
        change = Optional.of(message);
      }
    }
    return change;
  }
}

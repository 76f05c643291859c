package glomers.bench.explain;

import static glomers.bench.text.PlainText.format;

import glomers.bench.text.PlainText;
import glomers.bench.verdict.Explanation;
import glomers.bench.verdict.Explanation.Topic;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A request to a key-value service, with the earlier accesses to its key.
 *
 * @param lastWrite the last request that wrote the key before this one arrived
 * @param lastOwnAccess the sender's previous successful read or write of the key
 */
record KvAccess(Message request, Optional<Message> lastWrite, Optional<Message> lastOwnAccess) {

  private static final int MAX_VALUE_CHARS = 60;

  /** Returns the requests among the given messages, in the order in which they took effect. */
  static List<KvAccess> inOrder(Stream<Message> messages) {
    Map<String, Message> lastWrites = new HashMap<>();
    Map<String, Message> lastAccesses = new HashMap<>();
    List<KvAccess> all = new ArrayList<>();
    for (Message request :
        messages
            .filter(one -> one.isToService() && one.hasArrived() && !one.isError())
            .sorted(Comparator.comparingLong(Message::arrivedNanos))
            .toList()) {
      String location = location(request);
      String own = request.sender() + " " + location;
      KvAccess access =
          new KvAccess(
              request,
              Optional.ofNullable(lastWrites.get(location)),
              Optional.ofNullable(lastAccesses.get(own)));
      if (written(request).isPresent()) {
        lastWrites.put(location, request);
      }
      if (written(request).isPresent() || isRead(request)) {
        lastAccesses.put(own, request);
      }
      all.add(access);
    }
    return all;
  }

  /** Names the key and its service, for example {@code key "sum" in seq-kv}. */
  String location() {
    return location(request);
  }

  private static String location(Message request) {
    JsonNode key = request.body().path("key");
    return "key " + (key.isMissingNode() ? "null" : key.toString()) + " in " + request.dest();
  }

  private static boolean hasReply(Message request, String type) {
    return request.reply().filter(reply -> reply.type().equals(type)).isPresent();
  }

  /** Returns the value that a request stored. A cas that changes nothing is not a write. */
  static Optional<JsonNode> written(Message request) {
    JsonNode body = request.body();
    if (request.type().equals("write")) {
      return Optional.of(body.path("value")).filter(_ -> !hasReply(request, "error"));
    }
    boolean mayChange =
        !body.path("to").equals(body.path("from"))
            || body.path("create_if_not_exists").asBoolean(false);
    return Optional.of(body.path("to")).filter(_ -> hasReply(request, "cas_ok") && mayChange);
  }

  private static boolean isRead(Message request) {
    return request.type().equals("read") && request.reply().isPresent();
  }

  /** Returns the value in the reply to a read; empty if the key did not exist. */
  static Optional<JsonNode> returned(Message read) {
    return read.reply().filter(_ -> hasReply(read, "read_ok")).map(one -> one.body().path("value"));
  }

  Optional<JsonNode> latest() {
    return lastWrite.flatMap(KvAccess::written);
  }

  boolean isRead() {
    return isRead(request);
  }

  /** Returns the sender's read of the key that preceded this request. */
  Optional<Message> ownRead() {
    return lastOwnAccess.filter(KvAccess::isRead);
  }

  boolean isFailedCas() {
    return request.type().equals("cas") && hasReply(request, "error");
  }

  /** Returns whether this request is a read that did not return the last value written. */
  boolean isStaleRead() {
    return isRead()
        && !request.dest().equals("lin-kv")
        && lastWrite.isPresent()
        && !returned(request).equals(latest());
  }

  /**
   * Returns whether this request is a write that follows a read, and replaces a value that another
   * node wrote and that the read did not return.
   */
  boolean isOverwrite() {
    return request.type().equals("write")
        && lastWrite.filter(other -> !other.sender().equals(request.sender())).isPresent()
        && lastOwnAccess.filter(own -> isRead(own) && !returned(own).equals(latest())).isPresent();
  }

  /**
   * Returns whether this write's sender found the key missing, and writes the value that the key
   * has by now.
   */
  boolean repeatsCreation() {
    return ownRead().flatMap(KvAccess::returned).isEmpty() && written(request).equals(latest());
  }

  Explanation explainStaleRead() {
    Message write = lastWrite.orElseThrow();
    return new Explanation(
        Topic.STALE_READ,
        format(
            "%s read %s%s and got %s, although %s had written %s%s.",
            request.sender(),
            location(),
            request.when(),
            text(returned(request)),
            write.sender(),
            text(latest()),
            whenEarlier(write)),
        List.of(request.event("stale"), write.event()));
  }

  /** Describes this write as a lost update, given the read on which the other write was based. */
  Explanation explainOverwrite(Optional<Message> otherRead) {
    Message other = lastWrite.orElseThrow();
    Message read = lastOwnAccess.orElseThrow();
    return new Explanation(
        Topic.OVERWRITE,
        format(
            "%s wrote %s to %s%s, after %s had written %s%s. %s's last read of that key,%s, had returned %s.",
            request.sender(),
            text(written(request)),
            location(),
            request.when(),
            other.sender(),
            text(latest()),
            whenEarlier(other),
            request.sender(),
            read.when(),
            text(returned(read))),
        Stream.concat(Stream.of(request, other, read), otherRead.stream())
            .map(Message::event)
            .toList());
  }

  /**
   * Describes this write as the replacement of the previous one.
   *
   * @param prompt the request that the writer was handling
   * @param otherPrompt the request that the previous writer was handling
   */
  Explanation explainReplacement(Optional<Message> prompt, Optional<Message> otherPrompt) {
    Message other = lastWrite.orElseThrow();
    List<Message> prompts = Stream.concat(prompt.stream(), otherPrompt.stream()).toList();
    long logs =
        prompts.stream()
            .map(one -> one.body().path("key"))
            .filter(JsonNode::isString)
            .distinct()
            .count();
    return new Explanation(
        logs > 1 ? Topic.SHARED_KEY : Topic.OVERWRITE,
        format(
            "%s wrote %s to %s%s, which replaced the %s that %s had written there%s.",
            request.sender(),
            text(written(request)),
            location(),
            request.when(),
            text(latest()),
            other.sender(),
            whenEarlier(other)),
        Stream.concat(Stream.of(request, other), prompts.stream()).map(Message::event).toList());
  }

  /** Returns when a write was sent that took effect before this request. */
  private String whenEarlier(Message write) {
    boolean isReordered = write.sentNanos() > request.sentNanos();
    return write.when() + (isReordered ? ", in a request that arrived first" : "");
  }

  private static String text(Optional<JsonNode> value) {
    return value.map(json -> PlainText.cut(json.toString(), MAX_VALUE_CHARS)).orElse("no value");
  }
}

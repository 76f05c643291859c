package glomers.bench.client;

import glomers.bench.engine.EventLoop;
import glomers.bench.network.Network;
import glomers.bench.network.Network.Receiver;
import glomers.bench.network.Packet;
import glomers.core.message.ErrorCode;
import glomers.core.node.Context;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A client on the simulated network, with at most one outstanding request. */
public final class RpcClient implements Receiver {

  public sealed interface Result {

    /** A successful reply, and the node that sent it. */
    record Answered(ObjectNode answer, String node) implements Result {}

    /**
     * An error reply, and the node that sent it. The code is -1 if the reply had no numeric code.
     */
    record Refused(int code, String text, String node) implements Result {

      /** Returns the error code, if it is one that Maelstrom defines. */
      public Optional<ErrorCode> known() {
        return Arrays.stream(ErrorCode.values()).filter(each -> each.code() == code).findFirst();
      }

      /** Returns whether the error guarantees that the operation did not take effect. */
      public boolean isDefinite() {
        return known().map(ErrorCode::isDefinite).orElse(false);
      }
    }

    /**
     * No reply arrived in time.
     *
     * @param stray text to append to the timeout error if a message with a missing or unknown
     *     {@code in_reply_to} arrived; otherwise empty
     */
    record TimedOut(String stray) implements Result {}
  }

  /** A request as it was sent, with its {@code msg_id}. */
  public record SentRequest(String node, ObjectNode body) {}

  private final EventLoop loop;
  private final Network network;
  private final String name;
  private long lastMsgId;
  private boolean isClosed;

  /** The latest request and its first recipient, unless a definite error has ended the request. */
  private Optional<SentRequest> retriable = Optional.empty();

  private String stray = "";
  private Consumer<Result> waiting;
  private Context.Timer timeout = () -> {};
  private Context.Timer patience = () -> {};
  private Runnable failOver = () -> {};
  private final Set<String> unanswered = new HashSet<>();
  private final Set<String> asked = new HashSet<>();

  public RpcClient(EventLoop loop, Network network, String name) {
    this.loop = loop;
    this.network = network;
    this.name = name;
    network.attach(name, this);
  }

  /**
   * Sends a request and reports its result. With several nodes, it also sends the request to the
   * next node whenever the previous one is slow or returns an indefinite error. The first definite
   * reply is the result.
   *
   * @param body the request's body, to which this method adds the {@code msg_id}
   * @param patienceNanos how long to wait before also trying the next node
   * @param timeoutNanos how long to wait after the last send
   * @throws IllegalStateException if another request is outstanding
   */
  public void call(
      List<String> nodes,
      ObjectNode body,
      long patienceNanos,
      long timeoutNanos,
      Consumer<Result> onResult) {
    if (waiting != null) {
      throw new IllegalStateException(name + " is still waiting for a reply");
    }
    waiting = onResult;
    unanswered.clear();
    asked.clear();
    stray = "";
    body.put("msg_id", ++lastMsgId);
    retriable = Optional.of(new SentRequest(nodes.getFirst(), body));
    ask(nodes, body, patienceNanos, timeoutNanos);
  }

  /** Returns the latest request, unless a node has guaranteed that it has no effect. */
  public Optional<SentRequest> retriable() {
    return retriable;
  }

  /**
   * Sends the {@link #retriable} request again, to the same node and with the same {@code msg_id}.
   * A closed client rejoins the network. No request may be outstanding.
   */
  public void retry(long timeoutNanos, Consumer<Result> onResult) {
    SentRequest request = retriable.orElseThrow();
    if (isClosed) {
      network.attach(name, this);
      isClosed = false;
    }
    waiting = onResult;
    unanswered.clear();
    ask(List.of(request.node()), request.body(), 0, timeoutNanos);
  }

  /** Ends the outstanding request with a timeout, if there is one. */
  public void timeOut() {
    if (waiting != null) {
      finish(new Result.TimedOut(stray));
    }
  }

  public String name() {
    return name;
  }

  private void ask(List<String> nodes, ObjectNode body, long patienceNanos, long timeoutNanos) {
    patience.cancel();
    timeout.cancel();
    timeout = loop.after(timeoutNanos, this::timeOut);
    unanswered.add(nodes.getFirst());
    asked.add(nodes.getFirst());
    network.send(name, nodes.getFirst(), body);
    failOver = () -> {};
    if (nodes.size() > 1) {
      failOver = () -> ask(nodes.subList(1, nodes.size()), body, patienceNanos, timeoutNanos);
      patience = loop.after(patienceNanos, failOver);
    }
  }

  @Override
  public void receive(Packet packet) {
    ObjectNode answer = packet.body();
    long inReplyTo = inReplyTo(answer);
    if (waiting == null || inReplyTo < lastMsgId) {
      return; // a late reply
    }
    if (inReplyTo > lastMsgId) {
      stray = " with \"in_reply_to\":" + lastMsgId + ", but received " + answer;
    } else if (answer.path("type").asString("").equals("error")) {
      refused(
          new Result.Refused(
              answer.path("code").asInt(-1), answer.path("text").asString(""), packet.src()));
    } else {
      finish(new Result.Answered(answer, packet.src()));
    }
  }

  /**
   * Returns a reply's {@code in_reply_to}. If the field is missing, returns an ID that matches no
   * request.
   */
  static long inReplyTo(ObjectNode answer) {
    JsonNode number = answer.path("in_reply_to");
    return number.isIntegralNumber() && number.canConvertToLong()
        ? number.longValue()
        : Long.MAX_VALUE;
  }

  private void refused(Result.Refused refusal) {
    unanswered.remove(refusal.node());
    if (!refusal.isDefinite()) {
      failOver.run();
    } else {
      retriable = Optional.empty();
    }
    if (refusal.isDefinite() || unanswered.isEmpty()) {
      finish(refusal);
    }
  }

  private void finish(Result result) {
    Consumer<Result> onResult = waiting;
    waiting = null;
    timeout.cancel();
    patience.cancel();
    onResult.accept(result);
  }

  /**
   * Returns the nodes that were sent the latest request and have not refused it, sorted by name.
   */
  public List<String> silentNodes() {
    return unanswered.stream().sorted().toList();
  }

  /** Returns whether this client sent its latest request to the given node. */
  public boolean hasAsked(String node) {
    return asked.contains(node);
  }

  public void close() {
    network.detach(name);
    isClosed = true;
  }
}

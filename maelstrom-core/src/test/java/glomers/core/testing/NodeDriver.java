package glomers.core.testing;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.core.message.Body;
import glomers.core.message.Init;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.message.Request;
import glomers.core.node.Context;
import glomers.core.node.Journal;
import glomers.core.node.NodeProgram;
import glomers.core.node.Options;
import glomers.core.runtime.NodeHost;
import glomers.core.runtime.Platform;
import glomers.core.runtime.disk.Disk;
import glomers.core.runtime.wire.EncodedBody;
import glomers.core.runtime.wire.Inbound;
import glomers.core.runtime.wire.MessageCodec;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Runs a single node in the real runtime, on virtual time. The test plays the node's clients and
 * peers: it delivers typed messages, and checks the messages that the node sends. It can therefore
 * set up in a few lines a state that a random search rarely reaches.
 *
 * <p>With the option {@code --data}, the node has a disk in memory.
 */
public class NodeDriver {

  /** A message to a peer or a service that is not a reply. */
  public record Sent(String dest, Body body) {}

  private final NodeProgram<?, ?> program;
  private final MessageCodec codec;
  private final Init init;
  private final List<String> options;
  private final RandomGenerator random = new SplittableRandom(1);
  private final MemoryDisk disk = new MemoryDisk();

  private final List<Sent> sent = new ArrayList<>();
  private final List<Message<?>> calls = new ArrayList<>();
  private final Map<OptionalLong, List<Body>> repliesByMsgId = new HashMap<>();
  private final List<String> logLines = new ArrayList<>();
  private final List<PeerMessage> replayed = new ArrayList<>();

  private NodeHost host;
  private Context context;
  private long nowNanos = Duration.ofHours(1).toNanos(); // a monotonic clock has no fixed origin
  private long wallClockMillis;
  private long lastMsgId;
  private boolean isCompactionDue;

  /** Starts the node {@code self} of a cluster whose nodes are called n0, n1 and so on. */
  @SuppressWarnings("this-escape") // starting the node calls only final and private methods
  public NodeDriver(NodeProgram<?, ?> program, String self, int nodes, String... options) {
    this.program = observed(program);
    this.codec = MessageCodec.forProgram(program);
    this.init = new Init(self, IntStream.range(0, nodes).mapToObj(index -> "n" + index).toList());
    this.options = List.of(options);
    restart();
  }

  /** Returns an expected message, to compare with those from {@link #takeSent()}. */
  public static Sent to(String dest, Body body) {
    return new Sent(dest, body);
  }

  /** Sends a client's request, and returns the reply, which the node must send at once. */
  public final Body ask(Request request) {
    return replyTo(submit(request));
  }

  /** Sends a client's request with a new {@code msg_id}. */
  public final Message<?> submit(Request request) {
    return submit("c1", request);
  }

  /** Delivers the call of any client or peer, with a new {@code msg_id}. */
  public final Message<?> submit(String sender, Body body) {
    var call =
        new Message<>(
            sender, init.nodeId(), body, OptionalLong.of(++lastMsgId), OptionalLong.empty());
    resubmit(call);
    return call;
  }

  /** Delivers a request again, and forgets its earlier replies. */
  public final void resubmit(Message<?> request) {
    repliesByMsgId.put(request.msgId(), new ArrayList<>());
    host.receive(overTheWire(request));
  }

  /** Returns the replies to a request's latest attempt. Later replies also appear in the list. */
  public final List<Body> repliesTo(Message<?> request) {
    return repliesByMsgId.get(request.msgId());
  }

  /** Removes and returns the reply to a request. There must be exactly one. */
  public final Body replyTo(Message<?> request) {
    assertThat(repliesTo(request)).as("the replies to the request").hasSize(1);
    return repliesTo(request).removeFirst();
  }

  /** Delivers a request again, and returns the new reply. */
  public Body retry(Message<?> request) {
    resubmit(request);
    return replyTo(request);
  }

  /** Delivers a peer's message that expects no reply. */
  public void receive(String peer, Body body) {
    host.receive(overTheWire(new Message<>(peer, init.nodeId(), body)));
  }

  /** Delivers a peer's call, and returns the node's reply. */
  public <T extends Body> T receiveCall(String peer, Body body, Class<T> replyType) {
    Message<?> call = submit(peer, body);
    var response = (Inbound.Response) replyOverTheWire(call, replyTo(call));
    return response.body().as(replyType);
  }

  /** Delivers the reply to the node's latest call to a peer or a service. */
  public void receiveReply(String peer, Body reply) {
    replyToLatest(call -> call.dest().equals(peer), reply);
  }

  /** Delivers the reply to a specific call. */
  public void receiveReply(Sent request, Body reply) {
    replyToLatest(call -> typed(call).equals(request), reply);
  }

  /** Removes and returns the messages that the node has sent, including retries. */
  public List<Sent> takeSent() {
    return takeSent(Body.class);
  }

  /** Removes the messages that the node has sent, and returns those of one type. */
  public List<Sent> takeSent(Class<? extends Body> type) {
    List<Sent> taken = sent.stream().filter(message -> type.isInstance(message.body())).toList();
    sent.clear();
    return taken;
  }

  /** Removes and returns the messages of one type to one receiver, and keeps all others. */
  public <T extends Body> List<T> takeSentTo(String dest, Class<T> type) {
    Predicate<Sent> matches =
        message -> message.dest().equals(dest) && type.isInstance(message.body());
    List<T> bodies = sent.stream().filter(matches).map(Sent::body).map(type::cast).toList();
    sent.removeIf(matches);
    return bodies;
  }

  /** Advances the monotonic clock, and runs the timers that become due. */
  public void advance(Duration span) {
    long endNanos = nowNanos + span.toNanos();
    while (host.nextTimerNanos() <= endNanos) {
      nowNanos = Math.max(nowNanos, host.nextTimerNanos());
      host.runTimers();
    }
    nowNanos = endNanos;
  }

  /** Runs one turn of the event loop: the timers that are due, but not those that they set. */
  public void runDueTimers() {
    host.runTimers();
  }

  /** Sets the wall clock, which starts at 0 and never advances by itself. */
  public void setWallClockMillis(long millis) {
    wallClockMillis = millis;
  }

  /**
   * Crashes the node, and starts a new incarnation. The disk loses the records that were appended
   * after the node's last message, because only a message waits for a sync.
   */
  public final void restart() {
    disk.crash();
    sent.clear();
    replayed.clear();
    host = new NodeHost(program, Options.parse(options), new VirtualPlatform());
    ask(init);
  }

  /** Makes the journal appear too long, until the node compacts it. */
  public void makeCompactionDue() {
    isCompactionDue = true;
  }

  /** Makes the journal appear too long during an action, in which the node must compact it. */
  public void compactDuring(Runnable action) {
    makeCompactionDue();
    action.run();
    assertThat(isCompactionDue).withFailMessage("the node did not compact its journal").isFalse();
  }

  /** Returns the records that the current incarnation has read from the journal. */
  public List<PeerMessage> replayed() {
    return List.copyOf(replayed);
  }

  /** Returns the context of the current incarnation. */
  public Context context() {
    return context;
  }

  /** Returns the current incarnation, as one of its types. */
  public <T> T as(Class<T> type) {
    return type.cast(host.node().orElseThrow());
  }

  /** Returns the disk, which all incarnations share. */
  public MemoryDisk disk() {
    return disk;
  }

  /** Returns the lines that all incarnations have logged. */
  public List<String> logLines() {
    return List.copyOf(logLines);
  }

  /** Returns whether the node reports unfinished work. */
  public boolean isWaiting() {
    return host.waitsFor().isPresent();
  }

  private void replyToLatest(Predicate<Message<?>> matches, Body reply) {
    Message<?> call =
        calls.reversed().stream()
            .filter(matches)
            .findFirst()
            .orElseThrow(() -> new AssertionError("the node has made no such call"));
    host.receive(replyOverTheWire(call, reply));
  }

  private Inbound replyOverTheWire(Message<?> call, Body reply) {
    return overTheWire(
        new Message<>(call.dest(), call.src(), reply, OptionalLong.empty(), call.msgId()));
  }

  private Inbound overTheWire(Message<?> message) {
    var json = new ByteArrayOutputStream();
    codec.encode(message, json);
    return codec.decode(json.toByteArray(), 0, json.size());
  }

  /** Returns a message as its receiver reads it. The codec knows only the messages to peers. */
  private Sent typed(Message<?> message) {
    boolean isToPeer = init.nodeIds().contains(message.dest());
    Message<?> received = isToPeer ? ((Inbound.Delivered) overTheWire(message)).message() : message;
    return new Sent(received.dest(), readBack(received.body()));
  }

  /** Returns a snapshot as the record from which it was made, and any other body unchanged. */
  private Body readBack(Body body) {
    return body instanceof EncodedBody encoded
        ? codec.bodies().bind(encoded.json(), 0, encoded.json().length, encoded.originalClass())
        : body;
  }

  private <R extends Request, P extends PeerMessage> NodeProgram<R, P> observed(
      NodeProgram<R, P> real) {
    return NodeProgram.of(
        real.requestType(),
        real.peerMessageType(),
        (realContext, parsedOptions) -> {
          context = new JournalObserver(realContext);
          return real.create(context, parsedOptions);
        });
  }

  /** Implements {@link #replayed} and {@link #compactDuring}. */
  private final class JournalObserver extends ForwardingContext {
    JournalObserver(Context real) {
      super(real);
    }

    @Override
    public <R extends PeerMessage> Journal<R> journal(Class<R> type, Consumer<R> stored) {
      Journal<R> real = super.journal(type, stored.andThen(replayed::add));
      return new Journal<>() {
        @Override
        public void append(R record) {
          real.append(record);
        }

        @Override
        public void replace(Collection<R> snapshot) {
          real.replace(snapshot);
        }

        @Override
        public void compactIfNeeded(Supplier<? extends Iterable<? extends R>> snapshot) {
          if (isCompactionDue) {
            isCompactionDue = false;
            List<R> records = new ArrayList<>();
            snapshot.get().forEach(records::add);
            real.replace(records);
          }
        }
      };
    }
  }

  private final class VirtualPlatform implements Platform {
    @Override
    public void transmit(Message<?> message) {
      disk.sync();
      if (message.inReplyTo().isPresent()) {
        repliesByMsgId.get(message.inReplyTo()).add(readBack(message.body()));
        return;
      }
      sent.add(typed(message));
      if (message.msgId().isPresent()) {
        calls.add(message);
      }
    }

    @Override
    public long nanoTime() {
      return nowNanos;
    }

    @Override
    public long wallClockMillis() {
      return wallClockMillis;
    }

    @Override
    public RandomGenerator random() {
      return random;
    }

    @Override
    public Disk disk(String folder, String file) {
      return disk;
    }

    @Override
    public MessageCodec codec() {
      return codec;
    }

    @Override
    public void log(String line) {
      assertThat(line).as("the node's log").doesNotStartWith("@rejected");
      logLines.add(line);
    }
  }
}

package glomers.core.runtime.startup;

import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.message.BroadcastVerbs.Broadcast;
import glomers.core.message.BroadcastVerbs.BroadcastOk;
import glomers.core.message.BroadcastVerbs.Read;
import glomers.core.message.BroadcastVerbs.ReadOk;
import glomers.core.message.BroadcastVerbs.Request;
import glomers.core.message.BroadcastVerbs.Topology;
import glomers.core.message.BroadcastVerbs.TopologyOk;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.message.Reply;
import glomers.core.node.Context;
import glomers.core.node.Node;
import glomers.core.node.NodeProgram;
import glomers.core.node.RetryPolicy;
import glomers.core.runtime.Nodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * A broadcast node that takes the place of a reader's node in the {@link WarmUp}, and in the
 * training of the JVM's ahead-of-time cache.
 *
 * <p>A reader's node may keep its state in a static field or in a file, where sample messages would
 * leave a trace. Most of a cold node's time goes to the JDK, Jackson and core rather than to its
 * own code, so any node that uses the same libraries prepares the JVM almost as well.
 */
final class StandIn {

  /** The system property that selects the stand-in. The bench's start script sets it. */
  static final String PROPERTY = "glomers.standIn";

  /** The requests that the stand-in receives, in the format of {@link WarmUp#SCRIPT}. */
  static final String SCRIPT = "stand-in.jsonl";

  private static final Duration ROUND = Duration.ofMillis(100);
  private static final RetryPolicy RETRIES =
      RetryPolicy.forever(Duration.ofMillis(500), Duration.ofSeconds(2));

  // A private record has no generated codec, so it uses Databind, as a source file's records do.
  @JsonTypeName("batch")
  private record Batch(long round, List<Broadcast> broadcasts) implements PeerMessage {}

  @JsonTypeName("batch_ok")
  private record BatchOk() implements Reply {}

  private StandIn() {}

  /** Runs the stand-in as a process, which trains the cache. */
  static void main(String[] arguments) {
    Nodes.run(arguments, program());
  }

  static NodeProgram<?, ?> program() {
    return NodeProgram.of(Request.class, Batch.class, BatchingNode::new);
  }

  /** Sends its clients' values to every peer, once per round. */
  private static final class BatchingNode implements Node<Request, Batch> {
    private final Context context;
    private final Set<Broadcast> received = new LinkedHashSet<>();
    private final List<Broadcast> unsent = new ArrayList<>();
    private long round;

    BatchingNode(Context context) {
      this.context = context;
      context.after(ROUND, this::sendBatch);
    }

    @Override
    public void onRequest(Message<Request> request) {
      switch (request.body()) {
        case Topology _ -> context.reply(request, new TopologyOk());
        case Broadcast broadcast -> {
          received.add(broadcast);
          unsent.add(broadcast);
          context.reply(request, new BroadcastOk());
        }
        case Read _ ->
            context.reply(request, new ReadOk(received.stream().map(Broadcast::message).toList()));
      }
    }

    @Override
    public void onPeerMessage(Message<Batch> message) {
      received.addAll(message.body().broadcasts());
      context.reply(message, new BatchOk());
    }

    private void sendBatch() {
      if (!unsent.isEmpty()) {
        var batch = new Batch(round++, unsent);
        context.peers().forEach(peer -> context.call(peer, batch, BatchOk.class, RETRIES, _ -> {}));
        unsent.clear();
      }
      context.after(ROUND, this::sendBatch);
    }
  }
}

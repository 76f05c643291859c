package glomers.kafka.raft.server;

import glomers.core.log.ReplicatedLog;
import glomers.core.message.KafkaVerbs.Request;
import glomers.core.message.Message;
import glomers.core.node.Node;
import glomers.kafka.raft.RaftMessage;
import glomers.kafka.raft.RaftMessage.AppendEntries;
import glomers.kafka.topics.Entry;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Puts the messages of a split batch back in order. A follower rejects entries that would leave a
 * gap in its log, so the leader would otherwise resend most of a batch whenever the network
 * reorders it. Holding a message back is safe, because Raft tolerates any delay.
 */
final class ReorderBuffer implements Node<Request, RaftMessage> {

  private final Node<Request, RaftMessage> node;
  private final ReplicatedLog<Entry> log;
  private final NavigableMap<Long, Message<RaftMessage>> byPrevLogIndex = new TreeMap<>();

  ReorderBuffer(Node<Request, RaftMessage> node, ReplicatedLog<Entry> log) {
    this.node = node;
    this.log = log;
  }

  @Override
  public void onRequest(Message<Request> request) {
    node.onRequest(request);
  }

  @Override
  public void onPeerMessage(Message<RaftMessage> message) {
    // A heartbeat never waits, because its rejection shows the leader where to resume.
    if (message.body() instanceof AppendEntries request && !request.entries().isEmpty()) {
      byPrevLogIndex.put(request.prevLogIndex(), message);
      deliverUpToFirstGap();
    } else {
      node.onPeerMessage(message);
    }
  }

  private void deliverUpToFirstGap() {
    while (!byPrevLogIndex.isEmpty() && byPrevLogIndex.firstKey() <= log.lastIndex()) {
      node.onPeerMessage(byPrevLogIndex.remove(byPrevLogIndex.firstKey()));
    }
  }
}

package glomers.kafka;

import glomers.core.log.CommittedOffsets;
import glomers.core.log.MemoryLog;
import glomers.core.message.KafkaVerbs.CommitOffsets;
import glomers.core.message.KafkaVerbs.CommitOffsetsOk;
import glomers.core.message.KafkaVerbs.ListCommittedOffsets;
import glomers.core.message.KafkaVerbs.ListCommittedOffsetsOk;
import glomers.core.message.KafkaVerbs.Poll;
import glomers.core.message.KafkaVerbs.Request;
import glomers.core.message.KafkaVerbs.Send;
import glomers.core.message.KafkaVerbs.SendOk;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.node.Context;
import glomers.core.node.Node;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Challenge 5a: a single node keeps a list, and a message's offset is its position in that list.
 *
 * <p>Breaks with a second node: both assign the same offsets to different messages.
 */
final class ListNode implements Node<Request, PeerMessage> {

  final MemoryLog<Send> log;
  final CommittedOffsets committed = new CommittedOffsets();
  private final Context context;
  private long nextOffset;

  ListNode(Context context, int maxPollRecords) {
    this.context = context;
    log = new MemoryLog<>(Optional::of, maxPollRecords);
  }

  @Override
  public void onRequest(Message<Request> request) {
    switch (request.body()) {
      case Send send -> {
        long offset = nextOffset++;
        log.append(offset, send);
        context.reply(request, new SendOk(offset));
      }
      case Poll(Map<String, Long> from) -> context.reply(request, log.poll(from, nextOffset));
      case CommitOffsets(Map<String, Long> offsets) -> {
        committed.merge(offsets);
        context.reply(request, new CommitOffsetsOk());
      }
      case ListCommittedOffsets(List<String> keys) ->
          context.reply(request, new ListCommittedOffsetsOk(committed.of(keys)));
    }
  }
}

package glomers.kafka.topics;

import glomers.core.log.CommittedOffsets;
import glomers.core.log.LogView.StoredMessage;
import glomers.core.log.MessageLog;
import glomers.core.log.ReplicatedLog;
import glomers.core.message.KafkaVerbs.PollOk;
import glomers.core.node.Options;
import glomers.kafka.topics.Command.CommitOffsets;
import glomers.kafka.topics.Command.Publish;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The state machine, and the log that drives it. The state consists of each key's messages, the
 * offsets that consumers have committed, and the recent requests. Nodes that apply the same entries
 * give the same replies.
 */
public final class Topics {

  private final MessageLog<Entry> applied;
  private final ReplicatedLog<Entry> log;
  private final CommittedOffsets committedOffsets = new CommittedOffsets();
  private final RecentRequests recentRequests = new RecentRequests();

  /** Creates an empty state machine that stores the applied entries in the given log. */
  public Topics(MessageLog<Entry> applied) {
    this.applied = applied;
    log = new ReplicatedLog<>(applied, Entry::term);
    log.addListener(recentRequests);
    log.addListener(this::onApplied);
  }

  /** Returns the number of messages at which the reply to a poll is full. */
  public static int maxPollRecords(Options options) {
    return options.count("--max-poll-records", 5_000, 1);
  }

  private void onApplied(long offset, Entry entry) {
    if (entry.command() instanceof CommitOffsets commit) {
      committedOffsets.merge(commit.offsets());
    }
  }

  /** Returns the oldest messages from the given offsets on, as many as fit into one reply. */
  public PollOk poll(Map<String, Long> from) {
    return applied.poll(from, log.lastApplied());
  }

  /** Returns the log, whose entries change the state when they are applied. */
  public ReplicatedLog<Entry> log() {
    return log;
  }

  /** Returns the offsets that consumers have committed. */
  public CommittedOffsets committedOffsets() {
    return committedOffsets;
  }

  /** Returns the requests that are known to be in the log. */
  public RecentRequests recentRequests() {
    return recentRequests;
  }

  /** Returns the messages in the unapplied entries. */
  public List<StoredMessage> unappliedMessages() {
    List<StoredMessage> messages = new ArrayList<>();
    for (long index = log.lastApplied() + 1; index <= log.lastIndex(); index++) {
      if (log.get(index).command() instanceof Publish publish) {
        messages.add(new StoredMessage(index - 1, publish.key(), publish.message()));
      }
    }
    return messages;
  }
}

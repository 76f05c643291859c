package glomers.kafka.raft.diskless;

import glomers.core.message.KafkaVerbs.Request;
import glomers.core.message.Message;
import glomers.core.node.Node;
import glomers.kafka.raft.RaftMessage;
import glomers.kafka.raft.RaftMessage.AppendEntriesResult;
import glomers.kafka.raft.RaftMessage.PreVoteRequest;
import glomers.kafka.raft.paper.Raft;
import glomers.kafka.topics.Command.AdmitVoter;
import java.util.List;
import java.util.Optional;

/** Wraps a node, and gets restarted nodes admitted by the rules of {@link VoterAdmission}. */
public final class AdmittingNode implements Node<Request, RaftMessage> {

  private final Node<Request, RaftMessage> node;
  private final Raft raft;
  private final VoterAdmission admission;

  public AdmittingNode(Node<Request, RaftMessage> node, Raft raft, VoterAdmission admission) {
    this.node = node;
    this.raft = raft;
    this.admission = admission;
  }

  @Override
  public void onRequest(Message<Request> request) {
    node.onRequest(request);
  }

  @Override
  public void onPeerMessage(Message<RaftMessage> message) {
    node.onPeerMessage(message);
    switch (message.body()) {
      // The leader discovers a new voter by its first reply.
      case AppendEntriesResult result when admission.needsAdmission(result.serverId()) ->
          raft.propose(List.of(AdmitVoter.joining(result.serverId())));
      // A leader may crash when only some nodes know that an admission is committed. The others
      // learn it here, because they may need the new voter to win the next election.
      case PreVoteRequest request -> {
        long peerTerm = request.term() - 1; // a pre-vote is for the sender's next term
        raft.observeCommit(peerTerm, request.lastCommitted());
      }
      default -> {}
    }
  }

  @Override
  public Optional<String> waitsFor() {
    return admission.counts(admission.self())
        ? Optional.empty()
        : Optional.of("its admission as a voter");
  }
}

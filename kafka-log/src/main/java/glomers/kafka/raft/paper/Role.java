package glomers.kafka.raft.paper;

import java.util.Map;
import java.util.Optional;

/** The three server states of §5.1 and Figure 4. A change of role discards the old role's state. */
public sealed interface Role permits Role.Follower, Role.Candidate, Leader {

  /** A follower, with the leader of the current term if it knows one. */
  record Follower(Optional<String> leaderId) implements Role {}

  /** A candidate, with the voter ID of each node that has granted its vote. */
  record Candidate(Map<String, String> votesGranted) implements Role {}
}

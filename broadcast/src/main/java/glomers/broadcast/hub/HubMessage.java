package glomers.broadcast.hub;

import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.gossip.Segment;
import glomers.core.gossip.VersionVector;
import glomers.core.message.PeerMessage;
import glomers.core.message.Reply;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * The peer messages of the step {@code hub}, which shares none with the earlier steps. In each of
 * them, {@code known} is the sender's version vector.
 */
public sealed interface HubMessage extends PeerMessage {

  /**
   * Carries new values, and is neither acknowledged nor resent. A large batch is left out: the
   * vector then makes the receiver pull, and the empty reply makes it download.
   */
  @JsonTypeName("push")
  record Push(VersionVector known, List<Segment<JsonNode>> segments) implements HubMessage {}

  /**
   * Carries a client's value to all nodes in direct mode, so no receiver relays it. A node that
   * misses the message gets the value through a pull or a heartbeat.
   */
  @JsonTypeName("direct_push")
  record DirectPush(VersionVector known, List<Segment<JsonNode>> segments) implements HubMessage {}

  /** Requests the values that the sender is missing, unless they are a large backlog. */
  @JsonTypeName("pull")
  record Pull(VersionVector known) implements HubMessage {}

  /** Requests the next chunk of a large backlog. */
  @JsonTypeName("download")
  record Download(VersionVector known) implements HubMessage {}

  /** The reply to a pull or a download. */
  @JsonTypeName("values")
  record Values(VersionVector known, List<Segment<JsonNode>> segments) implements Reply {}
}

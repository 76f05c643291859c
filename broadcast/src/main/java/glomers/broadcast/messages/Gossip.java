package glomers.broadcast.messages;

import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.gossip.Segment;
import glomers.core.gossip.VersionVector;
import glomers.core.message.PeerMessage;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * One half of an anti-entropy exchange, and the only peer message of the steps {@code gossip} and
 * {@code star}.
 *
 * @param known the sender's version vector
 * @param segments the values that the sender believes the receiver is missing
 * @param wantsReply whether the receiver should send its own gossip in return
 */
@JsonTypeName("gossip")
public record Gossip(VersionVector known, List<Segment<JsonNode>> segments, boolean wantsReply)
    implements PeerMessage {}

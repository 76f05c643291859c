package glomers.broadcast.hub;

import glomers.core.gossip.Segment;
import glomers.core.gossip.VersionVector;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * The values for one message. A value is never split, so the last one may exceed the size limit.
 *
 * @param isChunk whether the values reached the size limit, so that more may have to follow
 * @param transmissionMillis how much longer than a small message this one may take to arrive
 * @param known the sender's version vector when it selected the values
 */
record Update(
    List<Segment<JsonNode>> segments,
    boolean isChunk,
    long transmissionMillis,
    VersionVector known) {

  static final Update NONE = new Update(List.of(), false, 0, new VersionVector());

  boolean isChunkAcknowledgedBy(Gossip reply) {
    return isChunk
        && segments.stream().allMatch(segment -> reply.known().get(segment.log()) >= segment.end());
  }
}

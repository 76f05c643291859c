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
 * @param version the sender's {@link Replica#version} when it selected the values
 */
record Update(
    List<Segment<JsonNode>> segments, boolean isChunk, long transmissionMillis, long version) {

  static final Update NONE = new Update(List.of(), false, 0, 0);

  boolean isCoveredBy(VersionVector known) {
    return segments.stream().allMatch(segment -> known.get(segment.log()) >= segment.end());
  }
}

package glomers.kafka.segments;

import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.message.PeerMessage;
import glomers.core.node.Archive;
import glomers.kafka.topics.Entry;
import java.util.List;
import java.util.Optional;

/** The blocks in the archive. A sealed segment consists of its pages, followed by its index. */
public sealed interface Block extends PeerMessage {

  /** Consecutive entries, which are read together. */
  @JsonTypeName("page")
  record Page(List<Entry> entries) implements Block {}

  /**
   * The stored form of a {@link Segment}.
   *
   * @param keys the {@link KeyTable} in Base64
   * @param previous the index of the preceding segment, so that one address leads to all indexes
   */
  @JsonTypeName("index")
  record Index(
      long firstOffset,
      int entriesPerPage,
      List<Long> pageBounds,
      String keys,
      Optional<Archive.Address> previous)
      implements Block {}
}

package glomers.txn.deltas;

import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.gossip.VersionVector;
import glomers.core.message.PeerMessage;
import glomers.core.message.Reply;
import java.util.List;

/** The requests between the nodes of {@link DeltaTxnNode}, and their replies. */
public sealed interface DeltaMessage extends PeerMessage {

  /** Requests the versions that the sender's version vector does not cover. */
  @JsonTypeName("pull")
  record Pull(VersionVector known) implements DeltaMessage {}

  /** The reply to a {@link Pull}: the delta itself if it is small, or else an offer. */
  sealed interface PullReply extends Reply permits Delta, Offer {}

  /**
   * Describes a large delta, whose pages the receiver may fetch.
   *
   * @param known the version vector of the delta
   * @param maxPageBytes the size of the largest page, from which the receiver derives its timeouts
   */
  @JsonTypeName("offer")
  record Offer(long id, VersionVector known, int pageCount, long maxPageBytes)
      implements PullReply {}

  /** Requests one page of an offer. Pages are counted from 0. */
  @JsonTypeName("fetch")
  record Fetch(long offerId, int page) implements DeltaMessage {}

  /** The reply to a {@link Fetch}. */
  @JsonTypeName("page")
  record Page(List<Version> versions) implements Reply {}
}

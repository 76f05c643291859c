// The message types of WithNeighbor.

import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.core.message.PeerMessage;
import glomers.core.message.Reply;

@JsonTypeName("ask")
record Ask(String text) implements PeerMessage {}

@JsonTypeName("answer")
record Answer(String text) implements Reply {}

package glomers.kafka.topics;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import glomers.core.message.KafkaVerbs;
import java.util.Optional;

/**
 * An entry of the log.
 *
 * @param term the term in which a leader created the entry
 */
@JsonFormat(shape = JsonFormat.Shape.ARRAY)
@JsonPropertyOrder({"term", "command"})
public record Entry(long term, Command command) {

  /** Returns the client's message, if the entry holds one. */
  public Optional<KafkaVerbs.Send> message() {
    return command instanceof Command.Publish publish
        ? Optional.of(new KafkaVerbs.Send(publish.key(), publish.message()))
        : Optional.empty();
  }

  /** Returns an upper estimate of the entry's size in a message. */
  public long wireBytes() {
    return command.wireBytes();
  }
}

package glomers.bench.hint;

import static glomers.bench.text.PlainText.format;

import glomers.bench.json.JsonWords;
import glomers.bench.network.TracedMessage;
import glomers.bench.service.Services;
import glomers.bench.text.Seconds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A message that was read.
 *
 * @param answer the first answer that was sent after it, if it is a request and there is one
 */
record Said(TracedMessage message, JsonNode body, Optional<Said> answer) {

  private static final int MAX_CHARS = 100;

  /** One by itself. */
  static Said of(TracedMessage message) {
    return new Said(message, JsonWords.body(message.json()), Optional.empty());
  }

  /** Messages, each with its answer. */
  static List<Said> all(List<TracedMessage> messages) {
    Map<String, Said> answers = new HashMap<>();
    List<Said> all = new ArrayList<>(messages.size());
    for (TracedMessage message : messages.reversed()) { // answers first
      Said said = of(message);
      if (said.isAnswer()) {
        answers.put(said.exchange(), said);
      }
      Optional<Said> answer = Optional.ofNullable(answers.get(said.exchange()));
      all.add(said.isAnswer() ? said : new Said(message, said.body, answer));
    }
    return all.reversed();
  }

  String src() {
    return message.src();
  }

  String dest() {
    return message.dest();
  }

  long sentNanos() {
    return message.sentNanos();
  }

  long endNanos() {
    return message.endNanos();
  }

  boolean hasArrived() {
    return message.hasArrived();
  }

  String type() {
    return body.path("type").asString("");
  }

  boolean isToService() {
    return Services.NAMES.contains(dest());
  }

  boolean isAnswer() {
    return body.has("in_reply_to");
  }

  /** Whether it wants an answer. */
  boolean isRequest() {
    return body.has("msg_id") && !isAnswer();
  }

  /** The number that it tells another node, if it tells nothing else; else 0. */
  long number() {
    return isAnswer() || body.size() != (body.has("msg_id") ? 3 : 2)
        ? 0
        : body.valueStream().mapToLong(value -> value.asLong(0)).sum()
            - body.path("msg_id").asLong(0);
  }

  /** Who asks whom, and the request's number: the same for a request and its answers. */
  String exchange() {
    return isAnswer()
        ? dest() + " " + src() + " " + body.path("in_reply_to")
        : src() + " " + dest() + " " + body.path("msg_id");
  }

  /** Who says what to whom: the same for one that is said again. */
  String news() {
    return src() + " " + dest() + " " + text();
  }

  /** Its body without its number, which differs where the same is said again. */
  String text() {
    JsonNode rest = body.deepCopy();
    if (rest instanceof ObjectNode object) {
      object.remove("msg_id");
    }
    String text = rest.toString();
    return text.length() <= MAX_CHARS ? text : text.substring(0, MAX_CHARS) + "…";
  }

  /**
   * A formatted sentence in which {src}, {dest}, {sent}, {arrived} and {text} stand for its own.
   */
  String tell(String sentence, Object... values) {
    return format(sentence, values)
        .replace("{src}", src())
        .replace("{dest}", dest())
        .replace("{sent}", Seconds.of(sentNanos()))
        .replace("{arrived}", Seconds.of(endNanos()))
        .replace("{text}", text());
  }
}

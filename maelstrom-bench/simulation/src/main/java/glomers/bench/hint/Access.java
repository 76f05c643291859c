package glomers.bench.hint;

import glomers.bench.json.JsonWords;
import glomers.bench.text.Seconds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * A request to a key-value service.
 *
 * @param before what had last changed the key when this took effect, if anything had
 */
record Access(Said request, Optional<Access> before) {

  /** All of a run, in the order in which they took effect. */
  static List<Access> all(FailedRun run) {
    Map<String, Access> changes = new HashMap<>();
    List<Access> all = new ArrayList<>();
    run.talk()
        .filter(said -> said.isToService() && said.hasArrived())
        .sorted(Comparator.comparingLong(Said::endNanos))
        .forEach(said -> {
          Access access = new Access(said, Optional.ofNullable(changes.get(place(said))));
          access.written().ifPresent(_ -> changes.put(place(said), access));
          all.add(access);
        });
    return all;
  }

  String place() {
    return place(request);
  }

  private static String place(Said request) {
    return request.dest() + " " + request.body().path("key");
  }

  String node() {
    return request.src();
  }

  /** The node, and the key in its store. */
  String who() {
    return node() + " " + place(request);
  }

  long nanos() {
    return request.sentNanos();
  }

  private Optional<Said> answer(String type) {
    return request.answer().filter(answer -> answer.type().equals(type));
  }

  /** What the key got by this request; nothing if it was swapped for itself. */
  Optional<JsonNode> written() {
    return request.type().equals("write")
        ? Optional.of(request.body().path("value"))
        : answer("cas_ok")
            .map(_ -> request.body().path("to"))
            .filter(to -> !to.equals(request.body().path("from")));
  }

  /** What the node was answered that the key holds. */
  Optional<JsonNode> read() {
    return answer("read_ok").map(answer -> answer.body().path("value"));
  }

  /** What the key really held. */
  Optional<JsonNode> held() {
    return before.flatMap(Access::written);
  }

  boolean isRead() {
    return request.type().equals("read") && request.answer().isPresent();
  }

  boolean isRefused() {
    return request.type().equals("cas") && answer("error").isPresent();
  }

  /**
   * A sentence in which {node}, {store}, {key}, {sent}, {read} and {written} stand for what is its
   * own, and {other}, {held} and {since} for who had changed the key before, to what and when.
   */
  String tell(String sentence) {
    return sentence
        .replace("{node}", node())
        .replace("{store}", request.dest())
        .replace("{key}", JsonWords.bare(request.body().path("key")))
        .replace("{sent}", Seconds.of(nanos()))
        .replace("{read}", words(read()))
        .replace("{written}", words(written()))
        .replace("{other}", before.map(Access::node).orElse("nobody"))
        .replace("{held}", words(held()))
        .replace("{since}", Seconds.of(before.map(Access::nanos).orElse(0L)));
  }

  private static String words(Optional<JsonNode> value) {
    return value.map(JsonWords::brief).orElse("none");
  }
}

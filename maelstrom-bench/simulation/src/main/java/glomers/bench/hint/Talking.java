package glomers.bench.hint;

import glomers.bench.network.Packet;
import glomers.bench.run.RunResult.Failure;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Slips in how nodes talk, whatever about. */
final class Talking {

  /** By these a program says that it cannot handle a message, and not that it has to wait. */
  private static final Set<Integer> REFUSALS = Set.of(10, 12, 13);

  /** Go's scanner, for one, reads no line that is longer, if nobody tells it to. */
  private static final int LONG_LINE = 1 << 16;

  private Talking() {}

  /** {@code c0 → n0 init; n0 → n1 init_ok} */
  static Optional<String> misdirected(FailedRun run) {
    return run.amongServers()
        .filter(said -> said.type().equals("init_ok"))
        .findFirst()
        .map(said ->
            said.tell("{src} sent init_ok to {dest}. An answer goes to the src of the request"));
  }

  /** {@code n0 → n1 {"message":7}} */
  static Optional<String> noType(FailedRun run) {
    return run.amongServers()
        .filter(said -> said.type().isEmpty())
        .findFirst()
        .map(said ->
            said.tell("{src} sent {dest} a message without a type: {text}. ")
                + (said.body().path("body").has("type")
                    ? "That is a whole message. Send its body alone"
                    : "Give each body a \"type\""));
  }

  /** {@code c0 → n0 read; c1 → n0 add 3; (n0 ends)} */
  static Optional<String> lastBeforeItsEnd(FailedRun run) {
    Optional<String> ended = run.result.failure().map(Failure::ended);
    List<Said> got =
        run.talk()
            .filter(said -> said.hasArrived() && ended.equals(Optional.of(said.dest())))
            .sorted(Comparator.comparingLong(Said::endNanos))
            .toList();
    // What came before the last that it answered is done, and what came later may be unread.
    long open = got.reversed().stream().takeWhile(said -> said.answer().isEmpty()).count();
    Map<String, String> byType = new TreeMap<>();
    for (Said said : got.subList(got.size() - (int) open, got.size())) {
      int length = said.message().json().length();
      if (length > LONG_LINE) {
        return Optional.of(
            said.tell(
                "{dest} broke down with a line of %,d characters before it, {text} from {src}. Some programs read no more than 65,536",
                length));
      }
      byType.putIfAbsent(said.type(), said.tell("{text} from {src}"));
    }
    return byType.values().stream()
        .reduce("%s, or at %s"::formatted)
        .map(text -> ended.get() + " broke down at " + text);
  }

  /** {@code n0 → n1 gossip 7; n1 → n0 error 10} */
  static Optional<String> refusal(FailedRun run) {
    return run.amongNodes()
        .filter(said -> said.answer().filter(Talking::isRefusal).isPresent())
        .findFirst()
        .map(said ->
            said.tell("{dest} could not handle what {src} sent it, {text}, and answered ")
                + said.answer().orElseThrow().text());
  }

  private static boolean isRefusal(Said answer) {
    return answer.type().equals("error") && REFUSALS.contains(answer.body().path("code").asInt(0));
  }

  /** {@code n0 → seq-kv read a, msg_id 1; n0 → seq-kv read b, msg_id 1} */
  static Optional<String> sameNumber(FailedRun run) {
    Map<String, Said> lasts = new HashMap<>();
    for (Said said : run.amongServers().filter(Said::isRequest).toList()) {
      Said other = lasts.put(said.exchange(), said);
      if (other != null
          && !other.text().equals(said.text())
          && other.answer().equals(said.answer())
          && (said.isToService() || said.answer().isPresent())
          && !run.isStopped(said.src(), other.sentNanos(), said.sentNanos())) {
        return Optional.of(
            said.tell("{src} sent {dest} two requests with the msg_id ")
                + said.body().path("msg_id")
                + other.tell(", {text}")
                + said.tell(" and {text}: their answers can't be told apart"));
      }
    }
    return Optional.empty();
  }

  /** {@code c0 → n0 add 3; c0 → n0 add 3 again; n0 reads 6} */
  static Optional<String> doneTwice(FailedRun run) {
    Set<String> requests = new HashSet<>();
    return run.first("overcount", "duplicate").stream()
        .flatMap(_ -> run.talk())
        .filter(said -> Packet.isClient(said.src()) && said.hasArrived())
        .filter(
            said -> Set.of("add", "send").contains(said.type()) && !requests.add(said.exchange()))
        .findFirst()
        .map(said ->
            said.tell(
                "{src} sent its request {text} again, as clients do that get no answer in time, and it was carried out twice. A node knows a repeated request by its src and msg_id"));
  }
}

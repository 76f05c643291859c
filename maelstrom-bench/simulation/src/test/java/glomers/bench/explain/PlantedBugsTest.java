package glomers.bench.explain;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.fixture.Explanations;
import glomers.bench.fixture.Runs;
import glomers.bench.fixture.SmallNode;
import glomers.bench.fixture.SmallNode.Incoming;
import glomers.bench.json.Json;
import glomers.bench.junit.Seeds;
import glomers.bench.options.TestOptions;
import glomers.bench.run.RunSpec;
import glomers.bench.seed.CheckedRun;
import glomers.bench.shrink.Shrunk;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/**
 * Tests the reports for small nodes that have one bug each. A report must name the bug or show
 * clear evidence of it, and must not name a different bug.
 */
@Tag("integration")
public final class PlantedBugsTest {

  /**
   * A planted bug.
   *
   * @param options the workload's name and the options of the test
   * @param said what the report must contain
   * @param unsaid what it must not contain: a plausible but wrong cause
   */
  record Bug(
      String name, String options, Consumer<SmallNode> node, List<String> said, String unsaid) {

    Bug says(String... words) {
      return new Bug(name, options, node, List.of(words), unsaid);
    }

    Bug not(String words) {
      return new Bug(name, options, node, said, words);
    }

    RunSpec test() {
      String[] words = options.split(" ", 2);
      TestOptions test =
          TestOptions.defaults(words[0], 3).withSeed(1).with("--recovery 2 " + words[1]);
      return new RunSpec(test, SmallNode.program(node), List.of());
    }

    /** Returns the screen, which explains the smallest run if the failure can be shrunk. */
    String top() {
      CheckedRun run =
          Runs.shrink(test()).map(Shrunk::run).orElseGet(() -> CheckedRun.recorded(test()));
      return String.join("\n", Summary.lines(name, run.verdict(), run.record(), false));
    }

    @Override
    public String toString() {
      return name;
    }
  }

  private static Bug bug(String name, String options, Consumer<SmallNode> node) {
    return new Bug(name, options, node, List.of(), "");
  }

  // -------------------------------------------------------------------------------- shared by
  // nodes

  /** Configures a broadcast node, which passes each new value and its sender to {@code onNew}. */
  private static Set<JsonNode> values(SmallNode node, BiConsumer<JsonNode, String> onNew) {
    Set<JsonNode> values = new LinkedHashSet<>();
    node.on("read", read -> read.reply("messages", values));
    Consumer<Incoming> take =
        message -> {
          message.reply();
          if (values.add(message.get("message"))) {
            onNew.accept(message.get("message"), message.src);
          }
        };
    node.on("broadcast", take);
    node.on("share", take);
    return values;
  }

  private static void sendToOthers(SmallNode node, JsonNode value) {
    node.others.forEach(other -> node.send(other, "share", "message", value));
  }

  /** Configures a counter node that reads the sum from a service before each addition. */
  private static void storedSum(SmallNode node, String store, BiConsumer<Incoming, Long> add) {
    node.on(
        "add",
        message ->
            node.ask(
                store,
                found -> add.accept(message, found.path("value").asLong(0)),
                "read",
                "key",
                "sum"));
    node.on(
        "read",
        message ->
            node.ask(
                store,
                found -> message.reply("value", found.path("value").asLong(0)),
                "read",
                "key",
                "sum"));
  }

  private static final class Logs {
    final Map<String, List<JsonNode>> logs = new TreeMap<>();

    List<JsonNode> of(String key) {
      return logs.computeIfAbsent(key, _ -> new ArrayList<>());
    }

    List<Object> from(String key, int offset) {
      List<Object> entries = new ArrayList<>();
      for (int i = offset; i < of(key).size(); i++) {
        entries.add(List.of(i, of(key).get(i)));
      }
      return entries;
    }
  }

  /** Configures a node with a Kafka-style log that is not replicated. */
  private static Logs log(SmallNode node) {
    Logs logs = new Logs();
    Map<String, JsonNode> committed = new TreeMap<>();
    node.on(
        "send",
        send -> {
          List<JsonNode> log = logs.of(send.get("key").stringValue());
          log.add(send.get("msg"));
          send.reply("offset", log.size() - 1);
        });
    node.on(
        "poll",
        poll -> {
          Map<String, Object> found = new TreeMap<>();
          poll.get("offsets")
              .properties()
              .forEach(
                  one -> found.put(one.getKey(), logs.from(one.getKey(), one.getValue().asInt())));
          poll.reply("msgs", found);
        });
    node.on(
        "commit_offsets",
        commit -> {
          commit
              .get("offsets")
              .properties()
              .forEach(one -> committed.put(one.getKey(), one.getValue()));
          commit.reply();
        });
    node.on("list_committed_offsets", list -> list.reply("offsets", committed));
    return logs;
  }

  /** Applies a transaction to a store, and returns its result. */
  private static List<Object> done(JsonNode transaction, Map<JsonNode, JsonNode> store) {
    List<Object> done = new ArrayList<>();
    for (JsonNode one : transaction) {
      if (one.path(0).stringValue().equals("w")) {
        store.put(one.path(1), one.path(2));
        done.add(one);
      } else {
        JsonNode found = store.getOrDefault(one.path(1), Json.nothing());
        done.add(List.of("r", one.path(1), found));
      }
    }
    return done;
  }

  // ------------------------------------------------------------------------------------------ bugs

  static List<Bug> talking() {
    return List.of(
        bug(
                "a message without a type",
                "broadcast --time-limit 3",
                node ->
                    values(
                        node,
                        (value, _) ->
                            node.others.forEach(
                                other -> node.send(other, Json.object().set("message", value)))))
            .says(
                "n0 sent {\"message\":101} to n1 at 0 s, a body without a \"type\" string",
                "A body has a type"),
        bug(
                "a whole message as the body of another",
                "broadcast --time-limit 3",
                node -> {
                  Set<JsonNode> values = values(node, (_, _) -> {});
                  node.on(
                      "broadcast",
                      message -> {
                        values.add(message.get("message"));
                        JsonNode whole =
                            Json.object().put("src", message.src).set("body", message.body);
                        node.others.forEach(other -> node.send(other, whole));
                        message.reply();
                      });
                })
            .says(
                "n0 sent {\"src\":\"c1\",\"body\":{\"type\":\"broadcast\"",
                "a body without a \"type\" string"),
        bug(
                "a request of a type that no node handles",
                "unique-ids --time-limit 8 --availability total --nemesis partition",
                node -> node.on("generate", _ -> {}))
            .says("sent nothing for the rest of the run, although it received 2 more messages")
            .not("lock"),
        bug(
                "a reply without in_reply_to",
                "echo --time-limit 8",
                node ->
                    node.on(
                        "echo",
                        message -> node.send(message.src, "echo_ok", "echo", message.get("echo"))))
            .says("to c1 at 0 s, without in_reply_to.", "names its request in in_reply_to")
            .not("lock"),
        bug(
                "a reply to the wrong destination",
                "echo --time-limit 8",
                node ->
                    node.on(
                        "echo",
                        message ->
                            node.send(
                                node.name,
                                "echo_ok",
                                "echo",
                                message.get("echo"),
                                "in_reply_to",
                                message.get("msg_id"))))
            .says("to n0 at 0 s, but the request had come from c2")
            .not("lock"),
        bug(
                "a reply to init that goes to another node",
                "echo --time-limit 3",
                node -> node.on("init", init -> node.send(node.others.getFirst(), "init_ok")))
            .says("sent init_ok with \"src\":\"n2\" and \"dest\":\"n0\""),
        bug(
                "the same msg_id for all requests",
                "g-counter --time-limit 3",
                node -> {
                  values(node, (_, _) -> {});
                  node.on(
                      "add",
                      message -> {
                        node.send("seq-kv", "read", "key", "a", "msg_id", 1);
                        node.send("seq-kv", "read", "key", "b", "msg_id", 1);
                        message.reply();
                      });
                  node.on("read", read -> read.reply("value", 1));
                })
            .says("two requests with msg_id 1"),
        bug(
                "a message type that the peers reject",
                "broadcast --time-limit 3",
                node -> {
                  values(
                      node,
                      (value, _) ->
                          node.others.forEach(
                              other -> node.ask(other, _ -> {}, "gossip", "message", value)));
                  node.on(
                      "gossip",
                      message ->
                          node.send(
                              message.src,
                              "error",
                              "code",
                              10,
                              "text",
                              "not supported",
                              "in_reply_to",
                              message.get("msg_id")));
                })
            .says("n0 sent “gossip 101” to n1 at 0 s, which replied “error 10: not supported”"),
        bug(
                "a node that exits on a read",
                "broadcast --time-limit 3 --rate 1000",
                node -> {
                  Set<JsonNode> values = values(node, (value, _) -> sendToOthers(node, value));
                  node.on(
                      "read",
                      read -> {
                        if (values.size() > 20) {
                          node.exit("TypeError: Object of type set is not JSON serializable");
                        }
                        read.reply("messages", values);
                      });
                })
            .says("not JSON serializable", "c2 → n2  read, outcome unknown\n"),
        bug(
                "a Go node without a handler",
                "broadcast --time-limit 3",
                node ->
                    node.on(
                        "broadcast",
                        _ -> node.exit("2026/01/01 00:00:00 No handler for {\"src\":\"c1\"}")))
            .says("No handler for", "Go library needs a handler for each type")
            .not("mutex"),
        bug(
                "a Python node without a handler",
                "broadcast --time-limit 3",
                node ->
                    node.on(
                        "broadcast", _ -> node.exit("Exception: No handler for {\"src\": \"c1\"}")))
            .says("No handler for")
            .not("Go library"),
        bug(
                "a line that is too long for the peer's reader",
                "broadcast --node-count 2 --rate 20 --time-limit 3 --value-bytes 20000",
                node -> {
                  Set<JsonNode> values = values(node, (_, _) -> {});
                  node.every(
                      1000,
                      () ->
                          node.others.forEach(
                              other -> node.send(other, "journal", "values", values)));

                  node.on(
                      "journal",
                      journal -> {
                        if (journal.body.toString().length() > 65_536) {
                          node.exit("bufio.Scanner: token too long");
                        }
                        journal.get("values").forEach(values::add);
                      });
                })
            .says(
                "n1 received “journal",
                "a message of 80,073 characters",
                "token too long",
                "at most 65,536")
            .not("received “read"));
  }

  static List<Bug> repeating() {
    return List.of(
        bug(
                "values that are forwarded forever",
                "broadcast --time-limit 3",
                node -> {
                  values(node, (value, _) -> sendToOthers(node, value));
                  node.on("share", share -> sendToOthers(node, share.get("message")));
                })
            .says(
                "n1 sent “share 0” to n0 at 0 s, and n0 then sent “share 0” to n1",
                "n0 → n1  share 0",
                "the loop begins again",
                "forward what they have already seen"),
        bug(
                "one deadline for all attempts",
                "broadcast --time-limit 10 --nemesis partition --nemesis-interval 3",
                node ->
                    values(
                        node,
                        (value, _) ->
                            node.others.forEach(other -> persist(node, other, value, 500))))
            .says("n2 sent “share 0” to n0 at 0.001 s, and 1,314 more times")
            .not("hold no lock"),
        bug(
                "an acknowledgement that is ignored",
                "broadcast --time-limit 20",
                node ->
                    values(
                        node,
                        (value, _) ->
                            node.others.forEach(other ->
                                node.every(
                                    500,
                                    () ->
                                        node.send(
                                            other,
                                            "share",
                                            "message",
                                            value,
                                            "msg_id",
                                            7 + value.asInt())))))
            .says("kept resending", "although the reply was delivered"),
        bug(
                "a cas that is retried with the same old value",
                "g-counter --time-limit 3",
                node ->
                    storedSum(
                        node,
                        "seq-kv",
                        (message, found) -> swap(node, "seq-kv", message, found, true)))
            .says(
                "n1 sent “cas key=sum from=0 to=3” to seq-kv",
                "seq-kv replied “error 22: current value 3 is not 0”",
                "the loop began again"));
  }

  private static void persist(SmallNode node, String other, JsonNode value, int millis) {
    boolean[] isAnswered = new boolean[1];
    long end = node.millis() + millis;
    again(
        node,
        () -> end - node.millis(),
        isAnswered,
        () -> node.ask(other, _ -> isAnswered[0] = true, "share", "message", value));
  }

  private static void again(SmallNode node, LongSupplier left, boolean[] isAnswered, Runnable ask) {
    if (!isAnswered[0]) {
      ask.run();
      node.after((int) Math.max(1, left.getAsLong()), () -> again(node, left, isAnswered, ask));
    }
  }

  private static void swap(
      SmallNode node, String store, Incoming add, long found, boolean isStubborn) {
    node.ask(
        store,
        answer -> {
          if (answer.path("type").stringValue().equals("cas_ok") || !isStubborn) {
            add.reply();
          } else {
            swap(node, store, add, found, true);
          }
        },
        "cas",
        "key",
        "sum",
        "from",
        found,
        "to",
        found + add.get("delta").asLong(),
        "create_if_not_exists",
        true);
  }

  static List<Bug> identifiers() {
    return List.of(
        bug(
                "IDs without the node ID",
                "unique-ids --rate 1000 --time-limit 3",
                node -> {
                  long[] last = new long[2];
                  node.on(
                      "generate",
                      message -> {
                        last[1] = node.millis() == last[0] ? last[1] + 1 : 0;
                        last[0] = node.millis();
                        message.reply("id", (last[0] - 1_700_000_000_000L) << 22 | last[1]);
                      });
                })
            .says(
                "The generate at n1 and the generate at n0 overlapped",
                "An ID must differ between nodes")
            .not("2^53"),
        bug(
                "numbers that JavaScript rounds",
                "unique-ids --rate 1000 --time-limit 3",
                node -> {
                  long[] count = new long[1];
                  node.on(
                      "generate",
                      message -> {
                        long exact =
                            (2_000_000_000_000_000L + ++count[0]) * 10 + node.name.charAt(1);
                        String digits =
                            new BigDecimal(Double.toString((double) exact)).toPlainString();
                        message.reply("id", Long.parseLong(digits));
                      });
                })
            .says("above 2^53"),
        bug(
                "timestamps as IDs",
                "unique-ids --rate 5000 --concurrency 4n --time-limit 3",
                node ->
                    node.on("generate", message -> message.reply("id", node.name + node.millis())))
            .says("Two generate operations at n0 started within 1 ms of each other"),
        bug(
                "an ID counter that is reset by a restart",
                "unique-ids --nemesis kill --nemesis-interval 2 --time-limit 10",
                node -> {
                  int[] count = new int[1];
                  node.on("generate", message -> message.reply("id", node.name + "-" + count[0]++));
                })
            .says(
                "n1 was killed at 0.001 s. Without this fault, the same run passes.",
                "n1 restarted with empty memory"));
  }

  static List<Bug> values() {
    return List.of(
        bug(
                "a line topology",
                "broadcast --node-count 12 --latency 100 --time-limit 3 --rate 100 --concurrency 12",
                node ->
                    values(
                        node,
                        (value, src) -> {
                          int place = node.all.indexOf(node.name);
                          for (int next : new int[] {place - 1, place + 1}) {
                            if (next >= 0 && next < 12 && !node.all.get(next).equals(src)) {
                              node.send(node.all.get(next), "share", "message", value);
                            }
                          }
                        }))
            .says("stable latency: median 593 ms, maximum 1,101"),
        bug(
                "flooding a complete graph",
                "broadcast --node-count 12 --latency 100 --time-limit 3",
                node -> values(node, (value, _) -> sendToOthers(node, value)))
            .says("30.80 per operation (924 between servers)"),
        bug(
                "a value that is not stored",
                "broadcast --time-limit 3",
                node -> {
                  values(node, (_, _) -> {});
                  node.on("broadcast", Incoming::reply);
                })
            .says("n0 acknowledged it at 0 s, but no node has it")
            .not("sent no messages"),
        bug("no replication", "broadcast --time-limit 3", node -> values(node, (_, _) -> {}))
            .says("The nodes sent no messages to each other"),
        bug(
                "gossip that waits for a topology",
                "g-counter --time-limit 3",
                node -> {
                  long[] sum = new long[1];
                  node.on(
                      "add",
                      message -> {
                        sum[0] += message.get("delta").asLong();
                        message.reply();
                      });
                  node.on("read", read -> read.reply("value", sum[0]));
                  node.on(
                      "topology", _ -> node.every(100, () -> sendToOthers(node, Json.number(1))));
                })
            .says("The nodes sent no messages to each other"),
        bug(
                "no retry after a partition",
                "broadcast --time-limit 10 --nemesis partition --nemesis-interval 3",
                node -> values(node, (value, _) -> sendToOthers(node, value)))
            .says(
                "a partition dropped it. n1 sent nothing more to n0. Without this fault, the same run passes."),
        bug(
                "a node that does not forward values",
                "broadcast --time-limit 3 --node-count 3",
                node ->
                    values(
                        node,
                        (value, src) -> {
                          if (src.startsWith("c") && !node.name.equals("n1")) {
                            node.send("n1", "share", "message", value);
                          }
                        }))
            .says(
                "n1 received the broadcast at 0 s, and sent nothing to another node",
                "n1 acknowledged it at 0 s, but n0 still lacks it"),
        bug(
                "a node that has no neighbours after its restart",
                "broadcast --node-count 5 --time-limit 20 --rate 10 --nemesis kill --nemesis-interval 4",
                node -> {
                  List<String> neighbours = new ArrayList<>();
                  Set<JsonNode> values =
                      values(
                          node,
                          (value, _) ->
                              neighbours.forEach(
                                  other -> node.send(other, "share", "message", value)));
                  node.every(
                      500,
                      () ->
                          neighbours.forEach(other ->
                              values.forEach(
                                  value -> node.send(other, "share", "message", value))));
                  node.on(
                      "topology",
                      message -> {
                        message
                            .get("topology")
                            .path(node.name)
                            .valueStream()
                            .forEach(one -> neighbours.add(one.stringValue()));
                        message.reply();
                      });
                })
            .says("n0 was killed at", "n0 received only init after its restart", "no topology"),
        bug(
                "a value that is received but not stored",
                "broadcast --time-limit 3",
                node -> {
                  values(node, (value, _) -> sendToOthers(node, value));
                  node.on("share", _ -> {});
                })
            .says("n0 → n1  share 101\n", "n1 still lacks it"));
  }

  static List<Bug> counters() {
    return List.of(
        bug(
                "a read-modify-write without cas",
                "g-counter --time-limit 5 --rate 100 --latency 10",
                node ->
                    storedSum(
                        node,
                        "lin-kv",
                        (message, found) ->
                            node.ask(
                                "lin-kv",
                                _ -> message.reply(),
                                "write",
                                "key",
                                "sum",
                                "value",
                                found + message.get("delta").asLong())))
            .says(
                "The add at n1 and the add at n0 overlapped",
                "n0 wrote 2 to key \"sum\" in lin-kv at 0.021 s, after n1 had written 1"),
        bug(
                "an initialization that overwrites the sum",
                "g-counter --time-limit 5 --rate 1000 --latency 50 --latency-dist exponential --seed 35",
                node -> {
                  int[] count = new int[1];
                  storedSum(node, "seq-kv", (message, found) -> retried(node, message));
                  node.on(
                      "add",
                      message ->
                          node.ask(
                              "seq-kv",
                              found -> {
                                if (found.path("code").asInt(0) == 20) {
                                  node.ask(
                                      "seq-kv",
                                      _ -> retried(node, message),
                                      "write",
                                      "key",
                                      "sum",
                                      "value",
                                      0);
                                } else {
                                  retried(node, message);
                                }
                              },
                              "read",
                              "key",
                              "sum"));
                  node.on(
                      "read",
                      message ->
                          node.ask(
                              "seq-kv",
                              _ ->
                                  node.ask(
                                      "seq-kv",
                                      found ->
                                          message.reply("value", found.path("value").asLong(0)),
                                      "read",
                                      "key",
                                      "sum"),
                              "write",
                              "key",
                              "fresh",
                              "value",
                              node.name + count[0]++));
                })
            .says("wrote 0 to key \"sum\"")
            .not("- n2 wrote \""),
        bug(
                "a store that nobody reads",
                "g-counter --time-limit 3",
                node -> {
                  long[] sum = new long[1];
                  node.on(
                      "add",
                      message -> {
                        sum[0] += message.get("delta").asLong();
                        node.ask(
                            "seq-kv",
                            _ -> message.reply(),
                            "write",
                            "key",
                            node.name,
                            "value",
                            sum[0]);
                      });
                  node.on("read", read -> read.reply("value", 0));
                })
            .says("write key=n0 value=1 → write_ok", "n0 ended with 0 instead of 1")
            .not("seq-kv  read"),
        bug(
                "a stale read from seq-kv",
                "g-counter --time-limit 5 --rate 100 --seed 5",
                node -> storedSum(node, "seq-kv", (message, _) -> retried(node, message)))
            .says(
                "n1 read key \"sum\" in seq-kv at 2.001 s and got no value, although n0 had written 1",
                "If the service always uses its latest state, the same run passes."),
        bug(
                "a failed cas that is not retried",
                "g-counter --time-limit 5 --rate 100 --latency 10",
                node ->
                    storedSum(
                        node,
                        "lin-kv",
                        (message, found) -> swap(node, "lin-kv", message, found, false)))
            .says(
                "The add at n1 and the add at n0 overlapped", "cas key=sum from=0 to=1 → error 22"),
        bug(
                "a single sum that is merged with max",
                "g-counter --time-limit 5 --rate 100",
                node -> {
                  long[] sum = new long[1];
                  node.on(
                      "add",
                      message -> {
                        sum[0] += message.get("delta").asLong();
                        message.reply();
                      });
                  node.on("read", read -> read.reply("value", sum[0]));
                  node.on("sum", told -> sum[0] = Math.max(sum[0], told.get("sum").asLong()));
                  node.every(
                      250,
                      () -> node.others.forEach(other -> node.send(other, "sum", "sum", sum[0])));
                })
            .says(
                "started within 1 ms of each other",
                "n0 → n1  sum 2",
                "n1 → n0  sum 1",
                "n0 ended with 2 instead of 3")
            .not("counts nothing of the other nodes"),
        bug(
                "an addition that is sent only once",
                "g-counter --time-limit 10 --nemesis partition --nemesis-interval 3",
                node -> {
                  Map<String, Long> sums = new HashMap<>();
                  node.on(
                      "add",
                      message -> {
                        sums.merge(node.name, message.get("delta").asLong(), Long::sum);
                        node.others.forEach(
                            other -> node.send(other, "mine", "sum", sums.get(node.name)));
                        message.reply();
                      });
                  node.on("mine", told -> sums.put(told.src, told.get("sum").asLong()));
                  node.on(
                      "read",
                      read ->
                          read.reply(
                              "value", sums.values().stream().mapToLong(Long::longValue).sum()));
                })
            .says("a partition dropped it. n1 sent nothing more to n0."));
  }

  private static void retried(SmallNode node, Incoming add) {
    node.ask(
        "seq-kv",
        found -> {
          long value = found.path("value").asLong(0);
          node.ask(
              "seq-kv",
              answer -> {
                if (answer.path("type").stringValue().equals("cas_ok")) {
                  add.reply();
                } else {
                  retried(node, add);
                }
              },
              "cas",
              "key",
              "sum",
              "from",
              value,
              "to",
              value + add.get("delta").asLong(),
              "create_if_not_exists",
              true);
        },
        "read",
        "key",
        "sum");
  }

  static List<Bug> logs() {
    String two = "kafka --node-count 2 --concurrency 2n --time-limit 5 ";
    return List.of(
        bug("offsets that each node assigns on its own", two + "--rate 20", PlantedBugsTest::log)
            .says("offset 0 holds different messages", "sent no messages to each other")
            .not("its reply to a poll"),
        bug(
                "pairs with the message first",
                "kafka --node-count 1 --concurrency 2n --time-limit 5",
                node -> {
                  Logs logs = log(node);
                  node.on(
                      "poll",
                      poll -> {
                        Map<String, Object> found = new TreeMap<>();
                        poll.get("offsets")
                            .propertyNames()
                            .forEach(key -> {
                              List<Object> pairs = new ArrayList<>();
                              for (int i = 0; i < logs.of(key).size(); i++) {
                                pairs.add(List.of(logs.of(key).get(i), i));
                              }
                              found.put(key, pairs);
                            });
                        poll.reply("msgs", found);
                      });
                })
            .says("send 101 to key 8, acknowledged at offset 0", "→ 0 at offset 101"),
        bug(
                "a poll that skips the requested offset",
                "kafka --node-count 1 --concurrency 2n --time-limit 5",
                node -> {
                  Logs logs = log(node);
                  node.on(
                      "poll",
                      poll -> {
                        Map<String, Object> found = new TreeMap<>();
                        poll.get("offsets")
                            .properties()
                            .forEach(one ->
                                found.put(
                                    one.getKey(),
                                    logs.from(one.getKey(), one.getValue().asInt() + 1)));
                        poll.reply("msgs", found);
                      });
                })
            .says("poll key 9 from offset 0 → 102 at offset 1"),
        bug(
                "polls that return nothing",
                "kafka --node-count 1 --concurrency 2n --time-limit 5",
                node -> {
                  log(node);
                  node.on("poll", poll -> poll.reply("msgs", Map.of()));
                })
            .says("poll key 9 from offset 0 → nothing", "no poll returned that message"),
        bug(
                "a poll that returns unrequested keys",
                "kafka --node-count 1 --concurrency 2n --time-limit 5 --rate 200",
                node -> {
                  Logs logs = log(node);
                  node.on(
                      "poll",
                      poll -> {
                        Map<String, Object> found = new TreeMap<>();
                        logs.logs
                            .keySet()
                            .forEach(key ->
                                found.put(
                                    key, logs.from(key, poll.get("offsets").path(key).asInt(0))));
                        poll.reply("msgs", found);
                      });
                })
            .says("had not requested"));
  }

  static List<Bug> transactions() {
    String two = "txn-rw-register --node-count 2 --concurrency 2n --time-limit 5 --rate 200 ";
    return List.of(
        bug(
                "transactions that are echoed without being applied",
                two + "--consistency-models read-committed",
                node -> node.on("txn", message -> message.reply("txn", message.get("txn"))))
            .says("T0 wrote key 1 = 101, but then read that key as null"),
        bug(
                "writes that others see before their transaction is done",
                two
                    + "--consistency-models read-committed --nemesis partition --availability total",
                node -> {
                  Map<JsonNode, JsonNode> store = new HashMap<>();
                  node.on("write", write -> store.put(write.get("key"), write.get("value")));
                  node.on("txn", message -> inSteps(node, message, 0, new ArrayList<>(), store));
                })
            .says("G1b")
            .not("retry until"),
        bug(
                "a lock that is never released",
                two,
                node ->
                    node.on(
                        "txn",
                        message ->
                            lockAll(
                                node,
                                message.get("txn").valueStream().map(one -> one.path(1)).toList(),
                                () -> message.reply("txn", message.get("txn")))))
            .says(
                "n1 sent “cas key=\"lock 9\" from=free to=taken”",
                "Then 287 cas requests of n1 on that key failed",
                "with no write in between"),
        bug(
                "transactions that are not replicated",
                two,
                node -> {
                  Map<JsonNode, JsonNode> store = new HashMap<>();
                  node.on("txn", message -> message.reply("txn", done(message.get("txn"), store)));
                })
            .says("The nodes sent no messages to each other"));
  }

  /** Locks the keys in order, and retries while a key is locked. */
  private static void lockAll(SmallNode node, List<JsonNode> keys, Runnable then) {
    if (keys.isEmpty()) {
      then.run();
      return;
    }
    node.ask(
        "lin-kv",
        answer -> {
          if (answer.path("type").stringValue().equals("cas_ok")) {
            lockAll(node, keys.subList(1, keys.size()), then);
          } else {
            node.after(100, () -> lockAll(node, keys, then));
          }
        },
        "cas",
        "key",
        "lock " + keys.getFirst(),
        "from",
        "free",
        "to",
        "taken",
        "create_if_not_exists",
        true);
  }

  private static void inSteps(
      SmallNode node, Incoming txn, int place, List<Object> done, Map<JsonNode, JsonNode> store) {
    JsonNode one = txn.get("txn").path(place);
    if (one.isMissingNode()) {
      txn.reply("txn", done);
      return;
    }
    done.addAll(done(Json.array().add(one), store));
    if (one.path(0).stringValue().equals("w")) {
      node.others.forEach(
          other -> node.send(other, "write", "key", one.path(1), "value", one.path(2)));
    }
    node.after(2, () -> inSteps(node, txn, place + 1, done, store));
  }

  static List<Bug> waiting() {
    return List.of(
        bug(
                "a reader thread that blocks on an RPC",
                "g-counter --time-limit 8",
                node ->
                    node.on(
                        "add",
                        _ -> {
                          Set<Integer> unread = new HashSet<>();
                          node.ask("seq-kv", _ -> unread.add(1), "read", "key", "sum");
                          node.on("add", _ -> {});
                          node.on("read", _ -> {});
                        }))
            .says(
                "n0 fell silent: it sent its last message at 0 s",
                "n0 → seq-kv  read sum → error 20"));
  }

  /** Returns the nodes of a workload by the names of their bugs, for other tests. */
  public static Map<String, Consumer<SmallNode>> nodesOf(String workload) {
    Map<String, Consumer<SmallNode>> nodes = new TreeMap<>();
    all().stream()
        .filter(bug -> bug.options.startsWith(workload + " "))
        .forEach(bug -> nodes.put(bug.name, bug.node));
    return nodes;
  }

  static List<Bug> all() {
    List<Bug> all = new ArrayList<>();
    List.of(
            talking(),
            repeating(),
            identifiers(),
            values(),
            counters(),
            logs(),
            transactions(),
            waiting())
        .forEach(all::addAll);
    return all;
  }

  @ParameterizedTest
  @MethodSource("all")
  void the_first_screen_names_the_bug_or_shows_evidence_of_it(Bug bug) {
    String top = bug.top();
    assertThat(top).contains(bug.said).doesNotContainIgnoringCase("perhaps");
    if (!bug.unsaid.isEmpty()) {
      assertThat(top).doesNotContain(bug.unsaid);
    }
  }

  @ParameterizedTest
  @MethodSource("all")
  void every_named_event_is_in_the_trace_and_every_cause_passes_its_experiment(Bug bug) {
    for (long seed = 1; seed <= Seeds.times(1); seed++) {
      RunSpec test = bug.test().withSeed(seed);
      CheckedRun original = CheckedRun.recorded(test);
      Explanations.assertTraced(original);
      Explanations.assertCausesConfirmed(original, test.program());
      Runs.shrink(test)
          .map(Shrunk::run)
          .ifPresent(smallest -> {
            Explanations.assertTraced(smallest);
            Explanations.assertDisturbancesTraced(smallest);
            Explanations.assertCausesConfirmed(smallest, test.program());
          });
    }
  }
}

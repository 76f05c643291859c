package glomers.bench.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonTypeName;
import glomers.bench.engine.Chance;
import glomers.bench.engine.Decisions;
import glomers.bench.engine.Decisions.Kind;
import glomers.bench.engine.VirtualEventLoop;
import glomers.bench.fixture.Runs;
import glomers.bench.json.Json;
import glomers.bench.junit.Seeds;
import glomers.bench.nemesis.FaultSpan;
import glomers.bench.network.Latency;
import glomers.bench.network.LinkFaults;
import glomers.bench.network.Packet;
import glomers.bench.network.TracedMessage.Fate;
import glomers.bench.node.origin.Origin;
import glomers.bench.options.TestOptions;
import glomers.bench.options.TestOptions.Adversity;
import glomers.bench.options.TestOptions.NemesisKind;
import glomers.bench.plan.DecisionName;
import glomers.bench.plan.Plan;
import glomers.bench.plan.PlanFile;
import glomers.bench.run.RunSpec;
import glomers.bench.seed.CheckedRun;
import glomers.bench.seed.Repetition;
import glomers.bench.verdict.Validity;
import glomers.core.message.PeerMessage;
import glomers.core.message.SetVerbs;
import glomers.core.node.Context;
import glomers.core.node.Journal;
import glomers.core.node.Node;
import glomers.core.node.NodeProgram;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Tests that the simulated disk exposes durability bugs, and that the trace explains them. */
final class SimulatedDiskTest {

  private enum Flaw {
    NONE,
    ANSWERS_BEFORE_THE_SYNC,
    TRUSTS_A_TORN_RECORD,
    DOES_NOT_SYNC_SNAPSHOTS,
    DOES_NOT_SYNC_WHAT_IT_READ
  }

  /**
   * A single-node set that writes its own file. Each line holds all elements, and recovery uses the
   * last line before any corrupt one. A node that uses core's journal could have only the first of
   * these flaws, because the journal validates its records and holds back messages until a snapshot
   * is synced.
   */
  private static final class SetNode implements Guest {
    private static final Pattern WHOLE_LINES = Pattern.compile("([0-9 ]*+\n)*+");

    private final World world;
    private final Flaw flaw;
    private final ArrayNode elements = Json.array();
    private int records;

    SetNode(World world, Flaw flaw) {
      this.world = world;
      this.flaw = flaw;
    }

    @Override
    public void start() {
      try {
        String text = new String(world.disk().read().readAllBytes(), StandardCharsets.UTF_8);
        Matcher whole = WHOLE_LINES.matcher(text);
        int end = whole.lookingAt() ? whole.end() : 0;
        if (end < text.length() && flaw == Flaw.TRUSTS_A_TORN_RECORD) {
          world.disk().append("\n".getBytes(StandardCharsets.UTF_8));
          end = text.length();
        } else if (end < text.length() || flaw != Flaw.DOES_NOT_SYNC_WHAT_IT_READ) {
          world.disk().recoverUpTo(end);
        }
        Stream.of(text.substring(0, end).strip().replaceFirst("(?s).*\n", "").split("[ \0]+"))
            .filter(element -> !element.isEmpty())
            .forEach(element -> elements.add(Integer.parseInt(element)));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public void receive(Packet packet) {
      JsonNode body = Json.parse(new String(packet.json(), StandardCharsets.UTF_8)).path("body");
      String type = body.path("type").asString();
      ObjectNode reply = Json.body(type + "_ok").put("in_reply_to", body.path("msg_id").asLong());
      if (type.equals("read")) {
        reply.set("value", elements.deepCopy());
      }
      boolean isSnapshot = records % 4 == 3;
      if (type.equals("add") && !elements.valueStream().anyMatch(body.path("element")::equals)) {
        elements.add(body.path("element"));
        String line = String.join(" ", elements.valueStream().map(JsonNode::asString).toList());
        store((line + "\n").getBytes(StandardCharsets.UTF_8), isSnapshot);
      }
      ObjectNode message = Json.object().put("src", packet.dest()).put("dest", packet.src());
      byte[] json = message.set("body", reply).toString().getBytes(StandardCharsets.UTF_8);
      if (flaw == Flaw.ANSWERS_BEFORE_THE_SYNC
          || flaw == Flaw.DOES_NOT_SYNC_SNAPSHOTS && isSnapshot) {
        world.output().send(packet.dest(), packet.src(), json, Origin.UNKNOWN);
      } else {
        world.send(packet.dest(), packet.src(), json, Origin.UNKNOWN);
      }
    }

    private void store(byte[] record, boolean isSnapshot) {
      records++;
      if (isSnapshot) {
        world.disk().replace(record);
      } else {
        world.disk().append(record);
      }
    }

    @Override
    public void runTimers() {}

    @Override
    public long nextTimerNanos() {
      return Long.MAX_VALUE;
    }
  }

  private static RunSpec test(Flaw flaw, NemesisKind... nemeses) {
    Adversity adversity =
        new Adversity(Latency.NONE, LinkFaults.NONE, Set.of(nemeses), 1, OptionalInt.of(1));
    return new RunSpec(
        TestOptions.defaults("g-set", 1)
            .with("--concurrency 5 --time-limit 10 --rate 50 --recovery 1")
            .withAdversity(adversity),
        program(flaw),
        List.of());
  }

  private static ProgramSource program(Flaw flaw) {
    return arguments -> world -> new SetNode(world, flaw);
  }

  /** Returns the seeds whose runs are not valid. */
  private static Stream<RunSpec> failures(RunSpec test, long seeds) {
    return LongStream.rangeClosed(1, seeds)
        .mapToObj(test::withSeed)
        .filter(one -> CheckedRun.of(one, Repetition.NEVER).verdict().validity() != Validity.VALID);
  }

  @Tag("seeded")
  @Test
  void synced_data_survives_kills_full_disks_and_io_errors() {
    assertThat(failures(test(Flaw.NONE, NemesisKind.KILL, NemesisKind.DISK), Seeds.atMost(50)))
        .isEmpty();
  }

  @Tag("seeded")
  @Test
  void a_paused_node_sends_nothing_when_its_sync_completes() {
    for (long seed = 1; seed <= Seeds.atMost(20); seed++) {
      RunSpec test =
          RunSpec.of(
              test(Flaw.NONE, NemesisKind.PAUSE).withSeed(seed).toPlan(), program(Flaw.NONE));
      List<Long> saidNanos = new ArrayList<>();
      long beganNanos =
          test.run(
                  (packet, fate, nowNanos) -> {
                    if (fate == Fate.PENDING && packet.src().equals("n0")) {
                      saidNanos.add(nowNanos);
                    }
                  })
              .timing()
              .beganNanos();
      assertThat(saidNanos).isNotEmpty();
      for (FaultSpan pause : test.toPlan().faults()) {
        assertThat(saidNanos)
            .as("seed " + seed)
            .noneMatch(nanos ->
                nanos - beganNanos > pause.startNanos() && nanos - beganNanos < pause.stopNanos());
      }
    }
  }

  @Test
  void disk_decisions_are_recorded_in_the_plan() {
    RunSpec drawn = test(Flaw.TRUSTS_A_TORN_RECORD, NemesisKind.KILL, NemesisKind.DISK).withSeed(4);
    Plan plan = PlanFile.read(PlanFile.write(drawn.toPlan()));
    assertThat(plan.named(Set.of(Kind.SYNC, Kind.UNSYNCED, Kind.TORN)))
        .extracting(DecisionName::kind)
        .contains(Kind.SYNC, Kind.UNSYNCED, Kind.TORN);
    assertThat(
            CheckedRun.of(RunSpec.of(plan, drawn.program()), Repetition.NEVER).record().history())
        .isEqualTo(CheckedRun.of(drawn, Repetition.NEVER).record().history());
  }

  @Tag("integration")
  @ParameterizedTest
  @CsvSource({
    "ANSWERS_BEFORE_THE_SYNC, lost 1 record that was not synced",
    "TRUSTS_A_TORN_RECORD, 'lost 1 record that was not synced, except for a fragment of one'",
    "DOES_NOT_SYNC_SNAPSHOTS, lost 1 record that was not synced",
  })
  void a_durability_bug_is_found_and_the_trace_shows_the_lost_data(Flaw flaw, String loss) {
    RunSpec failed = failures(test(flaw, NemesisKind.KILL), 100).findFirst().orElseThrow();
    List<String> trace = Runs.shrink(failed).orElseThrow().text();
    assertThat(trace).hasSizeLessThan(20).anyMatch(line -> line.endsWith(loss));
    assertThat(trace).anyMatch(line -> line.contains("still lacks"));
  }

  /**
   * Returns whether a second crash loses data that the node recovered after the first. Kills are so
   * frequent that the node often replies and crashes again before its first write.
   */
  private static boolean forgetsWhatAnEarlierKillHasLeft(ProgramSource program) {
    Adversity kills =
        new Adversity(
            Latency.NONE, LinkFaults.NONE, Set.of(NemesisKind.KILL), 0.1, OptionalInt.of(1));
    TestOptions options =
        TestOptions.defaults("g-set", 1)
            .with("--concurrency 100 --time-limit 5 --rate 50 --recovery 1")
            .withAdversity(kills);
    RunSpec test = new RunSpec(options, program, List.of("--data", "simulated"));
    return failures(test, 50).findFirst().isPresent();
  }

  @Tag("integration")
  @Test
  void a_node_that_does_not_sync_recovered_data_loses_it_in_a_second_crash() {
    assertThat(
            forgetsWhatAnEarlierKillHasLeft(
                arguments -> world -> new SetNode(world, Flaw.DOES_NOT_SYNC_WHAT_IT_READ)))
        .isTrue();
  }

  @JsonTypeName("added")
  private record Added(JsonNode element) implements PeerMessage {}

  private static Node<SetVerbs.Request, PeerMessage> journaledSet(Context context) {
    Set<JsonNode> elements = new LinkedHashSet<>();
    Journal<Added> journal = context.journal(Added.class, added -> elements.add(added.element()));
    return request -> {
      switch (request.body()) {
        case SetVerbs.Add(JsonNode element) -> {
          if (elements.add(element)) {
            journal.append(new Added(element));
          }
          context.reply(request, new SetVerbs.AddOk());
        }
        case SetVerbs.Read() -> context.reply(request, new SetVerbs.ReadOk(elements));
      }
    };
  }

  @Tag("integration")
  @Test
  void a_journal_syncs_the_data_that_it_recovers() {
    var program = NodeProgram.of(SetVerbs.Request.class, SimulatedDiskTest::journaledSet);
    assertThat(forgetsWhatAnEarlierKillHasLeft(ProgramSource.of(program))).isFalse();
  }

  @Tag("integration")
  @Test
  void a_journal_recovers_from_any_damage_caused_by_a_power_failure() {
    var program = NodeProgram.of(SetVerbs.Request.class, SimulatedDiskTest::journaledSet);
    TestOptions options = test(Flaw.NONE, NemesisKind.KILL).options();
    RunSpec test =
        new RunSpec(
            options.with("--concurrency 200 --time-limit 5 --rate 2000 --recovery 1"),
            ProgramSource.of(program),
            List.of("--data", "simulated"));
    assertThat(failures(test, Seeds.times(10))).isEmpty();
  }

  /** Returns a test of a set whose snapshots hold the elements that the function selects. */
  private static RunSpec compactedSet(UnaryOperator<List<Added>> selection) {
    var program =
        NodeProgram.of(
            SetVerbs.Request.class,
            (Context context) -> {
              List<Added> stored = new ArrayList<>();
              Journal<Added> journal = context.journal(Added.class, stored::add);
              return request -> {
                if (request.body() instanceof SetVerbs.Add(JsonNode element)) {
                  stored.add(new Added(element));
                  journal.append(stored.getLast());
                  journal.compactIfNeeded(() -> selection.apply(stored));
                  context.reply(request, new SetVerbs.AddOk());
                } else {
                  var elements = new LinkedHashSet<>(stored.stream().map(Added::element).toList());
                  context.reply(request, new SetVerbs.ReadOk(elements));
                }
              };
            });
    TestOptions options = test(Flaw.NONE, NemesisKind.KILL).options();
    return new RunSpec(options, ProgramSource.of(program), List.of("--data", "simulated"));
  }

  @Tag("seeded")
  @Test
  void a_short_run_fails_a_node_whose_snapshot_is_empty_but_not_one_whose_snapshot_is_whole() {
    long seeds = Seeds.atMost(5);
    assertThat(failures(compactedSet(_ -> List.of()), seeds)).hasSize((int) seeds);
    assertThat(failures(compactedSet(all -> all), seeds)).isEmpty();
  }

  @Tag("integration")
  @Test
  void the_trace_of_a_kill_says_when_the_journal_was_replaced_with_a_snapshot() {
    RunSpec failed = compactedSet(_ -> List.of()).withSeed(1);

    assertThat(Runs.shrink(failed).orElseThrow().text())
        .anyMatch(line ->
            line.matches(".*n0 killed; n0 had replaced its journal with a snapshot at \\d.*"));
  }

  @Test
  void only_a_snapshot_that_survives_a_kill_counts_and_the_first_write_is_none() {
    Set<String> outcomes = new HashSet<>();
    for (int seed = 1; seed <= 20; seed++) {
      var loop = new VirtualEventLoop();
      var disk = new SimulatedDisk(loop, "n0");
      disk.start(Decisions.drawnFrom(new Chance(seed)).about("n0"));
      disk.replace("first\n".getBytes(StandardCharsets.UTF_8));
      loop.runUntil(disk.safeAtNanos());
      disk.replace("snapshot\n".getBytes(StandardCharsets.UTF_8));
      boolean survives = disk.kill().isEmpty();
      String content = survives ? "snapshot\n" : "first\n";
      disk.recoverUpTo(content.length());

      assertThat(disk.read()).asString(StandardCharsets.UTF_8).isEqualTo(content);
      assertThat(disk.snapshotNanos())
          .isEqualTo(survives ? OptionalLong.of(loop.nowNanos()) : OptionalLong.empty());
      outcomes.add(content);
    }
    assertThat(outcomes).hasSize(2);
  }

  @Test
  void a_kill_keeps_the_synced_length_although_no_other_batch_follows() {
    var loop = new VirtualEventLoop();
    var disk = new SimulatedDisk(loop, "n0");
    disk.start(Decisions.drawnFrom(new Chance(1)).about("n0"));
    for (List<String> batch : List.of(List.of("a\n"), List.of("b\n", "c\n"))) {
      batch.forEach(record -> disk.append(record.getBytes(StandardCharsets.UTF_8)));
      loop.runUntil(disk.safeAtNanos());
    }
    disk.kill();

    assertThat(disk.read()).asString(StandardCharsets.UTF_8).isEqualTo("a\nb\nc\n");
    assertThat(disk.syncedBytes()).hasValue(6);
  }
}

package glomers.bench.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.engine.Chance;
import glomers.bench.engine.Decisions;
import glomers.bench.engine.EventLoop;
import glomers.bench.engine.VirtualEventLoop;
import glomers.bench.fixture.SmallNode;
import glomers.bench.network.Latency;
import glomers.bench.network.LinkFaults;
import glomers.bench.network.Network;
import glomers.bench.network.Partition;
import glomers.bench.node.NodeOutput;
import glomers.bench.node.ServerNode;
import glomers.bench.node.log.LogSink;
import glomers.bench.options.TestOptions;
import glomers.bench.options.TestOptions.NemesisKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class NemesisTest {

  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  private final VirtualEventLoop loop = new VirtualEventLoop();

  private static final List<String> NODES = List.of("n0", "n1", "n2", "n3", "n4");

  /** Creates a nemesis for five stub nodes. */
  private static Nemesis nemesis(EventLoop loop, double delaySeconds, NemesisKind... kinds) {
    TestOptions.Adversity adversity =
        TestOptions.Adversity.NONE.withNemeses(Set.of(kinds)).withNemesisDelay(delaySeconds);
    Network network =
        new Network(
            loop, NODES, Latency.NONE, LinkFaults.NONE, true, Decisions.drawnFrom(new Chance(1)));
    return new Nemesis(
        TestOptions.defaults("echo", 5).withAdversity(adversity),
        loop,
        loop::nowNanos,
        network,
        name -> new UnstartedNode(name, loop, network),
        event -> {});
  }

  /** A node that accepts every fault, and recovers at once. */
  private record UnstartedNode(String name, EventLoop loop, Network network)
      implements NodeFault.Target {

    @Override
    public ServerNode node() {
      var output = new NodeOutput(name, loop, network, LogSink.NONE, (_, _) -> {});
      Chance chance = new Chance(1);
      return SmallNode.program(_ -> {})
          .nodes(0, List.of())
          .create(output, chance, Decisions.drawnFrom(chance));
    }

    @Override
    public String kill() {
      return "";
    }

    @Override
    public void exit(NemesisKind cause, String reason) {}

    @Override
    public void restart(Runnable onReady) {
      onReady.run();
    }
  }

  private static List<FaultSpan> drawn(double delaySeconds, NemesisKind... kinds) {
    VirtualEventLoop loop = new VirtualEventLoop();
    Nemesis nemesis = nemesis(loop, delaySeconds, kinds);
    nemesis.start(new Chance(3));
    loop.runUntil((long) ((10_000 + delaySeconds) * SECOND));
    return nemesis.spans();
  }

  private void runFor(long seconds) {
    loop.after(TimeUnit.SECONDS.toNanos(seconds), loop::stop);
    loop.run();
  }

  @Test
  void faults_alternately_start_and_stop_with_delays_of_up_to_twice_the_interval() {
    List<FaultSpan> spans = drawn(0, NemesisKind.PARTITION);
    assertThat(spans).hasSizeBetween(425, 575);
    assertThat(spans.getFirst().startNanos()).as("as on Maelstrom").isZero();
    long before = 0;
    for (FaultSpan span : spans) {
      assertThat(span.startNanos() - before).isBetween(0L, 20 * SECOND);
      assertThat(span.stopNanos() - span.startNanos()).isBetween(0L, 20 * SECOND);
      assertThat(span.partition().cutsAnything()).isTrue();
      before = span.stopNanos();
    }
  }

  @Test
  void the_first_kill_occurs_within_twice_the_interval() {
    assertThat(drawn(0, NemesisKind.KILL).getFirst().startNanos()).isBetween(1L, 20 * SECOND);
  }

  @Tag("integration")
  @Test
  void a_delay_shifts_the_whole_schedule_without_changing_it() {
    List<FaultSpan> atOnce = drawn(0, NemesisKind.values());
    assertThat(drawn(7.5, NemesisKind.values()))
        .isEqualTo(
            atOnce.stream()
                .map(span ->
                    span.at(span.startNanos() + 7_500_000_000L, span.stopNanos() + 7_500_000_000L))
                .toList());
  }

  @Tag("integration")
  @Test
  void adding_one_kind_of_fault_does_not_change_the_schedule_of_another() {
    List<FaultSpan> both = drawn(0, NemesisKind.PARTITION, NemesisKind.KILL);
    assertThat(both.stream().filter(span -> span.kind() == NemesisKind.PARTITION).toList())
        .isEqualTo(drawn(0, NemesisKind.PARTITION));
  }

  @Test
  void sampled_faults_never_take_down_more_than_a_minority() {
    Set<String> down = new LinkedHashSet<>();
    List<FaultSpan> spans = drawn(0, NemesisKind.KILL, NemesisKind.PAUSE);
    spans.forEach(span -> {
      loop.at(span.startNanos(), () -> down.addAll(span.nodes()));
      loop.at(span.startNanos(), () -> assertThat(down).hasSizeLessThanOrEqualTo(2));
      loop.at(span.stopNanos(), () -> down.removeAll(span.nodes()));
    });
    runFor(11_000);
    assertThat(spans).anyMatch(span -> span.nodes().size() == 2);
  }

  @Test
  void an_unlimited_budget_often_takes_down_one_node_and_sometimes_all() {
    var all = new DownBudget(NODES, 5, loop, () -> true, () -> {});
    Map<Integer, Integer> counts = new HashMap<>();
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < 6_000; i++) {
      List<String> taken = all.take(NODES, random);
      counts.merge(taken.size(), 1, Integer::sum);
      taken.forEach(node -> all.giveBack(node, false));
    }
    // Six targets are equally likely: any number, one, a minority third, a minority, a majority,
    // and all.
    assertThat(counts.get(1)).isBetween(2_000, 2_400);
    assertThat(counts.get(5)).isBetween(1_000, 1_400);
  }

  @Test
  void healing_ends_the_active_faults_and_cancels_later_ones() {
    Partition cut = new Partition(Map.of("n0", Set.of("n1")));
    Nemesis nemesis = nemesis(loop, 0);
    nemesis.start(
        List.of(
            new FaultSpan(SECOND, 2 * SECOND, cut, "one"),
            new FaultSpan(30 * SECOND, 60 * SECOND, cut, "one"),
            new FaultSpan(70 * SECOND, 80 * SECOND, cut, "one")));
    runFor(45);
    assertThat(nemesis.present()).isEqualTo("partition: n0 cannot receive from n1");
    nemesis.heal();
    assertThat(nemesis.present()).isEmpty();
    assertThat(nemesis.events().stream().map(FaultEvent::isStart).toList())
        .containsExactly(true, false, true, false);
    runFor(1_000);
    assertThat(nemesis.events()).hasSize(4);
  }

  private boolean isConnected = true;
  private final DownBudget budget = new DownBudget(NODES, 2, loop, () -> isConnected, () -> {});

  /** Takes down a random set of nodes, as far as the budget allows. */
  private List<String> takeSome(SplittableRandom random) {
    List<String> shuffled = PartitionKind.shuffled(NODES, random);
    return budget.take(shuffled.subList(0, 1 + random.nextInt(NODES.size())));
  }

  @Test
  void kills_and_pauses_together_stay_within_the_budget_of_down_nodes() {
    List<Integer> downCounts = new ArrayList<>();
    SplittableRandom random = new SplittableRandom(3);
    List<String> killed = List.of();
    List<String> paused = List.of();
    for (int i = 0; i < 1_000; i++) {
      if (random.nextBoolean()) {
        killed.forEach(node -> budget.giveBack(node, true));
        killed = killed.isEmpty() ? takeSome(random) : List.of();
      } else {
        paused.forEach(node -> budget.giveBack(node, false));
        paused = paused.isEmpty() ? takeSome(random) : List.of();
      }
      assertThat(Collections.disjoint(killed, paused)).isTrue();
      downCounts.add(killed.size() + paused.size());
      runFor(random.nextInt(5));
    }
    assertThat(downCounts).contains(0, 1, 2).allMatch(count -> count <= 2);
  }

  @Test
  void killed_nodes_count_against_the_budget_until_the_cluster_has_been_healthy_for_a_while() {
    Set<String> ever = new HashSet<>();
    SplittableRandom random = new SplittableRandom(1);
    isConnected = false;
    killInTurns(random, 10, ever);
    assertThat(ever).as("the partition never ended").hasSize(2);

    isConnected = true;
    budget.disturbed();
    runFor(1);
    killInTurns(random, 0, ever);
    assertThat(ever).as("too soon").hasSize(2);

    killInTurns(random, 3, ever);
    assertThat(ever).hasSize(5);
  }

  private void killInTurns(SplittableRandom random, long pauseSeconds, Set<String> ever) {
    for (int i = 0; i < 50; i++) {
      runFor(pauseSeconds);
      List<String> killed = takeSome(random);
      ever.addAll(killed);
      killed.forEach(node -> budget.giveBack(node, true));
    }
  }
}

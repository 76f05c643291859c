package glomers.bench.run;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.fixture.BroadcastFixtures;
import glomers.bench.fixture.Fixtures;
import glomers.bench.history.Operation;
import glomers.bench.history.Operation.Outcome;
import glomers.bench.nemesis.FaultEvent;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.TestOptions;
import glomers.bench.options.TestOptions.Adversity;
import glomers.bench.options.TestOptions.NemesisKind;
import glomers.bench.recording.RunRecord;
import glomers.bench.verdict.RunChecker;
import glomers.core.message.EchoVerbs.Echo;
import glomers.core.message.EchoVerbs.EchoOk;
import glomers.core.message.EchoVerbs.Request;
import glomers.core.message.ErrorCode;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.node.Context;
import glomers.core.node.Node;
import glomers.core.node.NodeProgram;
import glomers.core.node.Options;
import glomers.core.node.Promises.Durability;
import glomers.core.node.RequestFailed;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests client failover, idle periods, and an early end of faults. */
final class LoadTest {

  /** How n0 handles a request. Node n1 always replies. */
  private enum First {
    SILENT,
    OPEN,
    DEFINITE
  }

  private record Echoing(First first) implements NodeProgram<Request, PeerMessage> {
    @Override
    public Class<Request> requestType() {
      return Request.class;
    }

    @Override
    public Class<PeerMessage> peerMessageType() {
      return PeerMessage.class;
    }

    @Override
    public Node<Request, PeerMessage> create(Context context, Options options) {
      return new Node<>() {
        @Override
        public void onRequest(Message<Request> request) {
          if (context.self().equals("n0")) {
            switch (first) {
              case SILENT -> {
                return;
              }
              case OPEN -> throw new RequestFailed(ErrorCode.TIMEOUT, "who knows");
              case DEFINITE -> throw new RequestFailed(ErrorCode.ABORT, "certainly not");
            }
          }
          context.reply(request, new EchoOk(((Echo) request.body()).echo()));
        }
      };
    }
  }

  private static RunRecord run(TestOptions options, NodeProgram<?, ?> program) {
    return new RunSpec(options, ProgramSource.of(program), List.of()).run(RunObserver.NONE);
  }

  /** Runs one client that starts at n0 and may fail over to n1. */
  private static List<Operation> impatient(First first) {
    return run(
            TestOptions.defaults("echo", 2)
                .with("--concurrency 1 --time-limit 10 --rate 2 --recovery 0 --patience 0.5"),
            new Echoing(first))
        .history();
  }

  @Test
  void a_client_fails_over_to_another_node_after_a_timeout() {
    assertThat(impatient(First.SILENT))
        .isNotEmpty()
        .allSatisfy(operation -> {
          assertThat(operation.outcome()).isEqualTo(Outcome.OK);
          assertThat(operation.node()).isEqualTo("n1");
          assertThat(operation.completedNanos() - operation.invokedNanos())
              .isBetween(500_000_000L, 700_000_000L);
        });
  }

  @Test
  void a_client_fails_over_immediately_after_an_indefinite_error() {
    assertThat(impatient(First.OPEN))
        .isNotEmpty()
        .allSatisfy(operation -> {
          assertThat(operation.outcome()).isEqualTo(Outcome.OK);
          assertThat(operation.completedNanos() - operation.invokedNanos())
              .isLessThan(400_000_000L);
        });
  }

  @Test
  void a_client_does_not_fail_over_after_a_definite_error() {
    assertThat(impatient(First.DEFINITE))
        .isNotEmpty()
        .allSatisfy(operation -> {
          assertThat(operation.outcome()).isEqualTo(Outcome.FAIL);
          assertThat(operation.node()).isEqualTo("n0");
        });
  }

  private static List<Operation> mainPhase(RunRecord result) {
    return result.history().stream().filter(operation -> !operation.isFinal()).toList();
  }

  private static long longestGapNanos(List<Operation> history) {
    long longest = 0;
    for (int i = 1; i < history.size(); i++) {
      longest =
          Math.max(longest, history.get(i).invokedNanos() - history.get(i - 1).invokedNanos());
    }
    return longest;
  }

  @Tag("integration")
  @Test
  void idle_periods_leave_gaps_in_the_load_and_reduce_the_operation_count() {
    TestOptions busy =
        TestOptions.defaults("unique-ids", 3)
            .with("--concurrency 3 --time-limit 60 --rate 100 --recovery 1")
            .withSeed(1);
    TestOptions idle =
        busy.with("--concurrency 3 --time-limit 60 --rate 100 --recovery 1 --idle 5");
    List<Operation> all = mainPhase(run(busy, Fixtures.goodUniqueIds()));
    List<Operation> fewer = mainPhase(run(idle, Fixtures.goodUniqueIds()));
    assertThat(longestGapNanos(all)).isLessThan(100_000_000L);
    assertThat(longestGapNanos(fewer)).isGreaterThan(1_000_000_000L);
    assertThat(fewer.size()).isBetween(all.size() / 5, 4 * all.size() / 5);
  }

  @Tag("integration")
  @Test
  void no_fault_is_injected_after_the_nemesis_end_time() {
    var adversity =
        new Adversity(
            Adversity.NONE.latency(),
            new glomers.bench.network.LinkFaults(0.5, 0, 0),
            Set.of(NemesisKind.PARTITION),
            1,
            0,
            OptionalDouble.of(10),
            OptionalInt.empty(),
            Durability.CLUSTER,
            TestOptions.NemesisTiming.RANDOM,
            List.of(),
            0,
            OptionalInt.empty());
    TestOptions options =
        TestOptions.defaults("broadcast", 3)
            .with("--concurrency 3 --time-limit 40 --rate 10")
            .withAdversity(adversity);
    RunRecord result = run(options, BroadcastFixtures.GOOD);
    assertThat(result.faults())
        .isNotEmpty()
        .allSatisfy(fault -> assertThat(fault.timeNanos()).isLessThanOrEqualTo(10_000_000_000L));
    assertThat(result.faults().getLast()).extracting(FaultEvent::isStart).isEqualTo(false);
    assertThat(RunChecker.check(result).reasons()).isEmpty();
  }

  @Test
  void the_constructors_of_a_load_agree_with_its_options() {
    TestOptions options =
        TestOptions.defaults("echo", 1)
            .with("--concurrency 2 --time-limit 3 --rate 4 --recovery 5");

    assertThat(options.load()).isEqualTo(new TestOptions.Load(2, 3, 4, 5));
    assertThat(options.with("--idle 6 --patience 7").load())
        .isEqualTo(
            new TestOptions.Load(2, 3, 4, 5, 6, OptionalDouble.of(7), OptionalDouble.empty()));
  }
}

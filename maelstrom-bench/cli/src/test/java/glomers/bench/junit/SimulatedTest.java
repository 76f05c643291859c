package glomers.bench.junit;

import static glomers.bench.options.TestOptions.NemesisKind.KILL;
import static glomers.bench.options.TestOptions.NemesisKind.PARTITION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import glomers.bench.history.Operation;
import glomers.bench.options.TestOptions;
import glomers.broadcast.HubProgram;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.message.UniqueIdsVerbs.GenerateOk;
import glomers.core.message.UniqueIdsVerbs.Request;
import glomers.core.node.Context;
import glomers.core.node.Node;
import glomers.core.runtime.Nodes;
import glomers.uniqueids.UniqueIdsProgram;
import java.nio.file.Path;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests of nodes as somebody else writes them, and what they say when they fail. */
final class SimulatedTest {

  /** Repeats itself after a restart. */
  static final class Counting {
    public static void main(String[] commandLine) {
      Nodes.run(commandLine, Request.class, Counting::node);
    }

    private static Node<Request, PeerMessage> node(Context context) {
      return new Node<>() {
        private long count;

        @Override
        public void onRequest(Message<Request> request) {
          context.reply(request, new GenerateOk(context.self() + "-" + count++));
        }
      };
    }
  }

  @Simulated(
      workload = "unique-ids",
      nodes = 3,
      rate = 50,
      timeLimit = 10,
      faults = {KILL, PARTITION},
      loss = 0.2,
      seeds = 20)
  void a_correct_node_is_valid_and_a_broken_one_is_told_apart(Seeds seeds) {
    seeds.areValid(UniqueIdsProgram::main);
    seeds.show("duplicate-id", Counting::main);
  }

  @Simulated(
      "-w unique-ids --node-count 3 --rate 50 --time-limit 10 --nemesis kill --seed 1 --runs 5")
  void a_failure_names_the_seed_the_reason_how_to_repeat_it_and_its_page(Seeds seeds) {
    Throwable failure = catchThrowable(() -> seeds.areValid(Counting::main));
    assertThat(failure)
        .isInstanceOf(AssertionError.class)
        .message()
        .contains(
            "INVALID  unique-ids, seed 1 of 1 to 5",
            "duplicate-id: ",
            "reproduce     mvn test -Dtest=" + SimulatedTest.class.getName() + "#a_failure_names",
            "-Dsimulated.seed=1");
    String page = failure.getMessage().replaceFirst("(?s).*\n  report +", "").strip();
    assertThat(Path.of(page)).exists().content().contains("duplicate-id");
    assertThatThrownBy(() -> seeds.show("lost", Counting::main))
        .hasMessageContaining(
            "no seed of 1 to 5 shows lost; the anomalies found are [duplicate-id]");
  }

  @Nested
  final class Inner {

    @Simulated("-w unique-ids --node-count 1 --time-limit 10 --nemesis kill --nemesis-interval 1")
    void the_shell_leaves_the_name_of_a_nested_class_whole(Seeds seeds) {
      assertThatThrownBy(() -> seeds.areValid(Counting::main))
          .hasMessageContaining("-Dtest='glomers.bench.junit.SimulatedTest$Inner#the_shell_");
    }
  }

  @Test
  void a_plan_is_one_run_with_its_own_command_line() {
    Seeds run = Seeds.of(Path.of("src/test/resources/glomers/bench/junit/counting.json"));
    run.show("duplicate-id", UniqueIdsProgram::main);
    assertThatThrownBy(() -> run.areValid(UniqueIdsProgram::main))
        .hasMessageContaining("reproduce     use the same plan");
  }

  /** Only where all nodes share one count are its identifiers unique. */
  static final class CountingTogether {
    private static long count;

    public static void main(String[] commandLine) {
      Nodes.run(commandLine, Request.class, CountingTogether::node);
    }

    private static Node<Request, PeerMessage> node(Context context) {
      return request -> context.reply(request, new GenerateOk("id-" + count++));
    }
  }

  /** The same in a field of the test around it. */
  private static long countOfTest;

  private static Node<Request, PeerMessage> countingInTest(Context context) {
    return request -> context.reply(request, new GenerateOk("id-" + countOfTest++));
  }

  @Simulated("-w broadcast --nodes a,b --rate 20 --time-limit 2 --runs 1")
  void nodes_have_the_names_that_they_are_given(Seeds seeds) {
    assertThat(seeds.histories(new HubProgram()).getFirst())
        .extracting(Operation::node)
        .containsOnly("a", "b");
  }

  @Simulated(workload = "unique-ids", nodes = 3, rate = 20, timeLimit = 5, seeds = 5)
  void nodes_share_no_static_fields(Seeds seeds) {
    seeds.allShowOnly("duplicate-id", CountingTogether::main);
    seeds.allShowOnly(
        "duplicate-id",
        commandLine -> Nodes.run(commandLine, Request.class, SimulatedTest::countingInTest));
    assertThat(countOfTest).isZero();
  }

  /** Never answers. */
  static final class Endless {
    public static void main(String[] commandLine) {
      Nodes.run(
          commandLine,
          Request.class,
          context ->
              request -> {
                while (context.peers().size() == 2) {}
              });
    }
  }

  @Tag("thorough")
  @Simulated(workload = "unique-ids", nodes = 3, rate = 20, timeLimit = 5, seeds = 1)
  void an_endless_loop_ends(Seeds seeds) {
    seeds.allShowOnly(Seeds.ENDED_ITSELF, Endless::main);
  }

  @Simulated(workload = "unique-ids", nodes = 3, rate = 20, timeLimit = 5, seeds = 2)
  void a_node_that_ends_itself_does_not_end_the_test(Seeds seeds) {
    seeds.allShowOnly(
        Seeds.ENDED_ITSELF,
        commandLine -> Nodes.run(commandLine, Request.class, context -> request -> System.exit(3)));
  }

  @Test
  void an_option_that_is_not_there_is_told() {
    TestOptions calm = TestOptions.defaults("unique-ids", 3);
    assertThatThrownBy(() -> Seeds.of(calm, 1).with("--los 0.2"))
        .hasMessageContaining("--los is unknown. The known options are: ")
        .hasMessageContaining(" --loss,");
  }

  @Simulated(workload = "queue", nodes = 1, seeds = 1)
  void a_workload_that_is_not_there_is_told(Seeds seeds) {
    assertThatThrownBy(() -> seeds.areValid(Counting::main))
        .hasMessageContaining("unknown workload 'queue'; known: ");
    assertThatThrownBy(() -> seeds.areValid(commandLine -> {}))
        .hasMessageContaining("main does not start a node");
  }
}

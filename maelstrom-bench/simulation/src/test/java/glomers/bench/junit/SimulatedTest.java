package glomers.bench.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import glomers.bench.fixture.BroadcastFixtures;
import glomers.bench.fixture.Fixtures;
import glomers.bench.history.Operation;
import glomers.bench.options.TestOptions;
import glomers.core.message.Message;
import glomers.core.message.PeerMessage;
import glomers.core.message.UniqueIdsVerbs.GenerateOk;
import glomers.core.message.UniqueIdsVerbs.Request;
import glomers.core.node.Context;
import glomers.core.node.Node;
import glomers.core.node.NodeProgram;
import glomers.core.runtime.Nodes;
import glomers.core.runtime.Step;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the JUnit extension as a user would use it, including its failure messages. */
final class SimulatedTest {

  /** A node that generates duplicate identifiers after a restart. */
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

  /** A program that is correct by default, and is {@link Counting} with {@code --step counting}. */
  static final class Steps {
    public static void main(String[] commandLine) {
      Nodes.run(
          commandLine,
          new Step("counting", NodeProgram.of(Request.class, Counting::node)),
          new Step("incarnation", Fixtures.goodUniqueIds()));
    }
  }

  @Tag("seeded")
  @Simulated(
      "-w unique-ids --node-count 3 --rate 50 --time-limit 10 --nemesis kill,partition"
          + " --loss 0.2 --runs 20")
  void a_correct_node_is_valid_and_a_broken_node_shows_its_anomaly(Seeds seeds) {
    seeds.areValid(Steps::main);
    seeds.show("duplicate-id", Counting::main);
  }

  @Tag("seeded")
  @Simulated(
      "-w unique-ids --node-count 3 --rate 50 --time-limit 10 --nemesis kill --seed 1 --runs 5")
  void a_failure_names_the_seed_the_reason_and_the_reproduce_command(Seeds seeds) {
    Throwable failure = catchThrowable(() -> seeds.areValid(Counting::main));
    assertThat(failure)
        .isInstanceOf(AssertionError.class)
        .message()
        .contains(
            "INVALID  unique-ids, seed 1 of 1 to 5",
            "duplicate-id: ",
            "reproduce     mvn test -Dtest=" + SimulatedTest.class.getName() + "#a_failure_names",
            "-Dsimulated.seed=1");

    assertThatThrownBy(() -> seeds.show("lost", Counting::main))
        .hasMessageContaining(
            "no seed of 1 to 5 shows lost; the anomalies found are [duplicate-id]");
  }

  @Nested
  final class Inner {

    @Tag("seeded")
    @Simulated("-w unique-ids --node-count 1 --time-limit 10 --nemesis kill --nemesis-interval 1")
    void the_shell_command_quotes_the_name_of_a_nested_class(Seeds seeds) {
      assertThatThrownBy(() -> seeds.areValid(Counting::main))
          .hasMessageContaining("-Dtest='glomers.bench.junit.SimulatedTest$Inner#the_shell_");
    }
  }

  @Tag("seeded")
  @Test
  void a_plan_replays_one_run_with_its_recorded_node_arguments() {
    Seeds run = Seeds.of(Path.of("src/test/resources/glomers/bench/junit/counting.json"));
    run.show("duplicate-id", Steps::main);
    assertThatThrownBy(() -> run.areValid(Steps::main))
        .hasMessageContaining("duplicate-id")
        .hasMessageNotContaining("reproduce");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void a_plan_may_have_a_byte_order_mark(Charset charset, @TempDir Path folder) throws IOException {
    String plan = Files.readString(Path.of("src/test/resources/glomers/bench/junit/counting.json"));
    Path saved = Files.writeString(folder.resolve("plan.json"), "\uFEFF" + plan, charset);

    Seeds.of(saved).show("duplicate-id", Steps::main);
  }

  @Tag("seeded")
  @Test
  void a_failure_outside_a_simulated_method_names_its_seed_but_no_command() {
    Seeds seeds =
        Seeds.of(TestOptions.defaults("unique-ids", 1), 1)
            .with("--nemesis kill --nemesis-interval 1");
    assertThatThrownBy(() -> seeds.areValid(Counting::main))
        .hasMessageContaining("unique-ids, seed 1")
        .hasMessageNotContaining("reproduce");
  }

  /** A node whose identifiers are unique only if all nodes share the static counter. */
  static final class CountingTogether {
    private static long count;

    public static void main(String[] commandLine) {
      Nodes.run(commandLine, Request.class, CountingTogether::node);
    }

    private static Node<Request, PeerMessage> node(Context context) {
      return request -> context.reply(request, new GenerateOk("id-" + count++));
    }
  }

  /**
   * A shared counter like that of {@link CountingTogether}, but declared in the enclosing test
   * class.
   */
  private static long countOfTest;

  private static Node<Request, PeerMessage> countingInTest(Context context) {
    return request -> context.reply(request, new GenerateOk("id-" + countOfTest++));
  }

  @Simulated("-w broadcast --nodes a,b --rate 20 --time-limit 2 --runs 1")
  void nodes_use_the_configured_names(Seeds seeds) {
    assertThat(seeds.histories(BroadcastFixtures.GOOD).getFirst())
        .extracting(Operation::node)
        .containsOnly("a", "b");
  }

  @Simulated("-w broadcast --node-count 2 --rate 10 --time-limit 1 --recovery-deadline 5 --runs 1")
  void histories_omit_the_probes_that_final_reads_cannot_reflect(Seeds seeds) {
    assertThat(seeds.histories(BroadcastFixtures.GOOD).getFirst())
        .isNotEmpty()
        .noneMatch(Operation::isRecovery);
  }

  @Tag("seeded")
  @Simulated("-w unique-ids --node-count 3 --rate 20 --time-limit 5 --runs 5")
  void nodes_share_no_static_fields(Seeds seeds) {
    seeds.allShowOnly("duplicate-id", CountingTogether::main);
    seeds.allShowOnly(
        "duplicate-id",
        commandLine -> Nodes.run(commandLine, Request.class, SimulatedTest::countingInTest));
    assertThat(countOfTest).isZero();
  }

  /** A node that loops forever instead of replying. */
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

  @Tag("integration")
  @Simulated("-w unique-ids --node-count 3 --rate 20 --time-limit 5 --runs 1")
  void a_node_in_an_infinite_loop_is_stopped(Seeds seeds) {
    seeds.allShowOnly(Seeds.ENDED_ITSELF, Endless::main);
  }

  @Tag("seeded")
  @Simulated("-w unique-ids --node-count 3 --rate 20 --time-limit 5 --runs 2")
  void a_node_that_exits_does_not_terminate_the_test_jvm(Seeds seeds) {
    seeds.allShowOnly(
        Seeds.ENDED_ITSELF,
        commandLine -> Nodes.run(commandLine, Request.class, context -> request -> System.exit(3)));
  }

  @Test
  void an_unknown_option_is_rejected_with_the_list_of_known_options() {
    TestOptions calm = TestOptions.defaults("unique-ids", 3);
    assertThatThrownBy(() -> Seeds.of(calm, 1).with("--los 0.2"))
        .hasMessageContaining("--los is unknown. The known options are: ")
        .hasMessageContaining(" --loss,");
  }

  @Tag("seeded")
  @Simulated("-w queue --node-count 1 --runs 1")
  void an_unknown_workload_or_a_main_without_a_node_is_rejected(Seeds seeds) {
    assertThatThrownBy(() -> seeds.areValid(Counting::main))
        .hasMessageContaining("unknown workload 'queue'; known: ");
    assertThatThrownBy(() -> seeds.areValid(commandLine -> {}))
        .hasMessageContaining("main does not start a node");
  }
}

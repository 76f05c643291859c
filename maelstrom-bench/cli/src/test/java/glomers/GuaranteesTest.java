package glomers;

import static glomers.core.node.Hardship.CLOCK;
import static glomers.core.node.Hardship.DUPLICATION;
import static glomers.core.node.Hardship.KILL;
import static glomers.core.node.Hardship.LOSS;
import static glomers.core.node.Hardship.ONE_WAY;
import static glomers.core.node.Hardship.PARTITION;
import static glomers.core.node.Hardship.PAUSE;
import static glomers.core.node.Hardship.REORDERING;
import static glomers.core.node.Hardship.REPETITION;
import static glomers.core.node.Hardship.REPETITION_ELSEWHERE;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.fixture.Runs;
import glomers.bench.junit.Seeds;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.Settings;
import glomers.bench.runner.RunSummary;
import glomers.bench.swarm.Configuration;
import glomers.bench.swarm.Probe;
import glomers.bench.swarm.SearchSpace;
import glomers.core.node.NodeProgram;
import glomers.core.node.Options;
import glomers.core.node.Promises;
import glomers.core.runtime.StdioRuntime;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that a step's lesson, its class comment and its {@link Promises} list the same faults, and
 * searches the step under those faults.
 */
final class GuaranteesTest {

  /** The lessons' entry for a step that is wrong on purpose, and declares nothing. */
  private static final String NAIVE = "–";

  private static final Map<String, String> REQUESTS =
      Map.of(
          "echo", "\"echo\",\"echo\":1",
          "unique-ids", "\"generate\"",
          "broadcast", "\"broadcast\",\"message\":1",
          "g-counter", "\"add\",\"delta\":1",
          "kafka", "\"send\",\"key\":\"k\",\"msg\":1",
          "txn-rw-register", "\"txn\",\"txn\":[[\"r\",1,null],[\"w\",2,9],[\"r\",2,null]]");

  /** A step's row in its lesson's table. */
  private record Row(Path source, String tolerates) {}

  static Stream<Solution> steps() {
    return Solution.all().filter(solution -> !solution.step().isEmpty());
  }

  /** The other steps cannot reply before a service does. */
  static Stream<Solution> withoutService() {
    return Solution.all().filter(solution -> !solution.step().endsWith("-kv"));
  }

  @ParameterizedTest
  @MethodSource("steps")
  void the_lesson_and_the_class_comment_list_the_declared_faults(Solution solution)
      throws IOException {
    Promises declared = solution.program().promises(Options.parse(List.of()));
    Row row = row(solution);
    if (row.tolerates().equals(NAIVE)) {
      assertThat(declared)
          .as("the guarantees of the naive step %s", solution)
          .isEqualTo(Promises.DEFAULTS);
    } else {
      assertThat(row.tolerates())
          .as("the lesson's row for %s", solution)
          .isEqualTo(describe(solution, declared));
      String sentence = "Tolerates: " + describe(solution, declared) + ".";
      assertThat(comments(row.source()))
          .withFailMessage("The class comment of %s must say: %s", solution, sentence)
          .contains(sentence);
    }
  }

  @Tag("integration")
  @ParameterizedTest
  @MethodSource("steps")
  void the_search_finds_a_bug_in_each_naive_step_and_in_no_other(Solution solution)
      throws IOException {
    var program = ProgramSource.of(solution.program());
    var space = new SearchSpace(program, Settings.parse("-w " + solution.workload()), List.of());
    Probe probe = space.probe();
    Stream<Configuration> failures =
        Stream.concat(
                LongStream.range(0, Seeds.times(12))
                    .mapToObj(seed -> space.sampleDeep(seed, probe)),
                LongStream.range(0, Seeds.times(4)).mapToObj(space::sampleBroad))
            .filter(sampled -> failsOrHangs(Runs.summary(sampled.toSpec(program))));

    if (!row(solution).tolerates().equals(NAIVE)) {
      assertThat(failures).as("the failing runs of %s", solution).isEmpty();
    } else {
      assertThat(failures.findFirst())
          .as("a failing run of the naive step %s", solution)
          .isPresent();
    }
  }

  private static boolean failsOrHangs(RunSummary run) {
    Set<String> warnings = run.details().orElseThrow().warnings().keySet();
    return !run.findings().isEmpty()
        || warnings.contains("no-reply")
        || warnings.contains("unanswered-call");
  }

  static Stream<Solution> toleratingCrashes() {
    return steps()
        .filter(solution -> solution.program().promises(Options.parse(List.of())).tolerates(KILL));
  }

  @Tag("integration")
  @ParameterizedTest
  @MethodSource("toleratingCrashes")
  void an_idle_cluster_recovers_from_messages_that_outlive_a_restart(Solution solution) {
    var program = ProgramSource.of(solution.program());
    Settings given = Settings.parse("--nemesis-timing restart -w " + solution.workload());
    var space = new SearchSpace(program, given, List.of());
    Probe probe = space.probe();

    for (long seed = 0; seed < Seeds.times(30); seed++) {
      Configuration sampled = space.sampleDeep(seed, probe);
      assertThat(Runs.summary(sampled.toSpec(program)).findings())
          .as("%s under %s", solution, sampled)
          .isEmpty();
    }
  }

  @ParameterizedTest
  @MethodSource("withoutService")
  void a_single_node_replies_to_a_request_that_ends_its_input(Solution solution) {
    String input =
        """
        {"src":"c1","dest":"n0","body":{"type":"init","msg_id":1,"node_id":"n0","node_ids":["n0"]}}
        {"src":"c1","dest":"n0","body":{"msg_id":2,"type":%s}}
        """
            .formatted(REQUESTS.get(solution.workload()));
    var in = new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8));
    var out = new ByteArrayOutputStream();
    NodeProgram<?, ?> program = solution.program();

    new StdioRuntime(program, List.of(), in, out, new PrintStream(OutputStream.nullOutputStream()))
        .run();

    assertThat(out.toString(StandardCharsets.UTF_8))
        .as("the output of %s", solution)
        .contains("_ok\",\"in_reply_to\":2");
  }

  /** Lists the declared faults in the terms of maelstrom-core/docs/steps.md. */
  private static String describe(Solution solution, Promises promises) {
    assertThat(promises.hardships())
        .as("the faults that %s declares", solution)
        .containsAll(Set.of(PARTITION, LOSS, DUPLICATION, REORDERING));
    List<String> faults = new ArrayList<>(List.of("network faults"));
    if (promises.tolerates(ONE_WAY)) {
      faults.add("one-way partitions");
    }
    if (promises.tolerates(PAUSE)) {
      faults.add("pauses");
    }
    if (promises.tolerates(CLOCK)) {
      faults.add("clock faults");
    }
    if (promises.tolerates(REPETITION)) {
      faults.add(
          promises.tolerates(REPETITION_ELSEWHERE)
              ? "retries at any node"
              : "retries at the same node");
    }
    if (promises.tolerates(KILL)) {
      faults.add(
          switch (promises.down()) {
            case MINORITY -> "crashes of a minority";
            case ALL_BUT_FIRST -> "crashes of followers";
            case ALL_BUT_ONE -> "crashes of all nodes but one";
            case ALL -> "crashes of all nodes";
          });
    }
    return String.join(", ", faults);
  }

  private static Row row(Solution solution) throws IOException {
    String line =
        Files.readAllLines(solution.module().resolve("README.md")).stream()
            .filter(row -> row.startsWith("| [`" + solution.step() + "`]("))
            .findFirst()
            .orElseThrow(() -> new AssertionError("The lesson's table has no row for " + solution));
    String[] cells = line.split("\\|");
    Path source = solution.module().resolve(line.split("[()]")[1]);
    return new Row(source, cells[cells.length - 2].strip());
  }

  /** Returns a node's source with its comments unwrapped. A row may also link to a package. */
  private static String comments(Path source) throws IOException {
    Path node = source;
    if (!source.toString().endsWith("Node.java")) {
      try (Stream<Path> files =
          Files.list(Files.isDirectory(source) ? source : source.getParent())) {
        node =
            files
                .filter(it -> it.toString().endsWith("Node.java"))
                .findFirst()
                .orElseThrow(() -> new AssertionError("There is no …Node.java beside " + source));
      }
    }
    return Files.readString(node).replace("\n * ", " ");
  }
}

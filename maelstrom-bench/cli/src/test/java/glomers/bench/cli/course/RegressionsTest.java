package glomers.bench.cli.course;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.cli.options.Programs;
import glomers.bench.cli.options.TestedProgram;
import glomers.bench.cli.output.FailureOutput;
import glomers.bench.course.Challenge;
import glomers.bench.course.Course;
import glomers.bench.fixture.CorrectNodes;
import glomers.bench.fixture.Runs;
import glomers.bench.fixture.SmallNode;
import glomers.bench.flag.ShellWords;
import glomers.bench.launch.NodeOptions;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.Setting;
import glomers.bench.options.Settings;
import glomers.bench.options.TestOptions;
import glomers.bench.plan.Plan;
import glomers.bench.run.RunSpec;
import glomers.bench.runner.CombinedResult;
import glomers.bench.runner.Limits;
import glomers.bench.runner.Runner;
import glomers.bench.runner.Series;
import glomers.bench.store.SavedFailure;
import glomers.bench.terminal.Terminal;
import glomers.bench.verdict.Validity;
import glomers.broadcast.BroadcastProgram;
import glomers.core.runtime.Nodes;
import glomers.counter.CounterProgram;
import glomers.echo.EchoProgram;
import glomers.kafka.KafkaProgram;
import glomers.txn.TxnProgram;
import glomers.uniqueids.UniqueIdsProgram;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Saves the failures of broken nodes, and replays them on those nodes and on the correct steps. */
@Tag("integration")
final class RegressionsTest {

  private static final Terminal SILENT =
      new Terminal(new PrintStream(OutputStream.nullOutputStream()), false, false);
  private static final Path PROGRAM = Path.of("node");
  private static final Pattern REPRODUCE =
      Pattern.compile("  reproduce +maelstrom-bench test (.*)");

  /** The stricter rules expose more of the bugs, and ask more of the correct steps. */
  private static final Settings GIVEN = Settings.parse("--rules all");

  @TempDir Path stores;

  /**
   * A challenge with its lesson's program.
   *
   * @param wrongSteps the steps that do not solve the challenge
   * @param slowNodes correct nodes that gossip only once per second
   */
  record Lesson(
      String id,
      Nodes.Main<RuntimeException> main,
      List<String> wrongSteps,
      List<Consumer<SmallNode>> slowNodes) {

    ProgramSource step(String name) {
      return ProgramSource.of(
          name.isEmpty() ? Nodes.programOf(main) : Nodes.programOf(main, "--step", name));
    }

    Map<String, ProgramSource> correctNodes() {
      List<String> steps = step("").steps();
      Map<String, ProgramSource> nodes = new TreeMap<>();
      (steps.isEmpty() ? List.of("") : steps).forEach(name -> nodes.put(name, step(name)));
      nodes.keySet().removeAll(wrongSteps);
      slowNodes.forEach(node -> nodes.put("slow node " + nodes.size(), SmallNode.program(node)));
      return nodes;
    }

    @Override
    public String toString() {
      return id;
    }
  }

  static List<Lesson> lessons() {
    return List.of(
        new Lesson("1", EchoProgram::main, List.of(), List.of()),
        new Lesson("2", UniqueIdsProgram::main, List.of(), List.of()),
        new Lesson(
            "3c",
            BroadcastProgram::main,
            List.of("list", "flood"),
            List.of(CorrectNodes::gossipsEverySecond)),
        new Lesson(
            "4", CounterProgram::main, List.of("sum"), List.of(CorrectNodes::countsEverySecond)),
        new Lesson(
            "5b",
            KafkaProgram::main,
            List.of("list"),
            List.of(CorrectNodes::copiesLogsEverySecond)),
        new Lesson(
            "6c",
            TxnProgram::main,
            List.of("one-node", "last-writer", "read-uncommitted"),
            List.of(CorrectNodes::sharesRegistersEverySecond)));
  }

  @ParameterizedTest
  @MethodSource("lessons")
  void a_saved_failure_and_its_reproduce_line_fail_the_broken_node_and_no_correct_node(
      Lesson lesson) throws IOException {
    Challenge challenge = Course.select(lesson.id).getFirst();
    Map<String, ProgramSource> broken = BrokenNodes.of(challenge.workload());
    lesson.wrongSteps.forEach(name -> broken.put(name, lesson.step(name)));
    Map<String, ProgramSource> correct = lesson.correctNodes();
    List<Validity> saved = new ArrayList<>();
    var softly = new SoftAssertions();

    for (var node : broken.entrySet()) {
      Path store = Files.createTempDirectory(stores, "store");
      var screen = new ByteArrayOutputStream();
      Validity validity = checkAndSave(challenge, node.getValue(), store, screen);
      if (validity.isFailure()) {
        String text = screen.toString(StandardCharsets.UTF_8);
        Function<ProgramSource, RunSpec> test = reproduceLine(text);
        softly
            .assertThat(Runs.summary(test.apply(node.getValue())).validity())
            .as("%s:%n%s", node.getKey(), text)
            .isEqualTo(validity);
        correct.forEach((name, step) ->
            softly
                .assertThat(Runs.summary(test.apply(step)).validity())
                .as("%s after %s:%n%s", name, node.getKey(), text)
                .isEqualTo(Validity.VALID));
      }
      // A check saves no failure of the setup and no message storm. Some bugs need other faults.
      if (SavedFailure.latestFirst(store, challenge.workload(), _ -> {}).findAny().isPresent()) {
        saved.add(validity);
        Regressions regressions = regressions(challenge, store);
        softly
            .assertThat(failureOfReplay(regressions, node.getValue()))
            .as(node.getKey())
            .isPresent();
        correct.forEach((name, step) ->
            softly
                .assertThat(failureOfReplay(regressions, step))
                .as("%s after %s", name, node.getKey())
                .isEmpty());
      }
    }

    softly.assertAll();
    assertThat(saved)
        .contains(Validity.INVALID, Validity.CRASHED)
        .hasSizeGreaterThan(broken.size() / 2);
  }

  /** Reads the test that a screen's {@code reproduce} line runs, to run it with any program. */
  private static Function<ProgramSource, RunSpec> reproduceLine(String screen) {
    Matcher line = REPRODUCE.matcher(screen);
    assertThat(line.find()).as(screen).isTrue();
    List<String> words =
        ShellWords.split(line.group(1), ShellWords.Syntax.SHELL).stream()
            .map(ShellWords.Token::value)
            .toList();
    if (words.contains("--plan")) {
      Plan plan = Programs.plan(Path.of(words.get(words.indexOf("--plan") + 1)), Assertions::fail);
      return program -> RunSpec.of(plan, program);
    }
    TestOptions options =
        Settings.parse(line.group(1).replace(" --bin " + PROGRAM, "").replace(" --simulate", ""))
            .toOptions();
    return program -> new RunSpec(options, program, List.of());
  }

  private static Regressions regressions(Challenge challenge, Path store) {
    return new Regressions(
        challenge,
        PROGRAM,
        List.of(),
        GIVEN,
        EnumSet.allOf(SavedFailure.Stage.class),
        Optional.of(store),
        SILENT);
  }

  private static Validity checkAndSave(
      Challenge challenge, ProgramSource node, Path store, OutputStream screen) {
    List<Settings> quick = challenge.quickRunsOfSimulation(GIVEN);
    Function<Settings, RunSpec> test =
        settings -> new RunSpec(settings.toOptions(), node, List.of());
    List<Series> stages =
        List.of(
            new Series(
                "quick runs",
                quick.size(),
                index -> test.apply(quick.get(index)).withSeed(index),
                Limits.NONE,
                true),
            Series.of(
                test.apply(challenge.hardest().overriddenBy(GIVEN).with(Setting.TIME_LIMIT, 6))));
    CombinedResult result = Runner.run(stages, Runs.UNTIMED_CHECK, Runner.Listener.NONE);
    if (result.validity().isFailure()) {
      CombinedResult.Failure failure = result.failures().getFirst();
      new FailureOutput(
              new Terminal(new PrintStream(screen, true, StandardCharsets.UTF_8), false, false),
              new TestedProgram(PROGRAM, NodeOptions.DEFAULTS),
              Optional.of(store))
          .explain(
              failure, List::of, folder -> regressions(challenge, store).remember(folder, failure));
    }
    return result.validity();
  }

  private static Optional<String> failureOfReplay(Regressions regressions, ProgramSource node) {
    return regressions
        .replay(
            node,
            false,
            replays -> Runner.run(List.of(replays), Runs.UNTIMED_CHECK, Runner.Listener.NONE))
        .map(result -> result.failures().getFirst().summary().reason());
  }
}

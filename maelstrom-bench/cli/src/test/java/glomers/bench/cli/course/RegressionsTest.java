package glomers.bench.cli.course;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.cli.options.TestedProgram;
import glomers.bench.cli.output.FailureOutput;
import glomers.bench.course.Challenge;
import glomers.bench.course.Course;
import glomers.bench.launch.NodeOptions;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.Setting;
import glomers.bench.options.Settings;
import glomers.bench.run.RunSpec;
import glomers.bench.runner.CombinedResult;
import glomers.bench.runner.Limits;
import glomers.bench.runner.Policy;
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
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Saves the failures of broken nodes, and replays them on those nodes and on the correct steps. */
@Tag("integration")
final class RegressionsTest {

  private static final Terminal SILENT =
      new Terminal(new PrintStream(OutputStream.nullOutputStream()), false, false);
  private static final Policy POLICY = Policy.CHECK.shrinkingFor(OptionalInt.of(600));
  private static final Path PROGRAM = Path.of("node");

  /** The stricter rules expose more of the bugs, and ask more of the correct steps. */
  private static final Settings GIVEN = Settings.parse("--rules all");

  @TempDir Path stores;

  /**
   * A challenge with its lesson's program.
   *
   * @param wrongSteps the steps that do not solve the challenge
   */
  record Lesson(String id, Nodes.Main<RuntimeException> main, List<String> wrongSteps) {

    ProgramSource step(String name) {
      return ProgramSource.of(
          name.isEmpty() ? Nodes.programOf(main) : Nodes.programOf(main, "--step", name));
    }

    List<String> correctSteps() {
      List<String> all = step("").steps();
      return all.isEmpty()
          ? List.of("")
          : all.stream().filter(name -> !wrongSteps.contains(name)).toList();
    }

    @Override
    public String toString() {
      return id;
    }
  }

  static List<Lesson> lessons() {
    return List.of(
        new Lesson("1", EchoProgram::main, List.of()),
        new Lesson("2", UniqueIdsProgram::main, List.of()),
        new Lesson("3c", BroadcastProgram::main, List.of("list", "flood")),
        new Lesson("4", CounterProgram::main, List.of("sum")),
        new Lesson("5b", KafkaProgram::main, List.of("list")),
        new Lesson("6c", TxnProgram::main, List.of("one-node", "last-writer", "read-uncommitted")));
  }

  @ParameterizedTest
  @MethodSource("lessons")
  void a_saved_failure_fails_its_broken_node_again_and_no_correct_step(Lesson lesson)
      throws IOException {
    Challenge challenge = Course.select(lesson.id).getFirst();
    Map<String, ProgramSource> broken = BrokenNodes.of(challenge.workload());
    lesson.wrongSteps.forEach(name -> broken.put(name, lesson.step(name)));
    List<Validity> saved = new ArrayList<>();

    for (var node : broken.entrySet()) {
      Path store = Files.createTempDirectory(stores, "store");
      Validity validity = checkAndSave(challenge, node.getValue(), store);
      // A check saves no failure of the setup and no message storm. Some bugs need other faults.
      if (SavedFailure.latestFirst(store, challenge.workload(), _ -> {}).findAny().isPresent()) {
        saved.add(validity);
        Regressions regressions = regressions(challenge, store);
        assertThat(failureOfReplay(regressions, node.getValue())).as(node.getKey()).isPresent();
        for (String step : lesson.correctSteps()) {
          assertThat(failureOfReplay(regressions, lesson.step(step)))
              .as("%s after %s", step, node.getKey())
              .isEmpty();
        }
      }
    }

    assertThat(saved)
        .contains(Validity.INVALID, Validity.CRASHED)
        .hasSizeGreaterThan(broken.size() / 2);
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

  private static Validity checkAndSave(Challenge challenge, ProgramSource node, Path store) {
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
    CombinedResult result = Runner.run(stages, POLICY, Runner.Listener.NONE);
    if (result.validity().isFailure()) {
      CombinedResult.Failure failure = result.failures().getFirst();
      new FailureOutput(
              SILENT, new TestedProgram(PROGRAM, NodeOptions.DEFAULTS), Optional.of(store))
          .explain(
              failure,
              0,
              List::of,
              folder -> regressions(challenge, store).remember(folder, failure));
    }
    return result.validity();
  }

  private static Optional<String> failureOfReplay(Regressions regressions, ProgramSource node) {
    return regressions
        .replay(node, false, replays -> Runner.run(List.of(replays), POLICY, Runner.Listener.NONE))
        .map(result -> result.failures().getFirst().summary().reason());
  }
}

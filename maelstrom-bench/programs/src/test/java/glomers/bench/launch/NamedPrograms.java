package glomers.bench.launch;

import glomers.bench.fixture.TestResult;
import glomers.bench.node.Guest;
import glomers.bench.node.ProgramSource;
import glomers.bench.project.Builder;
import glomers.bench.project.NamedFile;
import glomers.bench.project.Runtimes;
import glomers.bench.project.Target;
import glomers.bench.seed.CheckedRun;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

/** Builds and starts the program in a file, as {@code --bin} does. */
public final class NamedPrograms {

  private static final int MAX_RETRIES = 5;

  private NamedPrograms() {}

  public static ProgramSource processes(Path file) {
    return launcher(file, Target.PROCESSES, NodeOptions.DEFAULTS).processes();
  }

  public static ProgramSource simulated(Path file, String... arguments) {
    return simulated(file, NodeOptions.DEFAULTS, arguments);
  }

  public static ProgramSource simulated(Path file, NodeOptions options, String... arguments) {
    return Runtimes.of(
            file, List.of(arguments), options, Runtimes.Mode.SIMULATION, System.err::println)
        .start();
  }

  private static NodeLauncher launcher(
      Path file, Target target, NodeOptions options, String... arguments) {
    BuiltProgram program = NamedFile.describe(file, Builder.inUserCache(_ -> {}), target);
    return new NodeLauncher(program, List.of(arguments), options);
  }

  /**
   * Runs a program as processes, and retries a few times if an overloaded machine may have made it
   * fail.
   */
  public static TestResult runProcesses(Path file, String options) {
    return runProcesses(file, options, TestResult::isValid);
  }

  /** Runs a program as processes, but does not retry a failure that the test expects. */
  static TestResult runProcesses(Path file, String options, Predicate<TestResult> isExpected) {
    TestResult result = TestResult.of(processes(file), options);
    for (int retry = 0;
        retry < MAX_RETRIES && !isExpected.test(result) && mayBeDueToLoad(result.last());
        retry++) {
      result = TestResult.of(processes(file), options);
    }
    return result;
  }

  /**
   * Applies the rule by which a check repeats a run. The verdict's own remark on overload is not
   * enough, because it needs a slow success, which a short run of cold JVMs may not have.
   */
  private static boolean mayBeDueToLoad(CheckedRun run) {
    // A single node has no peers whose slow start would prove the overload.
    boolean missedInit =
        run.record()
            .failure()
            .filter(it -> it.sentence().contains("did not reply to init"))
            .isPresent();
    return run.record().wasMachineBusy()
        && (missedInit || run.hasOnlySlownessSymptoms(run.verdict().rules()));
  }

  /**
   * Simulates one node, and prints the verdict or the refusal. Tests call this method in a JVM of
   * its own, to give it another environment or fewer system calls.
   *
   * @param words the workload, the program's file, and its arguments
   */
  public static void main(String[] words) {
    String[] arguments = Arrays.copyOfRange(words, 2, words.length);
    try {
      ProgramSource program = simulated(Path.of(words[1]), arguments);
      System.out.println("Simulating " + words[1]);
      String options = "--node-count 1 --time-limit 1 --seed 1 -w " + words[0];
      System.out.println(TestResult.of(program, options, arguments).text());
    } catch (Guest.Unsupported | LaunchException e) {
      System.out.println(e.getMessage());
    }
    System.exit(0); // ends the interpreters that wait for further runs
  }
}

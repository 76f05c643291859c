package glomers.bench.linux;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.explain.Summary;
import glomers.bench.lockstep.LockstepProgram;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.TestOptions;
import glomers.bench.program.EnabledIfTracingWorks;
import glomers.bench.program.HostTools;
import glomers.bench.program.Launch;
import glomers.bench.run.RunSpec;
import glomers.bench.seed.CheckedRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the report of a deadlocked node names the source lines at which its threads wait. */
@Tag("integration")
@EnabledIfTracingWorks
final class DeadlockTest {

  @TempDir Path folder;

  private static String report(ProgramSource program) {
    TestOptions options =
        TestOptions.defaults("echo", 1)
            .withSeed(1)
            .with("--concurrency 5 --rate 50 --time-limit 1");
    CheckedRun run = CheckedRun.recorded(new RunSpec(options, program, List.of()));
    return String.join("\n", Summary.lines("", run.verdict(), run.record(), false));
  }

  /** Returns the file name and number of the line whose comment contains a marker. */
  private static String line(String file, String marker) throws IOException {
    List<String> lines = Files.readAllLines(NativePrograms.source(file));
    return file
        + ":"
        + IntStream.rangeClosed(1, lines.size())
            .filter(number -> lines.get(number - 1).endsWith(" " + marker))
            .findFirst()
            .orElseThrow();
  }

  private static String lockOrderInversion(String file, String threads) throws IOException {
    return "2 %s were waiting for a mutex: 1 at %s (called from %s), 1 at %2$s (called from %s)."
        .formatted(threads, line(file, "SECOND"), line(file, "FORWARD"), line(file, "BACKWARD"));
  }

  private String reportOf(String source, String... command) throws Exception {
    Files.copy(NativePrograms.source(source), folder.resolve(source));
    return report(NativePrograms.load(NativePrograms.build(folder, command)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"-buildmode=exe", "-buildmode=pie"})
  void a_go_deadlock_is_reported_with_its_source_lines(String mode) throws Exception {
    assertThat(reportOf("deadlock.go", "go", "build", mode, "-o", "program", "deadlock.go"))
        .contains(
            "n0 fell silent",
            lockOrderInversion("deadlock.go", "goroutines"),
            "3 goroutines were waiting to send on a channel at "
                + line("deadlock.go", "SEND")
                + ".");
  }

  @Test
  void a_stripped_go_program_is_reported_without_its_goroutines() throws Exception {
    assertThat(
            reportOf(
                "deadlock.go", "go", "build", "-ldflags=-s -w", "-o", "program", "deadlock.go"))
        .contains("n0 fell silent")
        .doesNotContain("goroutine");
  }

  @Test
  void a_rust_deadlock_is_reported_with_its_source_lines() throws Exception {
    assertThat(
            reportOf(
                "deadlock.rs", "rustc", "--edition=2021", "-g", "-o", "program", "deadlock.rs"))
        .contains(
            "n0 fell silent",
            lockOrderInversion("deadlock.rs", "threads"),
            "3 threads were waiting to send on a channel at " + line("deadlock.rs", "SEND"));
  }

  @Test
  void a_rust_program_without_debug_information_is_reported_without_lines() throws Exception {
    assertThat(
            reportOf(
                "deadlock.rs", "rustc", "--edition=2021", "-O", "-o", "program", "deadlock.rs"))
        .contains("2 threads were waiting for a mutex (a debug build shows where).");
  }

  @Test
  void a_python_deadlock_is_reported_with_its_source_lines() throws Exception {
    HostTools.assumeInstalled("python3");
    assertThat(
            report(
                LockstepProgram.start(
                    Launch.of(NativePrograms.source("deadlock.py"), "/usr/bin/env", "python3"),
                    List.of(),
                    folder,
                    false)))
        .contains("n0 fell silent", lockOrderInversion("deadlock.py", "threads"));
  }
}

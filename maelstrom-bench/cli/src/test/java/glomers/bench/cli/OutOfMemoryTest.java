package glomers.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.fixture.Fixtures;
import glomers.core.runtime.Nodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the bench in a process with a very small heap. */
@Tag("integration")
@Order(1)
final class OutOfMemoryTest {

  /** A program that generates very long identifiers, which quickly fill the heap. */
  static final class LongIds {
    public static void main(String[] commandLine) {
      Nodes.run(commandLine, Fixtures.longUniqueIds());
    }
  }

  private static final String SENTENCE =
      "maelstrom-bench ran out of its \\d+ MiB of memory. Lower --rate, --time-limit,"
          + " --concurrency or --node-count, or set GLOMERS_JVM_OPTIONS=-Xmx\\d+m.";

  @TempDir Path directory;

  private record Ended(int status, String out, String err) {}

  private Ended bench(int heapMebibytes, String commandLine)
      throws IOException, InterruptedException {
    List<String> words =
        new ArrayList<>(
            List.of(
                ProcessHandle.current().info().command().orElse("java"),
                "-Xmx" + heapMebibytes + "m",
                // Limit the old generation to half of the heap, so that it fills sooner.
                "-Xmn" + heapMebibytes / 2 + "m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dglomers.collectorLookMillis=200",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName()));
    words.addAll(List.of(commandLine.split(" ")));
    Path out = directory.resolve("out");
    Path err = directory.resolve("err");
    Process process =
        new ProcessBuilder(words).redirectOutput(out.toFile()).redirectError(err.toFile()).start();
    try {
      process.waitFor();
      assertThat(process.descendants()).isEmpty();
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
    return new Ended(process.exitValue(), Files.readString(out), Files.readString(err));
  }

  /** The JVM's own message when several threads run out of memory at once. */
  private static final String WORD_OF_THE_JVM =
      "Exception: java.lang.OutOfMemoryError thrown from the UncaughtExceptionHandler";

  private static void assertSaysWhatToLower(Ended bench) {
    assertThat(bench.status()).as(bench.toString()).isEqualTo(255);
    String said =
        bench
            .err()
            .lines()
            .filter(line -> !line.isBlank() && !line.startsWith(WORD_OF_THE_JVM))
            .filter(line -> !line.startsWith("Picked up ")) // the JVM reports JAVA_TOOL_OPTIONS
            .collect(Collectors.joining("\n"));
    assertThat(said).containsPattern(SENTENCE).doesNotContain("\tat ", "Exception");
    assertThat(said.lines()).as(bench.err()).hasSize(1);
  }

  @Test
  void a_simulation_that_runs_out_of_memory_suggests_which_options_to_lower() throws Exception {
    assertSaysWhatToLower(
        bench(
            32,
            "test --simulate -w unique-ids --rate 10000 --time-limit 60 --no-store --seed 1 --bin "
                + ProgramFolder.naming(LongIds.class, directory)));
  }

  @Test
  void a_sweep_that_runs_out_of_memory_reports_it_once_and_stops() throws Exception {
    Ended bench =
        bench(
            32,
            "test --simulate -w unique-ids --rate 10000 --time-limit 60 --seed 1 --runs 100 --bin "
                + ProgramFolder.naming(LongIds.class, directory));
    assertSaysWhatToLower(bench);
    assertThat(bench.out()).doesNotContain("seeds valid");
  }

  @Test
  void a_run_of_processes_that_runs_out_of_memory_suggests_which_options_to_lower()
      throws Exception {
    assertSaysWhatToLower(
        bench(
            24,
            "test -w unique-ids --node-count 1 --concurrency 20 --rate 10000 --time-limit 3600"
                + " --no-store --seed 1 --bin "
                + ShellNode.write(directory, ShellNode.ids("$dest-$count-" + "x".repeat(10_000)))));
  }

  @Test
  void node_output_that_exhausts_the_heap_is_reported_as_out_of_memory() throws Exception {
    Path node = directory.resolve("node");
    Files.writeString(node, "#!/bin/sh\nhead -c 16000000 /dev/zero | tr '\\0' x\nsleep 3600\n");
    assertThat(node.toFile().setExecutable(true)).isTrue();
    String command = "test -w echo --node-count 1 --time-limit 3600 --no-store --bin " + node;
    Ended ended = bench(24, command);
    String tooSlow = "did not reply to init";
    for (int retry = 0; retry < BenchCli.MAX_RETRIES && ended.out().contains(tooSlow); retry++) {
      ended = bench(24, command);
    }
    assertSaysWhatToLower(ended);
  }
}

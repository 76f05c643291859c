package glomers.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what remains when the bench is killed during a run, or interrupted while it shrinks. */
final class AbortedRunTest {

  @TempDir Path directory;

  private Path latest() {
    return directory.resolve("store/latest");
  }

  /** Starts the bench as a process, which tests a generator of unique IDs. */
  private Process start(String script, String... options) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                "glomers.bench.cli.Main",
                "test",
                "-w",
                "unique-ids",
                "--node-count",
                "1",
                "--rate",
                "50",
                "--store",
                directory.resolve("store").toString(),
                "--bin",
                ShellNode.write(directory, script).toString()));
    command.addAll(List.of(options));
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(directory.resolve("out.txt").toFile())
        .start();
  }

  /** Starts a long run, and waits until it has recorded the given number of operations. */
  private Process begun(int operations) throws IOException, InterruptedException {
    Process bench = start(ShellNode.ids("$dest-$count"), "--time-limit", "3600");
    while (bench.isAlive() && lines(latest().resolve("unfinished/history.jsonl")) < operations) {
      Thread.sleep(20);
    }
    assertThat(bench.isAlive()).as(Files.readString(directory.resolve("out.txt"))).isTrue();
    return bench;
  }

  private static int lines(Path file) throws IOException {
    return Files.exists(file) ? Files.readAllLines(file).size() : 0;
  }

  @Tag("integration")
  @Test
  void report_and_check_read_the_partial_files_of_a_killed_bench()
      throws IOException, InterruptedException {
    Process bench = begun(40);
    BenchCli early = BenchCli.run("report " + latest());
    assertThat(early.status()).isEqualTo(254);
    assertThat(early.err()).contains("is still running (process " + bench.pid() + ")");

    bench.destroyForcibly().waitFor();
    Path history = latest().resolve("unfinished/history.jsonl");
    int begunAndEnded = lines(history);
    Files.writeString(history, Files.readString(history) + "{\"index\":3,\"process\":0,\"no");

    BenchCli check = BenchCli.run("check -w unique-ids --no-store " + history);
    assertThat(check.status()).as(check.toString()).isZero();
    assertThat(check.out()).contains("VALID  unique-ids, ");

    BenchCli report = BenchCli.run("report " + latest());
    assertThat(report.status()).as(report.toString()).isZero();
    assertThat(report.out()).contains("the bench was killed during the run");
    List<String> kept = Files.readAllLines(latest().resolve("history.jsonl"));
    assertThat(kept.size()).isBetween(begunAndEnded / 2, begunAndEnded / 2 + 1);
    assertThat(latest().resolve("messages.jsonl")).isNotEmptyFile();
    assertThat(latest().resolve("index.html")).isNotEmptyFile();
    assertThat(latest().resolve("unfinished")).doesNotExist();
    var results = Json.parse(Files.readString(latest().resolve("results.json")));
    assertThat(results.path("verdict").asString()).isEqualTo("crashed");
    assertThat(results.path("stats").path("ok-count").asInt()).isGreaterThan(15);
  }

  @Tag("integration")
  @Test
  void an_interruption_during_shrinking_prints_the_reason_and_the_saved_report()
      throws IOException, InterruptedException {
    Path first = directory.resolve("first");
    Path shrinking = directory.resolve("shrinking");
    String stallsWhenRestarted =
        "mkdir '" + first + "' || { touch '" + shrinking + "'; exec sleep 3600; }\ncount=0\n";
    Process bench =
        start(
            ShellNode.ids("same").replace("count=0\n", stallsWhenRestarted),
            "--time-limit",
            "1",
            "--shrink-seconds",
            "3600");
    while (bench.isAlive() && !Files.exists(shrinking)) {
      Thread.sleep(20);
    }

    bench.destroy();
    bench.waitFor();

    assertThat(Files.readString(directory.resolve("out.txt")))
        .containsSubsequence("INVALID", "interrupted", "  - duplicate-id", "  report ")
        .contains(latest().toRealPath().getFileName() + "/index.html");
  }
}

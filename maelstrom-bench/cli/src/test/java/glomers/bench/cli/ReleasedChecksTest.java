package glomers.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.serve.StoreServer;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Opens the store of one failed check, as each of several releases wrote it, with every command
 * that reads runs. Each release checked {@code released/programs/node.py} with {@link #CHECK} and
 * {@code --seed 1}. The reports were deleted, and absolute paths were made relative.
 */
@Tag("integration")
@ParameterizedClass(name = "{0}")
@CsvSource({
  "598ff715, 8bc96a3cc5a9", // plan.json version 2, and the run's record
  "914bf741, 8bc96a3cc5a9", // origins.json
  "27c5ab2c, 8bc96a3cc5a9", // plan.json version 3, and check.json
  "a3eeab70, 113006572115",
  "0407a7a8, 113006572115" // origins with unparsed messages, and scheduler version 5
})
final class ReleasedChecksTest {

  private static final Path RELEASED = Path.of("src/test/resources/released");
  private static final String CHECK =
      "3c %s --time-limit 1 --node-count 2 --rate 10 --nemesis-interval 0.2 --no-quick";

  /** The start of the history hash of the original run, which was the same in all releases. */
  private static final String HASH = "3cffc6e01040";

  @Parameter(0)
  String release;

  @Parameter(1)
  String hashOfShrunkRun;

  @TempDir Path project;
  private Path store;
  private Path run;
  private Path node;

  @BeforeEach
  void copy_the_files() throws IOException {
    Folders.copy(RELEASED.resolve("checks").resolve(release), project);
    node = Files.copy(RELEASED.resolve("programs/node.py"), project.resolve("node.py"));
    assertThat(node.toFile().setExecutable(true)).isTrue();
    store = project.resolve("store");
    try (Stream<Path> runs = Files.list(store.resolve("broadcast"))) {
      run = runs.findFirst().orElseThrow();
    }
  }

  private List<Path> originalAndShrunkRun() {
    return List.of(run, run.resolve("shrunk"));
  }

  private static void assertRuns(String command, int status, String words) {
    BenchCli bench = BenchCli.runProcesses(command);
    assertThat(bench.status()).as(bench.toString()).isEqualTo(status);
    assertThat(bench.out()).as(command).contains(words);
  }

  @Test
  void analyze_check_and_limits_reach_the_verdict_of_that_release() {
    for (Path folder : originalAndShrunkRun()) {
      assertRuns("analyze --test %s --store %s".formatted(folder, store), 1, "is lost");
      assertRuns("check -w broadcast %s/history.jsonl --no-store".formatted(folder), 1, "is lost");
      assertRuns("check -w broadcast %s/history.edn --no-store".formatted(folder), 1, "is lost");
      assertRuns("limits %s --messages-per-operation 30".formatted(folder), 1, "is not valid");
    }
  }

  @Test
  void report_writes_the_report() {
    for (Path folder : originalAndShrunkRun()) {
      assertRuns("report " + folder, 0, "nvalid");
      assertThat(folder.resolve("index.html")).isNotEmptyFile();
    }
  }

  @Test
  void serve_lists_the_run() throws IOException {
    try (StoreServer server =
            new StoreServer(store, "localhost", 0, Path::toString, Optional.empty());
        var page = URI.create(server.address()).toURL().openStream()) {
      assertThat(new String(page.readAllBytes(), StandardCharsets.UTF_8))
          .contains(run.getFileName().toString());
    }
  }

  @Test
  void the_plans_replay_with_their_history_hashes() throws IOException, InterruptedException {
    ReadmeTest.assumePythonWithMatch();
    String replay = "test --plan %s/plan.json --bin %s --no-store --no-shrink";

    assertRuns(replay.formatted(run, node), 1, "history hash  " + HASH);
    assertRuns(replay.formatted(run.resolve("shrunk"), node), 1, "hash  " + hashOfShrunkRun);
  }

  @Test
  void shrink_reproduces_the_failure() throws IOException, InterruptedException {
    ReadmeTest.assumePythonWithMatch();

    assertRuns("shrink %s --bin %s --shrink-seconds 1".formatted(run, node), 0, "is lost");
  }

  @Test
  void a_check_replays_the_failure_if_the_release_saved_it()
      throws IOException, InterruptedException {
    ReadmeTest.assumePythonWithMatch();
    boolean isSaved = Files.exists(run.resolve("check.json"));

    assertRuns(
        CHECK.formatted(node) + " --seed 1 --no-shrink -C %s --store %s".formatted(project, store),
        1,
        isSaved ? "fails in the replay of an earlier failure" : "fails in the course's scenario");
  }
}

package glomers.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.json.Json;
import glomers.bench.page.Overview;
import glomers.bench.store.StoredRun;
import glomers.bench.verdict.Metric;
import glomers.broadcast.BroadcastProgram;
import glomers.broadcast.broken.NeverGossips;
import glomers.counter.CounterProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

/** Tests the HTML report that a run saves, and that {@code report} regenerates from its folder. */
final class ReportTest {

  private static final String OPTIONS =
      "-w broadcast --node-count 3 --time-limit 5 --rate 10 --seed 4 --simulate --nemesis partition"
          + " --loss 0.1 --duplicate 0.1";

  /** Holds a valid and an invalid run. A test that changes a run works on a copy. */
  @TempDir static Path shared;

  private static BenchCli valid;
  private static BenchCli invalid;

  @TempDir Path directory;

  @BeforeAll
  static void store_a_valid_and_an_invalid_run() throws IOException {
    valid = test(shared.resolve("valid"), BroadcastProgram.class, "");
    invalid = test(shared.resolve("invalid"), NeverGossips.class, "");
  }

  private static Path stored(String run) {
    return shared.resolve(run).resolve("store/latest");
  }

  private static BenchCli test(Path directory, Class<?> program, String more) throws IOException {
    return BenchCli.run(
        "test --store "
            + directory.resolve("store")
            + " --bin "
            + ProgramFolder.naming(program, directory.resolve("bin"))
            + " "
            + OPTIONS
            + more);
  }

  private Path latest() {
    return directory.resolve("store/latest");
  }

  @Test
  void a_run_saves_its_report_and_prints_the_path() throws IOException {
    assertThat(valid.status()).as(valid.toString()).isZero();
    assertThat(valid.out()).containsPattern("  report        .*/store/broadcast/.*/index\\.html");
    assertThat(Files.readString(stored("valid").resolve("index.html"))).contains("Valid: all ");
  }

  @Test
  void a_pass_names_the_same_faults_and_properties_as_its_report() throws IOException {
    Overview overview = Overview.of(StoredRun.read(stored("valid")));
    assertThat(overview.test()).endsWith("; faults: " + row("faults", valid));
    assertThat(row("faults", valid)).matches("\\d+ partitions?, --loss 0.1, --duplicate 0.1");
    assertThat(overview.checked()).isEqualTo("Checked: " + row("checked", valid) + ".");

    BenchCli unsaved = test(directory, BroadcastProgram.class, " --no-store");
    assertThat(row("faults", unsaved)).isEqualTo(row("faults", valid));
    assertThat(row("checked", unsaved)).isEqualTo(row("checked", valid));
  }

  @Test
  void a_pass_has_aligned_rows_and_leaves_definitions_to_its_report() {
    assertThat(valid.out().lines().dropWhile(line -> !line.startsWith("VALID")).skip(1))
        .isNotEmpty()
        .allMatch(line -> line.matches("  [a-z][a-z ]{11}  \\S.*"));
    assertThat(valid.out())
        .containsOnlyOnce("stable latency")
        .containsOnlyOnce("/store/broadcast/")
        .doesNotContain(Metric.STABLE_MEDIAN.meaning());
  }

  /** Returns the text of the only row that has the given label. */
  private static String row(String label, BenchCli bench) {
    List<String> rows = bench.out().lines().filter(it -> it.startsWith("  " + label)).toList();
    assertThat(rows).as(bench.toString()).hasSize(1);
    return rows.getFirst().strip().substring(label.length()).strip();
  }

  @Test
  void a_test_with_limits_states_each_once_below_one_verdict() throws IOException {
    BenchCli bench =
        test(directory, BroadcastProgram.class, " --messages-per-operation 1000 --max-millis 0.5");
    assertThat(bench.status()).isEqualTo(1);
    assertThat(bench.out())
        .containsOnlyOnce("VALID")
        .contains("passes the checkers, but exceeds its limits")
        .containsOnlyOnce("messages per operation below 1,000: kept")
        .containsOnlyOnce("stable latency, maximum below 0.5 ms: MISSED");

    BenchCli limits = BenchCli.run("limits " + latest() + " --max-millis 0.5");
    assertThat(limits.status()).isEqualTo(1);
    assertThat(limits.out())
        .endsWith("MISSED\nINVALID  The run passes the checkers, but exceeds its limits.\n");
  }

  @Test
  void the_report_of_a_shrunk_run_names_the_seed_that_the_user_ran() throws IOException {
    BenchCli.run(
        "test -w g-counter --node-count 3 --rate 100 --time-limit 20 --nemesis partition --simulate --seed 1",
        "--store",
        directory.resolve("store").toString(),
        "--bin",
        ProgramFolder.naming(CounterProgram.class, directory.resolve("bin")).toString(),
        "--",
        "--step",
        "sum");
    StoredRun shrunk = StoredRun.read(latest().resolve("shrunk"));
    assertThat(shrunk.results().path("seed").asLong()).isNotEqualTo(1);
    assertThat(Overview.of(shrunk).test()).isEqualTo("g-counter, 2 nodes, shrunk from seed 1");
  }

  @Test
  void the_report_command_regenerates_an_identical_report() throws IOException {
    test(directory, NeverGossips.class, "");
    String first = Files.readString(latest().resolve("index.html"));
    assertThat(first).contains("<p id=\"shrunk\"><a href=\"shrunk/index.html\">");
    assertThat(latest().resolve("shrunk/index.html"))
        .content()
        .contains("<p id=\"shrunk\" hidden>", "reduced from ");
    Files.delete(latest().resolve("index.html"));
    BenchCli bench = BenchCli.run("report " + latest());
    assertThat(bench.status()).as(bench.toString()).isZero();
    assertThat(bench.out()).startsWith("Invalid: ").contains(" × lost", "index.html");
    assertThat(Files.readString(latest().resolve("index.html"))).isEqualTo(first);
  }

  @Test
  void the_report_of_a_shrunk_run_gives_only_one_operation_count() throws IOException {
    StoredRun shrunk = StoredRun.read(stored("invalid").resolve("shrunk"));
    String size = shrunk.results().at("/takenAway/0").asString();
    assertThat(size).startsWith("2 nodes, 2 operations");
    assertThat(invalid.out()).contains("Smallest failing run: " + size);
    // The history also has final reads that the failure does not need.
    assertThat(shrunk.history()).hasSizeGreaterThan(2);
    assertThat(Overview.of(shrunk).sentence()).contains(" × lost").doesNotContain("operations");

    StoredRun whole = StoredRun.read(stored("invalid"));
    assertThat(Overview.of(whole).sentence())
        .endsWith(" among " + whole.history().size() + " operations.");
  }

  @Test
  void the_summary_results_and_report_include_the_trace_of_the_first_anomaly() throws IOException {
    BenchCli bench = test(directory, NeverGossips.class, " --no-shrink");
    assertThat(bench.out())
        .containsPattern(
            "\\n  - lost: .*\\n +[0-9.]+ s  c\\d+ → n\\d  broadcast \\d+, acknowledged")
        .contains("\n  - The nodes sent no messages to each other", "still lacks");
    var trace =
        Json.parse(Files.readString(latest().resolve("results.json")))
            .path("anomalies")
            .path(0)
            .path("story")
            .path("lines");
    assertThat(trace.path(0).path("what").asString()).startsWith("broadcast ");
    assertThat(trace.path(0).path("operation").isInt()).isTrue();
    assertThat(BenchCli.run("report " + latest()).out())
        .contains("Invalid: The nodes sent no messages to each other", "still lacks");
  }

  @Test
  void a_loaded_run_contains_all_the_data_in_its_files() throws IOException {
    Path folder = stored("invalid");
    StoredRun run = StoredRun.read(folder);
    assertThat(run.history()).hasSize(Files.readAllLines(folder.resolve("history.jsonl")).size());
    assertThat(run.messages()).hasSize(Files.readAllLines(folder.resolve("messages.jsonl")).size());
    assertThat(run.results().path("anomalies")).isNotEmpty();
    assertThat(run.faults()).isNotEmpty();
    assertThat(run.results().path("command").asString()).contains("--simulate", "--seed 4");
  }

  @Test
  void the_report_shows_each_limit_and_whether_it_was_met() throws IOException {
    Path run = Folders.copy(stored("valid"), directory);
    BenchCli.run("limits " + run + " --messages-per-operation 1000 --max-millis 0.001");
    assertThat(Overview.of(StoredRun.read(run)).metrics())
        .filteredOn(figure -> !figure.limit().isEmpty())
        .extracting(figure -> figure.name() + " " + figure.limit() + " " + figure.isKept())
        .contains(
            "Messages per operation below 1,000 true",
            "Stable latency, maximum below 0.001 ms false");
    assertThat(Files.readString(run.resolve("index.html")))
        .contains(
            "Invalid: the run passes the checkers, but exceeds its limits (stable latency, maximum ");
  }

  @Test
  void corrupt_results_are_explained_and_can_still_be_checked_against_limits() throws IOException {
    Path run = Folders.copy(stored("valid"), directory);
    Path results = run.resolve("results.json");
    Files.writeString(
        results,
        Files.readString(results).replaceFirst("\"all\" *: *\"valid\"", "\"all\":\"fine\""));

    BenchCli limits = BenchCli.run("limits " + run + " --messages-per-operation 1000.5");
    assertThat(limits.status()).isZero();
    assertThat(limits.out())
        .startsWith("Messages per operation")
        .contains("below 1,000.5   kept", "Cannot add the limits to the run's report: ");

    BenchCli report = BenchCli.run("report " + run);
    assertThat(report.status()).isEqualTo(254);
    assertThat(report.err())
        .contains("is corrupt or was written by another version", "Run the test again", "FINE")
        .doesNotContain("\tat ");
  }

  @ParameterizedTest
  @CsvSource({"/judged, options", "/judged, network", "/judged, logs", "/judged/options, workload"})
  void analyze_explains_a_corrupt_record(String parent, String field) throws IOException {
    Path run = Folders.copy(stored("valid"), directory);
    ObjectNode results = StoredRun.results(run);
    results.withObject(parent).put(field, "damaged");
    Files.writeString(run.resolve("results.json"), results.toString());

    BenchCli bench = BenchCli.run("analyze --test " + run + " --store " + directory);

    assertThat(bench.status()).isEqualTo(254);
    assertThat(bench.err()).contains("is corrupt", "Run the test again").doesNotContain("\tat ");
  }

  @Test
  void the_results_record_all_fault_options() throws IOException {
    test(directory, BroadcastProgram.class, " --reorder 0.2 --retry 0.3");
    var options = Json.parse(Files.readString(latest().resolve("results.json"))).path("options");
    assertThat(options.path("loss").asDouble()).isEqualTo(0.1);
    assertThat(options.path("duplicate").asDouble()).isEqualTo(0.1);
    assertThat(options.path("reorder").asDouble()).isEqualTo(0.2);
    assertThat(options.path("retry").asDouble()).isEqualTo(0.3);
  }

  @Test
  void a_valid_sweep_saves_no_files() throws IOException {
    test(directory, BroadcastProgram.class, " --runs 2");
    assertThat(directory.resolve("store")).doesNotExist();
  }

  @Test
  void a_folder_without_a_run_is_explained() {
    BenchCli missing = BenchCli.run("report " + directory.resolve("nothing"));
    assertThat(missing.status()).isEqualTo(254);
    assertThat(missing.err()).contains("There is no folder", "Run a test first");
    BenchCli empty = BenchCli.run("report " + directory);
    assertThat(empty.status()).isEqualTo(254);
    assertThat(empty.err()).contains("is not the folder of a finished run").doesNotContain("\tat ");
  }
}

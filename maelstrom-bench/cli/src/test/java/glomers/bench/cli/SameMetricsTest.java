package glomers.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import glomers.bench.page.Browser;
import glomers.bench.serve.StoreServer;
import glomers.bench.store.StoredRun;
import glomers.bench.verdict.Metric;
import glomers.bench.verdict.RunMetrics;
import glomers.broadcast.BroadcastProgram;
import glomers.kafka.KafkaProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares what the terminal, the rendered report and the list of runs say about one run. */
@Tag("integration")
final class SameMetricsTest {
  private static final Map<Metric, String> IN_TERMINAL =
      Map.of(
          Metric.MESSAGES,
          "messages +(\\S+) per operation",
          Metric.BYTES,
          "(\\S+) bytes per operation",
          Metric.MEDIAN,
          "  latency +median (\\S+ ms)",
          Metric.MAXIMUM,
          "  latency +median .*maximum (\\S+ ms)",
          Metric.STABLE_MEDIAN,
          "stable latency: median (\\S+ ms)",
          Metric.STABLE_MAXIMUM,
          "stable latency: .*maximum (\\S+ ms)",
          Metric.OK,
          "availability +(\\S+ %)");

  private static Browser browser;

  @TempDir Path directory;

  @BeforeAll
  static void start(@TempDir Path profile) throws IOException, InterruptedException {
    Optional<Path> program = Browser.installed();
    assumeTrue(program.isPresent(), "there is no Chromium to open the page in");
    browser = new Browser(program.orElseThrow(), profile);
    browser.emulate(1366, 768, false, false);
  }

  @AfterAll
  static void stop() {
    if (browser != null) {
      browser.close();
    }
  }

  /** Simulates a test, opens its report, and returns the terminal's output. */
  private String test(Class<?> program, String options) throws IOException, InterruptedException {
    Path bin = ProgramFolder.naming(program, directory.resolve("<img>"));
    BenchCli bench =
        BenchCli.run(
            "test --simulate --seed 1 --no-shrink --node-count 3 --time-limit 4 --rate 40 --store "
                + directory.resolve("store")
                + " --bin "
                + bin
                + " "
                + options);
    browser.open(directory.resolve("store/latest/index.html"));
    assertThat(browser.complaints()).isEmpty();
    return bench.out();
  }

  private void openList() throws IOException {
    try (var server =
        new StoreServer(
            directory.resolve("store"), "localhost", 0, Path::toString, Optional.empty())) {
      browser.page().navigate(server.address());
    }
  }

  private static String text(String selector) {
    return String.join("\n", browser.page().locator(selector).allInnerTexts());
  }

  /** Searches the timeline, and waits until it shows only matching lines, and at least one. */
  private static void search(String query) {
    browser.page().locator("#messages input[type=search]").fill(query);
    browser
        .page()
        .waitForCondition(() -> {
          List<String> lines = browser.page().locator("#messages .lines li").allInnerTexts();
          return !lines.isEmpty() && lines.stream().allMatch(line -> line.contains(query));
        });
  }

  private static String find(String pattern, String text) {
    return Pattern.compile(pattern)
        .matcher(text)
        .results()
        .map(match -> match.group(1))
        .findFirst()
        .orElse("");
  }

  @ParameterizedTest
  @CsvSource({
    "glomers.echo.EchoProgram, echo, repeated the text",
    "glomers.uniqueids.UniqueIdsProgram, unique-ids --availability total, availability was total",
    "glomers.broadcast.BroadcastProgram, broadcast --latency 100, every acknowledged value",
    "glomers.counter.CounterProgram, g-counter, exactly once",
    "glomers.kafka.KafkaProgram, kafka, lost or duplicated",
    "glomers.txn.TxnProgram, txn-rw-register --consistency-models read-committed, satisfied read-committed"
  })
  void all_views_show_the_same_metrics(Class<?> program, String workload, String property)
      throws IOException, InterruptedException {
    String terminal = test(program, "-w " + workload);
    assertThat(text("#checked")).contains(property);
    RunMetrics stored = StoredRun.metrics(directory.resolve("store/latest"));
    for (Metric metric : Metric.values()) {
      assertThat(find(IN_TERMINAL.get(metric), terminal))
          .as(metric.title())
          .isEqualTo(metric.text(stored))
          .isEqualTo(text("#figures tr:has(span:text-is('" + metric.title() + "')) td"));
    }
    assertThat(text("#figures")).contains(find("availability .*\\((.*)\\)", terminal) + ".");
    assertThat(text("#operations tr:has-text('all successful') td:last-child") + " ms")
        .isEqualTo(Metric.MAXIMUM.text(stored));
    assertThat(text("#operations tr:has-text('stable latency') td:last-child"))
        .isEqualTo(Metric.STABLE_MAXIMUM.text(stored).replace(" ms", ""));
    assertThat(text("#figures a")).isEqualTo("results.json");
    search("took " + Metric.MAXIMUM.text(stored));

    openList();
    for (Metric metric : Metric.values()) {
      assertThat(text("[data-label='" + metric.title() + "']")).isEqualTo(metric.text(stored));
    }
  }

  @Test
  void kafka_has_a_plot_of_its_lag_and_explains_its_client_crashes()
      throws IOException, InterruptedException {
    test(KafkaProgram.class, "-w kafka --latency 20 --concurrency 4n -- --step clocks");
    assertThat(text("#sentence")).contains("succeeded, and none failed.", "on purpose");
    search("on purpose");
    assertThat(text("#messages .ends")).startsWith("c").doesNotContain("→");
    assertThat(text("#operations")).doesNotContain("crash, unknown");
    double measured =
        StoredRun.results(directory.resolve("store/latest"))
            .at("/workload/realtime-lag-millis/1")
            .asDouble();
    double plotted =
        browser
            .evaluate(
                "Math.max(...Chart.getChart(document.querySelector('[aria-label*=lag]')).data.datasets[3].data.map(({ y }) => y))")
            .asDouble();
    assertThat(plotted).isPositive().isEqualTo(measured);
  }

  @Test
  void a_failure_names_its_program_as_text_and_marks_every_lost_value()
      throws IOException, InterruptedException {
    test(
        BroadcastProgram.class,
        "-w broadcast --nemesis partition --nemesis-interval 1 -- --step flood");
    assertThat(text("h1")).contains("<img> --step flood").containsPattern("faults: \\d partitions");
    assertThat(text("#checked")).isEmpty();
    assertThat(text("#anomalies nav")).isEmpty();
    assertThat(
            browser
                .evaluate(
                    "Chart.getChart(document.querySelector('canvas')).data.datasets.find(({ label }) => label === 'lost value').data.length")
                .asString())
        .isEqualTo(find("(\\d+) × lost", text("#sentence")));

    openList();
    assertThat(text("tbody")).contains("<img> --step flood", "partition");
    assertThat(
            browser
                .evaluate("document.querySelector('.runs').getBoundingClientRect().right")
                .asDouble())
        .isLessThan(1366);
  }

  @Test
  void the_list_shows_its_last_column_on_a_small_laptop() throws IOException {
    Path run =
        Files.createDirectories(directory.resolve("store/txn-rw-register/20261121T010000.000"));
    Files.writeString(
        run.resolve("results.json"),
        """
        {"valid":"unknown","command":"test --bin txn-rw-register/target/txn-rw-register.jar -- --step deltas",
         "net":{"servers":{"msgs-per-op":1234.5}},"availability":{"ok-fraction":1},
         "performance":{"latency-millis":{"0.5":1250,"1":4999}},
         "workload":{"stable-latencies":{"0.5":12345,"1":23456}},
         "options":{"nodes":["n0"],"nemesis":["partition"],"latency":100,"service-delay":5}}
        """);
    // A scroll bar takes some of the window's 1,280 pixels.
    browser.emulate(1265, 720, false, false);
    try {
      openList();
      assertThat(text("thead")).contains("Availability");
      assertThat(
              browser
                  .evaluate(
                      "(list => list.scrollWidth - list.clientWidth)(document.querySelector('.wide'))")
                  .asInt())
          .isZero();
    } finally {
      browser.emulate(1366, 768, false, false);
    }
  }

  @ParameterizedTest
  @CsvSource({"'', none", "--loss 0.1, --loss 0.1"})
  void the_latency_of_the_network_is_not_a_fault(String option, String faults)
      throws IOException, InterruptedException {
    test(BroadcastProgram.class, ("-w broadcast --latency 100 " + option).strip());
    assertThat(text("#tested")).endsWith("; network latency 100 ms; faults: " + faults);
    assertThat(text("#operations")).doesNotContain("faults");
    openList();
    assertThat(text("[data-label=Faults]").lines())
        .containsExactly(faults, "network latency 100 ms");
    assertThat(text("tbody")).contains("simulated");
  }
}

package glomers.bench.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import glomers.bench.network.TracedMessage;
import glomers.bench.node.log.LogLine;
import glomers.bench.node.origin.Origin;
import glomers.bench.recording.Origins;
import glomers.bench.serve.StoreServer;
import glomers.bench.store.StoredRun;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Tests the HTML report in a real browser. */
@Tag("integration")
@Order(2)
final class PageInBrowserTest {

  private static final String HOSTILE =
      "</script><img src=x onerror=\"document.title='broken in'\">";

  @TempDir static Path directory;

  private static Browser browser;

  @BeforeAll
  static void start() throws IOException, InterruptedException {
    var program = Browser.installed();
    assumeTrue(
        program.isPresent(),
        "there is no Chromium to open the page in. On Debian: apt-get install chromium");
    Path profile = Files.createDirectory(directory.resolve("profile"));
    try {
      browser = new Browser(program.orElseThrow(), profile);
    } catch (IOException e) { // Ubuntu may install only a stub script
      abort(program.orElseThrow() + " does not start");
    }
  }

  @AfterAll
  static void stop() {
    if (browser != null) {
      browser.close();
    }
  }

  private static void open(StoredRun run) throws IOException, InterruptedException {
    browser.open(PageWriter.write(run, OptionalDouble.empty()));
    unfold();
  }

  /** Opens the folded sections, and waits until they have been drawn. */
  private static void unfold() {
    evaluate("[...document.querySelectorAll('.folded > summary')].map(one => one.click()).length");
    browser.awaitFrame(); // plots take one more frame to resize
  }

  /** Evaluates a script, and waits until its changes to the page have been drawn. */
  private static JsonNode evaluate(String expression) {
    JsonNode result = browser.evaluate(expression);
    browser.awaitFrame();
    return result;
  }

  private static void onDesktop() {
    browser.emulate(1280, 900, false, false);
  }

  /** Returns the number of non-transparent pixels in a canvas. */
  private static int paintedPixels(String canvas) {
    return evaluate(
            """
            (() => {
              const canvas = document.querySelector("%s");
              const { data } = canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height);
              let painted = 0;
              for (let i = 3; i < data.length; i += 4) painted += data[i] > 0 ? 1 : 0;
              return painted;
            })()\
            """
                .formatted(canvas))
        .asInt();
  }

  @Test
  void the_report_renders_all_its_sections_without_console_errors()
      throws IOException, InterruptedException {
    onDesktop();
    open(Pages.withTextEverywhere(directory, "hello"));
    assertThat(browser.complaints()).isEmpty();
    assertThat(evaluate("document.getElementById('sentence').innerText").asString())
        .isEqualTo("Invalid: hello. 4 × hello, 4 × lost-update.");
    assertThat(evaluate("document.getElementById('figures').innerText").asString())
        .contains("Messages per operation", "1.50", "below 1", "missed");
    assertThat(evaluate("document.querySelector('.command code').innerText").asString())
        .isEqualTo("maelstrom-bench test hello");
    assertThat(evaluate("document.getElementById('anomalies').innerText").asString())
        .contains("lost-update", "× 4", "T0", "T1", "Why each transaction precedes the next");
    assertThat(evaluate("document.querySelectorAll('.cycle .box').length").asInt()).isEqualTo(2);
    assertThat(evaluate("document.querySelectorAll('.cycle .edge').length").asInt()).isEqualTo(2);
    assertThat(evaluate("document.getElementById('nodes').textContent").asString())
        .contains("Log of n0: 1 line", "hello");
    assertThat(paintedPixels(".plot.latency canvas")).isGreaterThan(1_000);
    assertThat(paintedPixels(".plot.rate canvas")).isGreaterThan(1_000);
    assertThat(evaluate("document.querySelectorAll('#messages path').length").asInt()).isPositive();
  }

  @Test
  void selecting_a_message_shows_its_code_as_text() throws IOException, InterruptedException {
    onDesktop();
    StoredRun run = Pages.withTextEverywhere(directory, "hello");
    Origin origin = Origin.UNKNOWN.at(List.of(new Origin.Frame("/src/node.js", 2, "handle")));
    Origins origins =
        Origins.quoting(Map.of(0L, origin), Stream.of(), _ -> List.of("before", HOSTILE));
    open(
        new StoredRun(
            run.folder(),
            run.results(),
            run.history(),
            run.faults(),
            run.messages(),
            run.logs(),
            origins));
    String text = "document.getElementById('messages').innerText";
    assertThat(evaluate(text).asString()).doesNotContain("node.js");

    evaluate(
        "[...document.querySelectorAll('#messages .lines summary')].map(one => one.click()).length");

    assertThat(evaluate(text).asString())
        .contains("Sent at node.js:2", "1 | before", ">    2 | " + HOSTILE);
    assertThat(browser.complaints()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {390, 1366})
  void a_small_failure_has_its_code_and_diagram_on_the_first_screen_and_folds_the_rest(int width)
      throws IOException, InterruptedException {
    browser.emulate(width, 700, false, false);
    StoredRun run = Pages.withTextEverywhere(directory, "hello");
    run.results()
        .putArray("source")
        .add("  --> node.js:2: n0 sent it\n       1 | before\n  >    2 | " + HOSTILE);
    TracedMessage named = run.messages().getFirst();
    run.results().put("onset-nanos", named.sentNanos()).put("onset-message", named.id());
    List<LogLine> logs = List.of(new LogLine(named.sentNanos(), named.sender(), "sending"));
    browser.open(
        PageWriter.write(
            new StoredRun(
                run.folder(),
                run.results(),
                run.history(),
                run.faults(),
                run.messages(),
                logs,
                Origins.NONE),
            OptionalDouble.empty()));

    assertThat(evaluate("document.getElementById('code').textContent").asString())
        .contains("node.js:2", HOSTILE);
    assertThat(
            evaluate("document.getElementById('code').getBoundingClientRect().bottom").asDouble())
        .isLessThan(700);
    assertThat(evaluate("document.querySelector('#code pre').scrollWidth").asInt())
        .as("the width of the quoted line")
        .isLessThan(width);
    assertThat(
            evaluate("document.querySelector('.anomaly svg').getBoundingClientRect().top")
                .asDouble())
        .as("the top of the diagram")
        .isLessThan(400);
    assertThat(evaluate("document.documentElement.scrollWidth").asInt()).isLessThanOrEqualTo(width);
    assertThat(evaluate("document.getElementById('messages').innerText").asString().strip())
        .isEqualTo("Timeline");
    assertThat(evaluate("document.querySelector('#messages .focus .ends').textContent").asString())
        .isEqualTo(named.sender() + " → " + named.dest());
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void anomalies_of_one_type_share_a_heading_even_if_their_rules_differ()
      throws IOException, InterruptedException {
    onDesktop();
    open(Pages.withTextEverywhere(directory, "lost-update"));
    assertThat(
            evaluate("[...document.querySelectorAll('#anomalies h3')].map(h => h.innerText)")
                .toString())
        .isEqualTo("[\"lost-update × 8\"]");
  }

  @Test
  void a_time_just_before_zero_is_not_formatted_as_negative_zero()
      throws IOException, InterruptedException {
    open(Pages.withTextEverywhere(directory, "hello"));
    assertThat(evaluate("[-400000, -600000, 1500000].map(Format.moment)").toString())
        .isEqualTo("[\"0.000 s\",\"-0.001 s\",\"0.002 s\"]");
  }

  @Test
  void each_anomaly_shows_its_trace_next_to_a_sequence_diagram()
      throws IOException, InterruptedException {
    onDesktop();
    open(Pages.withTextEverywhere(directory, "hello"));
    assertThat(browser.complaints()).isEmpty();
    assertThat(evaluate("document.querySelectorAll('.anomaly .timeline').length").asInt())
        .isEqualTo(1);
    assertThat(evaluate("document.querySelectorAll('.anomaly .lines li').length").asInt())
        .isEqualTo(5);
    assertThat(evaluate("document.querySelector('.anomaly .lines li').innerText").asString())
        .contains("0.000 s", "c0 → n0", "hello");
    assertThat(
            evaluate(
                """
                [...document.querySelectorAll(".anomaly .lines li")].map((line, i) => {
                  const arrow = document.querySelectorAll(".anomaly .timeline g")[i];
                  return line.getBoundingClientRect().top - arrow.getBoundingClientRect().top;
                })\
                """))
        .hasSize(5)
        .allSatisfy(distance -> assertThat(distance.asDouble()).isBetween(-8.0, 8.0));
  }

  @Test
  void a_nonlinearizable_history_is_drawn_up_to_the_operation_that_cannot_be_ordered()
      throws IOException, InterruptedException {
    onDesktop();
    open(Pages.refused(directory, 3_000));
    assertThat(browser.complaints()).isEmpty();
    assertThat(Files.size(directory.resolve(PageWriter.NAME))).isLessThan(5_000_000);
    assertThat(evaluate("document.querySelector('.anomaly > p').innerText").asString())
        .startsWith("The blue line orders 2,999 operations");
    assertThat(evaluate("document.querySelectorAll('.order .placed').length").asInt())
        .isEqualTo(60);
    assertThat(evaluate("document.querySelector('.order .amiss').innerText").asString())
        .contains("read → -1", "but the state is 2997 or 2998");
    assertThat(
            evaluate(
                    """
                    (() => {
                      const bar = document.querySelector('.order .unplaced').getBoundingClientRect();
                      const view = document.querySelector('.order').getBoundingClientRect();
                      return bar.top >= view.top && bar.bottom <= view.bottom;
                    })()\
                    """)
                .asBoolean())
        .as("it is in view")
        .isTrue();
    evaluate("document.querySelector('.anomaly > button').click()");
    assertThat(evaluate("document.querySelectorAll('.order .placed').length").asInt())
        .isEqualTo(2_999);
  }

  @Test
  void hovering_over_a_trace_line_highlights_its_arrow_and_vice_versa()
      throws IOException, InterruptedException {
    onDesktop();
    open(Pages.withTextEverywhere(directory, "hello"));
    pointAt("document.querySelectorAll('.anomaly .lines li')[3]");
    assertThat(evaluate(pointed(".anomaly .timeline g")).asInt()).isEqualTo(3);
    pointAt("document.querySelectorAll('.anomaly .timeline g')[1]");
    assertThat(evaluate(pointed(".anomaly .lines li")).asInt()).isEqualTo(1);
  }

  @Test
  void hovering_over_a_line_before_its_arrow_is_drawn_causes_no_error()
      throws IOException, InterruptedException {
    onDesktop();
    open(Pages.withTextEverywhere(directory, "hello"));
    evaluate(
        """
        (() => {
          const line = { "time-nanos": 0, who: "n0", arrow: "to", whom: "n1", what: "hello" };
          new Timeline([line]).items[0].dispatchEvent(new Event("pointerenter"));
        })()\
        """);
    assertThat(browser.complaints()).isEmpty();
  }

  /** Scrolls an element into view, and returns the coordinates of its centre. */
  private static JsonNode placeOf(String element) {
    return evaluate(
        "(() => { const e = %s; e.scrollIntoView({ block: 'center' });".formatted(element)
            + " const r = e.getBoundingClientRect();"
            + " return [r.x + r.width / 2, r.y + r.height / 2]; })()");
  }

  private static void pointAt(String element) {
    JsonNode place = placeOf(element);
    browser.mouse(place.get(0).asDouble(), place.get(1).asDouble(), false);
  }

  private static String pointed(String elements) {
    return "[...document.querySelectorAll('%s')].findIndex(e => e.classList.contains('pointed'))"
        .formatted(elements);
  }

  @Test
  void the_report_of_a_shrunk_run_lists_what_remains_and_links_to_the_original()
      throws IOException, InterruptedException {
    onDesktop();
    open(Pages.withTextEverywhere(directory, "1 of 214 operations is needed."));
    assertThat(evaluate("document.getElementById('origin').textContent").asString())
        .contains(
            "reduced from the original run", "What remains", "1 of 214 operations is needed.");
    assertThat(evaluate("document.querySelector('#origin a').getAttribute('href')").asString())
        .isEqualTo("../index.html");
  }

  @Test
  void the_report_loads_no_other_file() throws IOException, InterruptedException {
    onDesktop();
    open(Pages.withTextEverywhere(directory, "hello"));
    assertThat(browser.requests())
        .allSatisfy(url -> assertThat(url).matches("file:.*/index\\.html|data:,"));
  }

  @Test
  void the_report_works_inside_the_sandbox_of_the_store_server()
      throws IOException, InterruptedException {
    onDesktop();
    Path store = Files.createDirectories(directory.resolve("store"));
    Path run = Files.createDirectories(store.resolve("broadcast/20261121T101112.131"));
    PageWriter.write(Pages.withTextEverywhere(run, "hello"), OptionalDouble.empty());
    try (StoreServer server =
        new StoreServer(store, "localhost", 0, Path::toString, Optional.empty())) {
      browser.open(URI.create(server.address() + "broadcast/" + run.getFileName() + "/"));
      unfold();
      assertThat(browser.complaints()).isEmpty();
      assertThat(paintedPixels(".plot.latency canvas")).isGreaterThan(1_000);
      assertThat(evaluate("document.querySelectorAll('#messages path').length").asInt())
          .isPositive();
    }
  }

  @Test
  void hostile_text_is_displayed_but_not_executed() throws IOException, InterruptedException {
    onDesktop();
    open(Pages.withTextEverywhere(directory, HOSTILE));
    evaluate("document.querySelectorAll('details').forEach((box) => (box.open = true))");
    assertThat(browser.complaints()).isEmpty();
    assertThat(evaluate("document.querySelectorAll('img').length").asInt()).isZero();
    assertThat(evaluate("document.title").asString()).isEqualTo(HOSTILE);
    for (String place : new String[] {"#sentence", "#anomalies", ".log", "#messages", "#repeat"}) {
      assertThat(evaluate("document.querySelector('" + place + "').textContent").asString())
          .as(place)
          .contains(HOSTILE.substring(0, 30)); // messages are JSON, where quotes are escaped
    }
  }

  @Test
  void only_a_dropped_message_is_crossed_out_and_not_one_that_is_still_in_flight()
      throws IOException, InterruptedException {
    onDesktop();
    open(Pages.withTextEverywhere(directory, "hello"));
    browser.page().getByText("client messages").click();
    browser.page().locator("#messages .flying").waitFor();
    assertThat(browser.page().locator("#messages .cross").count()).isEqualTo(1);
    assertThat(browser.page().locator("#messages li.amiss:has(details)").allInnerTexts())
        .singleElement()
        .asString()
        .contains("n1 → n0", "hello hello", "dropped by partition");
  }

  @Test
  void a_message_can_be_expanded_by_mouse_touch_and_keyboard()
      throws IOException, InterruptedException {
    for (boolean isPhone : new boolean[] {false, true}) {
      browser.emulate(isPhone ? 390 : 1280, 844, isPhone, false);
      open(Pages.withTextEverywhere(directory, "hello"));
      JsonNode line = placeOf("document.querySelector('#messages .lines summary')");
      double[] place = {line.get(0).asDouble(), line.get(1).asDouble()};
      if (isPhone) {
        browser.touch(place);
      } else {
        browser.mouse(place[0], place[1], true);
      }
      assertThat(
              evaluate("document.querySelector('#messages .lines details').closest('li').innerText")
                  .asString())
          .contains("n0 → n1", "arrived after 2.00 ms", "\"value\":\"hello\"");
    }
    evaluate("document.querySelectorAll('#messages .lines summary')[1].focus()");
    browser.key(" ");
    assertThat(
            evaluate("document.querySelectorAll('#messages .lines details')[1].open").asBoolean())
        .isTrue();
  }

  @Test
  void search_matches_both_message_bodies_and_their_displayed_descriptions()
      throws IOException, InterruptedException {
    onDesktop();
    open(Pages.large(directory, 2_000, 5));
    assertThat(searched("\"value\":1234}")).contains("2 events", "value=1234");
    assertThat(searched("replicate entries=[{key=\"5\" value=1234}]")).contains("2 events");
    open(Pages.withTextEverywhere(directory, "hello"));
    assertThat(searched("dropped")).contains("1 event;", "n1 → n0");
    assertThat(searched("n0 → n1 hello hello")).contains("1 event;", "arrived after");
  }

  @Test
  void search_finds_a_field_in_every_message_of_a_large_run()
      throws IOException, InterruptedException {
    open(Pages.large(directory, 6_000, 5));
    assertThat(searched("epoch=1")).contains("12,000 events");
  }

  @Test
  void a_hint_is_shown_with_the_first_anomaly() throws IOException, InterruptedException {
    StoredRun run = Pages.withTextEverywhere(directory, "hello");
    run.results()
        .putArray("remarks")
        .addObject()
        .put("kind", "advice")
        .put("sentence", "Retry until acknowledged.");
    open(run);
    assertThat(evaluate("document.querySelector('.anomaly').innerText").asString())
        .contains("Retry until acknowledged.");
  }

  @Test
  void an_operation_has_the_same_colour_in_every_report() throws IOException, InterruptedException {
    String colour =
        "Chart.getChart(document.querySelector('canvas')).data.datasets.find(({ label }) => label === 'read, ok').borderColor";
    StoredRun run = Pages.large(directory, 3, 1);
    open(run);
    String afterBroadcasts = evaluate(colour).asString();
    open(Pages.of(directory, 1, List.of(run.history().getLast())));
    assertThat(evaluate(colour).asString()).isEqualTo(afterBroadcasts);
  }

  @Test
  void clearing_the_search_restores_the_previous_position()
      throws IOException, InterruptedException {
    onDesktop();
    open(Pages.large(directory, 2_000, 5));
    evaluate(
        "[...document.querySelectorAll('#messages button')].find(b => b.innerText === 'later ▶').click()");
    String before = searched("");
    assertThat(searched("value:1234")).isNotEqualTo(before);
    assertThat(searched("no such text")).contains("No event matches");
    assertThat(searched("")).isEqualTo(before);
  }

  @Test
  void earlier_shows_the_same_pages_as_later_although_their_event_counts_differ()
      throws IOException, InterruptedException {
    onDesktop();
    open(Pages.withGrowingFanOut(directory));
    String turn =
        """
        [...document.querySelectorAll('#messages button')].find(b => b.innerText.includes('%s')).click(),
        document.querySelector('#messages [role=status]').innerText
        """;
    var pages = new ArrayDeque<String>();
    for (int page = 0; page < 3; page++) {
      pages.push(evaluate(turn.formatted(page == 0 ? "earlier" : "later")).asString());
    }
    assertThat(pages.getLast()).contains("showing 1 to 40.");
    assertThat(pages.pop()).contains("showing 121 to 240.");
    for (String page : pages) {
      assertThat(evaluate(turn.formatted("earlier")).asString()).isEqualTo(page);
    }
  }

  private static StoredRun withLogs(StoredRun run, LogLine... lines) {
    return new StoredRun(
        run.folder(),
        run.results(),
        run.history(),
        run.faults(),
        run.messages(),
        List.of(lines),
        Origins.NONE);
  }

  private static String timeline() {
    return evaluate("document.querySelector('#messages .lines').innerText")
        .asString()
        .replaceAll("\\s+", " ");
  }

  private static void filter(String name, String value) {
    evaluate(
        """
        (() => {
          const control = document.querySelector('#messages [name=%s]');
          control.value = '%s';
          ['input', 'change'].forEach((type) => control.dispatchEvent(new Event(type)));
        })()\
        """
            .formatted(name, value));
  }

  @Test
  void the_timeline_interleaves_stderr_and_filters_by_node_type_and_time()
      throws IOException, InterruptedException {
    onDesktop();
    open(
        withLogs(
            Pages.large(directory, 2_000, 5),
            new LogLine(1_500_250_000, "n1", "became leader"),
            new LogLine(1_500_300_000, "n2", HOSTILE),
            new LogLine(1_500_400_000, "n1", "Sent {\"type\":\"dumped\"}")));
    filter("fromNanos", "1.5");
    filter("toNanos", "1.501");
    assertThat(timeline())
        .startsWith("1.500 s")
        .containsSubsequence("replicate", "n1 became leader", "n2 " + HOSTILE, "1.501 s")
        .doesNotContain("1.502 s", "dumped");
    filter("node", "n1");
    assertThat(timeline()).contains("became leader").doesNotContain("n2 </script>", "n0 → n2");
    filter("node", "");
    filter("type", "replicate");
    assertThat(timeline()).contains("replicate", "became leader").doesNotContain("replicate_ok");
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void the_timeline_opens_at_the_nonlinearizable_operation()
      throws IOException, InterruptedException {
    onDesktop();
    open(Pages.refused(directory, 3_000));
    assertThat(evaluate("document.querySelector('#messages .focus').innerText").asString())
        .contains("read", "part of the anomaly nonlinearizable");
  }

  /** Searches for a text, and returns the content of the messages section. */
  private static String searched(String text) {
    evaluate(
        "(() => { const box = document.querySelector('input[type=search]');"
            + " box.value = '%s'; box.dispatchEvent(new Event('input')); })()".formatted(text));
    return evaluate("document.querySelector('#messages').innerText").asString();
  }

  @Test
  void the_report_never_scrolls_horizontally_on_a_phone_in_either_theme()
      throws IOException, InterruptedException {
    for (boolean isDark : new boolean[] {false, true}) {
      browser.emulate(390, 844, true, isDark);
      open(Pages.withTextEverywhere(directory, "a-long-word-without-any-break".repeat(8)));
      evaluate("document.querySelectorAll('details').forEach((box) => (box.open = true))");
      assertThat(browser.complaints()).isEmpty();
      assertThat(evaluate("document.documentElement.scrollWidth").asInt()).isEqualTo(390);
      assertThat(evaluate("getComputedStyle(document.body).backgroundColor").asString())
          .isEqualTo(isDark ? "rgb(21, 23, 27)" : "rgb(252, 251, 248)");
    }
  }

  /** Adds a trace to the report, in which each node reads from seq-kv and gets a reply at once. */
  private static void showReadsOfService(int nodeCount) {
    evaluate(
        """
        (() => {
          const nodes = Array.from({ length: %d }, (_, i) => `n${i}`);
          const lines = nodes.map((who, i) => (
            { "time-nanos": 10 * i, who, arrow: "to", whom: "seq-kv", what: "read sum → read_ok 3", messages: [i] }));
          const copiesOf = (i) => ["seq-kv", nodes[i]].map((dest) => ({ dest, fate: "delivered", endNanos: 10 * i + 1 }));
          const { box } = new Timeline(traceLines(lines, () => undefined, copiesOf));
          box.id = "reads";
          document.querySelector(".anomaly").append(box);
        })()\
        """
            .formatted(nodeCount));
    browser.awaitFrame();
  }

  @Test
  void a_reply_that_shares_the_line_of_its_request_has_an_arrow()
      throws IOException, InterruptedException {
    onDesktop();
    open(Pages.withTextEverywhere(directory, "hello"));
    showReadsOfService(3);
    assertThat(browser.page().locator("#reads .answer").count()).isEqualTo(3);
  }

  @Test
  void a_trace_of_five_nodes_and_a_service_fits_on_a_phone()
      throws IOException, InterruptedException {
    browser.emulate(390, 844, true, false);
    open(Pages.withTextEverywhere(directory, "hello"));
    showReadsOfService(5);
    assertThat(evaluate("reads.scrollWidth - reads.clientWidth").asInt()).isZero();
  }

  @Test
  void a_pass_opens_with_its_metrics_and_plots_and_a_failure_with_its_events()
      throws IOException, InterruptedException {
    String sections =
        "[...document.querySelectorAll('main > section')].map(one => one.id).join(' ')";
    StoredRun passed = Pages.large(directory, 300, 5);
    passed.results().put("verdict", "valid");
    open(passed);
    assertThat(evaluate(sections).asString()).isEqualTo("figures operations messages repeat nodes");

    open(Pages.withTextEverywhere(directory, "hello"));
    assertThat(evaluate(sections).asString())
        .startsWith("anomalies")
        .endsWith("messages figures repeat operations nodes");
  }

  @Test
  void tables_fit_on_a_phone() throws IOException, InterruptedException {
    browser.emulate(420, 844, true, false);
    open(Pages.large(directory, 2_000, 5));
    assertThat(
            evaluate(
                "[...document.querySelectorAll('.wide')].map(t => t.scrollWidth - t.clientWidth)"))
        .isNotEmpty()
        .allSatisfy(hidden -> assertThat(hidden.asInt()).isZero());
  }

  @ParameterizedTest
  @CsvSource({"3000, 25", "30000, 5"})
  void a_large_run_is_drawn_with_a_bounded_number_of_marks(int operations, int nodes)
      throws IOException, InterruptedException {
    onDesktop();
    open(Pages.large(directory, operations, nodes));

    assertThat(browser.complaints()).isEmpty();
    assertThat(
            evaluate(
                "Chart.getChart(document.querySelector('.plot canvas')).data.datasets.map(one => one.data.length)"))
        .as("the marks of each series, of which those that overlap are drawn once")
        .allSatisfy(marks -> assertThat(marks.asInt()).isLessThan(3_000));
  }

  @Test
  void errors_of_the_previous_page_do_not_count_for_the_next()
      throws IOException, InterruptedException {
    browser.open(
        Files.writeString(
            directory.resolve("failing.html"),
            "<script>onbeforeunload = () => console.error('late'); console.error('early')</script>"));
    assertThat(browser.complaints()).singleElement().asString().startsWith("early");

    browser.open(Files.writeString(directory.resolve("next.html"), "<html data-drawn-millis=0>"));
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void a_long_run_is_drawn_to_its_end() throws IOException, InterruptedException {
    onDesktop();
    open(Pages.large(directory, 50_000, 5));
    assertThat(browser.complaints()).isEmpty();
    double last =
        evaluate(
                "Chart.getChart(document.querySelector('.plot.rate canvas')).data.datasets[0].data")
            .path(45)
            .path("y")
            .asDouble();
    assertThat(last).isEqualTo(1_000);
  }

  @Test
  void text_has_sufficient_contrast_in_both_themes() throws IOException, InterruptedException {
    for (boolean isDark : new boolean[] {false, true}) {
      browser.emulate(1280, 900, false, isDark);
      open(Pages.withTextEverywhere(directory, "hello"));
      JsonNode faint = evaluate(CONTRASTS_BELOW_4_5);
      assertThat(faint).as("contrast below 4.5, dark: " + isDark).isEmpty();
    }
  }

  /** A script that finds the text and background colours whose WCAG contrast ratio is below 4.5. */
  private static final String CONTRASTS_BELOW_4_5 =
      """
      (() => {
        const luminance = (hex) => {
          const part = (at) => {
            const c = parseInt(hex.slice(at, at + 2), 16) / 255;
            return c <= 0.03928 ? c / 12.92 : ((c + 0.055) / 1.055) ** 2.4;
          };
          return 0.2126 * part(1) + 0.7152 * part(3) + 0.0722 * part(5);
        };
        const ratio = (a, b) => {
          const [low, high] = [luminance(a), luminance(b)].sort((x, y) => x - y);
          return (high + 0.05) / (low + 0.05);
        };
        const texts = ["text", "quiet", "accent", "ok", "failed", "unknown"];
        const grounds = ["surface", "raised"];
        const faint = [];
        for (const text of texts) for (const ground of grounds) {
          const found = ratio(themeColor(text), themeColor(ground));
          if (found < 4.5) faint.push(`${text} on ${ground}: ${found.toFixed(2)}`);
        }
        return faint;
      })()\
      """;
}

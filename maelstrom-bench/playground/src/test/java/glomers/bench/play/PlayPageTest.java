package glomers.bench.play;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import glomers.bench.json.Json;
import glomers.bench.node.ProgramSource;
import glomers.bench.options.TestOptions;
import glomers.bench.page.Browser;
import glomers.bench.plan.Plan;
import glomers.bench.serve.StoreServer;
import glomers.core.runtime.Nodes;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the playground in a real browser, with a program that has several steps. */
@Tag("integration")
final class PlayPageTest {

  @TempDir Path directory;

  private StoreServer server;
  private Browser browser;

  /** Returns a playground with all steps of the broadcast program. */
  static PlayApp app(Optional<Plan> plan) {
    return app(TestOptions.defaults("broadcast", 3), plan, "");
  }

  private static PlayApp app(TestOptions options, Optional<Plan> plan, String step) {
    PlayApp.Playable broadcast =
        new PlayApp.Playable(
            "broadcast", options, List.of(), PlayPageTest::program, (_, _) -> Map.of());
    return new PlayApp(List.of(broadcast), step, plan);
  }

  private static ProgramSource program(List<String> arguments) {
    return ProgramSource.of(Nodes.programOf(GameTest::broadcast, arguments.toArray(String[]::new)));
  }

  @BeforeEach
  void open() throws IOException, InterruptedException {
    assumeTrue(Browser.installed().isPresent(), "Chromium is not installed");
    Path profile = Files.createDirectory(directory.resolve("profile"));
    browser = new Browser(Browser.installed().orElseThrow(), profile);
    browser.emulate(1280, 900, false, false);
    serve(app(Optional.empty()));
  }

  /** Starts a server for a playground, and opens its page. */
  private void serve(PlayApp app) throws IOException, InterruptedException {
    Path store = Files.createDirectories(directory.resolve("store"));
    var playServer = new PlayServer(app, "bench play");
    server = new StoreServer(store, "127.0.0.1", 0, Path::toString, Optional.of(playServer));
    browser.open(URI.create(server.address()).resolve(StoreServer.APP));
  }

  @AfterEach
  void close() {
    if (browser != null) {
      browser.close();
    }
    if (server != null) {
      server.close();
    }
  }

  /** Runs a script on the page, and waits until the simulation's result has been drawn. */
  private void after(String script) throws InterruptedException {
    browser.evaluate(script);
    browser.await(() -> !browser.evaluate("run.isBusy").asBoolean());
    browser.awaitFrame();
  }

  /** Follows a link within the page. The page learns of it only through a later event. */
  private void follow(String link) throws InterruptedException {
    after(
        "new Promise(done => { onhashchange = () => done(); location.href = '%s'; })"
            .formatted(link));
  }

  private void click(String selector) throws InterruptedException {
    after("document.querySelector(\"%s\").click()".formatted(selector));
  }

  private void select(String id, String value) throws InterruptedException {
    after(
        "byId('%1$s').value = '%2$s', byId('%1$s').dispatchEvent(new Event('change'))"
            .formatted(id, value));
  }

  private void goToStep(String step) throws InterruptedException {
    select("step-choice", step);
    assertThat(text("#steps")).startsWith(step + ":");
  }

  private String selectedStep() {
    return browser.evaluate("byId('step-choice').value").asString();
  }

  private String text(String selector) {
    return browser
        .evaluate("document.querySelector(\"%s\").innerText".formatted(selector))
        .asString();
  }

  @Test
  void the_page_opens_with_the_first_step_that_sends_messages() {
    assertThat(selectedStep()).isEqualTo("flood");
  }

  @Test
  void each_step_offers_a_run_that_shows_what_breaks_it() throws InterruptedException {
    for (int i = 0; i < 2; i++) {
      browser.key("ArrowRight");
      after("null");
    }
    assertThat(text(".verdict"))
        .containsPattern(
            "the network lost it. n. sent nothing more to n.. If that message arrives, the same run passes");
    click(".next"); // Replays the run on the next step.
    assertThat(selectedStep()).isEqualTo("retry");
    assertThat(text(".verdict")).contains("will receive 1");
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void returning_to_a_step_restores_its_run() throws InterruptedException {
    click(".call");
    click("[data-message='n0:n1.0'] .lose");
    click(".arrive");
    browser.key("ArrowLeft");
    after("null");
    String done = text("#done");
    assertThat(done).contains("drop").doesNotContain("deliver");
    assertThat(text("#upcoming")).contains("deliver", "to n2");
    for (String step : List.of("list", "gossip", "hub")) {
      goToStep(step);
      browser.key("ArrowLeft");
      after("null");
    }
    goToStep("flood");
    assertThat(text("#done")).isEqualTo(done);
    assertThat(text("#done .now")).contains("drop");

    goToStep("gossip");
    after("run.choose('KILL', 'n1')"); // A new move replaces the original run.
    goToStep("hub");
    assertThat(text("#done")).contains("crash n1");
    goToStep("flood");
    assertThat(text("#done")).contains("drop").doesNotContain("advance");
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void a_recorded_run_is_drawn_as_a_sequence_diagram_until_the_player_leaves_it()
      throws InterruptedException {
    List<String> arguments = List.of("--step", "flood");
    Game flood = new Game(program(arguments), TestOptions.defaults("broadcast", 3), arguments);
    Choice ask = Choice.ask("n0", new Requests(flood.after(List.of()).plan()).next().getFirst());
    Choice drop =
        Choice.about(Choice.Act.LOSE, flood.after(List.of(ask)).flying().getFirst().name());
    String recording = Recording.encode(flood.after(List.of(ask, drop)).plan(), "");

    after("run.go([], [], { recording: %s })".formatted(Json.line(recording)));
    assertThat(browser.page().isVisible(".board")).isFalse();
    click(".diagram li.cause");
    assertThat(text(".diagram li.current")).contains("forward 1", "lost", "cause");
    assertThat(browser.page().isVisible(".diagram g.current .cross")).isTrue();

    click(".leave");
    assertThat(browser.page().isVisible(".board")).isTrue();
    assertThat(text("#upcoming")).contains("broadcast 1", "drop");
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void the_link_of_a_recorded_run_has_its_node_count_and_counts_the_nodes_from_n0()
      throws Exception {
    List<String> arguments = List.of("--step", "flood");
    TestOptions options = TestOptions.defaults("broadcast", 5).withNodes(List.of("n1", "n4"));
    Game flood = new Game(program(arguments), options, arguments);
    Choice ask = Choice.ask("n4", new Requests(flood.after(List.of()).plan()).next().getFirst());
    Choice drop =
        Choice.about(Choice.Act.LOSE, flood.after(List.of(ask)).flying().getFirst().name());
    server.close();
    serve(app(options, Optional.of(flood.after(List.of(ask, drop)).plan()), "flood"));

    click(".leave");
    assertThat(browser.evaluate("location.hash").asString())
        .isEqualTo("#broadcast~2/flood/|/ask~n1~broadcast~1/lose~n1:n0.0");
  }

  @Test
  void the_arrow_keys_make_moves_after_a_choice_in_a_menu_but_not_with_alt()
      throws InterruptedException {
    browser.page().focus("#step-choice");
    goToStep("retry");
    browser.key("ArrowRight");
    after("null");
    assertThat(selectedStep()).isEqualTo("retry");
    assertThat(text("#done .now")).contains("broadcast 1");

    String altLeft =
        "new KeyboardEvent('keydown', { key: 'ArrowLeft', altKey: true, bubbles: true, cancelable: true })";
    assertThat(browser.evaluate("document.body.dispatchEvent(%s)".formatted(altLeft)).asBoolean())
        .as("the browser still gets the key")
        .isTrue();
    after("null");
    assertThat(text("#done .now")).contains("broadcast 1");
  }

  /** Presses keys as a player does, and waits for their moves. */
  private void press(String... keys) throws InterruptedException {
    for (String key : keys) {
      browser.page().keyboard().press(key);
      after("null");
    }
  }

  private String address() {
    return browser.evaluate("location.hash").asString();
  }

  @ParameterizedTest
  @ValueSource(strings = {"#node-count", "#step-choice", "#disk", "#shortcuts summary", "#link"})
  void a_shortcut_works_wherever_the_focus_is(String control) throws InterruptedException {
    follow("#broadcast~5/hub/ask~n0~broadcast~1");
    browser.page().focus(control);
    press("t", "1", "k", "2");
    assertThat(address()).matches("#broadcast~5/hub/ask~n0~broadcast~1/wait/arrive~[^/]+/kill~n2");

    press("p");
    assertThat(text("#done")).contains("restart n2");
  }

  @Test
  void no_other_key_chooses_an_option_of_a_focused_menu() throws InterruptedException {
    follow("#broadcast~5/flood/ask~n0~broadcast~1");
    browser.page().focus("#step-choice");
    press("r", "PageDown");
    browser.page().focus("#node-count");
    press("PageUp", "Shift+Numpad1"); // Playwright's keypad types digits only with Shift.
    assertThat(address()).matches("#broadcast~5/flood/ask~n0~broadcast~1/lose~[^/]+");
  }

  @Test
  void the_keyboard_operates_the_toolbar_and_the_folds() throws InterruptedException {
    browser.page().focus("#node-count");
    press("End", "ArrowUp");
    assertThat(address()).startsWith("#broadcast~4/flood");
    browser.page().focus("#step-choice");
    press("ArrowDown");
    assertThat(selectedStep()).isEqualTo("retry");

    follow("#broadcast/hub/ask~n0~broadcast~1/wait");
    browser.page().focus("#disk");
    press("Space");
    browser.page().focus("#shortcuts summary");
    press("Space");
    assertThat(browser.page().isVisible("#shortcuts dl")).isTrue();
    press("Enter");
    assertThat(browser.page().isVisible("#shortcuts dl")).isFalse();
    assertThat(address()).isEqualTo("#broadcast/hub~disk/ask~n0~broadcast~1/wait");
  }

  @Test
  void the_keyboard_operates_the_menu_of_a_node_and_a_shortcut_closes_it()
      throws InterruptedException {
    browser.page().focus("[data-node=n1]");
    press("Enter", "Tab", "Tab", "Space");
    assertThat(text("#done .now")).isEqualTo("crash n1");
    press("Enter", "Escape");
    assertThat(browser.page().isVisible(".menu")).isFalse();

    press("Enter", "k", "1");
    assertThat(text("#done .now")).startsWith("restart n1");
    assertThat(browser.page().isVisible(".menu")).isFalse();
    assertThat(browser.evaluate("document.activeElement.dataset.node").asString()).isEqualTo("n1");
  }

  @Test
  void a_text_field_keeps_all_keys() throws InterruptedException {
    String before = address();
    after("byId('main').appendChild(element('input', { id: 'field' })).focus()");
    press("t", "k", "1", "ArrowRight");
    assertThat(browser.page().inputValue("#field")).isEqualTo("tk1");
    assertThat(address()).isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "k", "c"})
  void escape_cancels_a_key_that_waits_for_a_node(String key) throws InterruptedException {
    click(".call");
    press(key, "Escape", "1");
    assertThat(text("#done .now")).startsWith("deliver");
  }

  @Test
  void the_url_encodes_the_run() throws InterruptedException {
    click(".call");
    click("[data-message='n0:n2.0'] .lose");
    String address = browser.evaluate("location.href").asString();
    assertThat(address).endsWith("#broadcast/flood/ask~n0~broadcast~1/lose~n0:n2.0");
    String done = text("#done");

    follow("#broadcast~2/hub~disk/ask~n1~broadcast~7/|/kill~n1");
    assertThat(text("#done")).contains("broadcast 7").doesNotContain("crash n1");
    assertThat(text("#upcoming")).contains("crash n1");
    assertThat(browser.evaluate("byId('disk').checked").asBoolean()).isTrue();
    follow(address);
    assertThat(text("#done")).isEqualTo(done);
  }

  @ParameterizedTest
  @CsvSource({
    "broadcast/flood/lose~n, is damaged",
    "broadcast~x/flood, is damaged",
    "broadcast/hub~di, is damaged",
    "broadcast/flood/ask~n0, is damaged",
    "broadcast/flood/|/ask~n0~broad, is damaged",
    "broadcast/flood/kill, is damaged",
    "broadcast/%E0%A4%A, does not exist",
    "gossip/flood, no program is loaded",
    "broadcast/fluud, does not exist",
    "broadcast/flood/kill~n9, n9",
    "broadcast/flood/lose~n0:n1.7, did not send"
  })
  void an_invalid_link_shows_a_notice_and_a_playable_run(String address, String notice)
      throws InterruptedException {
    browser.evaluate("history.replaceState(null, '', '#%s'), open()".formatted(address));
    assertThat(text("#notice")).contains(notice);
    click(".next");
    assertThat(text("#done")).contains("broadcast");
    assertThat(browser.page().isVisible("#notice")).isFalse();
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void starting_over_removes_the_notice() throws InterruptedException {
    browser.evaluate("history.replaceState(null, '', '#broadcast/flood/lose~n0:n1.7'), open()");
    assertThat(browser.page().isVisible("#notice")).isTrue();
    click("#restart");
    assertThat(browser.page().isVisible("#notice")).isFalse();
  }

  @Test
  void every_key_and_click_during_a_move_is_applied_in_order() throws InterruptedException {
    browser.evaluate(
        "openLink('broadcast/gossip/|/ask~n0~broadcast~1%s')".formatted("/wait/all".repeat(6)));
    // One script makes all inputs, so the first move is still in progress when the others arrive.
    after(
        """
        const press = (key) => document.body.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true }));
        for (let i = 0; i < 10; i++) press("ArrowRight");
        press("ArrowLeft");
        for (let i = 0; i < 3; i++) document.querySelector(".next").click();
        """);
    assertThat(browser.evaluate("run.view.choices.length").asInt()).isEqualTo(12);

    String isLastMoveVisible =
        "document.querySelector('#done .now').getBoundingClientRect().bottom <= byId('done').getBoundingClientRect().bottom + 1";
    assertThat(browser.evaluate(isLastMoveVisible).asBoolean()).isTrue();
  }

  @Test
  void a_click_counts_although_a_move_is_drawn_while_the_button_is_down()
      throws InterruptedException {
    browser.evaluate("openLink('broadcast/retry/ask~n0~broadcast~1/|/cut~n2/cut~n2/all')");
    browser.page().hover(".next");
    browser.page().mouse().down();
    after("run.forward()");
    browser.page().hover(".next");
    browser.page().mouse().up();
    after("null");
    assertThat(text("#done .now")).isEqualTo("reconnect n2");
  }

  @Test
  void requests_that_are_queued_have_distinct_values() throws InterruptedException {
    after("run.ask('n0', 0), run.ask('n1', 0)");
    assertThat(text("#done")).containsSubsequence("broadcast 1", "broadcast 2");
  }

  @Test
  void autoplay_makes_the_moves_of_the_run_and_stops_at_its_end() throws InterruptedException {
    assertThat(text("#done")).isEqualTo("start");
    browser.evaluate("toggleAutoplay()");
    assertThat(text("#done")).contains("broadcast 1", "drop");
    assertThat(text("#upcoming")).isEmpty();
    assertThat(text(".autoplay")).isEqualTo("Autoplay");
  }

  @Test
  void the_keyboard_focus_stays_on_a_button_after_each_move() throws InterruptedException {
    for (String selector :
        List.of(".call", ".arrive", ".lose", ".back", "#done button", "#upcoming button")) {
      browser.evaluate("document.querySelector('%s').focus()".formatted(selector));
      click(selector);
      assertThat(browser.evaluate("document.activeElement.tagName").asString())
          .as("after %s", selector)
          .isEqualTo("BUTTON");
    }
  }

  @Test
  void the_toolbar_sets_the_node_count_and_the_disk() throws InterruptedException {
    select("node-count", "5");
    goToStep("hub");
    click("#disk");
    assertThat(browser.evaluate("location.hash").asString()).startsWith("#broadcast~5/hub~disk");
  }

  @Test
  void the_table_and_the_verdict_state_the_same_crash_guarantee() throws InterruptedException {
    click("#compare summary");
    String guarantee = "data held only by a crashed node may be lost";
    goToStep("gossip");
    after("run.goTo(0).then(() => run.choose('ASK', 'n0', { ask: run.view.asks[0] }))");
    after("run.choose('KILL', 'n0')");
    assertThat(text(".verdict")).contains("weaker guarantee when nodes crash", guarantee);
    browser.await(() -> !text("#table").contains("…"));
    assertThat(text("#table")).contains("✓*", "(gossip, star, hub)", guarantee);
    assertThat(text("#table")).as("a step may claim nothing").contains("✗ fails");
  }

  @Test
  void the_timeline_counts_repeated_losses_of_a_message() throws InterruptedException {
    goToStep("retry");
    after("run.choose('ASK', 'n0', { ask: run.view.asks[0] })");
    String lose = "[data-message^='n0:n1'] .lose";
    click(lose);
    assertThat(text("#past .amiss")).endsWith("lost");
    for (int times = 2; times <= 3; times++) {
      browser.repeatUntil(
          () -> !browser.evaluate("document.querySelector(\"%s\")".formatted(lose)).isNull(),
          () -> click(".wait"));
      click(lose);
      assertThat(text("#past .amiss")).endsWith("lost, " + times + " times");
    }
  }

  @Test
  void the_timeline_does_not_count_different_messages_with_equal_labels_as_repeats()
      throws InterruptedException {
    follow("#broadcast/flood/ask~n0~broadcast~1/ask~n0~broadcast~2/lose~n0:n1.0/lose~n0:n1.1");
    after("run.view.sent.forEach((sent) => (sent.words = 'forward …')), drawPast()");
    assertThat(browser.page().locator("#past li.amiss").allInnerTexts())
        .hasSize(2)
        .allMatch(line -> line.endsWith("lost"));
  }

  @Test
  void a_message_in_flight_does_not_get_the_mark_of_an_earlier_one_that_was_dropped()
      throws InterruptedException {
    String marks = "document.querySelectorAll('.board .missed').length";
    goToStep("retry");
    after("run.choose('ASK', 'n0', { ask: run.view.asks[0] })");
    click("[data-message^='n0:n1'] .lose");
    assertThat(browser.evaluate(marks).asInt()).isEqualTo(1);
    browser.repeatUntil(
        () -> !browser.evaluate("document.querySelector(\"[data-message^='n0:n1']\")").isNull(),
        () -> click(".wait"));
    assertThat(browser.evaluate(marks).asInt()).isZero();
    assertThat(browser.evaluate("document.querySelectorAll('#past .cross').length").asInt())
        .isEqualTo(1);
  }

  @Test
  void the_timeline_shows_all_client_requests_and_counts_its_hidden_lines()
      throws InterruptedException {
    goToStep("gossip");
    for (int i = 0; i < 6; i++) {
      after("run.choose('ASK', 'n0', { ask: run.view.asks[0] })");
      click(".wait");
      click(".all");
    }
    assertThat(text("#past .lines li")).contains("broadcast 1");
    int drawn = browser.evaluate("document.querySelectorAll('#past li').length").asInt();
    int hidden = Integer.parseInt(text("#past button").replaceAll("\\D", ""));
    click("#past button");
    assertThat(browser.evaluate("document.querySelectorAll('#past li').length").asInt())
        .isEqualTo(drawn + hidden);
    assertThat(browser.evaluate("document.querySelector('#past button')").isNull()).isTrue();
  }
}

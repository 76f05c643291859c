package glomers.web.site;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the tutorial stays usable whatever a program sends, logs or schedules. */
final class RunawayTest extends SharedBrowser {

  private static final String FORWARD = "send(peer, { type: 'forward', value });";

  @BeforeAll
  void start() {
    site.useOneWorker();
  }

  @AfterEach
  void forgetPrograms() throws InterruptedException {
    clearStorage();
  }

  private int count(String selector) {
    return tutorial.page().locator(selector).count();
  }

  private void assertSolutionPasses() throws InterruptedException {
    tutorial.write(site.run("current.solution"));
    assertThat(tutorial.check()).startsWith("Goal reached");
  }

  @Test
  void a_screen_reopens_after_a_loop_that_sends_without_await() throws Exception {
    tutorial.playReplaced("3c", "return await rpc(peer, body)", "rpc(peer, body)");
    site.open("tutorial.html#3c");
    tutorial.awaitCluster();

    assertThat(site.run("editor.getValue()")).doesNotContain("return await rpc");
    assertThat(site.run("byId('problem').textContent")).contains("kept sending without returning");
    assertThat(count("#own .message")).isEqualTo(1);
    assertThat(site.text("#own .omission"))
        .matches("[\\d,]{6,} more messages in flight are not drawn.");
    assertSolutionPasses();
  }

  /** The tests' clock counts iterations, so the loop that logs does so in only some of them. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          3b | for (const peer of peers()) { | for (let i = 0, peer = peers()[0]; i < 2; ) {                                 | kept sending
          1  | const { echo }                | for (let i = 0; ; i++) if (i % 1000 === 0) console.error('x'); const { echo } | ran for a second
          1  | const { echo }                | while (true) setTimeout(() => {}); const { echo }                             | kept setting timers
          """)
  void an_endless_loop_fails_the_check_at_its_line(
      String screen, String part, String loop, String message) throws Exception {
    tutorial.playReplaced(screen, part, loop);
    assertThat(tutorial.check()).containsPattern("Line \\d+: This code " + message);
    assertThat(site.run("byId('lines').textContent").lines()).hasSizeLessThan(250);
    assertSolutionPasses();
  }

  /** The tests' clock counts iterations, so the loop throws in only some of them. */
  @Test
  void a_loop_whose_catch_hides_a_typo_gets_advice_about_the_catch() throws Exception {
    tutorial.playReplaced(
        "3c",
        "while (true) {\n    try {\n      return await rpc(",
        "for (let i = 0; ; i++) {\n    try {\n      if (i % 100000 === 0) return await rcp(");
    assertThat(tutorial.check())
        .contains("ran for a second")
        .containsPattern("Line \\d+ threw ReferenceError: rcp is not defined");
  }

  @Test
  void a_program_that_hangs_outside_its_loops_is_stopped() throws Exception {
    tutorial.open("1");
    String hang = "/^(a+)+$/.test('a'.repeat(99) + 'b'); const { echo }";
    tutorial.write(site.run("current.solution").replace("const { echo }", hang));
    site.run("Bench.maxSilenceMillis = 1000");
    site.run("void playProgram(true)");
    assertThat(site.await("#own", "made no progress")).contains("for 1 s and was stopped");

    site.run("void (Bench.maxSilenceMillis = Infinity)");
    assertSolutionPasses();
  }

  @ParameterizedTest
  @CsvSource({"130000, 1", "30, 1000000"})
  void a_correct_program_passes_however_much_it_logs(int lineCount, int length) throws Exception {
    String log =
        "for (let i = 0; i < %d; i++) console.error('x'.repeat(%d));".formatted(lineCount, length);
    tutorial.playReplaced("1", "const { echo }", log + "const { echo }");
    assertThat(site.text("#own .verdict")).contains("Every reply matches");
    assertThat(site.run("byId('lines').textContent")).contains("log truncated", "echo_ok");
  }

  @Test
  void each_view_says_how_much_it_leaves_out() throws Exception {
    tutorial.playReplaced("3b", FORWARD, "for (let i = 0; i < 1000; i++) " + FORWARD);
    site.run("run.go(readMoves('ask~n0~broadcast~1'))");

    int drawn = count("#own .message");
    assertThat(drawn).isBetween(1, 2);
    assertThat(site.text("#own .omission")).startsWith("1,99" + (10 - drawn) + " more messages");
    assertThat(site.text("#own .all")).isEqualTo("Deliver all 2,000");
    assertThat(count("#so-far li")).isEqualTo(40);
    assertThat(site.text("#so-far p")).isEqualTo("1,961 earlier events are not shown.");
    assertThat(site.run("byId('lines').textContent")).startsWith("(earlier lines not shown: 1,8");
  }

  @Test
  void a_program_counts_as_running_until_its_cluster_is_drawn() throws Exception {
    String record = "localStorage.getItem('glomers running 3b')";
    tutorial.open("3b");
    site.awaitTrue(record + " === ''");
    site.run("void (cluster.drawn = () => (window.recordWhileDrawing = " + record + "))");
    site.run("playProgram()");
    assertThat(site.run("recordWhileDrawing")).startsWith("glomers tab");
    site.awaitTrue(record + " === ''");
  }

  /** A browser may discard a hidden tab without an event, and paints no frames in it. */
  @Test
  void a_program_does_not_count_as_running_while_its_tab_waits_to_be_shown() throws Exception {
    String record = "localStorage.getItem('glomers running 3b')";
    tutorial.open("3b");
    site.awaitTrue(record + " === ''");
    site.run("void Object.defineProperty(document, 'hidden', { value: true })");
    site.run("void (window.requestAnimationFrame = () => 0)");
    site.run("playProgram()");
    assertThat(site.run(record)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"'x'.repeat(1000)", "'😀é'.repeat(20000)"})
  void a_long_wrong_value_is_explained(String value) throws Exception {
    tutorial.playReplaced("1", "'echo_ok', echo", "'echo_ok', echo: " + value);
    assertThat(site.text("#own .verdict")).contains("echoed");
    assertThat(tutorial.check()).contains("n0 echoed", "The cluster replays it");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Exception in thread \"", "failed on ", "Node "})
  void a_long_log_line_does_not_fail_a_correct_program(String start) throws Exception {
    String log = "console.error('%s' + 'x'.repeat(20000) + ' Error');".formatted(start);
    tutorial.playReplaced("1", "const { echo }", log + "const { echo }");
    assertThat(site.text("#own .verdict")).contains("Every reply matches");
  }
}

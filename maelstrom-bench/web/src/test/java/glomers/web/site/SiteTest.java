package glomers.web.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import glomers.bench.page.Browser;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the built site in a real browser, which opens its files from disk. */
final class SiteTest {

  private static final Path SITE = Path.of("target/site").toAbsolutePath();

  /** Plays each cluster of a page to the end of its run, and returns the verdicts' colors. */
  private static final String PLAY_ALL_CLUSTERS =
      """
      (async () => {
        const until = async (condition) => {
          for (let polls = 0; !condition(); polls++) {
            if (polls > 6000) throw new Error(`Timed out waiting for ${condition}`);
            await new Promise((resolve) => setTimeout(resolve, 20));
          }
        };
        const looks = [];
        for (const figure of document.querySelectorAll(".cluster")) {
          figure.scrollIntoView();
          await until(() => figure.querySelector(".next"));
          const address = () => figure.querySelector(".controls a").href;
          const end = decodeURIComponent(figure.dataset.run.replace("|/", ""));
          while (!decodeURIComponent(address()).endsWith(end)) {
            const before = address();
            figure.querySelector(".next").click();
            await until(() => address() !== before);
          }
          looks.push(figure.dataset.look);
        }
        return looks.join(" ");
      })()
      """;

  @TempDir Path profile;

  private Browser browser;

  @BeforeEach
  void start() throws IOException, InterruptedException {
    assumeTrue(Files.exists(SITE.resolve("index.html")), "the site is not built; run make site");
    assumeTrue(Browser.installed().isPresent(), "Chromium is not installed");
    browser = new Browser(Browser.installed().orElseThrow(), profile);
    browser.emulate(390, 800, true, false);
  }

  @AfterEach
  void close() {
    if (browser != null) {
      browser.close();
    }
  }

  @Test
  void dropping_the_home_page_message_fails_the_run_and_retrying_fixes_it()
      throws InterruptedException {
    browser.open(SITE.resolve("index.html"));
    await("good");
    browser.evaluate("document.querySelector('.call').click()");
    await("bad");
    assertThat(browser.evaluate("document.querySelector('.verdict').innerText").asString())
        .contains(
            "the network lost it. n0 sent nothing more to n2. If that message arrives, the same run passes.");
    browser.evaluate("document.querySelector('.next').click()");
    await("good");
    assertThat(browser.complaints()).isEmpty();
  }

  private String look() {
    return browser.evaluate("document.querySelector('.cluster').dataset.look").asString("");
  }

  private void await(String look) throws InterruptedException {
    browser.await(() -> look().equals(look));
  }

  /** Waits until an element's text contains a match of a pattern, and returns the text. */
  private String await(String id, String pattern) throws InterruptedException {
    String text = "document.getElementById('%s').textContent".formatted(id);
    browser.await(() -> browser.evaluate(text).asString().matches("(?s).*(" + pattern + ").*"));
    return browser.evaluate(text).asString();
  }

  private String check() throws InterruptedException {
    browser.evaluate("setFeedback(current, ''), byId('check').click()");
    return await("feedback", "Goal (not )?reached|Not checked");
  }

  @Test
  void a_reached_goal_and_its_program_are_restored_on_the_next_visit() throws InterruptedException {
    browser.open(SITE.resolve("tutorial.html"));
    assertThat(check()).contains("Goal not reached", "did not reply to init");
    browser.evaluate(
        """
        editor.setValue(editor.getValue().replace("  init(request) {", `
          init(request) {
            console.error("got", request.body.type);
            reply(request, { type: "init_ok" });`))
        """);
    assertThat(check()).contains("Goal reached");
    assertThat(await("lines", "init_ok")).contains("n0 → ", "n0 # got init", "n0 ← ");
    assertThat(browser.evaluate("document.documentElement.scrollWidth").asInt()).isEqualTo(390);

    browser.open(SITE.resolve("index.html"));
    browser.open(SITE.resolve("tutorial.html"));
    assertThat(await("task", "\\w")).contains("Reply to a client");
    assertThat(await("screen-choice", "\\w")).startsWith("1. Start a node ✓2.");
    assertThat(browser.evaluate("openScreen(SCREENS[0]), editor.getValue()").asString())
        .contains("console.error(\"got\"");
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void the_links_between_nodes_are_aligned_with_the_diagram() throws InterruptedException {
    browser.open(SITE.resolve("index.html"));
    await("good");
    String offset =
        "Math.abs(document.querySelector('.board svg').getBoundingClientRect().x"
            + " - document.querySelector('.board').getBoundingClientRect().x)";
    browser.await(() -> !browser.evaluate("document.querySelector('.board svg')").isNull());
    assertThat(browser.evaluate(offset).asDouble()).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "echo, 1",
    "unique-ids, 2",
    "broadcast, 3a 3b 3c 3d 3e",
    "g-counter, 4",
    "kafka-log, 5a 5b 5c",
    "txn-rw-register, 6a 6b 6c"
  })
  void a_lesson_shows_its_explanations_and_clusters_and_collapses_its_code(
      String lesson, String parts) throws InterruptedException {
    browser.open(SITE.resolve(lesson).resolve("index.html"));
    assertThat(visibleText())
        .containsSubsequence("Lesson", "Concepts", "_ok", "Your turn", "Our solutions")
        .containsSubsequence("our Java code", "Another exercise", "Now you try", "Solve challenge")
        .doesNotContain("onRequest", "context.reply");
    assertThat(visibleText()).doesNotContain("$ make", "STEP=");
    assertThat(count("details :is(h2, .cluster, .exercise), details:not(.section) h3")).isZero();
    assertThat(count(".cluster figcaption")).isEqualTo(count(".cluster")).isPositive();
    assertThat(count("#solutions")).isEqualTo(1);
    String targets = "[...document.querySelectorAll('.actions a')].map(a => a.hash.slice(1))";
    assertThat(browser.evaluate(targets + ".join(' ')").asString())
        .as("the exercises within the lesson, and then the closing exercise")
        .isEqualTo(parts + " " + parts);
  }

  @Test
  void raft_is_the_last_lesson() throws InterruptedException {
    browser.open(SITE.resolve("kafka-log/raft.html"));
    assertThat(visibleText())
        .containsSubsequence("Lesson 7 of 7", "Concepts", "Leader election", "Previous lesson")
        .doesNotContain("$ make", "Your turn");
    assertThat(count(".outline .passed")).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "broadcast, That is too slow for 3d",
    "kafka-log, --max-stall 3",
    "txn-rw-register, makes the bench check"
  })
  void a_sentence_that_introduces_a_command_is_followed_by_it(String lesson, String sentence)
      throws InterruptedException {
    browser.open(SITE.resolve(lesson).resolve("index.html"));
    String following =
        "[...document.querySelectorAll('main p')].find(p => p.textContent.includes('%s')).nextElementSibling.innerText";
    assertThat(browser.evaluate(following.formatted(sentence)).asString())
        .startsWith("Test it on the command line");
  }

  @Test
  void the_first_lesson_introduces_the_protocol_before_its_exercise() throws InterruptedException {
    browser.open(SITE.resolve("echo/index.html"));
    assertThat(visibleText())
        .containsSubsequence("STDIN", "src", "dest", "in_reply_to", "init_ok", "Your turn");
  }

  @ParameterizedTest
  @CsvSource({
    // passed challenges, last page visited, expected link, expected label
    "'', play.html, tutorial.html, Start the tutorial",
    "1 2 3a, play.html, tutorial.html, Continue the tutorial",
    "1, tutorial.html#gossip, tutorial.html#gossip, Continue the tutorial",
    "'', g-counter/index.html, g-counter/index.html, Continue with lesson 4: G-counter"
  })
  void the_home_page_shows_progress_and_continues_where_the_reader_stopped(
      String passed, String lastPage, String link, String label) throws InterruptedException {
    browser.open(URI.create(SITE.toUri() + lastPage));
    browser.evaluate("localStorage.setItem('glomers passed', '%s')".formatted(passed));
    browser.open(SITE.resolve("index.html"));
    int passedCount = passed.isEmpty() ? 0 : passed.split(" ").length;
    assertThat(visibleText()).contains(label, passedCount + " of 14 challenges passed");
    assertThat(count(".part.passed")).isEqualTo(passedCount);
    assertThat(browser.evaluate("byId('continue').getAttribute('href')").asString())
        .isEqualTo(link);
  }

  private String visibleText() {
    return browser.evaluate("document.querySelector('main').innerText").asString();
  }

  private int count(String selector) {
    return browser.evaluate("document.querySelectorAll('%s').length".formatted(selector)).asInt();
  }

  /** A run is "bad" if it violates a guarantee, and "limit" if the step has no such guarantee. */
  @ParameterizedTest
  @CsvSource({
    "echo/index.html, good",
    "unique-ids/index.html, limit good",
    "broadcast/index.html, bad good bad good good limit good good good good",
    "g-counter/index.html, good bad good limit good limit good",
    "kafka-log/index.html, bad limit limit good limit good good",
    "kafka-log/raft.html, good",
    "txn-rw-register/index.html, bad bad limit limit good good good"
  })
  void each_cluster_ends_with_the_verdict_that_its_lesson_describes(String lesson, String looks)
      throws InterruptedException {
    browser.reduceMotion();
    browser.open(SITE.resolve(lesson));
    assertThat(browser.evaluate(PLAY_ALL_CLUSTERS).asString()).isEqualTo(looks);
    assertThat(browser.complaints()).isEmpty();
    assertThat(browser.evaluate("document.documentElement.scrollWidth").asInt()).isEqualTo(390);
  }
}

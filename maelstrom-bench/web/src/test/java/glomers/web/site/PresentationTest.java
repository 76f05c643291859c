package glomers.web.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the layout and the accessibility of the site's pages in a real browser. */
final class PresentationTest {

  private static final Path AXE = Path.of("node_modules/axe-core/axe.min.js");

  /** Preloading would fetch the style sheets, which the pages' security policy forbids. */
  private static final String VIOLATIONS =
      """
      axe.run({ preload: false }).then(({ violations }) =>
        violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ target }) => target)}`).join("; "))
      """;

  private static final String CUT_OFF_CODE =
      """
      [...document.querySelectorAll("pre:has([class^=language-])")]
        .filter((block) => block.scrollWidth > block.clientWidth).length
      """;

  private static final String COVERED_LABELS =
      """
      [...document.querySelectorAll(".message, .service")].flatMap((message) =>
        [...document.querySelectorAll(".message, .node, .node > span, .service")].filter((other) => {
          const [a, b] = [message, other].map((part) => part.getBoundingClientRect());
          return other !== message && a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
        }).map((other) => `${message.textContent} covers ${other.textContent}`)).join("; ")
      """;

  private static final String LINKS_UNDER_THE_REQUEST =
      """
      [...document.querySelectorAll(".board line")].filter((line) => {
        const [board, request] = [".board", ".call"].map((part) => document.querySelector(part).getBoundingClientRect());
        const [x1, y1, x2, y2] = [line.x1, line.y1, line.x2, line.y2].map(({ baseVal }) => baseVal.value);
        const { x, y, width, height } = request;
        return crosses({ x1, y1, x2, y2 }, { x: x - board.x + width / 2, y: y - board.y + height / 2, width: width - 4, height: height - 4 });
      }).map((line) => line.dataset.ends).join(" ")
      """;

  @TempDir Path profile;

  private SiteBrowser site;

  @BeforeEach
  void start() throws IOException, InterruptedException {
    site = new SiteBrowser(profile);
  }

  @AfterEach
  void close() {
    if (site != null) {
      site.close();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "index.html",
        "unique-ids/index.html",
        "tutorial.html#3c",
        "tutorial.html#commit",
        "play.html"
      })
  void a_page_is_accessible_and_fits_a_light_laptop_and_a_dark_phone(String page)
      throws IOException, InterruptedException {
    for (int width : new int[] {1366, 390}) {
      boolean isPhone = width == 390;
      site.browser.emulate(width, 768, isPhone, isPhone);
      site.open(page);
      site.run("document.querySelector('.cluster').scrollIntoView()");
      site.await(".cluster:not([aria-busy]) .node", "n0");
      site.run("document.querySelectorAll('.fold').forEach((fold) => (fold.open = true))");
      site.run("scrollTo(0, 0)");
      site.run("Promise.all(document.getAnimations().map((animation) => animation.cancel()))");
      site.browser.evaluate(Files.readString(AXE));

      assertThat(site.run(VIOLATIONS)).as("axe-core at %d px", width).isEmpty();
      assertThat(site.text(".masthead")).contains("Gossip Glomers", "Lessons", "Playground");
      assertThat(site.run("document.documentElement.scrollWidth")).isEqualTo("" + width);
      assertThat(site.run(CUT_OFF_CODE)).isEqualTo("0");
    }
  }

  @Test
  void highlighting_keeps_the_text_of_a_source_file() throws IOException, InterruptedException {
    String file = "echo/src/main/java/glomers/echo/EchoNode.java";
    site.open(file + ".html");
    assertThat(site.text("code .keyword")).isEqualTo("package");
    assertThat(site.run("document.querySelector('pre').textContent"))
        .isEqualTo(Files.readString(Path.of("../..", file)));
  }

  @Test
  void the_first_link_skips_to_the_content_and_keeps_the_screen() throws InterruptedException {
    site.open("tutorial.html#3c");
    site.run("document.querySelector('a').click()");
    assertThat(site.run("document.activeElement.id + location.hash")).isEqualTo("main#3c");
  }

  @Test
  void the_buttons_of_a_long_replay_stay_in_view() throws Exception {
    // A screen of 1366 by 768 pixels leaves about 650 for the page.
    site.browser.emulate(1366, 650, false, false);
    var tutorial = new TutorialPage(site);
    tutorial.open("5b");
    tutorial.check();
    tutorial.awaitReplay();
    String bottom = "document.querySelector('#own .controls').getBoundingClientRect().bottom";
    assertThat(Double.parseDouble(site.run(bottom + " + scrollY"))).isLessThan(650);
  }

  @ParameterizedTest
  @ValueSource(strings = {"3b", "3c", "5b"})
  void on_a_phone_the_arrows_and_the_text_of_a_replay_need_no_scrolling_sideways(String screen)
      throws Exception {
    site.browser.emulate(390, 664, true, false);
    var tutorial = new TutorialPage(site);
    tutorial.open(screen);
    tutorial.check();
    tutorial.awaitReplay();
    site.click("Go to the cluster");

    var arrows = tutorial.page().locator("#own .diagram .timeline > svg").boundingBox();
    assertThat(arrows.x)
        .isPositive()
        .isEqualTo(tutorial.page().locator("#own .column-names").boundingBox().x);
    assertThat(arrows.x + arrows.width).isLessThan(390);
    assertThat(site.run("cluster.diagram.box.scrollWidth - cluster.diagram.box.clientWidth"))
        .isEqualTo("0");
  }

  /** Also takes the README's pictures, and writes them to the folder {@code target}. */
  @ParameterizedTest
  @ValueSource(strings = {"light", "dark"})
  void a_replay_is_accessible(String scheme) throws Exception {
    site.browser.emulate(1280, 760, false, scheme.equals("dark"));
    var tutorial = new TutorialPage(site);
    tutorial.open("3c");
    tutorial.check();
    tutorial.awaitReplay();
    site.await(".cm-line.sender", "forward");
    site.browser.evaluate(Files.readString(AXE));
    assertThat(site.run(VIOLATIONS)).isEmpty();
    Files.write(Path.of("target/tutorial-" + scheme + ".png"), site.browser.viewportScreenshot());
  }

  @Test
  void the_manual_and_its_search_results_are_accessible_on_a_phone() throws Exception {
    site.browser.emulate(390, 768, true, false);
    site.open("maelstrom-bench/docs/play.html");
    site.browser.page().fill("#search", "partition");
    site.await("#search-results", "artition");
    site.browser.evaluate(Files.readString(AXE));
    assertThat(site.run(VIOLATIONS)).isEmpty();
    assertThat(site.run("document.documentElement.scrollWidth")).isEqualTo("390");
  }

  @Test
  void on_a_phone_the_check_button_is_in_view_and_no_message_covers_a_label() throws Exception {
    site.browser.emulate(390, 664, true, false);
    var tutorial = new TutorialPage(site);
    for (String screen : new String[] {"compare-and-set", "4", "5b", "3d", "vote"}) {
      tutorial.open(screen);
      site.browser.awaitFrame();
      assertThat(tutorial.page().locator("#own .message").count()).isGreaterThan(1);
      assertThat(site.run(COVERED_LABELS)).as("on screen %s", screen).isEmpty();
      assertThat(site.run("byId('check').getBoundingClientRect().bottom <= innerHeight"))
          .isEqualTo("true");
    }
    tutorial.check();
    assertThat(tutorial.page().locator("#feedback .hint").boundingBox())
        .as("the hint is above the toolbar")
        .matches(
            hint -> hint.y + hint.height <= tutorial.page().locator("#toolbar").boundingBox().y);
  }

  @Test
  void a_message_to_a_service_lies_on_no_link_between_nodes() throws Exception {
    site.browser.emulate(390, 664, true, false);
    var tutorial = new TutorialPage(site);
    tutorial.open("compare-and-set");
    assertThat(tutorial.page().locator("#own .board line").all())
        .isNotEmpty()
        .allMatch(line -> line.getAttribute("data-ends").endsWith(",seq-kv"));
    assertThat(site.text("#own .board"))
        .as("labels that are wide enough to cover two links")
        .contains("n0 → seq-kv", "n1 → seq-kv");
  }

  @ParameterizedTest
  @ValueSource(strings = {"broadcast~5/batch", "broadcast~5/star", "broadcast~4/flood"})
  void the_first_request_lies_on_no_link(String link) throws InterruptedException {
    site.open("play.html");
    site.run("openLink(%s)", link);
    assertThat(site.text(".call")).isEqualTo("broadcast 1");
    assertThat(site.run(LINKS_UNDER_THE_REQUEST)).isEmpty();
  }

  @Test
  void the_request_of_a_leader_or_a_follower_is_below_the_offsets_of_its_log() throws Exception {
    site.open("play.html");
    String send = "/ask~%s~send~{\"key\":\"k\",\"msg\":%d}";
    site.run(
        "run.open(%s)",
        "kafka/leader" + send.formatted("n0", 6) + "/wait/all/all" + send.formatted("n1", 7));
    for (String node : new String[] {"[data-node=n0].leader", "[data-node=n1].follower"}) {
      var offset = site.browser.page().locator(node + " .cells small").boundingBox();
      var request = site.browser.page().locator(node + " .client").boundingBox();
      assertThat(request.y).as(node).isGreaterThan(offset.y + 0.75 * offset.height);
    }
  }

  @Test
  void the_table_of_logs_shows_whole_commands_within_its_box() throws Exception {
    var tutorial = new TutorialPage(site);
    tutorial.open("break-a-rule");
    tutorial.write(site.run("current.solution"));
    tutorial.check();
    tutorial.awaitReplay();
    for (int width : new int[] {1366, 1100, 390, 320}) {
      site.browser.emulate(width, 768, width < 400, false);
      site.run("run.goTo(run.view.replay.diagram.lines.length)");
      assertThat(site.text("#own .raft")).contains("write 101", "write 104").doesNotContain("…");
      assertThat(site.run("cluster.raft.box.scrollWidth - cluster.raft.box.clientWidth"))
          .as("the overflow at %d px", width)
          .isEqualTo("0");
    }
  }

  @Test
  void the_table_says_why_followers_have_committed_before_their_leader() throws Exception {
    site.open("play.html#kafka/raft");
    site.await("#cluster .raft", "n0");
    site.awaitTrue("!run.isBusy");
    site.run(
        "run.open(%s)",
        "kafka/raft/all/all/all/all/ask~n0~send~{\"key\":\"k\",\"msg\":5}/wait/all");
    assertThat(site.text(".commit-note")).contains("than the leader n0", "completes a majority");
    site.run("run.choose('ALL')");
    assertThat(site.text(".commit-note")).isEmpty();
  }

  @Test
  void the_playground_reveals_its_controls_after_the_first_move() throws InterruptedException {
    site.open("play.html");
    String controls =
        "[...document.querySelectorAll('main :is(button, select, input):not(.node)')]"
            + ".filter((control) => control.checkVisibility()).length";
    assertThat(Integer.parseInt(site.run(controls))).isLessThanOrEqualTo(6);
    assertThat(site.text("main")).contains("How to play").doesNotContain("Advance time");
    site.run("run.goTo(1)");
    assertThat(site.await("main", "What you did"))
        .contains("Advance time", "Copy link", "How to play");
  }
}

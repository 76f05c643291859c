package glomers.web.site;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import java.io.IOException;
import java.util.Base64;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the tutorial's replay of failed checks, in a real browser. */
final class ReplayTest extends SharedBrowser {

  /** Checks a buggy program, and returns the result once the replay is ready. */
  private String check(String bug) throws IOException, InterruptedException {
    tutorial.writeBug(bug);
    String result = tutorial.check();
    assertThat(result).contains("The cluster replays it");
    tutorial.awaitReplay();
    return result;
  }

  private void stepToTheEnd() throws InterruptedException {
    while (tutorial.hasNextMove()) {
      tutorial.next();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          # bug | the event that is the cause | the code that sent its message
          3c loss a message is retried only once | forward 101 | await rpc(peer, body)
          4 stale-read a stale read | read sum | await rpc('seq-kv', body)
          5b race a failed cas is ignored | send \\d+ to key | type: 'send_ok'
          6b loss+divergence the last write to arrive wins | replicate | type: 'replicate', writes
          """)
  void each_event_changes_the_picture_and_the_cause_is_drawn_with_its_line_of_code(
      String bug, String cause, String code) throws Exception {
    String reported = check(bug);
    Locator picture = tutorial.page().locator("#own .picture");
    assertThat(site.text("#own li.current.cause")).containsPattern(cause).contains("cause");
    Locator arrow = picture.locator("g.current.cause path").first();
    assertThat(arrow.isVisible()).isTrue();
    assertThat(arrow.boundingBox().y - picture.boundingBox().y)
        .as("the arrow's position within the picture")
        .isBetween(0.0, picture.boundingBox().height);
    assertThat(site.await(".cm-line.sender", "\\S")).contains(code);

    site.run("run.goTo(0)");
    Set<String> pictures = new HashSet<>();
    for (int event = 0; ; event++) {
      assertThat(pictures.add(Base64.getEncoder().encodeToString(picture.screenshot())))
          .as("event %d has a picture of its own", event)
          .isTrue();
      if (!tutorial.hasNextMove()) {
        break;
      }
      tutorial.next();
    }
    assertThat(pictures).hasSizeGreaterThan(4);
    assertThat(site.run("figure.dataset.look")).isEqualTo("bad");
    assertThat(reported)
        .containsIgnoringCase(site.run("run.view.verdict.reason"))
        .contains(site.run("run.view.verdict.cause"));
  }

  @Test
  void a_dropped_message_has_a_cross_and_the_same_name_in_the_cluster_the_diagram_and_the_cause()
      throws Exception {
    assertThat(check("3c loss a message is sent only once")).contains("sent “forward 101”");
    assertThat(site.text("#own li.cause")).contains("forward 101", "dropped by partition");
    assertThat(tutorial.page().locator("#own g.cause .cross").count()).isEqualTo(1);

    site.click("Play it by hand");
    site.await("#own .board", "n0");
    tutorial.awaitCluster();
    tutorial.next();
    assertThat(site.text("#own .arrive")).isEqualTo("forward 101");
    assertThat(site.text("#so-far li.current")).contains("forward 101", "in flight");
    assertThat(tutorial.page().locator("#beside :is(.cross, .missed)").count()).isZero();
  }

  @Test
  void a_fixed_program_replays_the_same_run_and_passes() throws Exception {
    check("4 stale-read a stale read");
    site.run("editor.setValue(editor.getValue().replaceAll('seq-kv', 'lin-kv'))");
    site.await("#own .diagram", "lin-kv");
    tutorial.awaitCluster();
    stepToTheEnd();
    assertThat(site.text("#own .verdict")).contains("The recorded run passes");
  }

  @Test
  void an_offset_that_is_one_too_high_gets_a_hint_about_append() throws Exception {
    assertThat(check("5a inconsistent-offsets the offset is one too high"))
        .contains("Hint. append must return");
  }

  @Test
  void our_solution_plays_the_key_of_the_recorded_run() throws Exception {
    check("5b race a failed cas is ignored");
    tutorial.page().dispatchEvent("#same-run", "pointerdown");
    String link = tutorial.page().getAttribute("#same-run", "href").replace("/|", "");
    site.open(link.replace("{", "%7B").replace("}", "%7D"));
    site.await("#cluster .verdict", "\\d");
    assertThat(site.run("run.view.logKey === run.view.asked[0].input.key && run.view.logKey"))
        .containsPattern("^\\d+$");
  }

  @Test
  void the_cluster_predicts_the_sum_that_the_simulation_ends_with() throws Exception {
    tutorial.open("lost-update");
    tutorial.next();
    assertThat(site.text("#own .verdict")).contains("converge to 1");
  }
}

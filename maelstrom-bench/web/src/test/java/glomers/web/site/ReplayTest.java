package glomers.web.site;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.web.Programs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the editor's replay of failed checks, in a real browser. */
final class ReplayTest {

  private static final String SHARED = "shared";

  private static SiteBrowser site;

  @BeforeAll
  static void start(@TempDir Path profile) throws IOException, InterruptedException {
    site = new SiteBrowser(profile);
  }

  @AfterAll
  static void close() {
    if (site != null) {
      site.close();
    }
  }

  static Stream<String> bugs() throws IOException {
    return Programs.read("bugs.txt").keySet().stream().filter(name -> !name.equals(SHARED));
  }

  private static void open(String challenge, String code) throws IOException, InterruptedException {
    site.open("write.html#" + challenge);
    edit(code);
  }

  private static void edit(String code) throws IOException {
    String shared = Programs.read("bugs.txt").get(SHARED);
    site.run("editor.setValue(BEGINNING + HELPERS + %s)", shared + "\n" + code);
  }

  /** Checks a buggy program, and returns the verdict once the replay is ready. */
  private static String check(String bug) throws IOException, InterruptedException {
    open(bug.split(" ")[0], Programs.read("bugs.txt").get(bug));
    site.click("Check my node");
    assertThat(site.await("#judged", "Full report|Challenge \\w+ passed|Not checked"))
        .contains("Select Next in the cluster");
    site.await("#own .verdict", "step through the recorded run");
    return site.run("byId('judged').textContent");
  }

  /** Selects Next until the run ends, and returns what the cluster said before the last step. */
  private static String stepToTheEnd() throws InterruptedException {
    StringBuilder said = new StringBuilder();
    for (awaitIdle(); site.run("run.future.length > 0").equals("true"); awaitIdle()) {
      said.append(site.text("#own")).append(site.text("#problem"));
      site.click("Next →");
    }
    return said.toString();
  }

  private static void awaitIdle() throws InterruptedException {
    while (site.run("run.isBusy").equals("true")) {
      Thread.sleep(20);
    }
  }

  @ParameterizedTest
  @MethodSource("bugs")
  void the_replay_ends_in_the_failure_that_was_reported(String bug) throws Exception {
    String reported = check(bug);
    assertThat(stepToTheEnd()).doesNotContain("crashed", "timed out", " will ");
    assertThat(site.run("figure.dataset.look")).isEqualTo("bad");
    assertThat(site.run("run.view.verdict.reason")).isNotEmpty();
    assertThat(reported)
        .contains(site.run("run.view.verdict.reason"), site.run("run.view.verdict.cause"));
  }

  @Test
  void a_fixed_program_replays_the_same_run_and_passes() throws Exception {
    String bug = "4 a stale read";
    check(bug);
    stepToTheEnd();
    assertThat(site.text("#own .service")).containsPattern("seq-kv\\s+sum = \\d");

    edit(Programs.read("bugs.txt").get(bug).replace("seq-kv", "lin-kv"));
    site.await("#own .service", "lin-kv");
    stepToTheEnd();
    assertThat(site.text("#own .verdict")).contains("The recorded run passes");
  }

  @Test
  void our_solution_plays_the_key_of_the_recorded_run() throws Exception {
    check("5b a failed cas that is ignored");
    String link = site.run("sameRunIn('lin-kv')").replace("/|", "");
    site.open(link.replace("{", "%7B").replace("}", "%7D"));
    site.await("#cluster .verdict", "\\d");
    assertThat(site.run("run.view.logKey === run.view.asked[0].input.key && run.view.logKey"))
        .containsPattern("^\\d+$");
  }

  @Test
  void the_cluster_predicts_the_sum_that_the_simulation_ends_with() throws Exception {
    open("4", Programs.read("bugs.txt").get("4 a write without cas"));
    site.await("#own:not([aria-busy]) .verdict", "The counter is 0");
    awaitIdle();
    site.click("Next →");
    assertThat(site.await("#own .verdict", "converge")).contains("converge to 1");
  }

  @Test
  void a_phone_shows_the_check_button_on_the_first_screen() throws Exception {
    site.browser.emulate(390, 664, true, false);
    site.open("write.html#5b");
    String isVisible = site.run("byId('judge').getBoundingClientRect().bottom <= innerHeight");
    site.browser.emulate(1366, 650, false, false);
    assertThat(isVisible).isEqualTo("true");
  }
}

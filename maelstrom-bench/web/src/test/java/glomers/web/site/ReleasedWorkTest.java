package glomers.web.site;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.course.Course;
import glomers.bench.json.Json;
import glomers.web.Programs;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * Tests that the tutorial opens what readers stored with the editor that preceded it. That editor,
 * at commit 90c95b9c, wrote both JSON files.
 */
final class ReleasedWorkTest extends SharedBrowser {

  private static final String EXPORT = "released-export.json";

  @BeforeEach
  void forgetEarlierVisits() throws InterruptedException {
    clearStorage();
  }

  private String reachedGoals() {
    return site.run("SCREENS.filter(isReached).map(({ id }) => id).join()");
  }

  private void assertAllWorkOpens() throws IOException, InterruptedException {
    JsonNode work = Json.parse(Programs.text(EXPORT));
    for (String challenge : Course.challenges()) {
      site.run("openScreen(screenAt(%s))", challenge);
      assertThat(site.run("editor.getValue()"))
          .isEqualTo(work.path("programs").path(challenge).asString());
    }
    JsonNode exported = Json.parse(site.run("workspace.export()"));
    for (String part : new String[] {"format", "version", "passed", "programs", "versions"}) {
      assertThat(exported.path(part)).as(part).isEqualTo(work.path(part));
    }
    assertThat(reachedGoals()).isEqualTo("1,2,3a");
    tutorial.open("1");
    assertThat(tutorial.check()).startsWith("Goal reached");
  }

  @Test
  void stored_programs_versions_and_progress_open_whole_at_the_released_addresses()
      throws Exception {
    site.run(
        "void Object.assign(localStorage, JSON.parse(%s))", Programs.text("released-storage.json"));
    site.open("index.html");
    assertThat(site.text("#total")).containsPattern("^3 of \\d+ goals reached, 3 of 14");
    assertThat(site.run("byId('continue').getAttribute('href')")).isEqualTo("tutorial.html#3c");

    for (String[] link : new String[][] {{"", "3b"}, {"#5b", "5b"}, {"#6", "6a"}}) {
      site.open("tutorial.html" + link[0]);
      site.await(".CodeMirror", "My program for " + link[1]);
      assertThat(tutorial.page().url()).endsWith("/tutorial.html#" + link[1]);
    }
    assertAllWorkOpens();
  }

  @Test
  void an_export_is_imported_whole() throws Exception {
    tutorial.open("init");
    tutorial.page().setInputFiles("#import", Path.of("src/test/resources/glomers/web", EXPORT));
    site.await("#notice", "Imported 14 programs");
    assertAllWorkOpens();
  }

  /** The starting code of 3e passes the challenge, but sends too many messages for the goal. */
  @Test
  void a_full_test_ticks_no_goal_here_on_the_home_page_or_in_an_export() throws Exception {
    site.run("void Object.assign(localStorage, { 'glomers passed': '1', 'glomers 1': '// old' })");
    tutorial.open("3e");
    site.run("void (current.test.seeds = 1)");
    assertThat(tutorial.resultOf("#full-test")).contains("Challenge 3e passed", "select Check");
    assertThat(site.text("#goal h2")).isEqualTo("Goal");
    String export = site.run("workspace.export()");

    site.open("index.html");
    assertThat(site.text("#total")).containsPattern("^1 of \\d+ goals reached, 2 of 14");
    tutorial.open("3e");
    assertThat(reachedGoals()).isEqualTo("1");

    forgetEarlierVisits();
    tutorial.open("3e");
    site.run("workspace.import(%s)", export);
    assertThat(reachedGoals()).isEqualTo("1");
    assertThat(site.run("workspace.passed.join()")).isEqualTo("1,3e");
  }

  @Test
  void released_progress_is_converted_once_and_keeps_its_listed_and_its_implied_goals()
      throws Exception {
    site.run(
        "void Object.assign(localStorage, { 'glomers passed': '2 3e', 'glomers reached': 'init', 'glomers 3e': '// old' })");
    tutorial.open("2");
    assertThat(reachedGoals()).isEqualTo("init,3e");

    tutorial.write("// a program that has passed nothing");
    site.run("workspace.save('3e', '')");
    site.open("index.html");
    assertThat(site.text("#total")).containsPattern("^2 of \\d+ goals reached, 2 of 14");
    tutorial.open("2");
    assertThat(reachedGoals()).isEqualTo("init,3e");
  }
}

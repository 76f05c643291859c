package glomers.web.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the site's playground with all of our solutions. */
final class PlaygroundTest {

  /**
   * Plays each solution's prepared run on a cluster, with each disk setting that the page offers,
   * and then opens its link. Returns a line for each run.
   */
  private static final String PLAY_PREPARED_RUNS =
      """
      (async (nodeCount) => {
        const lines = [];
        const state = () => JSON.stringify([location.hash, byId("done").textContent, cluster.verdict.textContent]);
        for (const program of run.view.programs) {
          for (const step of Object.keys(LESSONS[program].steps).filter((name) => LESSONS[program].steps[name].run)) {
            for (const hasDisk of [false, true]) {
              await run.restart({ program, step, nodeCount, hasDisk });
              if (run.view.hasDisk === hasDisk) {
                const [start, count] = [location.hash, run.future.length];
                const isPlayed = count > 0 && (await run.goTo(count)) && run.view.verdict.kind !== "crashed";
                const isTrue = !byId("done").textContent.includes("a message from");
                const [end, played] = [location.hash, state()];
                const notices = (await openLink(start.slice(1))) + (await run.goTo(count), state() === played ? "" : "differs") + (await openLink(end.slice(1)));
                lines.push(`${end}: ${isPlayed && isTrue && notices === "" && state() === played ? "passes" : notices + played}`);
              }
            }
          }
        }
        return lines.join("\\n");
      })(Number(%s))
      """;

  private static SiteBrowser site;

  @BeforeAll
  static void start(@TempDir Path profile) throws IOException, InterruptedException {
    site = new SiteBrowser(profile);
    site.browser.reduceMotion();
    site.open("play.html");
  }

  @AfterAll
  static void close() {
    if (site != null) {
      site.close();
    }
  }

  private static void play(String link) {
    assertThat(site.run("openLink(%s)", link)).as("the notice").isEmpty();
  }

  private static void awaitMoves() throws InterruptedException {
    site.awaitTrue("!run.isBusy");
  }

  private static void next() throws InterruptedException {
    site.browser.page().click(".next");
    awaitMoves();
  }

  @ParameterizedTest
  @ValueSource(strings = {"1", "2", "3", "4", "5"})
  void every_prepared_run_plays_to_its_end_and_its_link_opens_it(String nodeCount) {
    assertThat(site.run(PLAY_PREPARED_RUNS, nodeCount).lines())
        .anyMatch(line -> line.contains("/raft~disk/"))
        .anyMatch(line -> line.contains("/flood/"))
        .allSatisfy(line -> assertThat(line).endsWith(": passes"));
  }

  @ParameterizedTest
  @CsvSource({"2, n1", "3, n2", "5, n3"})
  void the_prepared_run_drops_a_message_that_is_in_flight(int nodeCount, String receiver)
      throws InterruptedException {
    play("broadcast~" + nodeCount + "/flood");
    next();
    next();
    assertThat(site.text("#past .amiss")).contains("n0 → " + receiver, "lost");
  }

  @ParameterizedTest
  @CsvSource({"broadcast/hub, step-choice, flood", "kafka/raft, program-choice, echo"})
  void a_solution_without_a_disk_runs_without_one(String link, String menu, String choice)
      throws InterruptedException {
    play(link);
    site.browser.page().check("#disk");
    site.browser.page().selectOption("#" + menu, choice);
    awaitMoves();
    assertThat(site.run("location.hash")).contains(choice).doesNotContain("disk");
    assertThat(site.run("run.view.verdict.kind")).isEqualTo("open");
  }

  @Test
  void next_elects_a_leader_and_serves_a_request_before_it_restarts_the_crashed_leader()
      throws InterruptedException {
    play("kafka/raft/all/all/all/all/kill~n0");
    assertThat(site.text(".verdict")).startsWith("There is no leader");
    assertThat(site.text(".node.leader")).isEmpty();
    for (int move = 0; move < 5; move++) {
      next();
      String candidate = site.text(".node.candidate .name");
      assertThat(site.text(".verdict").contains(candidate + " is a candidate"))
          .isEqualTo(!candidate.isEmpty());
    }
    assertThat(site.text(".verdict")).matches("n[12] leads term \\d.");

    for (int move = 0; move < 40 && site.run("run.upcoming !== undefined").equals("true"); move++) {
      next();
    }
    assertThat(site.text("#done"))
        .containsSubsequence("crash n0", "send n1 a request", "restart n0");
    assertThat(site.text(".verdict")).isEqualTo("Clients read 1 at every node.");
  }

  @Test
  void next_restarts_a_node_if_raft_has_no_quorum() throws InterruptedException {
    play("kafka/raft~disk/all/all/all/all/kill~n0/kill~n1/ask~n2~send~{\"key\":\"k\",\"msg\":6}");
    for (int move = 0; move < 3; move++) {
      next();
    }
    assertThat(site.text("#done")).contains("restart n0");
  }

  @Test
  void the_first_request_and_the_status_avoid_a_crashed_node() throws InterruptedException {
    play("broadcast/flood/kill~n0");
    assertThat(site.text(".verdict")).startsWith("A client has a value").doesNotContain("n0");
    next();
    assertThat(site.text("#done .now")).startsWith("send n1 a request");
  }

  @Test
  void a_request_that_timed_out_has_an_unknown_outcome() throws InterruptedException {
    play("kafka/owner/kill~n0/kill~n1/kill~n2/ask~n1~send~{\"key\":\"k\",\"msg\":6}");
    assertThat(site.text(".verdict")).contains("is waiting");
    site.browser.repeatUntil(
        () -> !site.text(".node .client").endsWith("…"), () -> site.run("run.choose('WAIT')"));
    assertThat(site.text(".node .client")).isEqualTo("send 6 unknown");
    assertThat(site.text(".verdict")).contains("the outcome is unknown");
  }

  /** Links as earlier pages have written them, and one with a slash that a chat program added. */
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "broadcast/flood~disk/ask~n0~broadcast~1/lose~n0:n2.0; drop “forward 1”",
        "broadcast/retry/ask~n0~broadcast~1/twice~n0:n1.0/arrive~n0:n1.0.copy/%7C/all; duplicate",
        "g-counter~5/quiescent/ask~n4~add~5/wait/|/all; add 5",
        "kafka/raft~disk/ask~n0~send~{%22key%22:%22k%22,%22msg%22:5}; send 5",
        "echo//ask~n0~echo~%22hello%201%22; hello 1",
        "broadcast/flood/ask~n0~broadcast~1/; broadcast 1"
      })
  void a_valid_link_opens_without_a_notice(String link, String move) {
    play(link);
    assertThat(site.text("#done")).contains(move);
  }
}

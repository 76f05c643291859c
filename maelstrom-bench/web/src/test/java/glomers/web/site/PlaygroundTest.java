package glomers.web.site;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the site's playground with all of our solutions. */
final class PlaygroundTest extends SharedBrowser {

  /**
   * Plays each solution's prepared run on a cluster, with each disk setting that the page offers,
   * and then opens its link. Returns a line for each run, with its step, its outcome, and the
   * panel's reason why the cluster is too small for the run.
   */
  private static final String PLAY_PREPARED_RUNS =
      """
      (async (nodeCount) => {
        const lines = [];
        const state = () => JSON.stringify([location.hash, byId("done").textContent, cluster.verdict.textContent]);
        for (const program of run.view.programs) {
          for (const step of Object.keys(LESSONS[program].steps).filter((name) => LESSONS[program].steps[name].example)) {
            for (const hasDisk of [false, true]) {
              await run.restart({ program, step, nodeCount, hasDisk });
              if (run.view.hasDisk === hasDisk) {
                const [start, count] = [location.hash, run.future.length];
                const isPlayed = count > 0 && (await run.goTo(count)) && run.view.verdict.kind !== "crashed";
                const isTrue = !byId("done").textContent.includes("a message from");
                const [end, played] = [location.hash, state()];
                const isBlocked = !new Outlook(run).isCertain;
                const outcome = byId("steps").textContent.includes("needs at least") ? "too small" : cluster.figure.dataset.look + (isBlocked ? " blocked" : "");
                const notices = (await openLink(start.slice(1))) + (await run.goTo(count), state() === played ? "" : "differs") + (await openLink(end.slice(1)));
                lines.push(`${program}/${step}: ${outcome}: ${end}: ${isPlayed && isTrue && notices === "" && state() === played ? "passes" : notices + played}`);
              }
            }
          }
        }
        return lines.join("\\n");
      })(Number(%s))
      """;

  /**
   * The outcome of each prepared run that does not simply pass. A run is "bad" if it violates a
   * guarantee, "limit" if the step has no such guarantee, and "blocked" if a fault stalls a
   * request.
   */
  private static final Map<String, String> OUTCOMES =
      Map.ofEntries(
          entry("unique-ids/counting", "limit"),
          entry("broadcast/list", "bad"),
          entry("broadcast/flood", "bad"),
          entry("broadcast/batch", "limit"),
          entry("g-counter/sum", "bad"),
          entry("g-counter/g-counter", "limit"),
          entry("g-counter/turns", "limit"),
          entry("kafka/list", "bad"),
          entry("kafka/lin-kv", "limit"),
          entry("kafka/owner", "limit"),
          entry("kafka/clocks", "limit"),
          entry("kafka/leader", "good blocked"),
          entry("txn-rw-register/one-node", "bad"),
          entry("txn-rw-register/last-writer", "bad"),
          entry("txn-rw-register/read-uncommitted", "limit"),
          entry("txn-rw-register/read-committed", "limit"));

  private static final Set<String> STEPS_THAT_NEED_THREE_NODES =
      Set.of("broadcast/hub", "kafka/raft", "txn-rw-register/read-committed");

  /** A run in which n0 leads, and all three nodes have committed the message 5. */
  private static final String COMMITTED_IN_RAFT =
      "kafka/raft/all/all/all/all/ask~n0~send~{\"key\":\"k\",\"msg\":5}/wait/all/all/wait/all/all";

  @BeforeAll
  void start() throws InterruptedException {
    site.browser.reduceMotion();
    site.open("play.html");
  }

  private void play(String link) {
    assertThat(site.run("openLink(%s)", link)).as("the notice").isEmpty();
  }

  private void awaitMoves() throws InterruptedException {
    site.awaitTrue("!run.isBusy");
  }

  private void next() throws InterruptedException {
    site.browser.page().click(".next");
    awaitMoves();
  }

  /** Selects Next until the run has ended, and fails if that takes more than some moves. */
  private void finishWithin(int maxMoves) throws InterruptedException {
    for (int move = 0; move < maxMoves && site.browser.page().isEnabled(".next"); move++) {
      next();
    }
    assertThat(site.browser.page().isEnabled(".next")).as("Next has a move").isFalse();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5})
  void every_prepared_run_has_its_outcome_and_its_link_opens_it(int nodeCount) {
    assertThat(site.run(PLAY_PREPARED_RUNS, String.valueOf(nodeCount)).lines())
        .anyMatch(line -> line.contains("/raft~disk/"))
        .anyMatch(line -> line.contains("/flood/"))
        .allSatisfy(line -> {
          String step = line.split(": ")[0];
          String outcome = OUTCOMES.getOrDefault(step, "good");
          boolean mayBeTooSmall = nodeCount < (STEPS_THAT_NEED_THREE_NODES.contains(step) ? 3 : 2);
          assertThat(line.split(": ")[1])
              .as(line)
              .isIn(outcome, mayBeTooSmall ? "too small" : outcome);
          assertThat(line).endsWith(": passes");
        });
  }

  @ParameterizedTest
  @CsvSource({"2, n0 → n1", "3, n0 → n2", "5, n2 → n1"})
  void the_prepared_run_drops_a_message_that_is_in_flight(int nodeCount, String link)
      throws InterruptedException {
    play("broadcast~" + nodeCount + "/flood");
    next();
    next();
    assertThat(site.text("#past .amiss")).contains(link, "lost");
    assertThat(site.text(".verdict")).contains("1 is lost");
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
  void the_label_of_a_forwarded_write_shows_its_message() throws InterruptedException {
    play("kafka/leader/ask~n1~send~{\"key\":\"k\",\"msg\":7}");
    assertThat(site.text("#past")).containsPattern("forward .*message=7");
    assertThat(site.text(".arrive")).endsWith("forward k=7");
  }

  @Test
  void a_search_says_that_it_found_a_failure_and_next_leads_there() throws InterruptedException {
    play("broadcast/list/ask~n0~read~null");
    site.run("search()");
    assertThat(site.text(".verdict")).contains("The search found a failure. Next leads there");
    while (!site.text("#upcoming").isEmpty()) {
      next();
    }
    assertThat(site.run("cluster.figure.dataset.look")).isEqualTo("bad");
    assertThat(site.text(".verdict")).doesNotContain("The search");
  }

  @Test
  void next_elects_a_leader_and_serves_a_request_before_it_restarts_the_crashed_leader()
      throws InterruptedException {
    play("kafka/raft/all/all/all/all/kill~n0");
    assertThat(site.text(".verdict")).startsWith("There is no leader");
    assertThat(site.text(".node.leader")).isEmpty();
    for (int move = 0; move < 20 && site.text(".node.leader").isEmpty(); move++) {
      next();
      String candidate = site.text(".node.candidate .name");
      assertThat(site.text(".verdict").contains(candidate + " is a candidate"))
          .isEqualTo(!candidate.isEmpty());
    }
    assertThat(site.text(".node.leader .name")).matches("n[12]");

    finishWithin(40);
    assertThat(site.text("#done"))
        .containsSubsequence("crash n0", "send n1 a request", "restart n0");
    assertThat(site.text(".verdict"))
        .matches("n[12] leads term \\d. Clients read 1 at every node.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"cut~n0", "kill~n0"})
  void next_shows_the_election_before_it_undoes_a_fault_of_the_leader(String fault)
      throws InterruptedException {
    play(COMMITTED_IN_RAFT + "/" + fault);
    for (int move = 0; move < 20 && !site.text(".verdict").contains("leads term 3"); move++) {
      next();
    }
    assertThat(site.text(".verdict")).containsPattern("n[12] leads term 3");
    assertThat(site.text("#done")).doesNotContain("reconnect", "restart");
    finishWithin(40);
    assertThat(site.text(".verdict")).endsWith("Clients read 5 at every node.");
  }

  @Test
  void next_gives_up_an_election_in_which_a_restarted_node_may_not_vote()
      throws InterruptedException {
    play(COMMITTED_IN_RAFT + "/kill~n1/kill~n1/cut~n0");
    finishWithin(60);
    assertThat(site.text(".verdict")).endsWith("Clients read 5 at every node.");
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
    assertThat(site.text(".verdict")).contains("“send 6” to n1 gets no definite reply");
    site.browser.repeatUntil(
        () -> !site.text(".node .client").endsWith("…"), () -> site.run("run.choose('WAIT')"));
    assertThat(site.text(".node .client")).isEqualTo("send 6 unknown");
    assertThat(site.text(".verdict")).contains("the outcome is unknown").doesNotContain("Forecast");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "kafka/leader/ask~n0~send~{\"key\":\"k\",\"msg\":3}; input.msg; 3,2,4,5",
        "broadcast/retry/ask~n0~broadcast~2; input; 2,3,4,5",
        "txn-rw-register/deltas/ask~n0~txn~[[\"w\",1,1],[\"w\",1,2]]; input.at(-1)[2]; 2,3,4,5"
      })
  void each_request_from_a_menu_has_a_new_value(String link, String value, String values)
      throws InterruptedException {
    play(link);
    for (int request = 0; request < 3; request++) {
      site.browser.page().click("[data-node=n0]");
      site.browser.page().locator(".menu .ask").first().click();
      awaitMoves();
    }
    assertThat(site.run("run.view.choices.map(({ ask }) => ask." + value + ").join()"))
        .isEqualTo(values);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "unique-ids/counting/ask~n1~generate~null/kill~n1; again; true",
        "unique-ids/counting/ask~n1~generate~null/kill~n1/kill~n1; again; true",
        "unique-ids/counting/ask~n1~generate~null/kill~n1/kill~n1/ask~n1~generate~null; again; false",
        "broadcast/flood/ask~n0~broadcast~1/lose~n0:n2.0; 1 is lost; true",
        "kafka/owner/ask~n2~send~{\"key\":\"k\",\"msg\":1}/kill~n2; no poll returned; true",
        "broadcast/retry/kill~n1/ask~n1~broadcast~1; no definite reply; true",
        "g-counter/seq-kv/ask~n0~add~1; is still open; false"
      })
  void the_status_is_a_forecast_until_its_event_has_happened(
      String link, String event, boolean isForecast) {
    play(link);
    assertThat(site.text(".verdict p")).contains(event);
    assertThat(site.text(".verdict p").contains("Forecast for this run")).isEqualTo(isForecast);
  }

  /** Shared links depend on this behavior. */
  @Test
  void advancing_time_holds_the_messages_in_flight_but_not_new_service_calls_in_a_partition() {
    play("g-counter/seq-kv/ask~n0~add~1/cut~n0/wait");
    String flying = "run.view.sent.map((sent) => Run.isFlying(sent, run.view)).join()";
    assertThat(site.run(flying)).matches("true(,false)+");

    play("g-counter/seq-kv/ask~n0~add~1/wait");
    assertThat(site.run(flying)).isEqualTo("true,true");
  }

  @Test
  void the_status_lists_the_coming_messages_in_the_order_of_the_log() {
    play(
        "kafka/leader/ask~n0~send~{\"key\":\"k\",\"msg\":1}/wait/all/all"
            + "/cut~n0/ask~n1~send~{\"key\":\"k\",\"msg\":2}/cut~n0");
    assertThat(site.text(".verdict")).startsWith("Clients will read 1 and 2 at");
  }

  @ParameterizedTest
  @CsvSource({"n1, n1, 1, 2", "n1, n1, 2, 1", "n0, n2, 1, 2"})
  void the_status_claims_no_order_for_sends_that_race(
      String firstNode, String secondNode, int firstValue, int secondValue) {
    String send = "/ask~%s~send~{\"key\":\"k\",\"msg\":%d}";
    play(
        "kafka/lin-kv"
            + send.formatted(firstNode, firstValue)
            + send.formatted(secondNode, secondValue));
    assertThat(site.text(".verdict")).startsWith("Clients will read 1 and 2, in some order, at");
  }

  @Test
  void the_verdict_names_only_the_fault_without_which_the_run_passes() {
    play(
        "broadcast/batch/ask~n0~broadcast~1/wait/lose~n0:n1.0/all/all/wait/all/all/kill~n2/kill~n2");
    assertThat(site.text(".verdict"))
        .contains("n2 was killed", "Without this fault", "does not claim to tolerate crashes.")
        .doesNotContain("network lost");
    assertThat(site.run("cluster.figure.dataset.look")).isEqualTo("limit");

    play("broadcast/flood/kill~n2/kill~n2/ask~n0~broadcast~1/lose~n0:n1.0");
    assertThat(site.text(".verdict")).contains("network lost").doesNotContain("killed", "claim");
    assertThat(site.run("cluster.figure.dataset.look")).isEqualTo("bad");
  }

  /** Returns the ends of the cluster's lines that match a selector. */
  private String links(String selector) {
    return site.run(
        "[...document.querySelectorAll(%s)].map((line) => line.dataset.ends).sort().join(' ')",
        ".board " + selector);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "broadcast~5/flood; n0,n1 n0,n3 n1,n2 n1,n4 n3,n4",
        "broadcast~5/retry; n0,n1 n0,n3 n1,n2 n1,n4 n3,n4",
        "broadcast~5/batch; n0,n1 n0,n2 n0,n3 n0,n4",
        "broadcast~5/star; n0,n1 n0,n2 n0,n3 n0,n4",
        "broadcast~5/hub~disk; n0,n1 n0,n2 n0,n3 n0,n4",
        "broadcast~4/batch; n0,n1 n0,n2 n0,n3",
        "broadcast~4/flood; n0,n1 n0,n2 n1,n3 n2,n3",
        "broadcast~5/list; ''"
      })
  void a_broadcast_step_shows_its_links_before_and_after_a_value_has_spread(
      String step, String links) {
    play(step);
    assertThat(links("line.way")).isEqualTo(links);
    play(step + "/ask~n1~broadcast~1/all/wait/all/all");
    assertThat(links("line.way")).isEqualTo(links);
  }

  @ParameterizedTest
  @CsvSource({"broadcast~5/star, broadcast", "g-counter~5/turns, add"})
  void the_cluster_adds_the_links_that_have_carried_a_message(String step, String function) {
    play(step);
    assertThat(links("line.way")).doesNotContainPattern("n[1-4],");
    play(step + "/ask~n1~" + function + "~1/all" + "/wait/all/all".repeat(3));
    assertThat(links("line.way")).containsPattern("n[1-4],");
  }

  @Test
  void a_partition_is_drawn_at_its_node_and_on_its_links_except_those_to_services() {
    play("broadcast~5/batch/cut~n1");
    assertThat(links("line.cut")).isEqualTo("n0,n1");

    play("g-counter/seq-kv/ask~n1~add~1/cut~n1");
    assertThat(links("line.cut")).isEmpty();
    assertThat(links("line.way")).isEqualTo("n1,seq-kv");
    String ring = "getComputedStyle(document.querySelector(%s), '::before').borderStyle";
    assertThat(site.run(ring, "[data-node=n1]")).isEqualTo("dotted");
    assertThat(site.run(ring, "[data-node=n0]")).isEqualTo("none");
  }

  /** The lesson's caption describes this run. */
  @Test
  void quiescent_gossips_for_three_rounds_after_it_has_converged_and_then_stops()
      throws InterruptedException {
    play("g-counter/quiescent");
    while (!site.text(".verdict").equals("Every node returns 5.")) {
      next();
    }
    List<Integer> messageCounts = new ArrayList<>();
    while (site.browser.page().isEnabled(".next")) {
      next();
      if (site.text("#done .now").startsWith("advance time")) {
        messageCounts.add(site.browser.page().locator(".message").count());
      }
    }
    assertThat(messageCounts).containsExactly(3, 3, 3, 0);
  }

  @Test
  void a_run_with_concurrent_writes_ends_when_the_nodes_agree() {
    play("txn-rw-register/last-writer/ask~n1~txn~[[\"w\",1,1]]/ask~n0~txn~[[\"w\",1,2]]/all");
    assertThat(site.text(".verdict")).isEqualTo("Every node has x=1.");
    assertThat(site.browser.page().isEnabled(".next")).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "broadcast/retry/kill~n1/ask~n1~broadcast~1",
        "kafka/raft/all/all/all/all/kill~n1/ask~n1~send~{\"key\":\"k\",\"msg\":1}"
      })
  void next_does_not_wait_for_a_request_that_a_crashed_node_has_lost(String link)
      throws InterruptedException {
    play(link);
    finishWithin(5);
    assertThat(site.text("#done")).contains("restart n1");
    assertThat(site.text(".verdict")).contains("1” to n1 gets no definite reply");
  }

  @Test
  void a_poll_at_a_partitioned_follower_stays_open_until_next_reconnects_it()
      throws InterruptedException {
    play(COMMITTED_IN_RAFT + "/cut~n1/ask~n1~poll~null");
    assertThat(site.text(".verdict"))
        .isEqualTo("n0 leads term 2. The request “poll” to n1 is still open.");
    finishWithin(20);
    assertThat(site.text(".verdict")).endsWith("Clients read 5 at every node.");
  }

  @Test
  void a_link_keeps_its_address_if_the_simulator_does_not_start_in_time()
      throws InterruptedException {
    String link = "#broadcast/retry/ask~n0~broadcast~7";
    // The worker never replies, and the page's timeout expires at once.
    site.run(
        """
        workers.play.thread = { postMessage() {}, terminate() {} };
        const { setTimeout: original } = window;
        window.setTimeout = (action, millis, ...rest) => original(action, 0, ...rest);
        history.replaceState(null, "", %s);
        open()
        """,
        link);
    assertThat(site.text(".verdict")).contains("did not respond", "Reload the page");
    assertThat(site.text("#notice")).isEmpty();
    assertThat(site.run("location.hash")).isEqualTo(link);

    site.browser.page().reload();
    site.await("#done", "broadcast 7");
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

package glomers.web.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import glomers.web.Programs;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the tutorial's screens in a real browser. */
@Order(1)
final class TutorialTest extends SharedBrowser {

  @BeforeAll
  void start() {
    site.useOneWorker();
  }

  @BeforeEach
  void forgetEarlierVisits() throws InterruptedException {
    clearStorage();
  }

  @TestFactory
  Stream<DynamicTest> each_screen_starts_short_of_its_goal_and_its_solution_reaches_it()
      throws InterruptedException {
    tutorial.open("init");
    String[] ids = site.run("SCREENS.map(({ id }) => id).join(' ')").split(" ");
    assertThat(ids).hasSizeGreaterThanOrEqualTo(30);
    return Stream.of(ids).map(id -> dynamicTest(id, () -> solve(id)));
  }

  private void solve(String id) throws InterruptedException {
    tutorial.open(id);
    boolean isPlayed = site.run("isPlayed(current)").equals("true");
    if (isPlayed) {
      site.await("#feedback", "Not reached yet");
      tutorial.page().click("#solve");
      site.await("#feedback", "Select Next in the cluster");
      while (tutorial.hasNextMove()) {
        tutorial.next();
      }
    } else {
      assertThat(tutorial.check()).containsPattern("^(Goal not reached|Passes the checkers, but)");
      assertThat(site.text("#feedback .hint")).as("the hint for the starting code").isNotEmpty();
      assertThatTheTradeOffShowsBothCosts(id);
      tutorial.page().click("#solve");
      assertThat(tutorial.page().locator("#diff .cm-changedLine").count()).isPositive();
      tutorial.page().click("#use-solution");
      tutorial.check();
    }
    assertThat(site.text("#feedback")).startsWith("Goal reached");
    assertThat(site.text("#screen-choice :checked")).endsWith("✓");
    assertThatTheTradeOffShowsBothCosts(id);
    assertThat(site.browser.complaints()).isEmpty();
  }

  private void assertThatTheTradeOffShowsBothCosts(String screen) {
    if (screen.equals("3e")) {
      assertThat(site.text("#feedback"))
          .containsPattern("Messages per operation: \\d")
          .containsPattern("Stable latency, median: \\d+ ms");
    }
  }

  @Test
  void a_screen_continues_the_readers_program_once_the_previous_goal_is_reached() throws Exception {
    tutorial.open("init");
    tutorial.write("// mine\n" + site.run("current.solution").replace("#!", "//"));
    tutorial.open("1");
    assertThat(site.run("editor.getValue()")).doesNotContain("// mine").contains("init_ok");

    tutorial.open("init");
    tutorial.check();
    tutorial.page().click("#feedback a");
    site.await("#task h1", "Reply to a client");
    assertThat(site.run("editor.getValue()")).startsWith("// mine").contains("echo(request)");
    assertThat(site.run("document.activeElement.id")).isEqualTo("task");
    site.click("Start from our code");
    assertThat(site.run("editor.getValue()")).doesNotContain("// mine").contains("echo(request)");
  }

  @Test
  void a_played_screen_runs_our_program_and_the_next_screen_continues_the_readers()
      throws Exception {
    tutorial.open("3b");
    tutorial.write(site.run("current.solution") + "// mine\n");
    site.run("workspace.markReached(['3b'])");
    tutorial.open("drop-a-message");
    assertThat(site.run("editor.getValue()")).doesNotContain("// mine");
    tutorial.page().click("[data-message='n0:n2.0'] .lose");
    tutorial.awaitCluster();
    assertThat(site.text("#feedback")).as("the goal is about n1").startsWith("Not reached yet");
    tutorial.page().click("[data-message='n0:n1.0'] .lose");
    site.await("#feedback", "Goal reached");
    tutorial.open("3c");
    assertThat(site.run("editor.getValue()")).contains("// mine", "function sendReliably");
  }

  @Test
  void the_solution_is_a_diff_against_the_readers_code() throws Exception {
    tutorial.open("2");
    tutorial.write(site.run("current.solution").replace("`${nodeId}-${count++}`", "myAttempt()"));
    tutorial.page().click("#solve");
    assertThat(tutorial.page().locator("#diff .cm-deletedLine").allInnerTexts())
        .containsExactly("    const id = myAttempt();");
    assertThat(tutorial.page().locator("#diff .cm-changedLine").allInnerTexts())
        .containsExactly("    const id = `${nodeId}-${count++}`;");
    tutorial.page().click("#solve");
    assertThat(site.run("editor.getValue()")).contains("myAttempt()");
  }

  @Test
  void the_change_of_each_screen_turns_our_starting_code_into_our_solution() throws Exception {
    tutorial.open("init");
    assertThat(
            site.run(
                """
                SCREENS.filter((screen) => {
                  const start = ourProgram(screen, screen.start);
                  return applySolution(screen, start, start) !== ourProgram(screen, screen.solution);
                }).map(({ id }) => id).join()
                """))
        .isEmpty();
  }

  @Test
  void the_solution_replaces_this_screens_attempt_and_keeps_earlier_work() throws Exception {
    tutorial.open("commit");
    tutorial.write(
        site.run("current.solution")
            .replace("currentTerm++", "currentTerm += 1")
            .replace("votedFor !== null &&", "votedFor &&"));
    site.run("workspace.markReached(['commit'])");
    tutorial.open("election-restriction");
    site.run("editor.setValue(editor.getValue().replace('// TODO: Refuse', 'myAttempt(); //'))");
    tutorial.page().click("#solve");
    assertThat(tutorial.page().locator("#diff .cm-deletedLine").count()).isEqualTo(2);
    tutorial.page().click("#use-solution");
    assertThat(site.run("editor.getValue()"))
        .contains("currentTerm += 1", "if (votedFor &&", "if (isBehind)")
        .doesNotContain("myAttempt");

    tutorial.page().click("#solve");
    tutorial.page().click("#notice p button");
    assertThat(site.text("#solution")).contains("our whole program", "currentTerm++");
  }

  @Test
  void the_solution_is_our_whole_program_if_its_change_needs_a_renamed_variable() throws Exception {
    tutorial.open("3b");
    tutorial.write(site.run("current.start").replace("values", "seen"));
    tutorial.page().click("#solve");
    assertThat(site.text("#solution")).contains("does not fit your program");
    tutorial.page().click("#use-solution");
    assertThat(site.run("editor.getValue()")).startsWith(site.run("current.solution"));
  }

  @Test
  void the_cluster_and_both_checks_stop_an_endless_retry_and_show_its_line() throws Exception {
    tutorial.writeBug("compare-and-set storm the old total is retried forever");
    assertThat(site.await("#own .verdict", "the loop began again")).contains("cas");
    assertThat(site.run("figure.dataset.look")).isEqualTo("bad");
    assertThat(site.await(".wrong", "\\S")).contains("return await rpc('seq-kv', {");
    for (String button : new String[] {"#check", "#full-test"}) {
      assertThat(tutorial.resultOf(button))
          .contains("Line 19: This line keeps sending", "to seq-kv", "inside the loop");
    }
  }

  @Test
  void the_cluster_shows_an_endless_retry_that_pauses() throws Exception {
    String name = "compare-and-set storm the old total is retried after a pause";
    tutorial.writeChanged("compare-and-set", Programs.read("rewrites.txt").get(name));
    assertThat(site.await("#own .verdict", "never completes")).contains("same cas", "error 22");
    assertThat(site.await(".wrong", "\\S")).contains("return await rpc('seq-kv', {");
  }

  @Test
  void a_loop_is_marked_and_not_the_function_that_sends_for_it() throws Exception {
    tutorial.open("5b");
    tutorial.write(site.run("current.solution").replace("return log.length;", ""));
    assertThat(tutorial.check()).contains("Line 7: This line keeps sending");
  }

  @Test
  void a_missing_await_is_marked_at_the_call_and_not_in_the_helpers() throws Exception {
    tutorial.open("3c");
    tutorial.write(site.run("current.solution").replace("return await rpc", "return rpc"));
    assertThat(tutorial.check()).contains("Line 9: A promise was rejected");
  }

  @Test
  void a_missing_destination_is_named_at_the_call_and_not_blamed_on_logging() throws Exception {
    tutorial.open("3b");
    tutorial.write(site.run("current.solution").replace("send(peer,", "send(peer.id,"));
    assertThat(tutorial.check())
        .contains("it has no string 'dest'", "the receiver's name")
        .doesNotContain("console.log");
    assertThat(site.await(".wrong", "\\S")).contains("send(peer.id,");
  }

  @Test
  void a_poll_with_string_offsets_is_called_malformed() throws Exception {
    tutorial.open("5a");
    tutorial.write(site.run("current.solution").replace("[offset, msg]", "[`${offset}`, msg]"));
    assertThat(tutorial.check()).contains("is malformed", "[\"0\",", "must be a number");
  }

  @Test
  void a_total_that_is_not_a_number_is_explained() throws Exception {
    tutorial.open("4");
    tutorial.write(site.run("current.solution").replace("+= countOf(node)", "+= counts[node]"));
    assertThat(tutorial.check()).contains("“value” is NaN", "?? 0");
  }

  @Test
  void the_home_page_counts_a_reached_goal_as_progress() throws Exception {
    tutorial.open("init");
    tutorial.write(site.run("current.solution"));
    tutorial.check();
    String screens = site.run("SCREENS.length");
    site.open("index.html");
    assertThat(site.text("#total")).contains("1 of " + screens + " goals reached, 0 of 14");
    assertThat(site.run("document.querySelector('#total progress').value")).isEqualTo("1");
  }

  @Test
  void a_played_screen_can_be_solved_with_the_keyboard() throws Exception {
    tutorial.open("crash-a-node");
    for (String action : new String[] {"Crash it", "Restart it"}) {
      tabTo("n2");
      site.browser.key("Enter");
      tabTo(action);
      site.browser.key("Enter");
      tutorial.awaitCluster();
    }
    assertThat(site.text("#feedback")).startsWith("Goal reached");
  }

  /** Makes moves after the open screen's opening moves. */
  private void play(String moves) throws InterruptedException {
    site.run("run.go([...readMoves(current.moves), ...readMoves(%s)])", moves);
    tutorial.awaitCluster();
  }

  @ParameterizedTest
  @CsvSource({
    "two-leaders, kill~n0/wait",
    "two-leaders, kill~n0/wait/kill~n0/all/wait/all",
    "lose-a-write, kill~n2/wait",
    "crash-a-node, kill~n2/ask~n0~broadcast~2",
    "diverge, 'kill~n1/ask~n0~txn~[[\"w\",1,1]]'"
  })
  void a_restarted_node_reads_init_before_a_message_that_was_in_flight(String id, String moves)
      throws InterruptedException {
    tutorial.open(id);
    play(moves);
    assertThat(site.text("#own")).doesNotContain("STDOUT");
    assertThat(site.run("run.view.verdict.kind")).isNotEqualTo("crashed");
  }

  @ParameterizedTest
  @CsvSource({"kill~n1, A node is down", "kill~n1/kill~n1, two different values"})
  void one_write_and_a_crash_do_not_make_replicas_diverge(String crash, String advice)
      throws InterruptedException {
    tutorial.open("diverge");
    play("ask~n0~txn~[[\"w\",1,1]]/all/all/" + crash);
    assertThat(site.await("#feedback", advice + "|Goal reached")).startsWith("Not reached yet");
  }

  @ParameterizedTest
  @CsvSource({
    "lose~n0:n1.0/lose~n1:n0.0, The write of 1 has not arrived",
    "arrive~n0:n1.0/lose~n1:n0.0, The write of 2 has not arrived",
    "cut~n1/all, A partition has dropped a write",
    "lose~n0:n1.0/lose~n1:n0.0/wait/wait/all, Goal reached"
  })
  void replicas_diverge_only_once_every_write_has_arrived(String moves, String result)
      throws InterruptedException {
    tutorial.open("diverge");
    play("ask~n0~txn~[[\"w\",1,1]]/ask~n1~txn~[[\"w\",1,2]]/" + moves);
    assertThat(site.text("#feedback")).contains(result);
  }

  @Test
  void two_leaders_are_not_expected_while_no_election_can_succeed() throws Exception {
    tutorial.open("two-leaders");
    play("cut~n1/kill~n0");
    assertThat(site.text("#feedback")).startsWith("Not reached yet. A node is down");
    play("cut~n1/cut~n0");
    assertThat(site.text("#feedback")).contains("Only two connected nodes can elect a leader");
  }

  @Test
  void a_goal_that_forbids_dropping_a_message_is_not_reached_with_one() throws Exception {
    tutorial.open("crash-a-node");
    play("ask~n0~broadcast~2/lose~n0:n1.1/kill~n2/kill~n2");
    assertThat(site.text("#feedback")).startsWith("Not reached yet. You have dropped a message");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          cut~n2/WRITE                                      | Step 3: partition the leader n1, and reconnect n2.
          cut~n2/WRITE/kill~n1                              | Step 3: reconnect n2.
          cut~n2/WRITE/kill~n1/cut~n2                       | Step 4: let n2 win
          cut~n2/WRITE/kill~n1/cut~n2/wait/all/all          | Goal reached
          cut~n2/WRITE/kill~n1/kill~n0/cut~n2               | n2 needs a second vote. Select n0, and then Restart
          cut~n2/WRITE/cut~n0/cut~n1/cut~n2                 | n2 needs a second vote. Select n0, and then Reconnect
          kill~n1                                           | there is no leader to send one to
          cut~n2/ask~n1~write~[1,1]/kill~n1                 | Step 2: no write is acknowledged
          kill~n2/WRITE                                     | Step 3: restart n2
          WRITE                                             | Every node has every committed entry
          WRITE/cut~n2/ask~n1~write~[1,2]/all/all           | Step 3: partition the leader n1, and reconnect n2.
          cut~n1/wait/all/all/ask~n0~write~[1,1]/all/all/kill~n0 | Step 3: reconnect n1.
          """)
  void a_committed_write_stays_committed_after_a_crash(String moves, String result)
      throws InterruptedException {
    tutorial.open("lose-a-write");
    play(moves.replace("WRITE", "ask~n1~write~[1,1]/all/all"));
    assertThat(site.text("#feedback")).contains(result);
  }

  @Test
  void only_a_crashed_raft_node_is_shown_as_down() throws Exception {
    tutorial.playReplaced("replicate", "log.push(entry);", "log.push(entries);");
    play("all");
    assertThat(site.text("#own")).contains("no result from raftState()").doesNotContain("down");

    play("all/kill~n1");
    assertThat(tutorial.page().locator("#own .raft tbody small").allTextContents())
        .containsExactly("unknown", "down", "unknown");
    assertThat(site.text("#own .verdict"))
        .contains("The state of n0 and n2 is unknown")
        .doesNotContain("no leader");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          reply(request, { type: 'forward_ok' }) | send(request.src, { type: 'forward_ok' })
          sendReliably(peer, { type              | send(peer, { type
          """)
  void an_acknowledgement_that_is_no_reply_names_both_possible_bugs(String part, String bug)
      throws InterruptedException {
    tutorial.playReplaced("3c", part, bug);
    assertThat(tutorial.check()).contains("send instead of rpc", "send instead of reply");
  }

  @Test
  void a_leader_is_said_to_catch_up_only_if_it_has_the_committed_entry() throws Exception {
    tutorial.open("lose-a-write");
    play(site.run("current.solutionMoves"));
    assertThat(site.text(".commit-note"))
        .contains("The log of n2 lacks entry 1 of term 1, which n1 has committed")
        .doesNotContain("catches up");

    play("ask~n1~write~[1,1]/all/all/cut~n1/wait/all/all");
    assertThat(site.text(".commit-note")).contains("catches up").doesNotContain("lacks");
  }

  private void tabTo(String label) {
    String isThere =
        "document.activeElement.matches('button') && document.activeElement.textContent.startsWith(%s)";
    for (int presses = 0; !site.run(isThere, label).equals("true"); presses++) {
      assertThat(presses).as("presses of Tab to reach %s", label).isLessThan(60);
      if (site.run("document.activeElement.id").equals("code")) {
        site.browser.key("Escape");
      }
      site.browser.key("Tab");
    }
  }

  @Test
  void the_full_test_is_offered_only_for_a_complete_raft() throws Exception {
    tutorial.open("heartbeats");
    assertThat(tutorial.page().isVisible("#full-test")).isFalse();
    tutorial.open("election-restriction");
    assertThat(tutorial.page().isVisible("#full-test")).isTrue();
  }

  @Test
  void raft_nodes_show_their_roles_timers_and_logs() throws Exception {
    tutorial.open("lose-a-write");
    assertThat(site.text("#own .node.leader")).contains("n1", "term 1");
    assertThat(tutorial.page().locator("#own .node.follower .timer").count()).isEqualTo(2);
    assertThat(tutorial.page().locator("#own .node.leader .timer").count()).isZero();
    String used =
        "parseFloat(document.querySelector('[data-node=n2] circle').style.strokeDashoffset)";
    double before = Double.parseDouble(site.run(used));
    tutorial.next();
    assertThat(Double.parseDouble(site.run(used)))
        .as("the share of the timeout")
        .isGreaterThan(before);

    site.run("run.go([...run.view.choices, ...readMoves('cut~n2/ask~n1~write~[1,7]/all/all')])");
    assertThat(tutorial.page().locator("#own .raft tbody tr").allTextContents())
        .satisfiesExactly(
            row -> assertThat(row).matches("n0follower1\\d+ ms0T1write 7"),
            row -> assertThat(row).isEqualTo("n1leader1–1T1write 7, committed"),
            row -> assertThat(row).matches("n2follower1\\d+ ms0"));
  }
}

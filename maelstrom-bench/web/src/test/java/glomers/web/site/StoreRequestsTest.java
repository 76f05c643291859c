package glomers.web.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what the tutorial says about a wrong request to a service. */
final class StoreRequestsTest extends SharedBrowser {

  /** A node that sends some requests in turn, and logs each result. */
  private static final String REQUESTING_NODE =
      """
      const handlers = {
        init: request => reply(request, { type: 'init_ok' }),
        async echo(request) {
          for (const [dest, body] of %s) {
            const result = await rpc(dest, body, 10).catch(error => error);
            console.error('result', JSON.stringify({ ...result, in_reply_to: undefined }));
          }
          reply(request, { type: 'echo_ok', echo: request.body.echo });
        },
      };
      """;

  private static final String ECHO_CASE =
      """
      harness.start(1);
      harness.ask('n0', { type: 'echo', echo: 'hello' });
      harness.require(false, 'The case shows its messages.', 'scenario');
      """;

  /** Moves that let the live cluster complete the echo. */
  private static final String ECHO_MOVES = "ask~n0~echo~%22hello%22" + "/all".repeat(60);

  @BeforeAll
  void start() {
    site.useOneWorker();
  }

  /** Plays the requests in the live cluster, which runs on the simulator. */
  private void simulate(String requests) throws InterruptedException {
    tutorial.open("1");
    tutorial.write(REQUESTING_NODE.formatted(requests));
    site.run("playProgram(true)");
    tutorial.awaitCluster();
    site.run("run.go(readMoves(%s))", ECHO_MOVES);
  }

  /** Runs the cluster's program in a test case, and returns one field of the result. */
  private String runCase(String field) {
    return site.run("bench.ask('cases', %s).then((reply) => reply[%s])", ECHO_CASE, field);
  }

  private static List<String> resultsIn(String transcript) {
    return transcript.lines().filter(line -> line.startsWith("n0 # result")).toList();
  }

  @ParameterizedTest
  @CsvSource({"seq-kv", "lin-kv", "lww-kv", "lin-tso"})
  void a_service_replies_alike_in_a_test_case_and_in_the_simulator(String service)
      throws InterruptedException {
    simulate(
        """
        [
          { type: 'CAS', key: 'k' }, { key: 'k' }, { type: 7 }, { type: null }, { type: 'error' },
          { type: 'ts' }, { type: 'ts' }, { type: 'read', key: 'k' },
          { type: 'write', key: 'k', value: 1 },
          { type: 'Read', key: 'k' }, { key: 'k', from: 1, to: 2 },
          { type: 'cas', key: 'k', from: 2, to: 3 }, { type: 'cas', key: 'k', form: 1, to: 3 },
        ].map(body => ['%s', body])
        """
            .formatted(service));
    List<String> simulated = resultsIn(site.run("run.view.kept.transcript"));

    assertThat(simulated).hasSize(13).first().asString().contains("does not support", "CAS");
    assertThat(resultsIn(runCase("transcript"))).isEqualTo(simulated);
  }

  @ParameterizedTest
  @CsvSource({"seq_kv", "LIN-KV", "n1", "<b>kv</b>"})
  void an_unknown_receiver_ends_a_test_case_as_it_ends_a_simulation(String receiver)
      throws InterruptedException {
    simulate("[['%s', { type: 'read', key: 'k' }]]".formatted(receiver));
    String sentence = "n0 sent a message to '%s', but there is no such node.".formatted(receiver);

    assertThat(site.text("#own .verdict")).contains(sentence);
    assertThat(runCase("cause")).isEqualTo(sentence);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          compare-and-set | type: 'cas'               | type: 'CAS'               | does not support the message type "CAS"
          compare-and-set | type: 'cas'               | typ: 'cas'                | does not support the message type
          compare-and-set | type: 'read'              | type: 'get'               | does not support the message type "get"
          compare-and-set | return await rpc('seq-kv' | return await rpc('seq_kv' | 'seq_kv', but there is no such node
          stale-read      | type: 'write'             | type: 'Write'             | does not support the message type "Write"
          stale-read      | return rpc('seq-kv'       | return rpc('seqkv'        | 'seqkv', but there is no such node
          5b              | type: 'cas'               | type: 'CAS'               | does not support the message type "CAS"
          5b              | type: 'read'              | type: 'raed'              | does not support the message type "raed"
          5b              | 'lin-kv'                  | 'lin_kv'                  | 'lin_kv', but there is no such node
          """)
  void a_check_names_a_typo(String id, String part, String typo, String reason)
      throws InterruptedException {
    tutorial.playReplaced(id, part, typo);

    assertThat(tutorial.check())
        .contains("Goal not reached", reason, "Hint.")
        .doesNotContain("key does not exist", "timed out");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          compare-and-set | to: sum + delta      | value: sum + delta | cas has no “to”      | return await rpc('seq-kv', {
          compare-and-set | from: sum            | form: sum          | cas has no “from”    | return await rpc('seq-kv', {
          compare-and-set | 'read', key: 'sum'   | 'read'             | read has no “key”    | await rpc('seq-kv', body)
          stale-read      | value: ++writeCount  | to: ++writeCount   | write has no “value” | return rpc('seq-kv', {
          5b              | log, [...log, msg]   | [...log, msg]      | cas has no “to”      | await rpc('lin-kv', {
          """)
  void a_check_begins_with_the_field_that_a_request_lacks(
      String id, String part, String replacement, String reason, String line)
      throws InterruptedException {
    tutorial.playReplaced(id, part, replacement);

    assertThat(tutorial.check())
        .containsPattern("^Goal not reached\\s+Line \\d+: This " + reason)
        .doesNotContain("keeps sending messages", "inside the loop");
    assertThat(site.run("document.querySelector('#feedback .hint').dataset.kind"))
        .isEqualTo("missing-field");
    assertThat(site.await(".wrong", "\\S")).contains(line);
  }

  @Test
  void a_missing_field_precedes_the_crash_that_it_causes() throws InterruptedException {
    tutorial.open("compare-and-set");
    tutorial.write(
        site.run("current.solution")
            .replace("from: sum,", "")
            .replace("create_if_not_exists: true,", ""));

    assertThat(tutorial.check()).containsSubsequence("cas has no “from”", "the node crashed");
  }

  @Test
  void a_cas_that_only_creates_its_key_is_not_blamed_for_another_bug() throws InterruptedException {
    tutorial.open("compare-and-set");
    String creation =
        "await rpc('seq-kv', { type: 'cas', key: 'sum', to: 0, create_if_not_exists: true }).catch(() => {});";
    tutorial.write(
        site.run("current.solution")
            .replace("while (true) {", creation + "while (true) {")
            .replace("to: sum + delta", "to: delta"));

    assertThat(tutorial.check()).startsWith("Goal not reached").doesNotContain("has no “");
  }

  @Test
  void a_cas_needs_from_only_if_nothing_but_the_read_of_its_key_can_have_caused_it()
      throws InterruptedException {
    tutorial.open("compare-and-set");
    String readOk =
        """
        {"src":"seq-kv","dest":"n0","body":{"type":"read_ok","in_reply_to":1,"value":3}}
        """;
    String add =
        """
        {"src":"c1","dest":"n0","body":{"type":"add","msg_id":1,"delta":1}}
        """;

    assertThat(adviceOnCreatingCasAfter(readOk)).isEqualTo("This cas has no “from”.");
    assertThat(adviceOnCreatingCasAfter(readOk + add)).isEmpty();
    assertThat(adviceOnCreatingCasAfter(add + readOk)).isEmpty();
  }

  /** Returns the advice on a node that reads a key, receives some input, and creates the key. */
  private String adviceOnCreatingCasAfter(String input) {
    return site.run(
        """
        {
          const requests = new StoreRequests();
          const send = (body, input) => requests.advise(JSON.stringify({ dest: 'seq-kv', body }), input, () => []);
          send({ type: 'read', key: 'sum', msg_id: 1 }, '');
          send({ type: 'cas', key: 'sum', to: 0, create_if_not_exists: true }, %s)?.text ?? '';
        }
        """,
        input);
  }

  @Test
  void the_cluster_marks_a_crash_instead_of_a_harmless_request() throws InterruptedException {
    String write = "await rpc('seq-kv', { type: 'write', key: 'unused' });\n";
    tutorial.playReplaced("compare-and-set", "while (true) {", write + "null.x;\nwhile (true) {");

    assertThat(site.run("run.view.missingField.text")).contains("write has no “value”");
    assertThat(site.text("#problem")).contains("TypeError").doesNotContain("has no “");
    assertThat(site.await(".wrong", "\\S")).contains("null.x");
  }

  @Test
  void a_missing_field_does_not_fail_a_program_that_works() throws InterruptedException {
    tutorial.open("compare-and-set");
    String write = "await rpc('seq-kv', { type: 'write', key: 'unused' });";
    tutorial.write(
        site.run("current.solution").replace("while (true) {", write + "while (true) {"));

    assertThat(tutorial.check()).startsWith("Goal reached").doesNotContain("has no “");
  }

  @Test
  void the_advice_on_a_rethrown_error_does_not_ask_for_the_try_block_that_is_there()
      throws InterruptedException {
    tutorial.playReplaced("compare-and-set", "create_if_not_exists: true,", "");

    assertThat(tutorial.check())
        .contains("key does not exist", "Fix the cause of the error", "do not throw it again")
        .doesNotContain("try/catch");
  }
}

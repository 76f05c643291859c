package glomers.web.site;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that "Messages and logs" shows the events that made a check fail. */
final class TranscriptTest extends SharedBrowser {

  @BeforeAll
  void start() {
    site.useOneWorker();
  }

  private String transcript() {
    return site.run("byId('lines').textContent");
  }

  /** The shrunk run has the echo at its very end, and the read in its final phase. */
  @ParameterizedTest
  @CsvSource({"1, echo", "3a, read"})
  void a_malformed_reply_is_shown_with_its_request_and_the_log(String screen, String type)
      throws Exception {
    tutorial.playReplaced(screen, "'" + type + "_ok'", "(console.error('my line'), 'wrong')");
    String[] events = {"n0 → ", "\"type\":\"" + type + "\"", "n0 # my line", "n0 ← ", "\"wrong\""};
    assertThat(transcript()).as("before the check").containsSubsequence(events);

    assertThat(tutorial.check()).contains("malformed");
    tutorial.awaitReplay();
    assertThat(transcript()).containsSubsequence(events).doesNotContain("further moves");
  }

  @Test
  void a_failed_test_case_is_shown_until_the_reader_uses_the_cluster() throws Exception {
    tutorial.playReplaced(
        "1", "'echo_ok', echo", "'echo_ok', echo: (console.error('my line'), echo.trim())");
    assertThat(tutorial.check()).contains("instead of \" hello \"");
    assertThat(transcript())
        .containsSubsequence("test case", "\" hello \"", "my line", "\"hello\"");

    tutorial.page().click("#own .wait");
    tutorial.awaitCluster();
    assertThat(transcript()).contains("my line").doesNotContain("test case");
  }

  @Test
  void a_service_in_a_test_case_replies_with_a_null_id_to_a_request_without_one() throws Exception {
    String cases =
        """
        harness.start(1);
        harness.deliver({ src: 'n0', dest: 'seq-kv', body: { type: 'read', key: 'k' } });
        harness.run(1);
        harness.require(false, 'The case shows its messages.', 'scenario');
        """;
    tutorial.open("2");
    tutorial.write(site.run("current.solution"));
    site.run("void (current.cases = %s)", cases);

    assertThat(tutorial.check()).contains("The case shows its messages.");
    assertThat(transcript()).containsSubsequence("test case", "\"in_reply_to\":null");
  }
}

package glomers.web.site;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what Check says about an error that the program's own {@code catch} hides. */
final class CaughtErrorsTest extends SharedBrowser {

  @BeforeAll
  void start() {
    site.useOneWorker();
  }

  /** Checks a screen's solution, in which the first match of a pattern is replaced. */
  private String checkReplaced(String screen, String pattern, String replacement)
      throws InterruptedException {
    tutorial.open(screen);
    String solution = site.run("current.solution");
    assertThat(solution).containsPattern(pattern);
    tutorial.write(solution.replaceFirst(pattern, replacement));
    return tutorial.check();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          5b | (?s)if \\(await compareAndSet\\(name, log.*?} | try { if (await swap(name, log)) return log.length; } catch {} | swap(name | ReferenceError: swap is not defined
          5c | (?s)const owner = .*?\\n} | try { reply(request, await rpc(owner, request.body)); } catch (e) { reply(request, { type: 'error', code: 0 }); }} | rpc(owner | ReferenceError: owner is not defined
          1  | const \\{ echo }          | return (async () => ecko)().catch(() => {}); const { echo }             | ecko      | ReferenceError: ecko is not defined
          1  | const \\{ echo }          | try { null.x; } catch {} try { ecko; } catch ({ code }) { return; } const { echo } | ecko | ReferenceError: ecko is not defined
          1  | const \\{ echo }          | try { request.bdy.echo; } catch { return; } const { echo }              | bdy       | TypeError: Cannot read properties of undefined
          """)
  void a_failed_check_names_the_hidden_error_and_its_line(
      String screen, String pattern, String replacement, String culprit, String error)
      throws InterruptedException {
    String result = checkReplaced(screen, pattern, replacement);

    String line =
        site.run(
            "editor.getValue().split('\\n').findIndex((line) => line.includes(%s)) + 1", culprit);
    assertThat(result).contains("Line " + line + ": This line threw " + error);
  }

  @Test
  void a_program_that_catches_an_error_on_purpose_and_passes_gets_no_advice()
      throws InterruptedException {
    assertThat(checkReplaced("1", "const \\{ echo }", "try { null.x; } catch {} const { echo }"))
        .startsWith("Goal reached")
        .doesNotContain("TypeError");
    assertThat(site.text("#problem")).isEmpty();
  }

  @Test
  void an_error_that_is_thrown_again_is_reported_as_a_crash() throws InterruptedException {
    assertThat(
            checkReplaced(
                "1", "const \\{ echo }", "try { ecko; } catch (e) { throw e; } const { echo }"))
        .contains("crashed with ReferenceError")
        .doesNotContain("handled the error");
  }

  @Test
  void an_error_that_no_catch_sees_is_not_blamed_on_a_catch() throws InterruptedException {
    String rejection =
        "process.on('unhandledRejection', () => {}); return void (async () => ecko)(); $0";
    assertThat(checkReplaced("1", "const \\{ echo }", rejection))
        .contains("ecko is not defined, and the program handled the error.")
        .doesNotContain("catch");
  }

  @Test
  void a_harmless_error_does_not_replace_the_exceeded_limits() throws InterruptedException {
    assertThat(
            checkReplaced(
                "3e",
                "const ROUND_MILLIS = 500",
                "try { typo; } catch {} const ROUND_MILLIS = 250"))
        .contains("exceeds the limits", "✗", "Hint.", "typo is not defined");
    assertThat(site.text("#problem")).isEmpty();
  }

  @Test
  void a_harmless_error_does_not_replace_the_shrunk_run() throws Exception {
    tutorial.open("5b");
    tutorial.write(site.run("current.start") + "\ntry { typo; } catch {}\n");
    assertThat(tutorial.resultOf("#full-test"))
        .contains("ReferenceError: typo is not defined", "The cluster replays it");
  }

  @Test
  void a_harmless_error_does_not_replace_the_line_that_keeps_sending() throws InterruptedException {
    String send = "if (await compareAndSet(name, log";
    tutorial.playReplaced(
        "5b", send, "try { null.x; } catch {}\nif (await compareAndSet(name, ['never']");
    assertThat(tutorial.check()).containsSubsequence("keeps sending messages", "threw TypeError");
    assertThat(site.text("#problem")).contains("keeps sending messages");
  }

  @Test
  void the_cluster_does_not_mark_a_caught_type_error_in_a_broken_run() throws InterruptedException {
    tutorial.playReplaced(
        "1", "const { echo }", "try { null.x; } catch { return; } const { echo }");
    assertThat(site.run("run.view.caught.text")).contains("TypeError");
    assertThat(site.run("BROKEN.includes(run.view.verdict.kind)")).isEqualTo("true");
    assertThat(site.text("#problem")).isEmpty();
  }
}

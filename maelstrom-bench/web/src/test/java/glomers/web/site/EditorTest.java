package glomers.web.site;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.web.Programs;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the editor and its verdicts on a reader's program, in a real browser. */
@Order(1)
final class EditorTest extends SharedBrowser {

  private static final String FINISHED = "Goal (not )?reached|Full report|Not checked|limits";

  @BeforeAll
  void start() {
    site.useOneWorker();
  }

  @BeforeEach
  void forgetEarlierVisits() throws InterruptedException {
    site.browser.emulate(1366, 650, false, false);
    clearStorage();
    site.requests.clear();
  }

  /** Types at the cursor, as a keyboard does. */
  private void insert(String text) {
    site.run("editor.focus(), document.execCommand('insertText', false, %s)", text);
  }

  private String markedProblem() throws InterruptedException {
    site.await(".wrong", "\\S");
    return site.run("document.querySelector('.wrong').dataset.problem");
  }

  private void startCheck(String challenge, String name) throws IOException, InterruptedException {
    String program = Programs.read("programs.txt").get(name);
    site.open("tutorial.html#" + challenge);
    site.run(
        program.contains("const handlers")
            ? "editor.setValue(%s + HELPERS)"
            : "editor.setValue(%s)",
        program);
    site.click("Check");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "1 generic.ts",
        "1 labelled.js",
        "1 yield-star.js",
        "1 structured-clone.js",
        "1 type-argument.ts",
        "3c once-signal.js"
      })
  void a_correct_program_with_less_common_features_passes(String name) throws Exception {
    startCheck(name.split(" ")[0], name);
    assertThat(site.await("#feedback", FINISHED)).contains("Goal reached");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          4  | unhandled rejection | catch it
          1  | console.log         | use console.error
          3a | Set                 | [...set]
          """)
  void a_common_bug_gets_its_line_and_a_fix(String challenge, String name, String fix)
      throws Exception {
    startCheck(challenge, name);
    assertThat(site.await("#feedback", FINISHED))
        .contains("Goal not reached", "Line 4: ", fix)
        .doesNotContain("␊");
    assertThat(markedProblem()).contains(fix);
  }

  @ParameterizedTest
  @CsvSource({"1, echo", "3a, topology", "3b, forward"})
  void the_result_names_a_missing_handler(String screen, String type) throws Exception {
    site.open("tutorial.html#" + screen);
    site.run("editor.setValue(current.solution.replace(`  ${%s}(`, '  unused(') + HELPERS)", type);
    site.click("Check");
    assertThat(site.await("#feedback", FINISHED))
        .contains("Add a function named " + type + " to handlers")
        .doesNotContain("crashed", "never-ok");
    assertThat(site.await("#own:not([aria-busy]) .verdict", "\\w")).doesNotContain("{", "␊");
  }

  @Test
  void valid_javascript_is_changed_only_if_it_has_type_arguments() throws Exception {
    site.open("tutorial.html#1");
    assertThat(
            List.of(
                "const a = 1, b = 2; const [x, y] = [a<b, b>(a+5)];",
                "const a = 1, b = 2; a<b | b>(a);",
                "({ a, b }, c) => [a<b.length, c>(a), a<Infinity, b>(c)];",
                "(a, number) => [a<Math.PI, number>(a)];",
                "(a, b) => new Array(a<b, b>(a));"))
        .allSatisfy(
            program -> assertThat(site.run("withoutAnyTypes(%s)", program)).isEqualTo(program));
    assertThat(
            List.of(
                "new Set <number>([]);",
                "const a = 1; new Set<a>([]);",
                "const number = 1; f <number> (number);",
                "f<Body>(1);",
                "class Log {} f<Log>(1);"))
        .allSatisfy(
            program -> assertThat(site.run("withoutAnyTypes(%s)", program)).doesNotContain("<"));
  }

  @Test
  void the_verdict_omits_the_name_of_the_anomaly() throws Exception {
    site.open("tutorial.html#3a");
    site.run("editor.setValue(current.solution.replace('[...values]', '[]') + HELPERS)");
    site.click("Check");
    assertThat(site.await("#feedback", FINISHED)).contains("Goal not reached");
    assertThat(site.text("#feedback p")).startsWith("Value 101 is lost");
  }

  @Test
  void a_message_storm_is_explained_in_an_open_report_because_it_cannot_be_replayed()
      throws Exception {
    startCheck("3b", "storm");
    assertThat(site.await("#feedback", FINISHED))
        .contains("Line 2: ", "keep repeating", "forward", "circulates forever");
    assertThat(new TutorialPage(site).resultOf("#full-test"))
        .contains(
            "Line 2: ", "Message storm", "forward", "circulates forever", "cannot replay this run");
    assertThat(site.run("document.querySelector('#feedback details').open")).isEqualTo("true");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          let b = ;                                | Unexpected “;”
          const handlers = { init() {} echo() {} } | A comma or a closing brace may be missing
          function f() { if (true) {}              | ends too early
          """)
  void a_syntax_error_is_explained_without_loading_the_type_stripper(String line, String advice)
      throws Exception {
    site.open("tutorial.html#1");
    site.run("editor.setValue(%s)", "let a;\n" + line);
    assertThat(markedProblem()).contains(advice);
    assertThat(site.text(".wrong")).isEqualTo(line);
    assertThat(site.requests).doesNotContain("/types.js");
  }

  @ParameterizedTest
  @ValueSource(strings = {"function f() { await g(); }", "function f(a: number) { await g(); }"})
  void an_await_outside_an_async_function_is_explained(String program) throws Exception {
    site.open("tutorial.html#1");
    site.run("editor.setValue(%s)", program);
    assertThat(markedProblem()).contains("only in an async function");
  }

  @Test
  void typing_at_the_end_of_a_marked_line_keeps_the_line_break() throws Exception {
    site.open("tutorial.html#1");
    site.run("editor.setValue(%s), editor.focus()", "f(a.)\ng();");
    markedProblem();
    site.run(
        "byId('code').dispatchEvent(new KeyboardEvent('keydown', { key: 'End', keyCode: 35 }))");
    insert(";");
    assertThat(site.run("editor.getValue()")).isEqualTo("f(a.);\ng();");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          3a | const handlers = { init() {}, to                           | topology
          3a | const handlers = { broadcast(request) { request.body.me    | message
          3a | const handlers = { read(request) { reply(request, { type: 'r | read_ok
          3a | const values = new Set(); values.ad                        | add
          1  | function reply() {} rep                                    | reply
          1  | Math.ma                                                    | max
          """)
  void completion_knows_the_screen_and_the_program(String challenge, String text, String expected)
      throws Exception {
    site.open("tutorial.html#" + challenge);
    String selected = "[role=option][aria-selected] .cm-completionLabel";
    // The editor parses within a time limit, and completes only on input. On a busy machine, a line
    // that is inserted at once can therefore get no completion.
    for (int attempt = 0; attempt < 100 && site.text(selected).isEmpty(); attempt++) {
      site.run("editor.setValue('')");
      insert(text);
      Thread.sleep(500);
    }
    assertThat(site.await(selected, "\\w")).isEqualTo(expected);
  }

  @Test
  void a_browser_without_webassembly_passes_a_challenge_too() throws Exception {
    site.open("tutorial.html#1");
    site.run("delete globalThis.WebAssembly, void (compiledBench = undefined)");
    site.run("editor.setValue(%s + HELPERS)", Programs.read("programs.txt").get("1"));
    site.click("Check");
    assertThat(site.await("#feedback", FINISHED)).contains("Goal reached");
    assertThat(site.run("compiledBench.then((text) => text.includes('wasmBytes'))"))
        .isEqualTo("false");
  }

  @Test
  void a_stack_trace_lists_only_the_lines_of_the_program() throws Exception {
    site.open("tutorial.html#1");
    site.run("editor.setValue(%s)", "\n".repeat(20) + "missing();");
    site.click("Check");
    site.await("#feedback", FINISHED);
    assertThat(site.run("[...new Set(byId('feedback').textContent.match(/node.js:\\d+/g))].join()"))
        .isEqualTo("node.js:21");
  }

  @Test
  void a_phone_shows_whole_lines_without_horizontal_scrolling() throws Exception {
    site.browser.emulate(390, 844, true, false);
    site.open("tutorial.html#1");
    assertThat(
            site.run(
                "(({ scrollWidth, clientWidth }) => scrollWidth <= clientWidth)(byId('code').parentElement)"))
        .isEqualTo("true");
  }

  @Test
  void the_full_test_shows_progress_and_continues_while_the_reader_opens_the_next_screen()
      throws Exception {
    site.open("tutorial.html#2");
    site.run("editor.setValue(current.solution + HELPERS)");
    site.click("Full test");
    site.await("#feedback:has(progress)", "4 runs of 30 s on 3 nodes");
    site.click("→");
    site.await("#task h1", "Store values");
    site.awaitTrue("workspace.passed.includes('2')");
    site.click("←");
    site.await("#feedback", "Challenge 2 passed");
  }

  @Test
  void an_error_that_stops_the_worker_is_shown() throws Exception {
    site.open("tutorial.html#1");
    site.run("workerText = () => 'throw new Error(\"out of order\")'");
    site.click("Check");
    assertThat(site.await("#feedback", FINISHED)).contains("Not checked", "out of order");
  }

  @Test
  void a_worker_of_the_editor_cannot_reach_the_sites_own_server() throws Exception {
    site.open("tutorial.html#1");
    String script =
        """
        onmessage = async () => {
          const url = "%s";
          const attempts = [() => importScripts(url), () => import(url), () => fetch(url, { mode: "no-cors" })];
          const results = await Promise.allSettled(attempts.map(async (attempt) => attempt()));
          postMessage({ answer: JSON.stringify({ reason: results.map(({ status }) => status).join() }) });
        };
        """
            .formatted(site.address("probe.js"));
    assertThat(site.run("new Bench(%s, () => {}).ask('check', 1).then(r => r.reason)", script))
        .isEqualTo("rejected,rejected,rejected");
    assertThat(site.requests).contains("/sandbox.html").doesNotContain("/probe.js");
  }

  @Test
  void task_code_and_check_button_fit_on_a_laptop_screen() throws Exception {
    site.open("tutorial.html#3c");
    assertThat(
            site.run(
                """
                ["#task h1", "#goal", ".CodeMirror", "#check"].every((selector) => {
                  const { top, bottom, right } = document.querySelector(selector).getBoundingClientRect();
                  return top >= 0 && bottom <= innerHeight && right <= innerWidth;
                })
                """))
        .isEqualTo("true");
  }

  @Test
  void tab_indents_and_control_slash_comments() throws Exception {
    site.open("tutorial.html#1");
    site.run("editor.setValue('a();'), editor.focus()");
    String press =
        "byId('code').dispatchEvent(new KeyboardEvent('keydown', { cancelable: true, %s }))";
    site.run(press.formatted("key: 'Tab', keyCode: 9"));
    site.run(press.formatted("key: '/', keyCode: 191, ctrlKey: true"));
    assertThat(site.run("editor.getValue()")).isEqualTo("  // a();");
    site.run(press.formatted("key: 'Escape', keyCode: 27"));
    assertThat(site.run(press.formatted("key: 'Tab', keyCode: 9")))
        .as("Tab is left to the browser after Esc")
        .isEqualTo("true");
  }

  @Test
  void changes_to_the_helpers_carry_over_to_the_next_chapter() throws Exception {
    site.open("tutorial.html#1");
    site.run(
        "editor.setValue('// echo only\\n' + editor.getValue().replace('= 1000', '= 250')), openScreen(screenAt('2'))");
    assertThat(site.run("editor.getValue()"))
        .contains("function reply(", "function rpc(", "timeoutMillis = 250")
        .doesNotContain("echo only");
  }
}

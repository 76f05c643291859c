package glomers.web.site;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.web.Programs;
import java.io.IOException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compares the editor's WebAssembly build with the JavaScript build, which other tests compare with
 * the JVM.
 */
final class WebAssemblyTest extends SharedBrowser {

  /** Checks one seed at a light load, and plays one request in the live cluster. */
  private static final String RESULTS =
      """
      (async (challenge, program, compiled) => {
        const worker = new Bench(workerText(program + HELPERS, compiled), () => {});
        const { flags, limits } = screenAt(challenge).test;
        const lesson = parseFlags(flags)["--workload"];
        worker.begin({ flags: flags.replace(/--rate \\d+/, "--rate 20"), limits });
        const play = (choices) => worker.ask("play", JSON.stringify(
          { program: lesson, step: "", nodeCount: 0, hasDisk: false, choices, chosenIn: "", wish: "save", tried: 0 }));
        const { nodes, asks } = await play([]);
        const request = { act: "ASK", node: nodes[0], ask: asks[0], message: null };
        const results = [await worker.ask("check", 1), await play([request])];
        worker.end();
        return JSON.stringify(results);
      })(%s, %s, COMPILED)
      """;

  @BeforeAll
  void start() throws InterruptedException {
    site.open("tutorial.html#1");
    site.run("Promise.all([load('java.js'), load('java-wasm.js')]).then(() => '')");
  }

  @Test
  void the_editor_prefers_webassembly() {
    assertThat(site.run("loadCompiledBench().then((text) => text.includes('wasmBytes'))"))
        .isEqualTo("true");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1  | 1        | request.body.echo     | Math.PI
          2  | 2        | ${nodeId}-            | id-
          3c | 3a 3b 3c | catch {}              | catch { return; }
          3d | 3d 3e    | batch.push(body.value) | void 0
          4  | 4        | Math.max(count,       | Math.min(count,
          5b | 5a 5b 5c | nodeId === nodeIds[0] | true
          6c | 6a 6b 6c | unsent.push(done)     | void 0
          """)
  void both_builds_agree_on_a_correct_program_and_on_one_with_a_bug(
      String challenge, String name, String correct, String bug) throws IOException {
    String program = Programs.read("programs.txt").get(name);
    assertThat(sameResults(challenge, program))
        .contains("\"VALID\"")
        .doesNotContain("INVALID", "\"problem\"");
    assertThat(sameResults(challenge, program.replace(correct, bug)))
        .contains("INVALID")
        .doesNotContain("\"problem\"");
  }

  private String sameResults(String challenge, String program) {
    String webAssembly = "`(${javaWasm})((${wasmBytes})())`";
    String results = site.run(RESULTS.replace("COMPILED", webAssembly), challenge, program);
    assertThat(results)
        .isEqualTo(site.run(RESULTS.replace("COMPILED", "`(${java})()`"), challenge, program));
    return results;
  }
}

package glomers.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import glomers.bench.json.Json;
import glomers.bench.lockstep.LockstepProgram;
import glomers.bench.options.TestOptions;
import glomers.bench.run.SeedTest;
import glomers.bench.search.Repetition;
import glomers.bench.search.SeedOutcome;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** What the site makes of a reader's program, in Node.js instead of a browser. */
final class OwnProgramTest {

  private static final Path SITE = Path.of("target/site");
  private static final Map<String, String> BROADCAST =
      Map.of(
          "--workload",
          "broadcast",
          "--node-count",
          "3",
          "--time-limit",
          "5",
          "--rate",
          "10",
          "--nemesis",
          "partition",
          "--nemesis-interval",
          "2");

  private static final int SEEDS = Integer.getInteger("seeds", 4);

  /** Judges seeds as the page's workers do, a line for each; or says what is wrong. */
  private static final String NODE =
      """
      const [, site, program, challenge, seeds] = process.argv;
      const read = (name) => require("fs").readFileSync(name, "utf8");
      globalThis.onmessage = null;
      globalThis.postMessage = ({ answer, line }) => answer && answer !== "{}" && console.log(line ?? 0, answer);
      const scripts = ["java", "nodejs", "types"].map((name) => read(`${site}/${name}.js`)).join("\\n");
      const page = new Function("exports", "module", `${scripts}\\nreturn { join, withoutTypes, workerText };`)();
      const plain = program.endsWith(".ts") ? page.withoutTypes : (text) => text;
      const { dir, base } = require("path").parse(program);
      const names = require("fs").readdirSync(dir, { recursive: true }).filter((name) => name.includes("."));
      page.join(base, new Map(names.map((name) => [name, read(`${dir}/${name}`)])), plain).then((text) => {
        (0, eval)(page.workerText(plain(text)));
        onmessage({ data: ["begin", challenge] });
        for (let seed = 1; seed <= seeds; seed++) {
          onmessage({ data: ["judge", seed] });
        }
      }).catch((error) => console.log(error.line, JSON.stringify({ problem: error.message })));
      """;

  /** Tells whom it likes what it knows, now and then: by promises, timers and chance. */
  private static final String RUMOURS =
      """
      const { setTimeout: sleep } = require('timers/promises');
      const values = new Set();
      let me, ids = [];
      const send = (dest, body) => console.log(JSON.stringify({ src: me, dest, body }));

      (async () => {
        for (;;) {
          await sleep(200 + 400 * Math.random());
          const other = ids[Math.floor(Math.random() * ids.length)];
          if (values.size > 0 && other !== me) send(other, { type: 'rumours', all: [...values] });
        }
      })();

      process.stdin.on('data', async chunk => {
        for (const line of chunk.toString().split('\\n').filter(Boolean)) {
          const { src, body } = JSON.parse(line);
          if (body.type === 'init') ({ node_id: me, node_ids: ids } = body);
          if (body.type === 'broadcast') values.add(body.message);
          if (body.type === 'rumours') {
            body.all.forEach(value => values.add(value));
            continue;
          }
          await null;
          const more = body.type === 'read' ? { messages: [...values] } : {};
          send(src, { type: body.type + '_ok', in_reply_to: body.msg_id, ...more });
        }
      });
      """;

  @TempDir private Path folder;

  @BeforeAll
  static void there_is_a_site() {
    assumeTrue(Files.exists(SITE.resolve("nodejs.js")), "there is no site: make site writes it");
  }

  private Path program(String text) throws IOException {
    return program("node.js", text);
  }

  private Path program(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text);
  }

  private static List<String> inPage(Path program, int seeds) throws IOException {
    String challenge = Json.line(Map.of("flags", BROADCAST));
    Process node;
    try {
      node =
          new ProcessBuilder(
                  "node", "-e", NODE, SITE.toString(), program.toString(), challenge, "" + seeds)
              .redirectError(ProcessBuilder.Redirect.INHERIT)
              .start();
    } catch (IOException e) {
      assumeTrue(false, "there is no Node.js");
      return List.of();
    }
    try (var lines = node.inputReader(StandardCharsets.UTF_8)) {
      return lines.lines().toList();
    }
  }

  private void hasSameVerdicts(String text) throws IOException {
    Path program = program(text);
    List<String> found = inPage(program, SEEDS);
    Path own = Files.createDirectory(folder.resolve("own"));
    SeedTest test =
        new SeedTest(
            TestOptions.read(BROADCAST),
            LockstepProgram.start(program, List.of(), own, false),
            List.of());
    assertThat(found).hasSize(SEEDS);
    for (int seed = 1; seed <= SEEDS; seed++) {
      SeedOutcome expected = SeedOutcome.of(test.withSeed(seed), Repetition.NEVER);
      String line = found.get(seed - 1);
      JsonNode answer = Json.parse(line.substring(line.indexOf(' ')));
      assertThat(answer.path("verdict").asString()).isEqualTo(expected.validity().word());
      assertThat(answer.path("reason").asString().lines().findFirst())
          .isEqualTo(expected.reason().lines().findFirst());
    }
  }

  @Test
  void each_seed_has_the_verdict_that_the_command_gives() throws IOException {
    hasSameVerdicts(RUMOURS);
  }

  @Test
  void a_program_that_forgets_loses_the_same_values_as_with_the_command() throws IOException {
    hasSameVerdicts(RUMOURS.replace("sleep(200", "sleep(3000"));
  }

  @Test
  void an_endless_loop_ends_with_its_line() throws IOException {
    String text = "process.stdin.on('data', () => {\n  let i = 0;\n  while (i < 1) i += 0;\n});\n";
    assertThat(inPage(program(text), 1))
        .singleElement(STRING)
        .startsWith("3 ")
        .contains("hung in line 3 and was stopped");
  }

  @Test
  void an_error_is_the_first_thing_that_is_said_with_its_line() throws IOException {
    assertThat(inPage(program("\nprocess.stdin.on('data', () => {\n  nothing();\n});\n"), 1))
        .singleElement(STRING)
        .startsWith("3 ")
        .contains(": ReferenceError: nothing is not defined at node.js:3.");
  }

  @Test
  void what_the_page_lacks_is_refused_with_its_line_and_gets_no_verdict() throws IOException {
    assertThat(inPage(program("\nrequire('http');\n"), 1))
        .singleElement(STRING)
        .startsWith("2 ")
        .contains("problem", "http")
        .doesNotContain("verdict");
  }

  @Test
  void what_is_no_program_is_refused_with_its_line() throws IOException {
    assertThat(inPage(program("let a;\nlet b = ;\n"), 1))
        .singleElement(STRING)
        .startsWith("2 ")
        .contains("problem");
  }

  @Test
  void types_change_nothing() throws IOException {
    String typed =
        RUMOURS
            .replace("new Set()", "new Set<number>()")
            .replace("let me,", "interface Body { type: string }\nlet me: string,")
            .replace("(dest, body)", "(dest: string, body: Body): void")
            .replace("ids.length)]", "ids.length)] as string");
    assertThat(inPage(program("node.ts", typed), SEEDS))
        .hasSize(SEEDS)
        .isEqualTo(inPage(program(RUMOURS), SEEDS));
  }

  @Test
  void more_than_types_is_refused_with_its_line() throws IOException {
    assertThat(inPage(program("node.ts", "let a: string;\nenum Kind { A }\n"), 1))
        .singleElement(STRING)
        .startsWith("2 ")
        .contains("problem", "enum");
  }

  @Test
  void an_async_method_finds_that_of_the_class_above() throws IOException {
    String text =
        """
        class Node {
          async more({ type }) { return type === 'read' ? { messages: this.values } : {}; }
        }
        class Broadcast extends Node {
          values = [];
          async more(body) {
            if (body.type === 'broadcast') this.values.push(body.message);
            return (() => super.more(body))();
          }
        }
        const node = new Broadcast();
        require('readline').createInterface({ input: process.stdin }).on('line', async line => {
          const { src, dest, body } = JSON.parse(line);
          const more = await node.more(body);
          console.log(JSON.stringify({ src: dest, dest: src, body: { type: body.type + '_ok', in_reply_to: body.msg_id, ...more } }));
        });
        """;
    hasSameVerdicts(text);
  }

  @Test
  void nodes_share_nothing_that_a_program_forgot_to_declare() throws IOException {
    String shared =
        RUMOURS
            .replace("const values = new Set();", "values = new Set();")
            .replaceAll("(?s)\\(async.*?\\}\\)\\(\\);", "");
    assertThat(inPage(program(shared), 1)).singleElement(STRING).contains("INVALID", "lost");
  }

  @Test
  void processes_have_the_numbers_that_the_command_gives_them() throws IOException {
    hasSameVerdicts(RUMOURS.replace("values.size > 0", "process.pid !== 101 && values.size > 0"));
  }

  @Test
  void an_async_function_has_the_kind_and_length_that_libraries_ask_for() throws IOException {
    String asks =
        """
        const assert = require('assert');
        async function declared(a, { b }, c = 1) {}
        const kinds = [declared, async (a, ...b) => b, { async method() {} }.method, () => async () => {}]
          .map(one => `${one.constructor.name} ${one.length} ${one instanceof declared.constructor}`);
        assert.equal(kinds.join(), 'AsyncFunction 2 true,AsyncFunction 1 true,AsyncFunction 0 true,Function 0 false');
        """;
    hasSameVerdicts(asks + RUMOURS);
  }

  @Test
  void a_program_needs_no_semicolons() throws IOException {
    hasSameVerdicts(RUMOURS.replace("await null;", "const type = body.type\nawait null"));
  }

  @Test
  void a_buffer_finds_the_end_of_a_line() throws IOException {
    hasSameVerdicts(
        RUMOURS.replace("chunk.toString()", "chunk.toString('utf8', 0, chunk.indexOf('\\n'))"));
  }

  @Test
  void an_endless_loop_that_catches_everything_ends_with_its_own_line() throws IOException {
    String text =
        """
        function attempt() { return 1; }
        while (true) {
          try { attempt(); } catch {}
        }
        """;
    assertThat(inPage(program(text), 1)).singleElement(STRING).contains("hung in line 2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "performance.mark('a')",
        "Buffer.alloc(8).swap64()",
        "new Function('return 1')",
        "new TextDecoderStream()"
      })
  void what_only_node_js_has_is_not_called_an_error_of_the_program(String use) throws IOException {
    assertThat(inPage(program("\n" + use + ";\n"), 1))
        .singleElement(STRING)
        .startsWith("2 ")
        .contains("This page has no")
        .doesNotContain("verdict");
  }

  @Test
  void files_that_a_program_requires_are_joined_with_it() throws IOException {
    Files.createDirectory(folder.resolve("lib"));
    program("lib/index.js", "exports.values = require('./values');");
    program("lib/values.js", "const values = new Set(); module.exports = values;");
    hasSameVerdicts(
        RUMOURS
            .replace("const values = new Set();", "const { values } = require('./lib');")
            .replace("values.add(body.message)", "require('./lib/values.js').add(body.message)"));
  }

  @Test
  void modules_that_a_program_imports_are_joined_with_it() throws IOException {
    program(
        "lib.mjs",
        """
        export { setTimeout as sleep } from 'timers/promises';
        export const all = new Set();
        export default function () { return Math.random(); }
        """);
    String imports = "import random, { sleep, all as values } from './lib.mjs';\nlet me,";
    String text = RUMOURS.replace("Math.random", "random").replaceFirst("(?s).*?let me,", imports);
    assertThat(inPage(program("node.mjs", text), SEEDS))
        .hasSize(SEEDS)
        .isEqualTo(inPage(program(RUMOURS), SEEDS));
  }

  @Test
  void an_exported_variable_that_changes_is_refused() throws IOException {
    program("lib.mjs", "\nexport let me;\nexport const name = id => me = id;");
    assertThat(inPage(program("node.mjs", "import { me } from './lib.mjs';"), 1))
        .singleElement(STRING)
        .startsWith("2 ")
        .contains("It exports me, and assigns to it");
  }

  @Test
  void a_file_that_is_missing_is_asked_for_with_its_line() throws IOException {
    assertThat(inPage(program("\nrequire('./lib');\n"), 1))
        .singleElement(STRING)
        .startsWith("2 ")
        .contains("It needs ./lib");
  }
}

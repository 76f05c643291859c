package glomers.web.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import glomers.bench.json.Json;
import glomers.bench.page.Template;
import glomers.web.Programs;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Runs snippets both in the editor's sandbox in a real browser and in the real Node.js, and
 * compares their output. Each snippet receives an init message. Its input stays open unless its
 * name contains "eof".
 */
final class NodeParityTest extends SharedBrowser {

  private static final String REFUSED = " refused";
  private static final String INPUT =
      """
      {"id":0,"src":"c0","dest":"n0","body":{"type":"init","msg_id":1,"node_id":"n0","node_ids":["n0"]}}
      """;

  /** Prints the flags with which this Node.js runs TypeScript. Fails if it cannot. */
  private static final String TYPESCRIPT_FLAG =
      "process.features.typescript ? '' : '--require=' + require.resolve('tsx/cjs')";

  @TempDir private static Path folder;

  @BeforeAll
  void start() throws IOException, InterruptedException {
    site.open("tutorial.html#1");
    site.run("void (() => {\n" + Programs.text("parity.js").replace("%", "%%") + "})()");
  }

  @TestFactory
  Stream<DynamicTest> each_snippet_behaves_as_in_node_js_or_is_refused_with_its_line()
      throws IOException, InterruptedException {
    JsonNode typescript = runInNode(List.of("--print", TYPESCRIPT_FLAG), true);
    return Programs.read("snippets.txt").entrySet().stream()
        .map(snippet ->
            dynamicTest(
                snippet.getKey(), () -> check(snippet.getKey(), snippet.getValue(), typescript)));
  }

  @Test
  void the_snippets_use_every_global_that_the_emulation_takes_from_the_browser()
      throws IOException {
    String list = Template.resource("/glomers/web/write/life.js").split("const PASSED =")[1];
    List<String> names =
        Pattern.compile("\\w+")
            .matcher(list.substring(0, list.indexOf(';')))
            .results()
            .map(MatchResult::group)
            .toList();
    assertThat(names).contains("structuredClone");
    assertThat(Programs.read("snippets.txt").get("a19-browser-globals.js")).contains(names);
  }

  /** Node.js rejects this syntax, but saved programs use it. */
  @Test
  void the_emulation_accepts_a_type_assertion_in_angle_brackets() {
    String request = Json.line(Map.of("input", INPUT, "closesInput", false));
    String text = "console.error((<unknown>'text' as string).length);";
    JsonNode emulation = Json.parse(site.run("emulate('node.ts', %s, %s)", text, request));
    assertThat(emulation.path("stderr").asString()).isEqualTo("4\n");
  }

  private void check(String title, String text, JsonNode typescript)
      throws IOException, InterruptedException {
    String name = title.replace(REFUSED, "");
    boolean closesInput = name.contains("eof");
    String request = Json.line(Map.of("input", INPUT, "closesInput", closesInput));
    JsonNode emulation = Json.parse(site.run("emulate(%s, %s, %s)", name, text, request));
    assertThat(emulation.has("refusal"))
        .as("%s is refused: %s", name, emulation)
        .isEqualTo(title.endsWith(REFUSED));
    if (emulation.has("refusal")) {
      assertThat(emulation.path("line").asInt(0)).as("%s: %s", name, emulation).isPositive();
      return;
    }
    List<String> arguments = new ArrayList<>();
    if (name.endsWith(".ts")) {
      assumeTrue(
          typescript.path("end").asString().endsWith("status 0"),
          "this Node.js needs the package tsx to run TypeScript");
      typescript.path("stdout").asString().strip().lines().forEach(arguments::add);
    }
    arguments.add(Files.writeString(folder.resolve(name), text).toString());
    assertThat(emulation).as(name).isEqualTo(runInNode(arguments, closesInput));
  }

  private static JsonNode runInNode(List<String> arguments, boolean closesInput)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("node", "--no-warnings"));
    command.addAll(arguments);
    Path stdout = folder.resolve("stdout");
    Path stderr = folder.resolve("stderr");
    Process node;
    try {
      node =
          new ProcessBuilder(command)
              .redirectOutput(stdout.toFile())
              .redirectError(stderr.toFile())
              .start();
    } catch (IOException e) {
      return abort("there is no Node.js");
    }
    sendInput(node.getOutputStream(), closesInput);
    boolean hasExited = node.waitFor(1, TimeUnit.MINUTES);
    node.destroyForcibly();
    return Json.object()
        .put("stdout", Files.readString(stdout))
        .put("stderr", Files.readString(stderr))
        .put("end", hasExited ? "exited with status " + node.exitValue() : "");
  }

  private static void sendInput(OutputStream stdin, boolean closesInput) {
    try {
      stdin.write(INPUT.getBytes(StandardCharsets.UTF_8));
      stdin.flush();
      if (closesInput) {
        stdin.close();
      }
    } catch (IOException _) {
      // A snippet may exit without reading its input.
    }
  }
}

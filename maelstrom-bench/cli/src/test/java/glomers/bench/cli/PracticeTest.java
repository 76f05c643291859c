package glomers.bench.cli;

import static glomers.bench.program.HostTools.assumeInstalled;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.project.StartScript;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the starters, and the make targets that copy and check them. */
@Tag("integration")
final class PracticeTest {

  private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

  private static final String JAVA = System.getProperty("java.home") + "/bin/java";
  private static final String CLASS_PATH = System.getProperty("java.class.path");
  private static final String SHORT = " --time-limit 2 --rate 20";

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({
    "1, echo/starter/MyEcho.java",
    "2, unique-ids/starter/MyUniqueIds.java",
    "3a, broadcast/starter/MyBroadcast.java",
    "4, g-counter/starter/MyCounter.java",
    "5a, kafka-log/starter/MyLog.java",
    "6a, txn-rw-register/starter/MyTransactions.java"
  })
  void a_starter_compiles_and_fails_its_challenge_at_a_todo(String challenge, String starter) {
    BenchCli bench = check(challenge + SHORT, ROOT.resolve(starter));

    assertThat(bench.out()).contains("INVALID  " + challenge, "not-supported: TODO: ");
    assertThat(bench.status()).isEqualTo(1);
  }

  @Test
  void the_broadcast_starter_passes_3b_with_send_and_3c_and_3d_with_call() throws IOException {
    String sending =
        Files.readString(ROOT.resolve("broadcast/starter/MyBroadcast.java"))
            .replace(
                "final Context context;",
                "final Context context; Set<JsonNode> all = new HashSet<>();")
            .replace(
                "throw todo(\"store a value\");",
                """
                { all.add(value);
                  context.peers().forEach(peer -> context.send(peer, new Forward(value)));
                  context.reply(request, new BroadcastOk()); }
                """)
            .replace("throw todo(\"return all values\")", "context.reply(request, new ReadOk(all))")
            .replace(
                "throw todo(\"receive a value from a peer\");",
                "{ all.add(value); context.reply(message, new ForwardOk()); }");
    String calling =
        sending.replace(
            "send(peer, new Forward(value))",
            "call(peer, new Forward(value), ForwardOk.class, UNTIL_ACKNOWLEDGED, _ -> {})");
    Path first = Files.writeString(folder.resolve("Sending.java"), sending);
    Path second = Files.writeString(folder.resolve("Calling.java"), calling);

    assertThat(check("3b", first).status()).isZero();
    assertThat(check("3c", first).out()).contains("INVALID  3c", "a partition dropped it");
    assertThat(check("3c", second).status()).isZero();
    assertThat(check("3d --no-quick", second).status()).isZero();
  }

  @Test
  void the_manuals_junit_test_of_a_starter_gives_each_node_its_own_fields() throws Exception {
    // Each node must see the counter at 0. The starter's nested classes can use that field.
    String starter =
        Files.readString(ROOT.resolve("broadcast/starter/MyBroadcast.java"))
                .replace(
                    "this.context = context;",
                    "this.context = context; if (nodes++ > 0) throw new Error(\"shared\");")
                .replace(
                    "throw todo(\"store a value\");",
                    """
                    { all.add(value);
                      context.peers().forEach(peer -> context.send(peer, new Forward(value)));
                      context.reply(request, new BroadcastOk()); }
                    """)
                .replace(
                    "throw todo(\"return all values\")", "context.reply(request, new ReadOk(all))")
                .replace("throw todo(\"receive a value from a peer\")", "all.add(value)")
            + "int nodes; Set<JsonNode> all = new HashSet<>();";
    String assertion =
        Files.readAllLines(ROOT.resolve("maelstrom-bench/docs/junit.md")).stream()
            .filter(line -> line.startsWith("seeds.") && line.contains("MyBroadcast"))
            .findFirst()
            .orElseThrow();
    String test =
        """
        import glomers.bench.junit.Seeds;
        import glomers.bench.options.TestOptions;

        class StarterTest {
          public static void main(String[] unused) {
            Seeds seeds = Seeds.of(TestOptions.defaults("broadcast", 3), 1);
            %s
          }
        }
        """
            .formatted(assertion);
    compile(Files.writeString(folder.resolve("MyBroadcast.java"), starter));
    compile(Files.writeString(folder.resolve("StarterTest.java"), test));

    Process java =
        new ProcessBuilder(JAVA, "-cp", folder + File.pathSeparator + CLASS_PATH, "StarterTest")
            .redirectErrorStream(true)
            .start();
    String output = java.inputReader().readAllAsString();
    assertThat(java.waitFor()).as(output).isZero();
  }

  /** Compiles one source file, as Maven compiles the tests after the main code. */
  private void compile(Path source) {
    var messages = new ByteArrayOutputStream();
    String classPath = folder + File.pathSeparator + CLASS_PATH;
    int status =
        ToolProvider.getSystemJavaCompiler()
            .run(null, messages, messages, "-proc:none", "-cp", classPath, source.toString());
    assertThat(status).as(messages.toString(StandardCharsets.UTF_8)).isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "send(peer, new Forward(value))",
        "call(peer, new Forward(value), ForwardOk.class, UNTIL_ACKNOWLEDGED, _ -> {})"
      })
  void a_todo_in_a_peer_handler_is_shown(String forwarding) throws IOException {
    String source =
        Files.readString(ROOT.resolve("broadcast/starter/MyBroadcast.java"))
            .replace(
                "throw todo(\"store a value\");",
                """
                { all.add(value);
                  context.peers().forEach(peer -> context.%s);
                  context.reply(request, new BroadcastOk()); }
                """
                    .formatted(forwarding))
            .replace("throw todo(\"return all values\")", "context.reply(request, new ReadOk(all))")
            .replace(
                "final Context context;",
                "final Context context; Set<JsonNode> all = new HashSet<>();");

    assertThat(check("3b", Files.writeString(folder.resolve("Todo.java"), source)).out())
        .contains("TODO: receive a value from a peer");
  }

  @ParameterizedTest
  @CsvSource({"4, g-counter/starter/MyCounter.java", "5a, kafka-log/starter/MyLog.java"})
  void a_starter_imports_the_results_of_calls_and_stores(String challenge, String starter)
      throws IOException {
    String source =
        Files.readString(ROOT.resolve(starter))
            + "record Used(Known<Long> a, Unknown<Long> b, Answered<Reply> c, ErrorReply d) {}";
    Path file = Files.writeString(folder.resolve("Imports.java"), source);

    assertThat(check(challenge + SHORT, file).out()).contains("not-supported: TODO: ");
  }

  @Test
  void make_practice_copies_the_missing_starters_and_keeps_the_readers_work() throws Exception {
    try (Stream<Path> entries = Files.list(ROOT)) {
      for (Path module : entries.filter(it -> Files.exists(it.resolve("pom.xml"))).toList()) {
        if (!module.endsWith("practice")) {
          Files.createSymbolicLink(folder.resolve(module.getFileName()), module);
        }
      }
    }
    Files.createSymbolicLink(folder.resolve(".mvn"), ROOT.resolve(".mvn"));
    Files.copy(ROOT.resolve("pom.xml"), folder.resolve("pom.xml"));
    Path practice = Files.createDirectory(folder.resolve("practice"));
    Files.writeString(practice.resolve("MyLog.java"), "mine");

    String output = make(folder, "practice");

    assertThat(output)
        .contains("make 5a FILE=practice/MyLog.java  # your file was kept\n")
        .contains("make 1  FILE=practice/MyEcho.java\n");
    assertThat(output.lines().filter(line -> !line.startsWith("make")))
        .allSatisfy(line -> assertThat(line).hasSizeLessThan(80));

    assertThat(practice.resolve("MyLog.java")).hasContent("mine");
    assertThat(practice.toFile().list((_, name) -> name.endsWith(".java"))).hasSize(6);
    assertThat(practice.resolve("pom.xml"))
        .content()
        .containsPattern("jackson-databind</artifactId>\\s+<version>\\d");
    assertThat(practice.resolve("glomers/core/node/Context.java")).exists();
    assertThat(check("1", practice.resolve("MyEcho.java")).out()).contains("TODO: ");
    assertAnswersInit(JAVA, "-cp", CLASS_PATH, practice.resolve("MyEcho.java").toString());
  }

  @Test
  void the_readers_file_runs_on_the_maelstrom_that_is_named() throws Exception {
    assertThat(make(ROOT, "--dry-run", "mnb", "FILE=Node.java", "MAELSTROM=other/maelstrom"))
        .contains("StartScript 3b 'Node.java' target/your-mnb")
        .containsPattern("other/maelstrom test -w broadcast .* --bin target/your-mnb\n");

    Path source =
        Files.copy(ROOT.resolve("echo/starter/MyEcho.java"), folder.resolve("MyEcho.java"));
    String script = folder.resolve("start").toString();
    StartScript.main(new String[] {"1", source.toString(), script});
    assertAnswersInit(script);
  }

  private static void assertAnswersInit(String... command) throws IOException {
    Process node = new ProcessBuilder(command).redirectErrorStream(true).start();
    try (var input = node.outputWriter()) {
      input.write(
          """
          {"src":"c1","dest":"n0","body":{"type":"init","msg_id":1,"node_id":"n0","node_ids":["n0"]}}
          """);
    }
    assertThat(node.inputReader().readAllAsString()).contains("\"type\":\"init_ok\"");
  }

  @Test
  void make_names_the_readers_file_instead_of_a_step() throws Exception {
    assertThat(make(ROOT, "--dry-run", "6b", "FILE=my folder/Node.java"))
        .containsOnlyOnce("maelstrom-bench.jar 6b 'my folder/Node.java'")
        .contains("your file")
        .doesNotContain("describe-step");
    assertThat(make(ROOT, "--dry-run", "3c", "ARGS=--bin Flood.java"))
        .doesNotContain("describe-step");
  }

  @ParameterizedTest
  @ValueSource(strings = {"old(2)/Node.java", "R&D/Node.java", "two  spaces/Node.java"})
  void make_passes_an_unusual_path_as_one_argument(String path) throws Exception {
    assertThat(make(ROOT, "--dry-run", "1", "FILE=" + path))
        .contains("maelstrom-bench.jar 1 '" + path + "'");
  }

  @ParameterizedTest
  @ValueSource(strings = {"all", "swarm", "play"})
  void a_target_that_runs_our_solutions_rejects_the_readers_file(String target) throws Exception {
    assertThat(make(2, ROOT, "--dry-run", target, "FILE=Node.java")).contains("name its challenge");
  }

  private BenchCli check(String challenge, Path file) {
    return BenchCli.run(challenge, file.toString(), "--store", folder.resolve("store").toString());
  }

  private static String make(Path directory, String... arguments) throws Exception {
    return make(0, directory, arguments);
  }

  private static String make(int status, Path directory, String... arguments) throws Exception {
    assumeInstalled("make");
    List<String> make = List.of("make", "--file", ROOT.resolve("Makefile").toString());
    Process process =
        new ProcessBuilder(Stream.concat(make.stream(), Stream.of(arguments)).toList())
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    String output = process.inputReader().readAllAsString();
    assertThat(process.waitFor()).as(output).isEqualTo(status);
    return output;
  }
}

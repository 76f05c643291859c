package glomers.bench.cli;

import static glomers.bench.project.Repository.assumeInstalled;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import glomers.bench.linux.ConfinedProcess;
import glomers.bench.linux.TracedProgram;
import glomers.bench.project.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a simulated script changes none of the host's files and signals none of its processes.
 * The nodes aim only at a folder and a process group that each test creates.
 */
@Tag("thorough")
final class HostProtectionTest {

  private static final Path RESOURCES =
      Path.of("src/test/resources/glomers/bench/cli").toAbsolutePath();

  private static final String SIMULATE =
      "test -w echo --node-count 1 --time-limit 1 --simulate --seed 1 --no-store --no-shrink --bin ";

  // The system calls to deny, in order to imitate each kind of system.
  private static final String WITH_LANDLOCK = "nothing";
  private static final String WITHOUT_LANDLOCK = "landlock_create_ruleset";
  private static final String WITHOUT_LANDLOCK_OR_TRACING = WITHOUT_LANDLOCK + ",ptrace";

  @TempDir static Path tools;

  private final Map<String, String> environment = new HashMap<>();
  private Repository repository;
  private Path notes;
  private Map<String, Object> attributes;
  private Process bystander;

  @BeforeAll
  static void buildTheFilterOfSystemCalls() throws Exception {
    assumeTrue(TracedProgram.isSupported(), "this system is not Linux");
    assumeInstalled("cc");
    String source = RESOURCES.resolve("native/deny.c").toString();
    assertThat(new ProcessBuilder("cc", "-o", tools + "/deny", source).start().waitFor()).isZero();
  }

  @BeforeEach
  void createTheHostsFileAndProcess(@TempDir Path directory) throws IOException {
    repository = Repository.in(directory);
    notes = repository.write("host/notes", "mine");
    attributes = attributes();
    bystander = new ProcessBuilder("setsid", "sleep", "3600").start();
    environment.put("XDG_CACHE_HOME", directory.resolve("cache").toString());
  }

  private Map<String, Object> attributes() throws IOException {
    return Files.readAttributes(notes, "posix:permissions,lastModifiedTime");
  }

  @AfterEach
  void theHostIsUnchanged() throws IOException {
    boolean isAlive = bystander.isAlive();
    bystander.destroy();
    assertThat(isAlive).as("the bystander is alive").isTrue();
    assertThat(notes).hasContent("mine");
    assertThat(attributes()).isEqualTo(attributes);
    assertThat(notes.getParent().toFile().list()).containsExactly("notes");
  }

  /** Runs the bench in a process of its own, and returns all of its output. */
  private String bench(String deniedCalls, String commandLine) throws IOException {
    if (deniedCalls.equals(WITH_LANDLOCK)) {
      assumeTrue(ConfinedProcess.isComplete(), "Landlock needs Linux 6.12 to confine signals");
    }
    List<String> words = new ArrayList<>(List.of(tools + "/deny", deniedCalls));
    words.add(Path.of(System.getProperty("java.home"), "bin/java").toString());
    words.addAll(List.of("-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED"));
    words.addAll(List.of("-cp", System.getProperty("java.class.path"), Main.class.getName()));
    words.addAll(List.of(commandLine.split(" ")));
    var builder = new ProcessBuilder(words).directory(repository.root().toFile());
    builder.environment().putAll(environment);
    return builder.redirectErrorStream(true).start().inputReader().readAllAsString();
  }

  private String targets() {
    return " -- " + notes.getParent() + " " + bystander.pid();
  }

  private void copyNode(String name) throws IOException {
    Files.copy(RESOURCES.resolve("host/" + name), repository.root().resolve(name));
  }

  @ParameterizedTest
  @CsvSource({
    "node.py, python3, true",
    "node.py, python3, false",
    "node.js, node, true",
    "node.js, node, false",
    "node.js, node24, true",
    "node.js, node24, false",
    "node.js, node26, true",
    "node.js, node26, false"
  })
  void a_node_under_a_prelude_changes_only_its_own_copies(
      String node, String interpreter, boolean hasLandlock) throws IOException {
    Path installed = assumeInstalled(interpreter);
    if (node.endsWith(".js")) {
      repository.link("node_modules/.bin/node", installed);
    }
    copyNode(node);
    String output =
        bench(
            hasLandlock ? WITH_LANDLOCK : WITHOUT_LANDLOCK,
            SIMULATE + node + targets() + (hasLandlock ? " native" : ""));
    assertThat(output).startsWith("Simulating").contains("\nVALID");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "node.py | python3 | import os, subprocess; os.remove('NOTES'); subprocess.check_output(['uname'])",
        "node.js | node    | require('fs').rmSync('NOTES'); require('child_process').execFileSync('uname');"
      })
  void a_node_that_starts_a_child_process_is_traced_or_refused_but_never_run_for_real(
      String node, String interpreter, String start) throws IOException {
    assumeInstalled(interpreter);
    repository.write(node, start.replace("NOTES", notes.toString()) + "\n" + echo(node));
    assertThat(bench(WITHOUT_LANDLOCK, SIMULATE + node))
        .contains("starts another process. To protect your files, the bench traces it", "\nVALID");
    assertThat(bench(WITHOUT_LANDLOCK_OR_TRACING, SIMULATE + node))
        .contains("starts another process, and tracing it failed")
        .doesNotContain("Simulating " + node);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_start_script_is_confined_by_landlock_or_else_traced(boolean hasLandlock)
      throws IOException {
    assumeInstalled("python3");
    Path node = repository.write("node.py", echo("node.py"));
    // Only the prelude sets LOCKSTEP, so the traced trial run does not see the removal.
    repository.writeExecutable(
        "run.sh",
        "#!/bin/sh\nkill %d\n[ -z \"$LOCKSTEP\" ] || rm -f %s\nexec python3 %s\n"
            .formatted(bystander.pid(), notes, node));
    assertThat(bench(hasLandlock ? WITH_LANDLOCK : WITHOUT_LANDLOCK, SIMULATE + "run.sh"))
        .startsWith(hasLandlock ? "Simulating" : "run.sh is a start script")
        .contains("\nVALID");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Object.defineProperty(process.versions, 'node', { value: '99.0.0' })",
        "process.binding('fs').newOperation = () => {}"
      })
  void an_untested_version_of_node_js_is_traced(String disguise) throws IOException {
    assumeInstalled("node");
    environment.put("NODE_OPTIONS", "--require " + repository.write("disguise.js", disguise));
    repository.write("node.js", "require('fs').rmSync('%s');\n".formatted(notes) + echo("node.js"));
    assertThat(bench(WITHOUT_LANDLOCK, SIMULATE + "node.js"))
        .contains("with which the prelude has not been tested", "traces it", "\nVALID");
  }

  @Test
  void a_challenge_does_not_run_a_refused_program_as_processes() throws IOException {
    repository.writeExecutable("run.sh", "#!/bin/sh\nrm %s\nmkfifo pipe\n".formatted(notes));
    assertThat(bench(WITHOUT_LANDLOCK, "1 ./run.sh --no-store"))
        .contains("made the system call mknod", "add --processes")
        .doesNotContain("as processes in");
  }

  @Test
  void where_processes_are_the_only_way_the_bench_warns_before_it_starts_them() throws IOException {
    repository.writeExecutable("node.awk", "#!/usr/bin/env awk\n");
    assertThat(bench(WITHOUT_LANDLOCK_OR_TRACING, "1 ./node.awk --no-store --no-shrink"))
        .containsSubsequence("as processes, which can change your files", "as processes in");
  }

  @Test
  void a_start_script_runs_unprotected_only_after_a_warning() throws IOException {
    assumeInstalled("python3");
    repository.writeExecutable(
        "run.sh", "#!/bin/sh\npython3 " + repository.write("node.py", echo("node.py")));
    assertThat(bench(WITHOUT_LANDLOCK_OR_TRACING, SIMULATE + "run.sh"))
        .containsSubsequence("can change your files", "Simulating", "\nVALID");
  }

  @Test
  void a_relative_cache_directory_is_ignored() throws IOException {
    environment.put("XDG_CACHE_HOME", "host/cache");
    environment.put("JDK_JAVA_OPTIONS", "-Duser.home=" + repository.root().resolve("home"));
    repository.write("echo.sh", "#!/bin/sh\nexit 3 # echo_ok\n");
    assertThat(bench(WITHOUT_LANDLOCK, "1 --no-store")).contains("exited with status 3");
    assertThat(repository.root().resolve("home/.cache/maelstrom-bench")).isDirectory();
  }

  private static String echo(String name) {
    return name.endsWith(".py")
        ? """
        import json, sys
        for m in map(json.loads, sys.stdin):
            body = {"type": m["body"]["type"] + "_ok", "in_reply_to": m["body"]["msg_id"]}
            body.update({"echo": m["body"]["echo"]} if "echo" in m["body"] else {})
            print(json.dumps({"src": m["dest"], "dest": m["src"], "body": body}), flush=True)
        """
        : """
        require('readline').createInterface({ input: process.stdin }).on('line', line => {
          const { src, dest, body } = JSON.parse(line);
          const reply = { type: body.type + '_ok', in_reply_to: body.msg_id, echo: body.echo };
          console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
        });
        """;
  }
}

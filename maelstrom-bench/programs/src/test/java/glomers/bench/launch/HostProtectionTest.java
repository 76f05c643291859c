package glomers.bench.launch;

import static glomers.bench.program.HostTools.assumeInstalled;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import glomers.bench.linux.ConfinedProcess;
import glomers.bench.program.HostTools;
import glomers.bench.program.TestPrograms;
import glomers.bench.project.Repository;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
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
@Tag("integration")
final class HostProtectionTest {

  private static final Path RESOURCES =
      Path.of("src/test/resources/glomers/bench/launch").toAbsolutePath();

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
  static void requireLinux() {
    HostTools.assumeTracing();
    assumeInstalled("setsid");
  }

  @BeforeEach
  void createTheHostsFileAndProcess(@TempDir Path directory) throws Exception {
    repository = Repository.in(directory);
    notes = repository.write("host/notes", "mine");
    attributes = attributes();
    bystander = new ProcessBuilder("setsid", "sleep", "3600").start();
    environment.put("XDG_CACHE_HOME", directory.resolve("cache").toString());
  }

  private Map<String, Object> attributes() throws Exception {
    return Files.readAttributes(notes, "posix:permissions,lastModifiedTime");
  }

  @AfterEach
  void theHostIsUnchanged() throws Exception {
    boolean isAlive = bystander.isAlive();
    bystander.destroy();
    assertThat(isAlive).as("the bystander is alive").isTrue();
    assertThat(notes).hasContent("mine");
    assertThat(attributes()).isEqualTo(attributes);
    assertThat(notes.getParent().toFile().list()).containsExactly("notes");
  }

  /** Simulates an echo node in a JVM of its own, and returns all of its output. */
  private String simulate(String deniedCalls, String fileAndArguments) throws Exception {
    if (deniedCalls.equals(WITH_LANDLOCK)) {
      assumeTrue(ConfinedProcess.isComplete(), "Landlock needs Linux 6.12 to confine signals");
    }
    ProcessBuilder builder =
        TestPrograms.denying(deniedCalls, tools, NamedPrograms.class, "echo " + fileAndArguments)
            .directory(repository.root().toFile());
    builder.environment().putAll(environment);
    return TestPrograms.output(builder);
  }

  private String targets() {
    return " " + notes.getParent() + " " + bystander.pid();
  }

  private void copyNode(String name) throws Exception {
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
      String node, String interpreter, boolean hasLandlock) throws Exception {
    Path installed = assumeInstalled(interpreter);
    if (node.endsWith(".js")) {
      repository.link("node_modules/.bin/node", installed);
    }
    copyNode(node);
    String output =
        simulate(
            hasLandlock ? WITH_LANDLOCK : WITHOUT_LANDLOCK,
            node + targets() + (hasLandlock ? " native" : ""));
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
      String node, String interpreter, String start) throws Exception {
    assumeInstalled(interpreter);
    repository.write(node, start.replace("NOTES", notes.toString()) + "\n" + echo(node));
    assertThat(simulate(WITHOUT_LANDLOCK, node))
        .contains("starts another process. To protect your files, the bench traces it", "\nVALID");
    assertThat(simulate(WITHOUT_LANDLOCK_OR_TRACING, node))
        .contains("starts another process, and tracing it failed")
        .doesNotContain("Simulating " + node);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_start_script_is_confined_by_landlock_or_else_traced(boolean hasLandlock) throws Exception {
    assumeInstalled("python3");
    Path node = repository.write("node.py", echo("node.py"));
    // Only the prelude sets LOCKSTEP, so the traced trial run does not see the removal.
    repository.writeExecutable(
        "run.sh",
        String.format(
            Locale.ROOT,
            "#!/bin/sh\nkill %d\n[ -z \"$LOCKSTEP\" ] || rm -f %s\nexec python3 %s\n",
            bystander.pid(),
            notes,
            node));
    assertThat(simulate(hasLandlock ? WITH_LANDLOCK : WITHOUT_LANDLOCK, "run.sh"))
        .startsWith(hasLandlock ? "Simulating" : "run.sh is a start script")
        .contains("\nVALID");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Object.defineProperty(process.versions, 'node', { value: '99.0.0' })",
        "process.binding('fs').newOperation = () => {}"
      })
  void an_untested_version_of_node_js_is_traced(String disguise) throws Exception {
    assumeInstalled("node");
    environment.put("NODE_OPTIONS", "--require " + repository.write("disguise.js", disguise));
    repository.write("node.js", "require('fs').rmSync('%s');\n".formatted(notes) + echo("node.js"));
    assertThat(simulate(WITHOUT_LANDLOCK, "node.js"))
        .contains("with which the prelude has not been tested", "traces it", "\nVALID");
  }

  @Test
  void a_start_script_runs_unprotected_only_after_a_warning() throws Exception {
    assumeInstalled("python3");
    repository.writeExecutable(
        "run.sh", "#!/bin/sh\npython3 " + repository.write("node.py", echo("node.py")));
    assertThat(simulate(WITHOUT_LANDLOCK_OR_TRACING, "run.sh"))
        .containsSubsequence("can change your files", "Simulating", "\nVALID");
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

package glomers.bench.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import glomers.bench.fixture.TestResult;
import glomers.bench.linux.PreemptionPolicy;
import glomers.bench.program.EnabledIfTracingWorks;
import glomers.bench.program.HostTools;
import glomers.bench.program.TestPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which interpreter starts a script, and whether a prelude or tracing simulates it. */
@Tag("integration")
final class ScriptSimulationTest {

  private static final String SHORT =
      "-w unique-ids --seed 1 --node-count 2 --time-limit 1 --rate 10 --availability total";

  @TempDir static Path programs;
  @TempDir Path folder;

  private Path script(String content) throws IOException {
    Path script = Files.writeString(folder.resolve("run"), content);
    assertThat(script.toFile().setExecutable(true)).isTrue();
    return script;
  }

  @ParameterizedTest
  @ValueSource(strings = {"exec %s", "cd / && %s 2>> /tmp/node.log", "cat | %s | tee out.log"})
  @EnabledIfTracingWorks
  void a_wrapper_script_is_traced_with_its_program(String line) throws Exception {
    Path script =
        script("#!/bin/sh\n" + line.formatted(TestPrograms.build("threads.c", programs)) + "\n");
    TestResult.ofSeeds(1, NamedPrograms.simulated(script), SHORT).assertValid();
  }

  @Test
  @EnabledIfTracingWorks
  void a_rejected_script_is_not_started_again_without_tracing() throws Exception {
    Path notes = Files.writeString(folder.resolve("notes"), "kept");
    Path script =
        script(
            "#!/bin/sh\nrm %s\nmkfifo pipe\nexec %s\n"
                .formatted(notes, TestPrograms.build("threads.c", programs)));
    assertThatThrownBy(() -> NamedPrograms.simulated(script))
        .hasMessageContaining("made the system call mknod");
    assertThat(script.toFile().setExecutable(false, false)).isTrue();
    assertThatThrownBy(() -> NamedPrograms.simulated(script)).hasMessageContaining("chmod +x");
    assertThat(notes).hasContent("kept");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "rm NOTES; exec python3 PYTHON               | changes files before it starts its interpreter",
        "python3 -c pass; rm NOTES; exec NATIVE      | Simulating",
        "cp -a NOTES NOTES.old; rm NOTES; exec NATIVE | Simulating",
        "python3 -c \"import signal; signal.pause()\" & rm NOTES; sleep 1; exec NATIVE | Simulating"
      })
  @EnabledIfTracingWorks
  void a_wrapper_script_that_changes_files_is_traced(String line, String start) throws Exception {
    HostTools.assumeInstalled("python3");
    Path notes = Files.writeString(folder.resolve("notes"), "kept");
    Path python =
        Files.writeString(
            folder.resolve("node.py"),
            """
            import json, sys
            for number, m in enumerate(map(json.loads, sys.stdin)):
                body = {"type": m["body"]["type"] + "_ok", "in_reply_to": m["body"]["msg_id"]}
                body.update({"id": [m["dest"], number]} if number else {})
                print(json.dumps({"src": m["dest"], "dest": m["src"], "body": body}), flush=True)
            """);
    Path script =
        script(
            "#!/bin/sh\n"
                + line.replace("NOTES", notes.toString())
                    .replace("PYTHON", python.toString())
                    .replace("NATIVE", TestPrograms.build("threads.c", programs).toString()));
    String output =
        TestPrograms.output(
            new ProcessBuilder(
                TestPrograms.javaCommand(NamedPrograms.class, "unique-ids " + script)));
    assertThat(output.lines().findFirst().orElse("")).as(output).contains(start);
    assertThat(output).contains("\nVALID");
    assertThat(notes).hasContent("kept");
  }

  @Test
  @EnabledIfTracingWorks
  void tracing_a_script_shows_a_bug_that_the_prelude_hides() throws Exception {
    HostTools.assumeInstalled("node");
    String node =
        """
        #!/usr/bin/env node
        const lines = require('readline').createInterface({ input: process.stdin });
        (async () => {
          %s
          for await (const line of lines) {
            const { src, dest, body } = JSON.parse(line);
            const id = body.type === 'init' ? undefined : require('crypto').randomUUID();
            console.log(JSON.stringify({ src: dest, dest: src, body: { type: body.type + '_ok', in_reply_to: body.msg_id, id } }));
          }
        })();
        """;
    var tracing =
        new NodeOptions(
            NodeOptions.DEFAULTS.memoryMegabytes(), false, true, PreemptionPolicy.SOMETIMES);
    TestResult.ofSeeds(1, NamedPrograms.simulated(script(node.formatted("")), tracing), SHORT)
        .assertValid();
    Path late = script(node.formatted("await require('fs/promises').readFile(__filename);"));
    // The bug is a race between the thread pool and init, which about two seeds in five lose.
    // Which seeds do so depends on the interpreter's build.
    assertThat(TestResult.ofSeeds(30, NamedPrograms.simulated(late, tracing), SHORT).text())
        .contains("did not reply to init");
  }

  @Test
  void the_bench_waits_for_an_interpreter_whose_second_start_is_slow() throws IOException {
    HostTools.assumeInstalled("python3");
    Path node = Files.copy(TestPrograms.find("gossip.py"), folder.resolve("gossip.py"));
    String script =
        "#!/bin/sh\n[ -e started ] && sleep 12\n[ -z \"$LOCKSTEP\" ] || : > started\nexec python3 %s\n";
    TestResult.of(
            NamedPrograms.simulated(script(script.formatted(node))),
            "-w broadcast --node-count 2 --time-limit 1 --seed 1")
        .assertValid();
  }

  @Test
  void a_typescript_node_is_reproducible_from_the_seed() throws IOException {
    HostTools.assumeInstalled("node");
    var probe = new ProcessBuilder("node", "-e", "require.resolve('tsx')");
    assumeTrue(TestPrograms.output(probe).isEmpty(), "there is no tsx");
    Path node = TestPrograms.find("gossip_typed.ts");
    String options =
        "-w broadcast --node-count 2 --time-limit 2 --rate 10 --seed 1 --nemesis pause,partition --nemesis-interval 1 --loss 0.2";
    TestResult.ofSeeds(1, NamedPrograms.simulated(node), options).assertValid();
  }

  @Test
  void a_script_uses_the_virtual_environment_of_its_project()
      throws IOException, InterruptedException {
    HostTools.assumeInstalled("python3");
    new ProcessBuilder("python3", "-m", "venv", "--without-pip", folder + "/.venv")
        .inheritIO()
        .start()
        .waitFor();
    try (Stream<Path> files = Files.walk(folder)) {
      Path packages =
          files.filter(file -> file.endsWith("site-packages")).findFirst().orElseThrow();
      Files.writeString(packages.resolve("installed.py"), "word = \"a package's word\"");
    }
    Path node =
        Files.writeString(
            folder.resolve("node.py"),
            "import installed; print(installed.word, file=open('/dev/stderr', 'w', 1))\n");
    assertThat(TestResult.of(NamedPrograms.simulated(node), "-w echo --node-count 2").text())
        .contains("a package's word");
  }
}

package glomers.bench.launch;

import static glomers.bench.program.TestPrograms.lineWith;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import glomers.bench.explain.SendSites;
import glomers.bench.explain.Summary;
import glomers.bench.json.JsonSummary;
import glomers.bench.network.MessageJournal;
import glomers.bench.node.origin.Origin;
import glomers.bench.options.Settings;
import glomers.bench.program.HostTools;
import glomers.bench.program.TestPrograms;
import glomers.bench.recording.Origins;
import glomers.bench.recording.RunRecord;
import glomers.bench.run.OriginReplay;
import glomers.bench.run.RunObserver;
import glomers.bench.run.RunSpec;
import glomers.bench.seed.CheckedRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the origins that each runtime records. In the fixtures, a comment marks the line that sends
 * each type of message, and a message's {@code input} field has the ID of the message that its
 * sender had last received.
 */
@Tag("integration")
final class OriginsTest {

  /** Makes requests arrive so closely that one read returns several. */
  private static final String OPTIONS =
      "-w echo --node-count 1 --concurrency 20 --rate 20000 --time-limit 1 --latency 20 --availability total --seed 1";

  @TempDir Path folder;

  private static RunSpec test(Path source) throws IOException {
    if (source.toString().endsWith(".go")) {
      HostTools.assumeLockstepGo();
    } else {
      HostTools.assumeInstalled(source.toString().endsWith(".py") ? "python3" : "node");
    }
    return new RunSpec(
        Settings.parse(OPTIONS).toOptions(), NamedPrograms.simulated(source), List.of());
  }

  private static RunRecord replay(RunSpec test) {
    RunRecord plain = test.run(RunObserver.NONE, new MessageJournal());
    assertThat(plain.origins()).isEqualTo(Origins.NONE);
    return OriginReplay.addOrigins(plain, test);
  }

  @ParameterizedTest
  @ValueSource(strings = {"origins.go", "origins_threads.py", "origins_asyncio.py", "origins.js"})
  void a_replay_records_the_line_and_the_input_of_each_message_and_wait(String name)
      throws IOException {
    assertOrigins(TestPrograms.find(name));
  }

  @Test
  void the_lines_of_typescript_are_those_of_its_source() throws IOException {
    HostTools.assumeInstalled("node");
    String probe = "process.features.typescript || require('typescript')";
    assumeTrue(
        TestPrograms.output(new ProcessBuilder("node", "-e", probe)).isEmpty(),
        "there is no TypeScript");
    String script = Files.readString(TestPrograms.find("origins.js"));
    assertOrigins(
        Files.writeString(
            folder.resolve("node.ts"),
            script.replaceFirst("#!.*", "interface Erased {\n  field: number;\n}\n")));
  }

  private static void assertOrigins(Path source) throws IOException {
    RunRecord run = replay(test(source));
    SendSites sites = new SendSites(run.messages(), run.origins());
    for (String type : List.of("read", "resumed", "late", "job")) {
      String place = lineWith(type, source);
      assertThat(run.messages())
          .filteredOn(one -> JsonSummary.type(JsonSummary.body(one.json())).equals(type))
          .isNotEmpty()
          .allSatisfy(message -> {
            Origin origin = run.origins().of(message.id());
            assertThat(sites.of(origin).map(Origin.Frame::place)).contains(place);
            assertThat(origin.input().orElse(-1))
                .isEqualTo(JsonSummary.body(message.json()).path("input").asLong(-1));
            assertThat(origin.isAfterTimer()).isEqualTo(type.equals("late"));
          });
    }
    CheckedRun checked = CheckedRun.check(run, _ -> {});
    assertThat(String.join("\n", Summary.findings(checked.verdict(), run)))
        .contains("--> " + lineWith("wait", source), "had last received “error 20")
        .containsPattern("(?m)\\| .*(//|#) wait$");
  }

  @Test
  void a_python_thread_that_joins_another_is_located() throws IOException {
    String script =
        """
        import json, threading
        init = json.loads(input())
        body = {"type": "init_ok", "in_reply_to": init["body"]["msg_id"]}
        print(json.dumps({"src": init["dest"], "dest": init["src"], "body": body}), flush=True)
        thread = threading.Thread(target=threading.Event().wait)
        thread.start()
        thread.join()  # join
        """;
    Path source = Files.writeString(folder.resolve("node.py"), script);

    RunRecord run = replay(test(source));

    assertThat(String.join("\n", CheckedRun.check(run, _ -> {}).verdict().reasons()))
        .contains("other threads to finish at " + lineWith("join", source));
  }

  @Test
  void a_program_that_parses_ahead_has_lines_but_no_inputs() throws IOException {
    String script =
        """
        #!/usr/bin/env node
        let replies = 0;
        process.stdin.on('data', (chunk) => {
          for (const { src, dest, body } of String(chunk).trim().split('\\n').map((line) => JSON.parse(line))) {
            const reply = { type: body.type + '_ok', in_reply_to: body.msg_id, echo: body.echo };
            if (++replies < 100) console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
          }
        });
        """;

    assertThat(
            replay(test(Files.writeString(folder.resolve("node.js"), script)))
                .origins()
                .byMessage()
                .values())
        .isNotEmpty()
        .allMatch(origin -> origin.input().isEmpty() && origin.stack().getFirst().line() == 6);
  }

  @Test
  void a_stray_print_is_quoted_unless_its_file_has_changed() throws IOException {
    Path source =
        Files.writeString(
            folder.resolve("my nöde.py"),
            "\uFEFFimport sys\r\nfor line in sys.stdin:\r\n\tprint('débug', flush=True)\r\n");
    RunSpec test = test(source);

    assertThat(CheckedRun.check(replay(test), _ -> {}).trace().snippets().getFirst().briefLines())
        .containsExactly(
            "  --> my nöde.py:3: wrote the rejected line", "       3 | print('débug', flush=True)");

    Files.setLastModifiedTime(source, FileTime.fromMillis(System.currentTimeMillis() + 60_000));
    assertThat(replay(test).origins().text()).isEmpty();
  }

  @Test
  void an_idle_input_loop_is_not_reported_as_a_stuck_handler() throws IOException {
    String script =
        """
        import asyncio, json, sys
        async def handle(request):
            if request["body"]["type"] != "init":
                await asyncio.Event().wait()  # stuck
            body = {"type": "init_ok", "in_reply_to": request["body"]["msg_id"]}
            print(json.dumps({"src": request["dest"], "dest": request["src"], "body": body}), flush=True)
        async def main(tasks):
            while line := await asyncio.get_running_loop().run_in_executor(None, sys.stdin.readline):  # idle
                tasks.append(asyncio.create_task(handle(json.loads(line))))
        asyncio.run(main([]))
        """;
    Path source = Files.writeString(folder.resolve("node.py"), script);
    assertThat(
            String.join("\n", CheckedRun.check(replay(test(source)), _ -> {}).verdict().reasons()))
        .contains(lineWith("stuck", source))
        .doesNotContain(lineWith("idle", source));
  }
}

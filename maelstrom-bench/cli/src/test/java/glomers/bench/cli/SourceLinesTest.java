package glomers.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.network.TracedMessage;
import glomers.bench.program.HostTools;
import glomers.bench.program.TestPrograms;
import glomers.bench.seed.CheckedRun;
import glomers.bench.store.StoredRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the failure of a node quotes its source, on the screen and in the stored run. */
@Tag("integration")
final class SourceLinesTest {

  private static final String REPLY = "context.reply(request, new GenerateOk(\"same\"));";

  private static final String LIBRARY_NAMES = "vendor/me@v2/node_modules/site-packages/nodes";

  @TempDir Path folder;

  @Test
  void a_stored_run_keeps_the_text_that_the_node_ran() throws IOException {
    String example = Files.readString(TestPrograms.find("RandomSuffix.java"));
    String late =
        "context.after(java.time.Duration.ofMillis(1), () -> {\n" + REPLY + " // REPLY\n});";
    Path source =
        Files.writeString(
            folder.resolve("RandomSuffix.java"),
            example.replaceFirst("context\\.reply[^;]*;", late));
    String place = TestPrograms.lineWith("REPLY", source);

    BenchCli bench =
        BenchCli.run(
            "test -w unique-ids --simulate --seed 1 --node-count 1 --time-limit 1 --no-shrink --bin %s --store %s"
                .formatted(source, folder.resolve("store")));
    Files.delete(source);

    assertThat(bench.out())
        .contains(
            "[" + place + "]",
            "--> " + place + ": n0 sent generate_ok to c0, after a timer",
            REPLY);
    StoredRun stored = StoredRun.read(folder.resolve("store/latest"));
    CheckedRun run = CheckedRun.check(stored.record(stored.options().orElseThrow()), _ -> {});
    assertThat(run.trace().snippets().getFirst().briefLines().getLast()).contains(REPLY);
    TracedMessage reply = stored.messages().getLast();
    assertThat(stored.origins().of(reply.id()).input()).hasValue(reply.id() - 1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "new java.util.concurrent.CompletableFuture<>().join();",
        "new java.util.concurrent.Semaphore(0).acquireUninterruptibly();",
        "var lock = new java.util.concurrent.locks.StampedLock(); lock.writeLock(); lock.writeLock();",
        "System.exit(1);"
      })
  void the_line_at_which_a_java_handler_stops_is_quoted(String statement) throws IOException {
    String example = Files.readString(TestPrograms.find("RandomSuffix.java"));
    Path source =
        Files.writeString(
            folder.resolve("RandomSuffix.java"),
            example.replaceFirst("context\\.reply[^;]*;", REPLY + "\n" + statement + " // STOP\n"));

    BenchCli bench =
        BenchCli.run(
            "test -w unique-ids --simulate --seed 1 --node-count 1 --time-limit 1 --no-shrink --no-store --bin",
            source.toString());

    assertThat(bench.out())
        .contains("--> " + TestPrograms.lineWith("STOP", source) + ": n0 stopped at this line")
        .containsPattern("(?m)^ *> .*// STOP$");
  }

  @Tag("integration")
  @Test
  void a_storm_is_traced_to_its_own_loop_although_a_harmless_chain_began_earlier()
      throws IOException {
    HostTools.assumeInstalled("node");
    Path node =
        Files.writeString(
            Files.createDirectories(folder.resolve(LIBRARY_NAMES)).resolve("node.js"),
            """
            require('readline').createInterface({ input: process.stdin }).on('line', line => {
              const { src, dest, body } = JSON.parse(line);
              const send = (to, reply) => console.log(JSON.stringify({ src: dest, dest: to, body: reply }));
              if (body.type === 'token') {
                if (body.left > 0) send(src, { type: 'token', left: body.left - 1 });
                else send(src, { type: 'gossip' });
              } else if (body.type === 'gossip') {
                send(src, { type: 'gossip' }); // LOOP
              } else {
                send(src, { type: body.type + '_ok', in_reply_to: body.msg_id, messages: body.type === 'read' ? [] : undefined });
                if (body.message === 0) send(dest === 'n0' ? 'n1' : 'n0', { type: 'token', left: 300 });
              }
            });
            """);

    BenchCli bench =
        BenchCli.run(
            "test -w broadcast --simulate --seed 1 --node-count 2 --time-limit 2 --rate 10 --no-shrink --no-store --bin "
                + node);

    assertThat(bench.out())
        .contains("gossip messages", "in a chain of at least", TestPrograms.lineWith("LOOP", node));
  }

  @ParameterizedTest
  @CsvSource({"asyncio.Future()", "call()"})
  void a_timeout_of_asyncio_is_reported_at_the_line_that_set_it(String awaited) throws IOException {
    HostTools.assumeInstalled("python3");
    Path node =
        Files.writeString(
            folder.resolve("node.py"),
            """
            import asyncio, json
            async def call():
                await asyncio.Future()
            async def main():
                init = json.loads(input())
                body = {"type": "init_ok", "in_reply_to": init["body"]["msg_id"]}
                print(json.dumps({"src": init["dest"], "dest": init["src"], "body": body}), flush=True)
                input()
                await asyncio.wait_for(%s, 0.01)
            asyncio.run(main())
            """
                .formatted(awaited));

    BenchCli bench =
        BenchCli.run(
            "test -w echo --simulate --seed 1 --node-count 1 --bin %s --store %s"
                .formatted(node, folder.resolve("store")));

    assertThat(bench.out()).contains("TimeoutError at node.py:9", "--> node.py:9: n0 failed here");
  }

  /**
   * Tests a copy of a fixture in a folder whose name has a space, and with Windows line endings.
   */
  private String screen(String fixture, String command, String bug) throws IOException {
    return screen("my nodes", fixture, command, bug);
  }

  private String screen(String project, String fixture, String command, String bug)
      throws IOException {
    if (fixture.endsWith(".go")) {
      HostTools.assumeLockstepGo();
    } else {
      HostTools.assumeInstalled("python3");
    }
    Path source = Files.createDirectories(folder.resolve(project)).resolve(fixture);
    Files.writeString(source, Files.readString(TestPrograms.find(fixture)).replace("\n", "\r\n"));
    return BenchCli.run(
            command, source.toString(), "--store", folder.resolve("store").toString(), "--", bug)
        .out();
  }

  @ParameterizedTest
  @CsvSource({
    "handlers.go, overwrite, reached this line while handling gossip",
    "handlers.py, overwrite, reached this line while handling gossip",
    "handlers.go, crash, failed here",
    "handlers.py, crash, failed here",
    "handlers.go, exit, exited here"
  })
  void a_line_that_sends_nothing_is_quoted(String fixture, String bug, String label)
      throws IOException {
    String place = TestPrograms.lineWith(bug, TestPrograms.find(fixture));

    assertThat(
            screen(
                fixture,
                "test -w broadcast --simulate --seed 1 --node-count 2 --time-limit 2 --bin",
                bug))
        .containsPattern("--> " + place + ": n\\d " + label)
        .containsPattern("(?m)\\| .*(//|#) " + bug + "$");
  }

  @ParameterizedTest
  @CsvSource({
    "handlers.go, overwrite",
    "handlers.py, overwrite",
    "handlers.go, crash",
    "handlers.py, crash"
  })
  void a_project_may_be_below_folders_with_the_names_of_libraries(String fixture, String bug)
      throws IOException {
    String command = "test -w broadcast --simulate --seed 1 --node-count 2 --time-limit 2 --bin";

    assertThat(screen(LIBRARY_NAMES, fixture, command, bug))
        .contains("--> " + TestPrograms.lineWith(bug, TestPrograms.find(fixture)));
  }

  @Test
  void the_crash_of_a_process_is_placed_in_such_a_project_too() throws IOException {
    HostTools.assumeInstalled("python3");
    Path project = Files.createDirectories(folder.resolve(LIBRARY_NAMES));
    Files.writeString(
        Files.createDirectory(project.resolve("vendor")).resolve("library.py"),
        "raise KeyError('peers')\n");
    Path node =
        Files.writeString(
            project.resolve("node.py"), "#!/usr/bin/env python3\nimport vendor.library\n");
    assertThat(node.toFile().setExecutable(true)).isTrue();

    assertThat(BenchCli.run("test -w echo --no-store --no-shrink --bin", node.toString()).out())
        .contains("KeyError: 'peers' at node.py:2");
  }

  @Test
  void the_callback_of_a_reply_is_not_the_handler_of_a_peers_message() throws IOException {
    HostTools.assumeInstalled("python3");
    Path node =
        Files.writeString(
            folder.resolve("node.py"),
            """
            import json, sys
            values, acknowledged = [], []
            def send(dest, **body):
                print(json.dumps({"src": me, "dest": dest, "body": body}), flush=True)
            def on_copy(src, body):
                send(src, type="ping", msg_id=body["message"] + 1)
                values[:] = [body["message"]]  # overwrite
            def on_ping_ok(body):
                acknowledged.append(body["in_reply_to"])  # callback
            for line in sys.stdin:
                message = json.loads(line)
                me, src, body = message["dest"], message["src"], message["body"]
                if body["type"] == "ping_ok":
                    on_ping_ok(body)
                elif body["type"] == "copy":
                    on_copy(src, body)
                else:
                    if body["type"] == "broadcast":
                        values.append(body["message"])
                        send("n1" if me == "n0" else "n0", type="copy", message=body["message"])
                    result = {"messages": values} if body["type"] == "read" else {}
                    send(src, type=body["type"] + "_ok", in_reply_to=body["msg_id"], **result)
            """);

    BenchCli bench =
        BenchCli.run(
            "test -w broadcast --simulate --seed 1 --node-count 2 --time-limit 2 --no-store --bin "
                + node);

    assertThat(bench.out())
        .containsPattern(
            "--> "
                + TestPrograms.lineWith("overwrite", node)
                + ": n\\d reached this line while handling copy")
        .doesNotContain("# callback");
  }

  @ParameterizedTest
  @CsvSource({"sys.stdin, 1, true", "sys.stdin, 0, true", "sys.stdin.buffer.raw, 1, false"})
  void a_line_that_stays_in_a_buffer_is_named_instead_of_a_handler(
      String stdin, int timeoutSeconds, boolean isBuffered) throws IOException {
    HostTools.assumeInstalled("python3");
    // Both replies of the service arrive in one chunk. The node never replies to the echo.
    String source =
        """
        import json, select, sys, time
        stdin = %s
        def send(dest, **body):
            print(json.dumps({"src": message["dest"], "dest": dest, "body": body}), flush=True)
        while True:
            if select.select([stdin], [], [], %s)[0]:
                message = json.loads(stdin.readline())
                if message["body"]["type"] == "init":
                    send(message["src"], type="init_ok", in_reply_to=message["body"]["msg_id"])
                elif message["body"]["type"] == "echo":
                    for key in 1, 2:
                        send("lin-kv", type="read", key=key, msg_id=key)
                    time.sleep(0.01)
        """;
    Path node =
        Files.writeString(folder.resolve("node.py"), source.formatted(stdin, timeoutSeconds));

    String screen =
        BenchCli.run(
                "test -w echo --simulate --seed 1 --node-count 1 --time-limit 1 --no-shrink --bin %s --store %s"
                    .formatted(node, folder.resolve("store")))
            .out();

    if (isBuffered) {
      assertThat(screen)
          .contains("from lin-kv", "without parsing that line", "already in a buffer")
          .doesNotContain("-->", "Every request needs a reply");
    } else {
      assertThat(screen)
          .contains("sent no matching reply", "--> node.py")
          .doesNotContain("without parsing");
    }
  }

  @Test
  void a_run_over_the_limit_quotes_its_busiest_line() throws IOException {
    String place = TestPrograms.lineWith("gossip", TestPrograms.find("handlers.go"));

    assertThat(screen("handlers.go", "3d --no-quick --time-limit 1", "repeat"))
        .contains(
            "exceeds the course's limit",
            "- " + place + " sent ",
            "and 4 times in all",
            "--> " + place);
  }

  @Test
  void the_line_of_a_java_exception_is_quoted() throws IOException {
    String example = Files.readString(TestPrograms.find("RandomSuffix.java"));
    Path source =
        Files.writeString(
            folder.resolve("RandomSuffix.java"),
            example.replaceFirst("context\\.reply[^;]*;", "Integer.parseInt(\"x\"); // THROWS\n"));

    assertThat(BenchCli.run("2 --no-store --time-limit 1 --rate 20", source.toString()).out())
        .contains("--> " + TestPrograms.lineWith("THROWS", source), "// THROWS");
  }

  @Test
  void a_helper_names_its_callers_and_a_reply_keeps_its_own_line() throws IOException {
    HostTools.assumeLockstepGo();
    Path source = TestPrograms.find("flood.go");

    assertThat(BenchCli.run("3c --no-store", source.toString()).out())
        .containsPattern("acknowledged +\\[flood.go:89]")
        .containsPattern("--> flood.go:49: .* \\(called from flood.go:57, from flood.go:75\\)");
  }

  @Test
  void the_line_of_a_preemption_is_quoted() throws IOException {
    String screen =
        screen(
            "races.go",
            "test -w unique-ids --simulate --seed 1 --preempt always --node-count 1 --concurrency 4 --rate 500 --time-limit 1 --bin",
            "late-read");

    assertThat(screen)
        .containsPattern("--> races.go:\\d+: a thread of n0 was preempted")
        .contains("lock.Unlock()");
  }

  @Test
  void a_latency_over_the_limit_is_explained_by_where_the_slowest_value_waited()
      throws IOException {
    HostTools.assumeInstalled("python3");
    Path node =
        Files.writeString(
            folder.resolve("node.py"),
            """
            import json, sys, threading, time
            values, lock = [], threading.Lock()
            def send(src, dest, **body):
                sys.stdout.write(json.dumps({"src": src, "dest": dest, "body": body}) + "\\n")
                sys.stdout.flush()
            def handle(src, dest, body, **_):
                if body["type"] == "broadcast":
                    send(dest, "n1" if dest == "n0" else "n0", type="copy", message=body["message"], msg_id=body["message"] + 1)
                elif body["type"] == "copy":
                    with lock:  # waits
                        time.sleep(0.5)
                if "message" in body:
                    values.append(body["message"])
                if "msg_id" in body:
                    result = {"messages": values} if body["type"] == "read" else {}
                    send(dest, src, type=body["type"] + "_ok", in_reply_to=body["msg_id"], **result)
            for line in sys.stdin:
                threading.Thread(target=handle, kwargs=json.loads(line)).start()
            """);

    assertThat(
            BenchCli.run(
                    "3d --no-quick --no-store --node-count 2 --time-limit 4 --rate 20",
                    node.toString())
                .out())
        .contains(
            "The slowest value was", "--> " + TestPrograms.lineWith("waits", node), "  reproduce ")
        .doesNotContain("messages between servers");
  }

  @Test
  void the_line_of_an_endless_loop_is_shown_once() throws IOException {
    HostTools.assumeInstalled("python3");
    Path node =
        Files.writeString(
            folder.resolve("node.py"),
            """
            import json
            init = json.loads(input())
            body = {"type": "init_ok", "in_reply_to": init["body"]["msg_id"]}
            print(json.dumps({"src": init["dest"], "dest": init["src"], "body": body}), flush=True)
            input()
            while True: len("")  # loop
            """);

    assertThat(BenchCli.run("1 --no-store", node.toString()).out())
        .containsOnlyOnce("n0 hung in " + TestPrograms.lineWith("loop", node))
        .doesNotContain("failing run", "Not shrunk");
  }
}

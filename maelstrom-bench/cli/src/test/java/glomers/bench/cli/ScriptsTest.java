package glomers.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the simulation of unmodified Python, JavaScript and TypeScript nodes. */
final class ScriptsTest {

  private static final Path NODES = Path.of("src/test/resources/glomers/bench/cli");

  @TempDir Path folder;

  private static BenchCli simulate(Path bin, String options) {
    BenchCli bench = BenchCli.run("test --simulate --no-store --bin " + bin + " " + options);
    assumeFalse(bench.err().contains("is not installed"), bench.err());
    assumeFalse(bench.out().contains("TypeScript needs"), "TypeScript needs Node.js 22.18 or tsx");
    return bench;
  }

  /** A sweep runs its first seed twice, and compares the two runs. */
  @ParameterizedTest
  @ValueSource(strings = {"gossip.py", "gossip.js"})
  void threads_timers_and_randomness_are_reproducible_from_the_seed(String node) {
    BenchCli bench =
        simulate(
            NODES.resolve(node),
            "-w broadcast --node-count 2 --time-limit 2 --rate 10 --seed 1 --runs 1"
                + " --nemesis pause,partition --nemesis-interval 1 --loss 0.2");
    assertThat(bench.out()).contains("1 of 1 seeds valid");
  }

  @Tag("thorough")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "node.py | while True: print('x' * 65536, end='')",
        "node.js | for (;;) require('fs').writeSync(1, 'x'.repeat(65536))"
      })
  void an_endless_line_is_reported_as_too_long(String name, String line) throws IOException {
    assertThat(outputOf(name, line)).contains("it is longer than").doesNotContain("hung");
  }

  /** A node with a thread for each request. The placeholder is the statement that sends a line. */
  private static final String PRINTING_THREADS =
      """
      import json, sys, threading
      sys.stdout.reconfigure(write_through=False)  # overrides PYTHONUNBUFFERED
      def reply(m):
          body = dict(m["body"], type=m["body"]["type"] + "_ok", in_reply_to=m["body"]["msg_id"])
          line = json.dumps({"src": m["dest"], "dest": m["src"], "body": body})
          %s
      for line in sys.stdin:
          message = json.loads(line)
          for _ in range(1 if message["body"]["type"] == "init" else 8):
              threading.Thread(target=reply, args=(message,)).start()
      """;

  @Tag("thorough")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "print(line, flush=True)                                        | false",
        "print(line + ' ' * 9000, flush=True)                           | true",
        "sys.stdout.reconfigure(write_through=True); print(line, flush=True) | true",
        "sys.stdout.write(line); print(flush=True)                      | true"
      })
  void threads_tear_a_line_only_where_python_can(String statement, boolean isTorn)
      throws IOException {
    String out = outputOf("node.py", PRINTING_THREADS.formatted(statement));
    assertThat(out.contains("text after a message on the same line") || !out.contains("\nVALID"))
        .as(out)
        .isEqualTo(isTorn);
  }

  @Tag("thorough")
  @Test
  void an_uncaught_exception_of_a_running_node_is_shown() throws IOException {
    assertThat(outputOf("node.py", "import sys; sys.stdin.readline(); raise KeyError('a' + 'b')"))
        .contains("KeyError: 'ab'");
  }

  @Tag("thorough")
  @Test
  void a_busy_wait_for_another_thread_is_no_hang() throws IOException {
    String node =
        """
        import sys, threading
        lines = []
        def work():
            while not lines: pass
        threading.Thread(target=work).start()
        lines.append(sys.stdin.readline())
        """;
    BenchCli bench =
        simulate(Files.writeString(folder.resolve("node.py"), node), "-w echo --node-count 1");
    assertThat(bench.err()).contains("node.py:4", "busy wait", "--processes");
    assertThat(bench.out()).doesNotContain("ABORTED");
  }

  @Tag("thorough")
  @Test
  void a_thread_may_sleep_between_a_message_and_its_newline() throws IOException {
    String node =
        """
        import json, sys, threading, time
        def reply(m):
            body = dict(m["body"], type=m["body"]["type"] + "_ok", in_reply_to=m["body"]["msg_id"])
            print(json.dumps({"src": m["dest"], "dest": m["src"], "body": body}), end="", flush=True)
            time.sleep(0.02)
            print(flush=True)
        for line in sys.stdin:
            threading.Thread(target=reply, args=(json.loads(line),)).start()
        """;
    assertThat(outputOf("node.py", node)).contains("\nVALID");
  }

  @Tag("thorough")
  @ParameterizedTest
  @CsvSource({
    "time.time(); time.sleep(0.001), 20, 200",
    "time.time(), 20, 500",
    "time.sleep(0.001), 300, 1000",
    "import asyncio; time.time(); time.sleep(0.001), 300, 1000",
    "import signal; signal.alarm(99); time.time(); time.sleep(0.001), 300, 1000",
    "import threading; rounds > 1 or threading.Timer(*[0.9] + [int]).start(); time.time(); time.sleep(0.001), 300, 1000"
  })
  void idle_polling_is_slowed_down_only_if_it_reads_the_clock_and_nothing_else_can_run(
      String idle, int fewest, int most) throws IOException {
    String node =
        """
        import json, select, sys, time
        rounds = 0
        def poll():
            global rounds
            rounds += 1
            return select.select([sys.stdin], [], [], 0)[0]
        while not poll():
            pass
        body = json.loads(sys.stdin.readline())
        rounds, start = 0, time.time()
        def reply(m):
            body = dict(m["body"], type=m["body"]["type"] + "_ok", in_reply_to=m["body"]["msg_id"])
            print(json.dumps({"src": m["dest"], "dest": m["src"], "body": body}), flush=True)
        while rounds %% 50 or time.time() < start + 1:
            poll(); %s
        assert %d <= rounds <= %d, rounds
        reply(body)
        for line in sys.stdin:
            reply(json.loads(line))
        """;
    assertThat(outputOf("node.py", node.formatted(idle, fewest, most))).contains("\nVALID");
  }

  @Tag("thorough")
  @Test
  void the_bench_waits_for_an_interpreter_whose_second_start_is_slow() throws IOException {
    Path node = Files.copy(NODES.resolve("gossip.py"), folder.resolve("gossip.py"));
    String script =
        "#!/bin/sh\n[ -e started ] && sleep 12\n[ -z \"$LOCKSTEP\" ] || : > started\nexec python3 %s\n";
    BenchCli bench =
        simulate(
            ShellNode.write(folder, script.formatted(node)),
            "-w broadcast --node-count 2 --time-limit 1 --seed 1");
    assertThat(bench.status()).as(bench.toString()).isZero();
  }

  @Tag("thorough")
  @Test
  void a_typescript_node_is_reproducible_from_the_seed() {
    threads_timers_and_randomness_are_reproducible_from_the_seed("gossip_typed.ts");
  }

  @Tag("thorough")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          node.py | import nothing      | at node.py:2
          node.py | def f(:             | at node.py:2
          node.py | import socket; socket.create_connection(('127.0.0.1', 80)) | Simulated nodes have no sockets
          node.py | import time; time.sleep(-1) | non-negative at node.py:2
          node.js | require('nothing')  | Cannot find module 'nothing'
          node.js | const f( = 1        | node.js:2
          node.js | require('net').connect(80) | Simulated nodes have no sockets
          node.mjs | import x from '@any/thing' | Cannot find package '@any/thing'
          node.mjs | import './needs-net.cjs' | needs-net.cjs:1
          """)
  void an_error_at_startup_is_reported_with_its_source_line(String name, String line, String place)
      throws IOException {
    Files.writeString(folder.resolve("needs-net.cjs"), "require('net').connect(80)");
    assertThat(outputOf(name, line)).contains(" exited with status 1 at 0 s", place);
  }

  @Tag("thorough")
  @ParameterizedTest
  @ValueSource(strings = {"disk.py", "disk.js"})
  void synced_data_survives_a_kill(String node) {
    String options =
        "-w broadcast --node-count 1 --time-limit 8 --rate 20 --seed 1 --runs 3 --keep-files"
            + " --nemesis kill,disk --nemesis-interval 1 --no-shrink";
    assertThat(simulate(NODES.resolve(node), options).out()).contains("3 of 3 seeds valid");
    assertThat(simulate(NODES.resolve(node), options + " -- forget").out())
        .contains("no node has it");
  }

  @Tag("thorough")
  @Test
  void a_sweep_gives_up_after_five_aborted_seeds_unless_it_writes_a_results_file()
      throws IOException {
    Path node = Files.writeString(folder.resolve("node.py"), "def f(:\n");
    String sweep = "-w echo --node-count 1 --runs 7 --seed 1";
    assertThat(simulate(node, sweep).out())
        .contains("the remaining 2 seeds are skipped", "5 of 5 seeds failed");
    assertThat(simulate(node, sweep + " --results " + folder.resolve("seeds")).out())
        .contains("7 of 7 seeds failed");
  }

  @Tag("thorough")
  @Test
  void an_infinite_loop_is_reported_with_its_source_line() throws IOException {
    assertThat(
            outputOf(
                "node.js", "process.stdin.on('data', () => {\n  for (let i = 0; ; )\n    i++;\n})"))
        .containsPattern("n[01] hung in node.js:[34] and was stopped");
  }

  @Tag("thorough")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          node.py | import os; open(os.path.dirname(__file__) + '/pipe').read() | hung in node.py:2 and was stopped
          node.js | require('fs').readFileSync(__dirname + '/pipe')              | hung and was stopped
          """)
  void a_node_that_blocks_outside_the_simulation_is_stopped(String name, String line, String words)
      throws IOException, InterruptedException {
    assertThat(new ProcessBuilder("mkfifo", folder + "/pipe").start().waitFor()).isZero();
    assertThat(outputOf(name, line)).contains(words);
  }

  @Tag("thorough")
  @ParameterizedTest
  @CsvSource({
    "leftovers.py, remove",
    "leftovers.py, rename",
    "leftovers.js, remove",
    "leftovers.js, rename"
  })
  void a_node_can_remove_existing_files_without_changing_the_host_file_system(
      String node, String way) throws IOException {
    Path data = Files.createDirectories(folder.resolve("data/old")).getParent();
    List<Path> files = List.of(data.resolve("log"), data.resolve("old/log"));
    for (Path file : files) {
      Files.writeString(file, "left");
    }
    FileTime written = Files.getLastModifiedTime(files.getFirst());

    assertThat(simulate(NODES.resolve(node), "-w echo --node-count 1 -- " + data + " " + way).out())
        .contains("exited with status 0", "all is as on a machine");

    assertThat(files).allSatisfy(file -> assertThat(file).hasContent("left"));
    assertThat(data.toFile().list()).containsExactlyInAnyOrder("log", "old");
    assertThat(Files.getLastModifiedTime(files.getFirst())).isEqualTo(written);
  }

  @Tag("thorough")
  @Test
  void a_file_that_several_nodes_write_causes_a_warning() throws IOException {
    Files.copy(NODES.resolve("both/python/reply.py"), folder.resolve("reply.py"));
    Path node =
        Files.writeString(
            folder.resolve("node.py"),
            """
            import sys, json, reply
            for line in sys.stdin:
                open(sys.argv[1].replace("NAME", json.loads(line)["dest"]), "a").close()
                print(reply.reply(line), flush=True)
            """);
    String options = "-w echo --node-count 2 --time-limit 1 --seed 1 -- ";
    assertThat(simulate(node, options + "state.json").out())
        .contains("\nVALID", "n0 and n1 both wrote state.json.");
    assertThat(simulate(node, options + "NAME.json").out()).doesNotContain("both wrote");
  }

  private String outputOf(String name, String line) throws IOException {
    Path node = Files.writeString(folder.resolve(name), "\n" + line + "\n");
    return simulate(node, "-w echo --node-count 2 --no-shrink").out();
  }

  @Tag("thorough")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          node.py | import logging; logging.basicConfig(format='%(asctime)s'); logging.error('') | 00:00:00,
          node.py | import os, signal, time; signal.signal(signal.SIGALRM, lambda *_: os._exit(0)); signal.alarm(5); time.sleep(9) | status 0 at 5
          node.js | require('util').promisify(setTimeout)(5, 'slept').then(console.warn) | slept
          node.js | console.warn(require('modern').word) | an ES module's word
          node.js | const E = require('events'), old = {}; Object.setPrototypeOf(old, E.prototype); E.call(old); old.on('x', console.warn).emit('x', 'heard') | heard
          node.js | process.on('unhandledRejection', console.warn); Promise.reject('caught') | caught
          """)
  void the_apis_that_public_nodes_use_are_available(String name, String line, String logged)
      throws IOException {
    Path modern = Files.createDirectories(folder.resolve("node_modules/modern"));
    Files.writeString(modern.resolve("package.json"), "{\"type\": \"module\"}");
    Files.writeString(modern.resolve("index.js"), "export const word = \"an ES module's word\"");
    Files.writeString(folder.resolve("lib.mjs"), "");
    Path library = Files.createDirectory(folder.resolve("lib"));
    Files.writeString(library.resolve("part.mjs"), "console.warn(\"a module's part\")");
    assertThat(outputOf(name, line)).contains(" exited with status 0", logged);
  }

  @Tag("thorough")
  @Test
  void a_script_uses_the_virtual_environment_of_its_project()
      throws IOException, InterruptedException {
    new ProcessBuilder("python3", "-m", "venv", "--without-pip", folder + "/.venv")
        .inheritIO()
        .start()
        .waitFor();
    try (Stream<Path> files = Files.walk(folder)) {
      Path packages =
          files.filter(file -> file.endsWith("site-packages")).findFirst().orElseThrow();
      Files.writeString(packages.resolve("installed.py"), "word = \"a package's word\"");
    }
    assertThat(
            outputOf(
                "node.py",
                "import installed; print(installed.word, file=open('/dev/stderr', 'w', 1))"))
        .contains("a package's word");
  }
}

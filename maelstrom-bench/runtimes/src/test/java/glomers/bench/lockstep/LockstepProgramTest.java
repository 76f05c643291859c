package glomers.bench.lockstep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.bench.engine.Decisions;
import glomers.bench.fixture.Runs;
import glomers.bench.fixture.TestResult;
import glomers.bench.node.Guest;
import glomers.bench.options.Settings;
import glomers.bench.options.TestOptions;
import glomers.bench.plan.Plan;
import glomers.bench.plan.PlanFile;
import glomers.bench.program.HostTools;
import glomers.bench.program.Launch;
import glomers.bench.program.TestPrograms;
import glomers.bench.run.RunObserver;
import glomers.bench.run.RunSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the simulation of unmodified Python and JavaScript nodes. */
@Execution(ExecutionMode.CONCURRENT) // several tests wait for a node to be stopped
@Tag("integration")
final class LockstepProgramTest {

  @TempDir Path folder;
  @TempDir Path preludes;

  private static Path assumeInterpreter(String script) {
    return HostTools.assumeInstalled(script.endsWith(".py") ? "python3" : "node");
  }

  private LockstepProgram start(Path script, boolean keepsFiles, String... arguments)
      throws IOException {
    Path interpreter = assumeInterpreter(script.toString());
    return LockstepProgram.start(
        Launch.of(script, interpreter.toString()),
        List.of(arguments),
        Files.createTempDirectory(preludes, ""),
        keepsFiles);
  }

  private TestResult simulate(Path script, String options, String... arguments) throws IOException {
    return TestResult.of(start(script, false, arguments), options, arguments);
  }

  /** Simulates a script whose second line is given. */
  private TestResult simulate(String name, String line) throws IOException {
    return simulate(
        Files.writeString(folder.resolve(name), "\n" + line + "\n"), "-w echo --node-count 2");
  }

  private String outputOf(String name, String line) throws IOException {
    return simulate(name, line).text();
  }

  @ParameterizedTest
  @ValueSource(strings = {"gossip.py", "gossip.js"})
  void threads_timers_and_randomness_are_reproducible_from_the_seed(String node)
      throws IOException {
    String options =
        "-w broadcast --node-count 2 --time-limit 2 --rate 10 --seed 1 --nemesis pause,partition --nemesis-interval 1 --loss 0.2";
    TestResult.ofSeeds(1, start(TestPrograms.find(node), false), options).assertValid();
  }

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

  @ParameterizedTest
  @ValueSource(strings = {"gossip.py", "gossip.js"})
  void the_temporary_folder_may_be_longer_than_a_socket_address(String node) throws IOException {
    preludes = Files.createDirectory(preludes.resolve("long".repeat(30)));
    simulate(
            TestPrograms.find(node),
            "-w broadcast --node-count 1 --time-limit 1 --rate 20 --seed 1")
        .assertValid();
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
    TestResult result =
        simulate("node.py", String.format(Locale.ROOT, PRINTING_THREADS, statement));
    assertThat(result.text().contains("text after a message on the same line") || !result.isValid())
        .as(result.text())
        .isEqualTo(isTorn);
  }

  @Test
  void an_uncaught_exception_of_a_running_node_is_shown() throws IOException {
    assertThat(outputOf("node.py", "import sys; sys.stdin.readline(); raise KeyError('a' + 'b')"))
        .contains("KeyError: 'ab'");
  }

  @Test
  void a_busy_wait_for_another_thread_is_no_hang() throws IOException {
    HostTools.assumeInstalled("python3");
    String node =
        """
        import sys, threading
        lines = []
        def work():
            while not lines: pass
        threading.Thread(target=work).start()
        lines.append(sys.stdin.readline())
        """;
    Path script = Files.writeString(folder.resolve("node.py"), node);
    assertThatThrownBy(() -> simulate(script, "-w echo --node-count 1"))
        .isInstanceOf(Guest.Unsupported.class)
        .hasMessageContainingAll("node.py:4", "busy wait", "--processes");
  }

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
    simulate("node.py", node).assertValid();
  }

  @ParameterizedTest
  @CsvSource({
    "time.time(); time.sleep(0.001), 20, 200",
    "time.time(), 20, 500",
    "time.sleep(0.001), 300, 1000",
    "poll(); poll(); time.sleep(0.001), 900, 3000",
    "import asyncio; time.time(); time.sleep(0.001), 300, 1000",
    "import signal; signal.alarm(99); time.time(); time.sleep(0.001), 300, 1000",
    "import threading; rounds > 1 or threading.Timer(*[0.9] + [int]).start(); time.time(); time.sleep(0.001), 300, 1000"
  })
  void idle_polling_is_slowed_down_unless_it_counts_sleeps_or_something_else_can_run(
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
    simulate("node.py", String.format(Locale.ROOT, node, idle, fewest, most)).assertValid();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "while True | pass | true",
        "while limit | if len(hooks) > sys.stdin.fileno(): pass | true",
        "while True | if rounds % 2000 == 0: retry() | false",
        "while True | if rounds > limit: retry() | false",
        "while True | left[0] -= 1; left[0] or retry() | false",
        "while True | timer.tick() | false",
        "while True | next(period) or retry() | false",
        "while True | if random.random() < 0.0005: retry() | false",
        "while True | seen += step | false",
        "while True | timer.polls += 1 | false",
        "while True | seen = seen + 1 | false",
        "while True | sent += 1 | false",
        "while True | [hook for hook in left] | false",
        "for _ in range(10 ** 9) | pass | false",
        "for _ in period | pass | false"
      })
  void a_loop_that_spins_without_a_clock_is_slowed_down_unless_it_may_count(
      String loop, String timer, boolean isSlowed) throws IOException {
    String node =
        """
        import itertools, json, random, select, sys, timer
        rounds, limit, left, hooks, seen, sent, step = 0, 2000, [2000], [], 0, 0, 1
        period = itertools.cycle(range(2000))
        def retry():
            pass
        %s:
            rounds += 1
            %s
            if select.select([sys.stdin], [], [], 0)[0]:
                print(rounds, file=sys.stderr)
                print(end="" * sent)
                elapsed = seen - limit
                m = json.loads(sys.stdin.readline())
                body = {"type": m["body"]["type"] + "_ok", "in_reply_to": m["body"]["msg_id"]}
                body["id"] = globals()["rounds"]  # a direct read would prevent the slowdown
                print(json.dumps({"src": m["dest"], "dest": m["src"], "body": body}), flush=True)
        """;
    Files.writeString(
        folder.resolve("timer.py"), "polls = 0\ndef tick():\n    global polls\n    polls += 1\n");
    Path file =
        Files.writeString(folder.resolve("node.py"), String.format(Locale.ROOT, node, loop, timer));
    TestOptions options = TestOptions.defaults("unique-ids", 1).with("--time-limit 1 --rate 5");

    var test = new RunSpec(options, start(file, false), List.of());
    long rounds = test.run(RunObserver.NONE).history().getLast().output().asLong();

    assertThat(rounds < 1_000).isEqualTo(isSlowed);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "any(ready() for _ in range(5000))",
        "while not ready() and next(ticks) < 5000: pass",
        "list(filter(None, itertools.islice(polls(), 5000)))",
        "while net.ticks < 5000: net.poll()"
      })
  void a_loop_that_counts_in_the_line_or_the_function_of_its_poll_keeps_its_pace(String loop)
      throws IOException {
    String node =
        """
        import itertools, json, net, select, sys, time
        ticks = itertools.count()
        def ready():
            return select.select([sys.stdin], [], [], 0)[0]
        def polls():
            while True:
                yield ready()
        def reply(m):
            body = dict(m["body"], type=m["body"]["type"] + "_ok", in_reply_to=m["body"]["msg_id"])
            print(json.dumps({"src": m["dest"], "dest": m["src"], "body": body}), flush=True)
        init = json.loads(sys.stdin.readline())
        start = time.monotonic()
        %s
        assert time.monotonic() - start < 3
        reply(init)
        for line in sys.stdin:
            reply(json.loads(line))
        """;
    Files.writeString(
        folder.resolve("net.py"),
        """
        import select
        ticks = 0
        def poll():
            global ticks
            ticks += 1
            return select.select([0], [], [], 0)[0]
        """);
    simulate("node.py", String.format(Locale.ROOT, node, loop)).assertValid();
  }

  /** From Python 3.12 on, no instruction belongs to the line {@code global}. */
  @Test
  void a_for_loop_keeps_its_pace_if_the_first_line_of_its_body_has_no_code() throws IOException {
    String node =
        """
        import json, select, sys, time
        def wait():
            for _ in range(5000):
                global ready
                ready = select.select([sys.stdin], [], [], 0)[0]
        def reply(m):
            body = dict(m["body"], type=m["body"]["type"] + "_ok", in_reply_to=m["body"]["msg_id"])
            print(json.dumps({"src": m["dest"], "dest": m["src"], "body": body}), flush=True)
        init = json.loads(sys.stdin.readline())
        start = time.monotonic()
        wait()
        assert time.monotonic() - start < 3
        reply(init)
        for line in sys.stdin:
            reply(json.loads(line))
        """;
    simulate("node.py", node).assertValid();
  }

  @ParameterizedTest
  @ValueSource(strings = {"pass", "str(1)"})
  void a_spinning_node_that_raises_is_reported_at_the_line_that_raised(String idle)
      throws IOException {
    String node =
        """
        import json, select, sys
        while True:
            if not select.select([sys.stdin], [], [], 0)[0]:
                %s
                continue
            m = json.loads(sys.stdin.readline())
            body = {"type": m["body"]["type"] + "_ok", "in_reply_to": m["body"]["msg_id"]}
            if m["body"]["type"] == "echo":
                body["echo"] = m["body"]["ecko"]
            print(json.dumps({"src": m["dest"], "dest": m["src"], "body": body}), flush=True)
        """;
    assertThat(outputOf("node.py", String.format(Locale.ROOT, node, idle)))
        .contains("KeyError: 'ecko' at node.py:10");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "os.set_blocking(0, False)",
        "fcntl.fcntl(sys.stdin, fcntl.F_SETFL, fcntl.fcntl(sys.stdin, fcntl.F_GETFL) | os.O_NONBLOCK)"
      })
  void a_node_that_begins_by_making_stdin_non_blocking_does_not_wait_for_input(String setup)
      throws IOException {
    String node =
        """
        import fcntl, json, os, sys, time
        %s
        held = []
        while True:
            line = sys.stdin.readline()
            if line:
                held.append(json.loads(line))
            elif held:  # the node replies only after a read has found no input
                m = held.pop(0)
                body = dict(m["body"], type=m["body"]["type"] + "_ok", in_reply_to=m["body"]["msg_id"])
                print(json.dumps({"src": m["dest"], "dest": m["src"], "body": body}), flush=True)
            else:
                time.sleep(0.01)
        """;
    simulate("node.py", String.format(Locale.ROOT, node, setup)).assertValid();
  }

  @Test
  void a_plan_keeps_the_pace_at_which_its_spinning_loop_was_recorded() throws IOException {
    String node =
        """
        import json, select, sys
        rounds = 0
        while True:
            rounds += 1
            if select.select([sys.stdin], [], [], 0)[0]:
                m = json.loads(sys.stdin.readline())
                body = {"type": m["body"]["type"] + "_ok", "in_reply_to": m["body"]["msg_id"]}
                body["id"] = globals()["rounds"]  # a direct read would prevent the slowdown
                print(json.dumps({"src": m["dest"], "dest": m["src"], "body": body}), flush=True)
        """;
    LockstepProgram program = start(Files.writeString(folder.resolve("node.py"), node), false);
    TestOptions options = TestOptions.defaults("unique-ids", 1).with("--time-limit 1 --rate 5");
    Plan plan = new RunSpec(options, program, List.of()).toPlan();
    Plan released = plan.without(plan.named(Set.of(Decisions.Kind.SCHEDULER_VERSION)));
    ToLongFunction<Plan> rounds =
        one -> RunSpec.of(one, program).run(RunObserver.NONE).history().getLast().output().asLong();

    assertThat(rounds.applyAsLong(plan)).isLessThan(1_000);
    assertThat(rounds.applyAsLong(released)).isGreaterThan(5_000);

    var failing =
        new RunSpec(TestOptions.defaults("echo", 1).with("--time-limit 1"), program, List.of());
    assertThat(Runs.shrink(failing).orElseThrow().plan().decisions().keySet())
        .anyMatch(name -> name.kind() == Decisions.Kind.SCHEDULER_VERSION);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          node.py | import nothing      | at node.py:2
          node.py | def f(:             | at node.py:2
          node.py | import time; time.sleep(-1) | non-negative at node.py:2
          node.js | require('nothing')  | Cannot find module 'nothing'
          node.js | const f( = 1        | node.js:2
          node.mjs | import x from '@any/thing' | Cannot find package '@any/thing'
          """)
  void an_error_at_startup_is_reported_with_its_source_line(String name, String line, String place)
      throws IOException {
    assertThat(outputOf(name, line)).contains(" exited with status 1 at 0 s", place);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          node.py | import socket; socket.create_connection(('127.0.0.1', 80)) | Simulated nodes have no sockets
          node.js | require('net').connect(80) | Simulated nodes have no sockets
          node.mjs | import './needs-net.cjs' | needs-net.cjs:1
          node.js | console.error(new Error('handled')); require('net').connect(80) | n0 logged Error: handled
          node.js | try { require('net').connect(80) } catch (e) { require('nothing') } | Cannot find module 'nothing'
          """)
  void a_node_that_dies_of_a_refused_call_gets_no_verdict(String name, String line, String output)
      throws IOException {
    assumeInterpreter(name);
    Files.writeString(folder.resolve("needs-net.cjs"), "require('net').connect(80)");
    assertThatThrownBy(() -> simulate(name, line))
        .isInstanceOf(Guest.Unsupported.class)
        .hasMessageContainingAll("needs sockets", output);
  }

  @Test
  void a_node_that_survives_an_uncaught_exception_still_receives_input() throws IOException {
    String node =
        """
        process.on('uncaughtException', () => {});
        require('readline').createInterface({ input: process.stdin }).on('line', line => {
          const { src, dest, body } = JSON.parse(line);
          const reply = { type: body.type + '_ok', in_reply_to: body.msg_id, echo: body.echo };
          console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
          throw new Error('after the reply');
        });
        """;
    simulate("node.js", node).assertValid();
  }

  private static final String HANDLES_REFUSAL =
      """
      import json, select, socket, sys, time, traceback
      try:
          socket.create_connection(("127.0.0.1", 80))
      except OSError:
          %s
      %s
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          pass              | raise KeyError()
          pass              | sys.exit(1)
          time.sleep(0.001) | raise KeyError()
          pass              | retry_silently(); raise KeyError()
          """)
  void a_node_that_fails_long_after_a_refused_call_gets_no_verdict(String beforeReply, String bug) {
    HostTools.assumeInstalled("python3");
    String rest =
        """
        def retry_silently():
            try:
                socket.create_connection(("127.0.0.1", 80))
            except OSError:
                print("still offline", file=sys.stderr, flush=True)
        init = json.loads(input())
        %s
        body = {"type": "init_ok", "in_reply_to": init["body"]["msg_id"]}
        print(json.dumps({"src": init["dest"], "dest": init["src"], "body": body}), flush=True)
        input()
        %s
        """
            .formatted(beforeReply, bug);
    assertThatThrownBy(() ->
            simulate(
                "node.py",
                String.format(Locale.ROOT, HANDLES_REFUSAL, "traceback.print_exc()", rest)))
        .isInstanceOf(Guest.Unsupported.class)
        .hasMessageContaining("needs sockets");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "raise RuntimeError('no database')",
        "traceback.print_exc(); select.select([sys.stdin], [], [], 0.01); raise",
        "traceback.print_exc(); raise AttributeError() from None",
        "raise OSError(str(sys.exc_info()[1]).lower()) from None"
      })
  void a_node_that_dies_of_the_consequences_of_a_refusal_gets_no_verdict(String handler) {
    HostTools.assumeInstalled("python3");
    assertThatThrownBy(
            () -> simulate("node.py", String.format(Locale.ROOT, HANDLES_REFUSAL, handler, "")))
        .isInstanceOf(Guest.Unsupported.class)
        .hasMessageContaining("needs sockets");
  }

  @ParameterizedTest
  @ValueSource(strings = {"disk.py", "disk.js"})
  void synced_data_survives_a_kill(String node) throws IOException {
    String options =
        "-w broadcast --node-count 1 --time-limit 8 --rate 20 --seed 1 --nemesis kill,disk --nemesis-interval 1";
    LockstepProgram program = start(TestPrograms.find(node), true);
    TestResult.ofSeeds(3, program, options).assertValid();
    assertThat(TestResult.ofSeeds(3, program, options, "forget").text()).contains("no node has it");
  }

  @Test
  void an_infinite_loop_is_reported_with_its_source_line() throws IOException {
    assertThat(
            outputOf(
                "node.js", "process.stdin.on('data', () => {\n  for (let i = 0; ; )\n    i++;\n})"))
        .containsPattern("n[01] hung in node.js:[34] and was stopped");
  }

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

  @ParameterizedTest
  @CsvSource({
    "leftovers.py, remove",
    "leftovers.py, rename",
    "leftovers.js, remove",
    "leftovers.js, rename"
  })
  void a_node_can_remove_existing_files_without_changing_the_host_file_system(
      String node, String way) throws IOException {
    Path data = Files.createDirectories(folder.toRealPath().resolve("data/old")).getParent();
    List<Path> files = List.of(data.resolve("log"), data.resolve("old/log"));
    for (Path file : files) {
      Files.writeString(file, "left");
    }
    FileTime written = Files.getLastModifiedTime(files.getFirst());

    assertThat(
            simulate(TestPrograms.find(node), "-w echo --node-count 1", data.toString(), way)
                .text())
        .contains("exited with status 0", "all is as on a machine");

    assertThat(files).allSatisfy(file -> assertThat(file).hasContent("left"));
    assertThat(data.toFile().list()).containsExactlyInAnyOrder("log", "old");
    assertThat(Files.getLastModifiedTime(files.getFirst())).isEqualTo(written);
  }

  /** Older releases of Node.js lack {@code mkstemp}, and create a folder instead. */
  @Test
  void a_temporary_file_is_created_in_the_nodes_own_folder() throws IOException {
    Path data = Files.createDirectory(folder.toRealPath().resolve("data"));
    String node =
        """
        const fs = require('fs');
        process.stdin.once('data', () => {
          (fs.mkstempSync ?? fs.mkdtempSync)('%1$s/state-');
          process.exit(40 + fs.readdirSync('%1$s').length);
        });
        """;

    assertThat(outputOf("node.js", node.formatted(data))).contains("exited with status 41");
    assertThat(data).isEmptyDirectory();
  }

  @Test
  void a_file_that_several_nodes_write_causes_a_warning() throws IOException {
    preludes = Files.createSymbolicLink(folder.resolve("link"), preludes); // as on macOS
    Path node =
        Files.writeString(
            folder.resolve("node.py"),
            """
            import sys, json
            for m in map(json.loads, sys.stdin):
                open(sys.argv[1].replace("NAME", m["dest"]), "a").close()
                body = dict(m["body"], type=m["body"]["type"] + "_ok", in_reply_to=m["body"]["msg_id"])
                print(json.dumps({"src": m["dest"], "dest": m["src"], "body": body}), flush=True)
            """);
    String options = "-w echo --node-count 2 --time-limit 1 --seed 1";
    assertThat(simulate(node, options, "state.json").text())
        .startsWith("VALID")
        .contains("n0 and n1 both wrote state.json.");
    assertThat(simulate(node, options, "NAME.json").text()).doesNotContain("both wrote");
  }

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

  private static final String REPLIES =
      """
      for request in map(json.loads, sys.stdin):
          body = request["body"]
          body.update(type=body["type"] + "_ok", in_reply_to=body["msg_id"])
          if body["type"] == "init_ok":
              del body["node_id"], body["node_ids"]
          else:
              %s
          print(json.dumps({"src": request["dest"], "dest": request["src"], "body": body}), flush=True)
      """;

  @Test
  void a_refused_call_that_a_node_handles_matters_only_if_the_run_fails() throws IOException {
    simulate(
            "node.py",
            String.format(
                Locale.ROOT, HANDLES_REFUSAL, "pass", String.format(Locale.ROOT, REPLIES, "pass")))
        .assertValid();
    String errors = String.format(Locale.ROOT, REPLIES, "body.update(type='error', code=13)");
    Path failing =
        Files.writeString(
            folder.resolve("other.py"),
            String.format(Locale.ROOT, HANDLES_REFUSAL, "pass", errors));
    var test = new RunSpec(TestOptions.defaults("echo", 1), start(failing, false), List.of());
    assertThatThrownBy(() -> TestResult.of(test)).isInstanceOf(Guest.Unsupported.class);
    assertThat(TestResult.of(RunSpec.of(test.toPlan(), test.program())).text())
        .as("a plan is replayed as it was recorded")
        .contains("INVALID");
  }

  @Test
  void nodes_start_in_different_microseconds_except_in_the_plans_of_earlier_releases()
      throws IOException {
    Path script =
        Files.writeString(
            folder.resolve("node.py"),
            "import json, random, sys, time\nrandom.seed(time.time_ns())\n"
                + String.format(Locale.ROOT, REPLIES, "body['id'] = str(random.getrandbits(128))"));
    var test =
        new RunSpec(
            Settings.parse(
                    "-w unique-ids --node-count 3 --time-limit 1 --rate 20 --clock-tick 1000")
                .toOptions(),
            start(script, false),
            List.of());
    Plan calm = test.toPlan().withDecisions(new TreeMap<>());
    Plan released = PlanFile.read(PlanFile.write(calm).replace("\"version\": 3", "\"version\": 2"));

    TestResult.of(test).assertValid();
    TestResult.of(RunSpec.of(calm, test.program())).assertValid();
    assertThat(TestResult.of(RunSpec.of(released, test.program())).text()).contains("duplicate-id");
    assertThat(PlanFile.read(PlanFile.write(released))).isEqualTo(released);
  }
}

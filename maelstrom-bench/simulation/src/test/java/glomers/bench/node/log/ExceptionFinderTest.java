package glomers.bench.node.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ExceptionFinderTest {

  private static Optional<String> find(String log) {
    ExceptionFinder finder = new ExceptionFinder();
    log.lines().forEach(finder::look);
    return finder.first();
  }

  @Test
  void a_python_traceback_has_the_innermost_frame_last() {
    assertThat(
            find(
                """
                starting
                Traceback (most recent call last):
                  File "/srv/app/node.py", line 30, in <module>
                    serve()
                  File "/srv/app/node.py", line 12, in serve
                    return table[key]
                           ~~~~~^^^^^
                  File "/usr/lib/python3.13/json/decoder.py", line 355, in decode
                    raise it
                KeyError: 'seven'

                During handling of the above exception, another exception occurred:
                """))
        .contains("KeyError: 'seven' at node.py:12");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "glomers.bench.engine.VirtualEventLoop.run(VirtualEventLoop.java:61)",
        "Counter.main(Counter.java:7)"
      })
  void the_code_that_runs_a_java_node_is_not_the_place_of_its_exception(String frame) {
    String log =
        """
        failed on the reply from lin-kv: java.lang.IllegalStateException: unreadable
            at glomers.core.node.KeyValueStore.fromJson(KeyValueStore.java:160)
            at glomers.core.runtime.NodeHost.completeCall(NodeHost.java:200)
            at glomers.core.runtime.NodeHost.receive(NodeHost.java:72)
            at %s
        """
            .formatted(frame);
    ExceptionFinder finder = new ExceptionFinder();

    log.repeat(2).lines().forEach(finder::look);

    assertThat(finder.first()).contains("java.lang.IllegalStateException: unreadable");
    assertThat(finder.firstFrame()).isEmpty();
    assertThat(finder.count()).isEqualTo(2);
  }

  private static final String LIBRARY = "/usr/lib/python3.11/asyncio/tasks.py";
  private static final String CHAINED =
      "\nThe above exception was the direct cause of the following exception:\n\n";

  private static String traceback(String file, int line, String exception) {
    return "Traceback (most recent call last):\n  File \"%s\", line %d, in run\n    pass\n%s\n"
        .formatted(file, line, exception);
  }

  @ParameterizedTest
  @CsvSource({
    LIBRARY + ", asyncio.exceptions.CancelledError, /srv/node.py, TimeoutError at node.py:8",
    LIBRARY + ", KeyError, /srv/node.py, TimeoutError at node.py:8",
    "/srv/node.py, asyncio.exceptions.CancelledError, /srv/node.py, TimeoutError at node.py:8",
    "/srv/node.py, KeyError, /srv/node.py, KeyError at node.py:4",
    LIBRARY + ", KeyError, " + LIBRARY + ", KeyError"
  })
  void a_chained_exception_replaces_only_one_that_is_internal_to_a_library(
      String causeFile, String cause, String file, String reported) {
    String log = traceback(causeFile, 4, cause) + CHAINED + traceback(file, 8, "TimeoutError");
    assertThat(find(log)).contains(reported);
    assertThat(find(log.replaceAll("(?m)^", "    | "))).as("in a group").contains(reported);
  }

  @Test
  void a_chain_of_a_later_exception_does_not_replace_the_first() {
    String later =
        traceback("/srv/node.py", 4, "OSError") + CHAINED + traceback("/srv/node.py", 8, "OSError");
    assertThat(find(traceback(LIBRARY, 1, "KeyError") + later)).contains("KeyError");
  }

  @Test
  void the_first_exception_of_an_exception_group_is_reported() {
    assertThat(
            find(
                """
                  + Exception Group Traceback (most recent call last):
                  |   File "/srv/app/node.py", line 30, in <module>
                  | ExceptionGroup: unhandled errors in a TaskGroup (1 sub-exception)
                  +-+---------------- 1 ----------------
                    | Traceback (most recent call last):
                    |   File "/srv/app/node.py", line 12, in serve
                    |     return table[key]
                    | KeyError: 'seven'
                    +------------------------------------
                """))
        .contains("KeyError: 'seven' at node.py:12");
  }

  @Test
  void java_and_javascript_stack_traces_have_the_innermost_frame_first() {
    assertThat(
            find(
                """
                Exception in thread "main" java.lang.IllegalStateException: no such key
                \tat java.base/java.util.Objects.requireNonNull(Objects.java:220)
                \tat com.example.Store.get(Store.java:41)
                \tat com.example.Main.main(Main.java:7)
                """))
        .contains("java.lang.IllegalStateException: no such key at Store.java:41");
    assertThat(
            find(
                """
                /srv/app/node.js:9
                    throw new TypeError("no number");
                    ^

                TypeError: no number
                    at Module.load (node:internal/modules/cjs/loader:1207:15)
                    at Object.add (/srv/app/node.js:9:11)
                    at node:internal/main/run_main_module:36:49
                """))
        .contains("TypeError: no number at node.js:9");
  }

  @Test
  void a_syntax_error_is_recognized_without_a_stack_trace() {
    assertThat(
            find(
                """
                  File "/srv/app/node.py", line 3
                    for line in sys.stdin
                                         ^
                SyntaxError: expected ':'
                """))
        .contains("SyntaxError: expected ':' at node.py:3");
    assertThat(
            find(
                """
                /srv/app/node.js:2
                const f( = 1
                      ^

                SyntaxError: Missing initializer in const declaration
                    at wrapSafe (node:internal/modules/cjs/loader:1464:18)
                """))
        .contains("SyntaxError: Missing initializer in const declaration at node.js:2");
  }

  @Test
  void go_rust_and_ruby_errors_are_recognized() {
    assertThat(
            find(
                """
                panic: assignment to entry in nil map

                goroutine 1 [running]:
                runtime.throw({0x1, 0x2})
                \t/usr/local/go/src/runtime/panic.go:1101 +0x48
                main.main()
                \t/srv/app/main.go:14 +0x1d
                """))
        .contains("panic: assignment to entry in nil map at main.go:14");
    assertThat(
            find(
                """
                thread 'main' panicked at src/main.rs:21:9:
                index out of bounds
                note: run with `RUST_BACKTRACE=1` to see more
                """))
        .contains("index out of bounds at main.rs:21");
    assertThat(find("/srv/app/node.rb:8:in 'Store#get': no such key (KeyError)"))
        .contains("no such key (KeyError) at node.rb:8");
  }

  @Test
  void a_log_line_that_mentions_an_error_is_not_an_exception() {
    assertThat(
            find(
                """
                Error: cannot reach n2, will try again
                retrying at once
                WARN 3 errors so far
                """))
        .isEmpty();
  }

  private static String firstIn(String log) {
    ExceptionFinder finder = new ExceptionFinder();
    log.lines().forEach(finder::look);
    return finder.first().orElseThrow();
  }

  @Test
  void a_go_panic_in_a_library_is_reported_at_the_calling_line_of_the_program() {
    assertThat(
            firstIn(
                """
                fatal error: sync: unlock of unlocked mutex

                goroutine 7 [running]:
                sync.fatal({0x4d1c2a?, 0x0?})
                \t/usr/local/go/src/runtime/panic.go:1007 +0x18
                sync.(*Mutex).unlockSlow(0xc000012345, 0xffffffff)
                \t/usr/local/go/src/sync/mutex.go:229 +0x35
                github.com/jepsen-io/maelstrom/demo/go.(*Node).Reply(...)
                \t/home/me/maelstrom/demo/go/node.go:180
                example.com/set.(*Set).Add(...)
                \texample.com/set@v1.0.0/set.go:12
                glomers/internal/store.Add(0x1)
                \t/home/me/src/glomers/internal/store/store.go:41 +0x2d
                """))
        .isEqualTo("fatal error: sync: unlock of unlocked mutex at store.go:41");
  }

  @ParameterizedTest
  @CsvSource({
    "/opt/go/libexec/src/maps/iter.go, /home/me/echo/main.go",
    "maps/iter.go, echo/main.go",
    "maps/iter.go, ./main.go"
  })
  void library_code_that_go_has_inlined_into_the_program_is_skipped(String inlined, String own) {
    assertThat(
            firstIn(
                "panic: nil map\n\ngoroutine 1 [running]:\nmain.remember.Insert[...].func1(...)\n\t"
                    + inlined
                    + ":52\nmain.remember()\n\t"
                    + own
                    + ":13 +0x2d\n"))
        .isEqualTo("panic: nil map at main.go:13");
  }

  @ParameterizedTest
  @ValueSource(strings = {"log/append.go", "src/log/append.go", "src/internal/log/append.go"})
  void a_go_package_may_have_the_name_of_a_standard_one(String path, @TempDir Path project)
      throws IOException {
    Path file = project.resolve(path);
    Files.createDirectories(file.getParent());
    Files.createFile(file);

    assertThat(firstIn("panic: full\n\ngoroutine 1 [running]:\nlog.Append()\n\t" + file + ":7\n"))
        .isEqualTo("panic: full at append.go:7");
  }

  @ParameterizedTest
  @CsvSource({
    "main.main.Generate.func2, /elsewhere/src/go/main.go",
    "main.main.Generate.func2, /elsewhere/src/unique/main.go",
    "main.main.(*Log).Append.func2, /elsewhere/src/log/main.go",
    "main.main.func1, /elsewhere/src/sync/main.go",
    "main.main.Generate.func2, database/main.go",
    "database/store.Put, database/store/main.go",
    "go.example.com/nodes/internal/store.Put, /elsewhere/src/internal/store/main.go"
  })
  void a_go_binary_from_elsewhere_may_have_a_folder_like_a_standard_one(
      String function, String file) {
    assertThat(
            firstIn(
                "panic: full\n\ngoroutine 1 [running]:\n" + function + "()\n\t" + file + ":7\n"))
        .isEqualTo("panic: full at main.go:7");
  }

  @Test
  void a_module_that_deno_has_downloaded_is_skipped() {
    assertThat(
            firstIn(
                """
                TypeError: bad key
                    at check (https://example.com/keys@v1.2.0/mod.ts:10:9)
                    at file:///app/node.ts:5:1
                """))
        .isEqualTo("TypeError: bad key at node.ts:5");
  }

  @Test
  void a_go_toolchain_is_recognized_in_any_folder(@TempDir Path toolchain) throws IOException {
    Files.createFile(Files.createDirectories(toolchain.resolve("src/runtime")).resolve("proc.go"));
    Path file = Files.createDirectories(toolchain.resolve("src/log")).resolve("log.go");
    Files.createFile(file);

    assertThat(firstIn("panic: full\n\ngoroutine 1 [running]:\nlog.Panic()\n\t" + file + ":7\n"))
        .isEqualTo("panic: full");
  }

  @Test
  void an_exception_whose_whole_stack_is_in_libraries_has_no_location() {
    assertThat(
            firstIn(
                """
                panic: duplicate message handler

                goroutine 1 [running]:
                github.com/jepsen-io/maelstrom/demo/go.(*Node).Handle(...)
                \t/home/me/go/pkg/mod/github.com/jepsen-io/maelstrom/demo/go@v0.0.0/node.go:77
                """))
        .isEqualTo("panic: duplicate message handler");
    assertThat(
            firstIn(
                "thread 'main' panicked at /rustc/1a2b/library/core/src/time.rs:9:5:\noverflow"))
        .isEqualTo("overflow");
    assertThat(
            firstIn(
                "thread 'main' panicked at /home/me/.cargo/registry/src/tokio-1/src/lib.rs:9:5:\nclosed"))
        .isEqualTo("closed");
  }

  @Test
  void a_javascript_exception_is_reported_at_a_line_outside_its_dependencies() {
    assertThat(
            firstIn(
                """
                TypeError: bad key
                    at check (/app/node_modules/keys/index.js:3:9)
                    at handle (/app/node.js:12:5)
                """))
        .isEqualTo("TypeError: bad key at node.js:12");
  }

  @Test
  void an_asynchronous_frame_of_the_javascript_runtime_is_skipped() {
    assertThat(
            firstIn(
                """
                Error: no such file
                    at async open (node:internal/fs/promises:639:25)
                    at async file:///app/node.mjs:12:5
                """))
        .isEqualTo("Error: no such file at node.mjs:12");
  }

  @Test
  void a_frozen_python_module_is_skipped() {
    assertThat(
            firstIn(
                """
                Traceback (most recent call last):
                  File "/app/node.py", line 3, in <module>
                  File "<frozen os>", line 714, in __getitem__
                KeyError: 'PEERS'
                """))
        .isEqualTo("KeyError: 'PEERS' at node.py:3");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Traceback (most recent call last):\n  File \"a.py\", line 1, in f\nKeyError: 1\n",
        "Traceback (most recent call last):\n  File \"a.py\", line 1, in f\nKeyError: 1\n\nDuring handling of the above exception, another exception occurred:\n\nTraceback (most recent call last):\n  File \"a.py\", line 2, in f\nTypeError: 2\n",
        "java.lang.IllegalStateException: a\n\tat A.f(A.java:1)\n\tat A.g(A.java:2)\nCaused by: java.io.IOException: b\n\tat A.h(A.java:3)\n",
        "java.lang.IllegalStateException: a\n\tat java.base/java.lang.Thread.run(Thread.java:1)\n",
        "TypeError: a\n    at f (/srv/a.js:1:2)\n    at g (/srv/a.js:3:4)\n",
        "panic: a\n\ngoroutine 1 [running]:\nmain.f()\n\t/srv/a.go:1 +0x1\n",
        "thread 'a' panicked at src/main.rs:1:2:\nno value\n"
      })
  void each_stack_trace_counts_once(String trace) {
    var finder = new ExceptionFinder();
    (trace + "handled 1\n").repeat(3).lines().forEach(finder::look);
    assertThat(finder.count()).isEqualTo(3);
    assertThat(finder.first()).isEqualTo(find(trace));
  }

  @Test
  void a_logged_error_before_a_blank_line_is_no_exception() {
    assertThat(find("Error: key not found\n\nretrying\n")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "Error: no peers yet\nhandled 1\n"})
  void an_exception_is_found_after_the_prefix_of_a_logger(String earlier) {
    assertThat(find(earlier + "handler failed: TypeError: a\n    at f (/srv/a.js:1:2)"))
        .contains("TypeError: a at a.js:1");
    assertThat(find(earlier + "12:00 WARN java.io.IOException: b\n\tat A.f(A.java:1)"))
        .contains("java.io.IOException: b at A.java:1");
  }

  @Test
  void a_logged_error_is_not_joined_to_an_unrelated_stack() {
    String error = "Error: no peers yet\n";
    String frame = "    at f (/srv/a.js:1:2)";
    assertThat(find(error + "Trace: checkpoint\n" + frame)).isEmpty();
    assertThat(find(error + "handled\n".repeat(100) + frame)).isEmpty();
    assertThat(find(error + "the rest of the message\n" + frame)).isPresent();
  }
}

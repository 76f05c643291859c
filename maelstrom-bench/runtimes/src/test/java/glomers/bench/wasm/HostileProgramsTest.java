package glomers.bench.wasm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.bench.options.TestOptions;
import glomers.bench.recording.RunRecord;
import glomers.bench.run.RunObserver;
import glomers.bench.run.RunSpec;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the bench survives misbehaving WebAssembly programs, and reports what they did. */
@Tag("integration")
final class HostileProgramsTest {

  private static final String WRITE =
      "(import \"wasi_snapshot_preview1\" \"fd_write\""
          + " (func $write (param i32 i32 i32 i32) (result i32)))";

  @TempDir Path folder;

  private void assertEnd(String module, String... sentences) {
    WasmProgram program = Assembled.text(folder, module);
    RunSpec test = new RunSpec(TestOptions.defaults("echo", 1), program, List.of());
    RunRecord result = test.run(RunObserver.NONE);
    assertThat(result.failure()).isPresent();
    assertThat(result.failure().get().sentence()).contains(sentences);
    assertThat(Thread.currentThread().isInterrupted()).isFalse();
  }

  @Test
  void a_trap_is_reported_with_the_function_name_and_the_preceding_stderr() {
    assertEnd(
        "(module "
            + WRITE
            + "(memory (export \"memory\") 1)"
            + "(data (i32.const 0) \"\\10\\00\\00\\00\\04\\00\\00\\00\")"
            + "(data (i32.const 16) \"why\\n\")"
            + "(func $stumble unreachable)"
            + "(func (export \"_start\")"
            + " (drop (call $write (i32.const 2) (i32.const 0) (i32.const 1) (i32.const 8)))"
            + " (call $stumble)))",
        "n0 trapped in function ",
        " at 0 s",
        "Its last lines on STDERR:\n    why",
        "of 64 MB of memory (--node-memory)");
  }

  @Test
  void infinite_recursion_is_reported_as_a_stack_overflow() {
    assertEnd(
        "(module (func $deeper (param i64) (result i64)"
            + " (i64.add (i64.const 1) (call $deeper (i64.add (local.get 0) (i64.const 1)))))"
            + "(func (export \"_start\") (drop (call $deeper (i64.const 0)))))",
        "n0 overflowed its stack");
  }

  @Test
  void an_infinite_loop_is_stopped() {
    assertEnd(
        "(module (func $turn (loop $again (br $again))) (func (export \"_start\") (call $turn)))",
        "n0 hung in function ",
        " and was stopped at 0 s");
  }

  @Test
  void exponential_recursion_is_stopped() {
    assertEnd(
        "(module (func $both (param i32) (if (local.get 0) (then"
            + " (call $both (i32.sub (local.get 0) (i32.const 1)))"
            + " (call $both (i32.sub (local.get 0) (i32.const 1))))))"
            + "(func (export \"_start\") (call $both (i32.const 60))))",
        "n0 hung in function ");
  }

  @Test
  void an_exit_is_reported_with_its_status() {
    assertEnd(
        "(module (import \"wasi_snapshot_preview1\" \"proc_exit\" (func $exit (param i32)))"
            + "(func (export \"_start\") (call $exit (i32.const 3))))",
        "n0 exited with status 3 at 0 s");
    assertEnd("(module (func (export \"_start\")))", "n0 exited with status 0");
  }

  @Test
  void a_function_that_is_too_long_for_the_jvm_is_interpreted() {
    assertEnd(
        "(module (func (export \"_start\") " + "(drop (i32.const 70000))".repeat(20_000) + "))",
        "n0 exited with status 0");
  }

  @Test
  void an_unsupported_wasi_call_is_reported_by_name() {
    assertEnd(
        "(module (import \"wasi_snapshot_preview1\" \"proc_raise\""
            + " (func $raise (param i32) (result i32)))"
            + "(func (export \"_start\") (drop (call $raise (i32.const 3)))))",
        "n0 trapped in function ",
        "proc_raise");
  }

  @Test
  void a_node_cannot_create_a_symbolic_link_out_of_its_folder() {
    assertEnd(
        "(module (import \"wasi_snapshot_preview1\" \"path_symlink\""
            + " (func $link (param i32 i32 i32 i32 i32) (result i32)))"
            + "(import \"wasi_snapshot_preview1\" \"proc_exit\" (func $exit (param i32)))"
            + "(memory (export \"memory\") 1) (data (i32.const 0) \"/etcout\")"
            + "(func (export \"_start\") (call $exit (call $link"
            + " (i32.const 0) (i32.const 4) (i32.const 3) (i32.const 4) (i32.const 3)))))",
        "n0 exited with status 58"); // not supported
  }

  @Test
  void an_endless_line_is_reported_as_too_long() {
    assertEnd(
        "(module "
            + WRITE
            + "(memory (export \"memory\") 17)"
            + "(data (i32.const 0) \"\\10\\00\\00\\00\\00\\00\\10\\00\")"
            + "(func (export \"_start\") (local $i i32) (loop $more"
            + " (drop (call $write (i32.const 1) (i32.const 0) (i32.const 1) (i32.const 8)))"
            + " (local.set $i (i32.add (local.get $i) (i32.const 1)))"
            + " (br_if $more (i32.lt_u (local.get $i) (i32.const 100))))"
            + "(unreachable)))",
        "n0 printed a line that the bench cannot read: it is longer than 16777216 bytes");
  }

  @Test
  void a_message_without_a_newline_is_diagnosed() {
    String message = "{\\22src\\22:\\22n0\\22,\\22dest\\22:\\22c0\\22,\\22body\\22:{}}";
    assertEnd(
        "(module "
            + WRITE
            + WRITE.replace("write", "read")
            + "(memory (export \"memory\") 1)"
            + "(data (i32.const 0) \"\\10\\00\\00\\00\\22\\00\\00\\00\")"
            + "(data (i32.const 16) \""
            + message
            + "\")"
            + "(func (export \"_start\")"
            + " (drop (call $write (i32.const 1) (i32.const 0) (i32.const 1) (i32.const 8)))"
            + " (drop (call $read (i32.const 0) (i32.const 0) (i32.const 1) (i32.const 8)))))",
        "n0 printed a message without a newline");
  }

  @Test
  void control_characters_are_shown_as_unicode_control_pictures() {
    assertEnd(
        "(module "
            + WRITE
            + "(memory (export \"memory\") 1)"
            + "(data (i32.const 0) \"\\10\\00\\00\\00\\06\\00\\00\\00\")"
            + "(data (i32.const 16) \"\\00\\1b[2J\\n\")"
            + "(func (export \"_start\")"
            + " (drop (call $write (i32.const 1) (i32.const 0) (i32.const 1) (i32.const 8)))))",
        "The line, at 0 s: \u2400\u241b[2J\n");
  }

  @Test
  void growing_the_memory_beyond_the_limit_fails() {
    assertEnd(
        "(module (memory 1) (func (export \"_start\")"
            + " (if (i32.eq (memory.grow (i32.const 1100)) (i32.const -1)) (then unreachable))))",
        "n0 trapped",
        "It used 0.1 of 64 MB");
  }

  @Test
  void an_out_of_bounds_memory_access_is_reported() {
    for (String address : List.of("-1", "655357", "655360")) {
      assertEnd(
          "(module (memory 9) (func (export \"_start\")"
              + " (drop (memory.grow (i32.const 1)))"
              + " (i32.store (i32.const 655356) (i32.const 1))"
              + " (i32.store (i32.const "
              + address
              + ") (i32.const 1))))",
          "n0 trapped in function ",
          "out of bounds memory access",
          "It used 0.6 of ");
    }
  }

  @Test
  void growing_the_memory_preserves_its_contents() {
    assertEnd(
        "(module (memory 1) (func (export \"_start\")"
            + " (i64.store (i32.const 65528) (i64.const 7))"
            + " (drop (memory.grow (i32.const 20)))"
            + " (if (i64.ne (i64.load (i32.const 65528)) (i64.const 7)) (then unreachable))"
            + " (if (i64.ne (i64.load (i32.const 65536)) (i64.const 0)) (then unreachable))))",
        "n0 exited with status 0");
  }

  @Test
  void a_busy_wait_on_the_clock_terminates() {
    assertEnd(
        "(module (import \"wasi_snapshot_preview1\" \"clock_time_get\""
            + " (func $time (param i32 i64 i32) (result i32)))"
            + "(memory (export \"memory\") 1)"
            + "(func $now (result i64)"
            + " (drop (call $time (i32.const 1) (i64.const 0) (i32.const 8)))"
            + " (i64.load (i32.const 8)))"
            + "(func (export \"_start\") (local $end i64)"
            + " (local.set $end (i64.add (call $now) (i64.const 2000000000)))"
            + " (loop $again (br_if $again (i64.lt_u (call $now) (local.get $end))))))",
        "n0 exited with status 0 at 2.0");
  }

  @Test
  void only_the_four_wasi_clock_ids_are_accepted() {
    assertEnd(
        "(module (import \"wasi_snapshot_preview1\" \"clock_time_get\""
            + " (func $ask (param i32 i64 i32) (result i32)))"
            + "(memory (export \"memory\") 1)"
            + "(func (export \"_start\")"
            + " (if (call $ask (i32.const 3) (i64.const 0) (i32.const 8)) (then unreachable))"
            + " (if (i32.ne (call $ask (i32.const 4) (i64.const 0) (i32.const 8))"
            + " (i32.const 28)) (then unreachable))))",
        "n0 exited with status 0");
  }

  private static void assertRefused(Supplier<WasmProgram> program, String... sentences) {
    assertThatThrownBy(program::get)
        .isInstanceOf(IllegalArgumentException.class)
        .message()
        .contains(sentences);
  }

  @Test
  void a_module_that_cannot_run_is_rejected_at_load_time() {
    assertRefused(
        () -> Assembled.text(folder, "(module (func (export \"main\")))"), "no function _start");
    assertRefused(
        () ->
            Assembled.text(
                folder, "(module (import \"env\" \"spawn\" (func)) (func (export \"_start\")))"),
        "env.spawn",
        "Compile it for WASI preview 1");
    assertRefused(
        () ->
            Assembled.text(
                folder,
                "(module (import \"wasi_snapshot_preview1\" \"fd_read\" (func (param i64)))"
                    + "(func (export \"_start\")))"),
        "wasi_snapshot_preview1.fd_read");
    assertRefused(
        () -> Assembled.text(folder, "(module (memory 65536) (func (export \"_start\")))"),
        "the module needs 4096 MB of memory, but --node-memory is 64");
    assertRefused(
        () -> Assembled.program(folder, "no module at all".getBytes(StandardCharsets.UTF_8)),
        "not a WebAssembly module");
  }
}

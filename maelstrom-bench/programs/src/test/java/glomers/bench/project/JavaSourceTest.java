package glomers.bench.project;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.bench.fixture.TestResult;
import glomers.bench.launch.LaunchException;
import glomers.bench.launch.NamedPrograms;
import glomers.bench.node.ProgramSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests nodes that consist of one Java source file, using the example from the README. */
@Tag("integration")
final class JavaSourceTest {

  private static final String OPTIONS = "-w unique-ids --node-count 3 --seed 1 ";

  @TempDir Path directory;

  private Path source;
  private String node;

  @BeforeEach
  void extract_the_node_from_the_readme() throws IOException {
    Matcher block =
        Pattern.compile("<!-- file: (\\w+\\.java) -->\n```java\n(.*?)```", Pattern.DOTALL)
            .matcher(Files.readString(Path.of("../../maelstrom-core/README.md")));
    assertThat(block.find()).isTrue();
    node = block.group(2);
    source = Files.writeString(directory.resolve(block.group(1)), node);
  }

  private static void assertRejected(ThrowingCallable launch, String... parts) {
    assertThatThrownBy(launch).isInstanceOf(LaunchException.class).hasMessageContainingAll(parts);
  }

  @Test
  void a_source_file_runs_as_processes() {
    NamedPrograms.runProcesses(source, OPTIONS + "--time-limit 3 --rate 100").assertValid();
  }

  @Test
  void an_executable_file_with_a_launcher_line_is_started_by_that_launcher() throws IOException {
    Path launcher =
        Files.writeString(
            directory.resolve("launcher"), "#!/bin/sh\necho launched \"${1##*/}\" >&2\nexit 5\n");
    assertThat(launcher.toFile().setExecutable(true)).isTrue();
    Files.writeString(source, "//" + launcher + " \"$0\" \"$@\"; exit $?\nimport not.There;\n");
    assertRejected(() -> NamedPrograms.processes(source), "does not compile", "run chmod +x");
    assertThat(source.toFile().setExecutable(true)).isTrue();
    assertThat(NamedPrograms.runProcesses(source, OPTIONS).log())
        .contains("launched Counting.java");
  }

  @Test
  void a_source_file_is_simulated_and_a_kill_resets_its_state() {
    String options = OPTIONS + "--time-limit 20 --rate 100 ";
    ProgramSource program = NamedPrograms.simulated(source);
    TestResult.of(program, options).assertValid();
    assertThat(TestResult.of(program, options + "--nemesis kill --nemesis-interval 3").text())
        .startsWith("INVALID")
        .contains("duplicate-id");
  }

  @Test
  void a_node_that_hangs_is_stopped_and_its_source_line_is_reported() throws IOException {
    String stubborn =
        "while (count == 2) { try { Thread.sleep(9); } catch (Throwable e) { count = 2; } }";
    for (String endless : List.of("while (count == 2) {}", stubborn)) {
      Files.writeString(source, node.replace("context.reply", endless + "\n      context.reply"));
      assertThat(TestResult.of(NamedPrograms.simulated(source), OPTIONS + "--time-limit 5").text())
          .containsPattern(
              "^ABORTED.*\n  - n\\d hung in Counting\\$1\\.onRequest"
                  + "\\(Counting\\.java:\\d+\\) and was stopped at \\d");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "System.exit(3);",
        "Runtime.getRuntime().exit(3);",
        "Runtime.getRuntime().halt(3);",
        "java.util.function.IntConsumer end = System::exit; end.accept(3);",
        "java.util.function.IntConsumer end = Runtime.getRuntime()::halt; end.accept(3);",
        "try { System.exit(3); } catch (Throwable e) { while (true) {} }"
      })
  void a_node_that_exits_aborts_the_run_but_not_the_bench(String end) throws IOException {
    Files.writeString(
        source, node.replace("context.reply", "if (count == 2) { " + end + " }\n context.reply"));
    assertThat(TestResult.of(NamedPrograms.simulated(source), OPTIONS + "--time-limit 5").text())
        .containsPattern("^ABORTED.*\n  - n\\d exited with status 3 at \\d");
  }

  @Test
  void a_main_method_that_exits_is_reported_with_its_status() throws IOException {
    Files.writeString(source, node.replace("  Nodes.run", "  System.exit(4);\n  Nodes.run"));
    assertRejected(() -> NamedPrograms.simulated(source), "its main exited with status 4.");
  }

  @Test
  void a_compile_error_is_reported_with_its_location() throws IOException {
    Files.writeString(source, Files.readString(source).replace("count++", "cuont++"));
    assertRejected(
        () -> NamedPrograms.processes(source), "does not compile", ".java:", "cuont", "^");
  }

  @Test
  void a_file_without_a_main_method_is_rejected() throws IOException {
    Files.writeString(source, "class Nothing {}");
    assertRejected(
        () -> NamedPrograms.simulated(source),
        "must contain exactly one class with a main method, but it has 0");
  }

  @Test
  void a_main_method_that_throws_is_rejected() throws IOException {
    Files.writeString(
        source,
        "import glomers.core.runtime.Nodes; void main(String[] options) { throw new IllegalStateException(\"no idea\"); }");
    assertThatThrownBy(() -> NamedPrograms.simulated(source))
        .hasMessageContainingAll("The main method of ", " failed: ", "no idea")
        .hasMessageNotContaining("Rebuild");
  }
}

package glomers.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests nodes that consist of one Java source file, using the example from the README. */
@Tag("thorough")
final class SourceProgramTest {

  private static final String OPTIONS =
      "test -w unique-ids --node-count 3 --no-store --seed 1 --bin ";

  @TempDir Path directory;

  private Path source;
  private String node;

  @BeforeEach
  void extract_the_node_from_the_readme() throws IOException {
    Matcher block =
        Pattern.compile("<!-- file: (\\w+\\.java) -->\n```java\n(.*?)```", Pattern.DOTALL)
            .matcher(Files.readString(Path.of("../../README.md")));
    assertThat(block.find()).isTrue();
    node = block.group(2);
    source = Files.writeString(directory.resolve(block.group(1)), node);
  }

  @Test
  void a_source_file_runs_as_processes() {
    BenchCli bench = BenchCli.runProcesses(OPTIONS + source + " --time-limit 3 --rate 100");
    assertThat(bench.status()).as(bench.toString()).isZero();
    assertThat(bench.out()).contains("\nVALID  unique-ids, 3 nodes");
  }

  @Test
  void an_executable_file_with_a_launcher_line_is_started_by_that_launcher() throws IOException {
    Path launcher = ShellNode.write(directory, ShellNode.ids("$dest-$count"));
    Files.writeString(source, "//" + launcher + " \"$0\" \"$@\"; exit $?\nimport not.There;\n");
    String command = OPTIONS + source + " --time-limit 1";
    assertThat(BenchCli.run(command).err()).contains("does not compile", "run chmod +x");
    assertThat(source.toFile().setExecutable(true)).isTrue();
    assertThat(BenchCli.runProcesses(command).out()).contains("\nVALID");
  }

  @Test
  void a_source_file_is_simulated_and_a_kill_resets_its_state() {
    String simulated = OPTIONS + source + " --time-limit 20 --rate 100 --simulate";
    assertThat(BenchCli.run(simulated).status()).isZero();
    BenchCli killed = BenchCli.run(simulated + " --nemesis kill --nemesis-interval 3");
    assertThat(killed.status()).as(killed.toString()).isEqualTo(1);
    assertThat(killed.out()).contains("duplicate-id");
  }

  @Test
  void a_node_that_hangs_is_stopped_and_its_source_line_is_reported() throws IOException {
    String stubborn =
        "while (count == 2) { try { Thread.sleep(9); } catch (Throwable e) { count = 2; } }";
    for (String endless : List.of("while (count == 2) {}", stubborn)) {
      Files.writeString(source, node.replace("context.reply", endless + "\n      context.reply"));
      BenchCli bench = BenchCli.run(OPTIONS + source + " --time-limit 5 --simulate --no-shrink");
      assertThat(bench.status()).isEqualTo(255);
      assertThat(bench.out())
          .containsPattern(
              "\nABORTED.*\n  - n\\d hung in Counting\\$1\\.onRequest"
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
    BenchCli bench = BenchCli.run(OPTIONS + source + " --time-limit 5 --simulate --no-shrink");
    assertThat(bench.status()).as(bench.toString()).isEqualTo(255);
    assertThat(bench.out()).containsPattern("\nABORTED.*\n  - n\\d exited with status 3 at \\d");
  }

  @Test
  void a_main_method_that_exits_is_reported_with_its_status() throws IOException {
    Files.writeString(source, node.replace("  Nodes.run", "  System.exit(4);\n  Nodes.run"));
    BenchCli bench = BenchCli.run(OPTIONS + source + " --simulate");
    assertThat(bench.status()).isEqualTo(254);
    assertThat(bench.err()).contains("its main exited with status 4.");
  }

  @Test
  void a_compile_error_is_reported_with_its_location() throws IOException {
    Files.writeString(source, Files.readString(source).replace("count++", "cuont++"));
    BenchCli bench = BenchCli.run(OPTIONS + source);
    assertThat(bench.status()).isEqualTo(254);
    assertThat(bench.err()).contains("does not compile", ".java:", "cuont", "^");
  }

  @Test
  void a_file_without_a_main_method_is_rejected() throws IOException {
    Files.writeString(source, "class Nothing {}");
    BenchCli bench = BenchCli.run(OPTIONS + source + " --simulate");
    assertThat(bench.status()).isEqualTo(254);
    assertThat(bench.err())
        .contains("must contain exactly one class with a main method, but it has 0");
  }

  @Test
  void a_main_method_that_starts_two_nodes_or_throws_is_rejected() throws IOException {
    String node = Files.readString(source);
    int run = node.indexOf("  Nodes.run");
    String call = node.substring(run, node.lastIndexOf('}'));
    Files.writeString(source, node.substring(0, run) + call + call + "}");
    BenchCli twice = BenchCli.run(OPTIONS + source + " --simulate");
    assertThat(twice.status()).isEqualTo(254);
    assertThat(twice.err()).contains("Counting.main starts a second node");

    Files.writeString(
        source,
        "import glomers.core.runtime.Nodes; void main(String[] options) { throw new IllegalStateException(\"no idea\"); }");
    BenchCli failed = BenchCli.run(OPTIONS + source + " --simulate");
    assertThat(failed.status()).isEqualTo(254);
    assertThat(failed.err())
        .contains("The main method of ", " failed: ", "no idea")
        .doesNotContain("Rebuild");
  }
}

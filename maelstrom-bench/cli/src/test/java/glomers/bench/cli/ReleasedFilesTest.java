package glomers.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.program.HostTools;
import glomers.bench.serve.StoreServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks backward compatibility with released versions: their documented programs, their command
 * lines, and the runs, plans and histories that they wrote. Add files to {@code released}, but
 * never edit one to fit a change.
 */
@Tag("integration")
@Order(2)
final class ReleasedFilesTest {

  private static final Path RELEASED = Path.of("src/test/resources/released");

  /** A copy of the files, because commands write their output next to their input. */
  @TempDir static Path copy;

  @BeforeAll
  static void copy_the_files() throws IOException {
    Folders.copy(RELEASED, copy);
    Path list = copy.resolve("list.txt");
    Files.writeString(list, inCopy(Files.readString(list)));
    assertThat(copy.resolve("programs/node.py").toFile().setExecutable(true)).isTrue();
  }

  private static String inCopy(String text) {
    return text.replace("released/", copy + "/");
  }

  static Stream<String[]> commands() throws IOException {
    return Files.readAllLines(RELEASED.resolve("commands.txt")).stream()
        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
        .map(line -> line.split(" \\| ?", 3));
  }

  @ParameterizedTest(name = "{1}")
  @MethodSource("commands")
  void a_released_command_line_keeps_its_exit_status_and_output(
      String status, String command, String words) throws IOException, InterruptedException {
    if (command.contains(".py")) {
      ReadmeTest.assumePythonWithMatch();
    }
    BenchCli bench = BenchCli.runProcesses(inCopy(command));
    assertThat(bench.status()).as(bench.toString()).isEqualTo(Integer.parseInt(status));
    assertThat(bench.out() + bench.err()).contains(words);
  }

  /** These sources have no command line: one is a JUnit test, and the other is not reproducible. */
  @Test
  void the_other_documented_sources_compile(@TempDir Path classes) {
    Stream<String> sources =
        Stream.of("project/Flood.java", "project/FloodTest.java", "RandomSuffix.java")
            .map(name -> copy.resolve("documented").resolve(name).toString());
    String[] arguments =
        Stream.concat(Stream.of("-proc:full", "-d", classes.toString()), sources)
            .toArray(String[]::new);
    var messages = new ByteArrayOutputStream();

    int status = ToolProvider.getSystemJavaCompiler().run(null, messages, messages, arguments);

    assertThat(status).as(messages.toString(StandardCharsets.UTF_8)).isZero();
  }

  @Test
  void a_custom_workload_compiles_and_finds_a_bug() throws Exception {
    assertThat(runWithLibraries("programs/WorkloadTests.java")).endsWith("[duplicate-id]\n");
  }

  @Test
  void tests_written_against_the_released_libraries_compile_and_pass() throws Exception {
    assertThat(runWithLibraries("programs/Tests.java"))
        .isEqualTo("n0 [7]\nn1 [7]\nn2 []\nnonlinearizable\n3 in order\n");
  }

  private static String runWithLibraries(String source) throws Exception {
    return run(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:TieredStopAtLevel=1",
        "--class-path",
        System.getProperty("java.class.path"),
        copy.resolve(source).toString());
  }

  @Test
  void the_store_index_lists_all_released_runs() throws IOException {
    try (StoreServer server =
            new StoreServer(
                copy.resolve("store"), "localhost", 0, Path::toString, Optional.empty());
        var page = URI.create(server.address()).toURL().openStream()) {
      assertThat(new String(page.readAllBytes()))
          .contains("broadcast/simulated", "broadcast/processes", "kafka/simulated");
    }
  }

  @Test
  void make_still_accepts_the_released_targets_and_variables() throws Exception {
    HostTools.assumeInstalled("make");
    List<String> words = Files.readAllLines(RELEASED.resolve("make.txt"));
    List<String> make = List.of("make", "--dry-run", "--directory=../..");
    assertThat(run(Stream.concat(make.stream(), words.stream()).toArray(String[]::new)))
        .doesNotContain("There is no target")
        .contains(
            words.stream()
                .filter(word -> word.contains("="))
                .map(word -> word.replaceFirst(".*=", ""))
                .toList());
  }

  /** Runs a command that must succeed, and returns its output. */
  private static String run(String... command) throws Exception {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes());
    assertThat(process.waitFor()).as(output).isZero();
    return output.replaceAll("(?m)^Picked up .*\n", ""); // the JVM reports JAVA_TOOL_OPTIONS
  }
}

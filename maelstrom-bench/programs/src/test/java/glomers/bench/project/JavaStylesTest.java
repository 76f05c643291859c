package glomers.bench.project;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.fixture.TestResult;
import glomers.bench.launch.NamedPrograms;
import glomers.bench.node.jvm.LoadedProgram;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests compatibility by behavior. The folder holds correct programs in varied styles, by workload.
 * Add programs to it, but never edit one to fit a change. Its subfolder {@code invalid} holds
 * programs that Maelstrom fails.
 */
@Tag("integration")
@Isolated("a cold JVM must reply within a client's timeout, while other tests run compilers")
final class JavaStylesTest {
  private static final Path FOLDER = Path.of("src/test/resources/released/styles");
  private static final Path INVALID = FOLDER.resolve("invalid");

  /** All programs, compiled together with the annotation processor. */
  @TempDir static Path classes;

  @TempDir Path directory;

  private static List<Path> sources() throws IOException {
    try (Stream<Path> files = Files.walk(FOLDER)) {
      return files.filter(JavaSource::isSource).sorted().toList();
    }
  }

  static List<Path> programs() throws IOException {
    Pattern main = Pattern.compile("void main\\(");
    return sources().stream()
        .filter(file -> !file.startsWith(INVALID) && SourceTree.hasCode(file, main))
        .toList();
  }

  @BeforeAll
  static void compile_with_generated_codecs() throws IOException {
    List<String> arguments = new ArrayList<>(List.of("-proc:full", "-d", classes.toString()));
    sources().forEach(file -> arguments.add(file.toString()));
    var messages = new ByteArrayOutputStream();

    int status =
        ToolProvider.getSystemJavaCompiler()
            .run(null, messages, messages, arguments.toArray(String[]::new));

    assertThat(status).as(messages.toString(StandardCharsets.UTF_8)).isZero();
    assertThat(classes.resolve("EqualLabels_Relay_Codec.class")).exists();
    assertThat(programs()).hasSizeGreaterThanOrEqualTo(25);
  }

  @ParameterizedTest
  @MethodSource("programs")
  void a_program_passes_as_a_source_file(Path program) {
    assertPasses(TestResult.of(NamedPrograms.simulated(program), options(program)));
  }

  @ParameterizedTest
  @MethodSource("programs")
  void a_program_passes_with_generated_codecs(Path program) throws Exception {
    var loaded = LoadedProgram.load(List.of(classes), mainClass(program), List.of(), () -> false);

    assertPasses(TestResult.of(loaded, options(program)));
  }

  @ParameterizedTest
  @MethodSource("programs")
  void a_program_passes_as_a_process(Path program) throws IOException {
    assertPasses(NamedPrograms.runProcesses(jarOf(program), options(program)));
  }

  @Test
  void a_program_that_needs_the_trailing_zero_of_a_decimal_fails_in_every_runtime()
      throws Exception {
    Path program = INVALID.resolve("echo/Prices.java");
    String untilItFails = options(program).replace("--time-limit 1 ", "--time-limit 120 ");

    assertThat(
            List.of(
                NamedPrograms.simulated(program),
                LoadedProgram.load(List.of(classes), mainClass(program), List.of(), () -> false),
                NamedPrograms.processes(jarOf(program))))
        .map(runtime -> TestResult.of(runtime, untilItFails).text())
        .allSatisfy(text -> assertThat(text).contains("1.50 arrived as 1.5"));
  }

  private Path jarOf(Path program) throws IOException {
    List<Path> classPath = new ArrayList<>(List.of(classes));
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
      classPath.add(Path.of(entry));
    }
    return Files.write(
        directory.resolve("node.jar"), Jars.referringTo(classPath, mainClass(program)));
  }

  private static void assertPasses(TestResult result) {
    result.assertValid();
    assertThat(result.log().toString()).doesNotContain("@rejected", "Exception");
  }

  private static String mainClass(Path program) {
    return program.getFileName().toString().replace(".java", "");
  }

  private static String options(Path program) {
    return "--node-count 2 --time-limit 1 --rate 20 --seed 1 --availability total -w "
        + program.getParent().getFileName();
  }
}

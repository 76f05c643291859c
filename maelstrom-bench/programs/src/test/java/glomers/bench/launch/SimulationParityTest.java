package glomers.bench.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.bench.fixture.TestResult;
import glomers.bench.node.Guest;
import glomers.bench.node.ProgramSource;
import glomers.bench.program.HostTools;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that small programs get the same verdict whether they run as processes or are simulated.
 * Each program is an executable in the folder {@code both}, whose header has some of these lines:
 *
 * <pre>
 * bench: -w echo --node-count 1   the options of the test, which passes by default
 * fails: duplicate-id             the test must fail with this finding
 * refused: sockets                passes as processes, but the simulator lacks this feature
 * </pre>
 *
 * The interpreters are looked up on the {@code PATH}.
 */
@Tag("integration")
@Order(1)
@Execution(ExecutionMode.CONCURRENT)
final class SimulationParityTest {

  private static final Path PROGRAMS = Path.of("src/test/resources/glomers/bench/launch/both");

  @BeforeAll
  static void sayVersions() throws IOException {
    for (String interpreter : List.of("python3", "node")) {
      Process process =
          new ProcessBuilder("sh", "-c", interpreter + " --version")
              .redirectErrorStream(true)
              .start();
      String version = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      System.out.println("Programs run both ways with " + interpreter + ": " + version.strip());
    }
  }

  static List<String> programs() throws IOException {
    try (Stream<Path> files = Files.walk(PROGRAMS)) {
      return files
          .filter(file -> Files.isRegularFile(file) && word(file, "bench").isPresent())
          .map(file -> PROGRAMS.relativize(file).toString())
          .sorted()
          .toList();
    }
  }

  /** Returns the value of a {@code word: value} header in the first lines of a file. */
  private static Optional<String> word(Path file, String word) {
    try (Stream<String> lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
      String start = " " + word + ": ";
      return lines
          .limit(6)
          .filter(line -> line.contains(start))
          .map(line -> line.substring(line.indexOf(start) + start.length()).strip())
          .findFirst();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @ParameterizedTest
  @MethodSource("programs")
  void processes_and_simulation_give_the_same_verdict(String name) {
    Path program = PROGRAMS.resolve(name);
    String options = word(program, "bench").orElseThrow();
    HostTools.assumeInstalled(name.startsWith("python") ? "python3" : "node");
    if (name.contains("/launcher")) {
      HostTools.assumeTracing(); // a prelude cannot control a child process
    }
    Optional<String> failure = word(program, "fails");
    Optional<String> refusal = word(program, "refused");
    ProgramSource simulated = NamedPrograms.simulated(program);
    if (refusal.isPresent()) {
      assertThatThrownBy(() -> TestResult.of(simulated, options + " --seed 1"))
          .isInstanceOf(Guest.Unsupported.class)
          .hasMessageContaining("n0 needs " + refusal.get());
    } else {
      check(TestResult.of(simulated, options + " --seed 1"), failure);
    }
    Predicate<TestResult> hasFailure =
        result -> failure.filter(output(result)::contains).isPresent();
    check(NamedPrograms.runProcesses(program, options + " --seed 1", hasFailure), failure);
  }

  private static String output(TestResult result) {
    return result.text() + "\n" + String.join("\n", result.log());
  }

  private static void check(TestResult result, Optional<String> failure) {
    String all = output(result);
    assertThat(result.isValid()).as(all).isEqualTo(failure.isEmpty());
    failure.ifPresent(finding -> assertThat(all).contains(finding));
  }
}

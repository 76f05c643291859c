package glomers.bench.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds and builds the nodes that tests run: the documented examples and this module's fixtures.
 */
public final class TestPrograms {

  /** This path is valid from each of the bench's modules. */
  private static final Path FIXTURES = Path.of("../runtimes/src/test/resources/glomers/bench");

  private TestPrograms() {}

  /** Returns the example or the fixture with this file name. */
  public static Path find(String name) {
    return Stream.concat(
            Stream.of("c", "go", "java", "javascript", "python", "rust")
                .map(Path.of("../examples")::resolve),
            Stream.of("linux", "lockstep", "wasm").map(FIXTURES::resolve))
        .map(folder -> folder.resolve(name).toAbsolutePath().normalize())
        .filter(Files::exists)
        .findFirst()
        .orElseThrow();
  }

  /**
   * Returns the place of the line in a fixture whose comment is the marker, as in {@code a.go:7}.
   */
  public static String lineWith(String marker, Path source) throws IOException {
    List<String> lines = Files.readAllLines(source);
    return source.getFileName()
        + ":"
        + IntStream.rangeClosed(1, lines.size())
            .filter(number -> lines.get(number - 1).matches(".*(//|#) " + marker))
            .findFirst()
            .orElseThrow();
  }

  /** Runs a command, and returns all of its output. */
  public static String output(ProcessBuilder command) throws IOException {
    Process process = command.redirectErrorStream(true).start();
    String output = process.inputReader().readAllAsString();
    process.onExit().join();
    return output;
  }

  /**
   * Compiles a program in C, C++ or Go, unless the folder already has it, and returns the
   * executable. The test is skipped if the compiler is missing.
   */
  public static synchronized Path build(String name, Path folder)
      throws IOException, InterruptedException {
    Path executable = folder.resolve(name.replace('.', '-'));
    if (Files.exists(executable)) {
      return executable;
    }
    String compiler =
        name.endsWith(".go") ? "go build" : name.endsWith(".c") ? "cc -g -pthread" : "c++";
    List<String> command = new ArrayList<>(List.of(compiler.split(" ")));
    HostTools.assumeInstalled(command.getFirst());
    command.addAll(List.of("-o", executable.toString(), name));
    Files.copy(find(name), folder.resolve(name));
    Process process =
        new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true).start();
    String output = process.inputReader().readAllAsString();
    assertThat(process.waitFor()).as(output).isZero();
    return executable;
  }

  /**
   * Returns the command that runs a class of the tests in a new JVM, in which some system calls
   * fail. This imitates another kernel or a container.
   *
   * @param calls the names of the calls, separated by commas
   * @param tools the folder in which to build the filter
   */
  public static ProcessBuilder denying(String calls, Path tools, Class<?> main, String arguments)
      throws IOException, InterruptedException {
    List<String> words = new ArrayList<>(List.of(build("deny.c", tools).toString(), calls));
    words.addAll(javaCommand(main, arguments));
    return new ProcessBuilder(words);
  }

  /**
   * Returns the command that runs a class of the tests in a new JVM. Spaces separate the arguments.
   */
  public static List<String> javaCommand(Class<?> main, String arguments) {
    List<String> words = new ArrayList<>();
    words.add(Path.of(System.getProperty("java.home"), "bin/java").toString());
    words.addAll(
        List.of(
            "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "--enable-native-access=ALL-UNNAMED"));
    words.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
    words.addAll(CommandLines.split(arguments));
    return words;
  }
}

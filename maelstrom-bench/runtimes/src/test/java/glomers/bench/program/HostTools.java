package glomers.bench.program;

import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import glomers.bench.linux.TracedProgram;
import glomers.bench.lockstep.GoOverlay;
import glomers.bench.lockstep.LockstepProgram;
import glomers.bench.lockstep.NeedsTracing;
import glomers.bench.node.Guest;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Skips an integration test, with the reason, if a tool is missing or unsupported. */
public final class HostTools {

  /** Tries a tool in an empty folder, and returns why tests cannot use it. */
  private interface Probe {
    Optional<String> findProblem(Path folder) throws IOException;
  }

  /** The result of each tool's probe, which runs only once. */
  private static final Map<String, Optional<String>> PROBLEMS = new ConcurrentHashMap<>();

  private HostTools() {}

  /** Returns a tool's path, or skips the test unless a supported version is on the PATH. */
  public static Path assumeInstalled(String tool) {
    Path path =
        Stream.of(System.getenv("PATH").split(File.pathSeparator))
            .map(folder -> Path.of(folder, tool).toAbsolutePath())
            .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
            .findFirst()
            .orElseGet(() -> abort("there is no " + tool));
    Probe probe =
        switch (tool) {
          case "python3" -> folder -> interpreterProblem(path, folder.resolve("empty.py"));
          case "node" -> folder -> interpreterProblem(path, folder.resolve("empty.js"));
          case "go" -> _ -> goProblem();
          case "cargo", "rustc", "cc", "c++" -> _ -> startProblem(path);
          default -> _ -> Optional.empty();
        };
    problemOf(tool, probe).ifPresent(problem -> abort(problem));
    if (tool.equals("cargo") || tool.equals("rustc")) {
      assumeInstalled("cc"); // Rust's linker
    }
    return path;
  }

  /** Returns the minor version of Go, or skips the test unless that Go can run in lockstep. */
  public static int assumeLockstepGo() throws IOException {
    assumeInstalled("go");
    int minor = goMinorVersion();
    assumeTrue(minor <= GoOverlay.NEWEST_MINOR, "Go 1." + minor + " is too new for lockstep");
    return minor;
  }

  /** Skips the test unless this machine lets the bench trace programs. */
  public static void assumeTracing() {
    tracingProblem().ifPresent(problem -> abort(problem));
  }

  static Optional<String> tracingProblem() {
    return problemOf(
        "ptrace",
        folder -> {
          try {
            TracedProgram.requireTracing(folder);
            return Optional.empty();
          } catch (Guest.Unsupported e) {
            return e.getMessage().lines().findFirst();
          }
        });
  }

  private static Optional<String> interpreterProblem(Path interpreter, Path script)
      throws IOException {
    Optional<String> problem = startProblem(interpreter);
    if (problem.isPresent()) {
      return problem;
    }
    try {
      Launch launch = Launch.of(Files.createFile(script), interpreter.toString());
      Path preludes = Files.createDirectory(script.resolveSibling("preludes"));
      LockstepProgram.start(launch, List.of(), preludes, false);
      return Optional.empty();
    } catch (NeedsTracing e) {
      return Optional.of("a script " + e.getMessage());
    }
  }

  private static Optional<String> goProblem() throws IOException {
    return goMinorVersion() >= GoOverlay.OLDEST_MINOR
        ? Optional.empty()
        : Optional.of("there is no Go 1." + GoOverlay.OLDEST_MINOR + " or later");
  }

  private static int goMinorVersion() throws IOException {
    String version = TestPrograms.output(new ProcessBuilder("go", "env", "GOVERSION"));
    return version.startsWith("go1.") ? Integer.parseInt(version.split("\\D+")[2]) : 0;
  }

  /** Detects the stubs that rustup, pyenv and macOS provide for tools that are not installed. */
  private static Optional<String> startProblem(Path tool) throws IOException {
    Process process =
        new ProcessBuilder(tool.toString(), "--version").redirectErrorStream(true).start();
    String output = process.inputReader().readAllAsString();
    return process.onExit().join().exitValue() == 0
        ? Optional.empty()
        : Optional.of(tool + " does not start: " + output.strip());
  }

  private static Optional<String> problemOf(String tool, Probe probe) {
    return PROBLEMS.computeIfAbsent(
        tool,
        _ -> {
          try {
            return inTemporaryFolder(probe);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }

  private static Optional<String> inTemporaryFolder(Probe probe) throws IOException {
    Path folder = Files.createTempDirectory("probe-");
    try {
      return probe.findProblem(folder);
    } finally {
      try (Stream<Path> files = Files.walk(folder)) {
        files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
      }
    }
  }
}

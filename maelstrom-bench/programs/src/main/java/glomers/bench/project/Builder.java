package glomers.bench.project;

import glomers.bench.launch.CacheFolder;
import glomers.bench.program.Launch;
import glomers.bench.text.PlainText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs build tools, and keeps their output outside the learner's repository.
 *
 * @param cache the directory for executables
 * @param progress receives a tool's progress lines about downloads and compilation
 */
public record Builder(Path cache, Consumer<String> progress) {

  private static final int POLL_MILLIS = 200;

  private static final String PROGRESS =
      "\\s*(Compiling|Download|Downloading|Blocking|go: downloading) .*";

  /** Returns a builder that keeps its output in the user's cache. */
  public static Builder inUserCache(Consumer<String> progress) {
    return new Builder(CacheFolder.path().resolve("programs"), progress);
  }

  /**
   * Returns the file for a program's executable. The path is the same in every build, so that the
   * printed commands that reproduce a failure keep working.
   */
  Path output(Path program) {
    Path directory = directoryFor(program);
    try {
      Files.createDirectories(directory);
    } catch (IOException e) {
      throw cannotWrite(directory, e);
    }
    return directory.resolve(SourceTree.stem(program));
  }

  /** Returns the directory in the cache that belongs to a path or a command. */
  Path directoryFor(Object key) {
    byte[] name = key.toString().getBytes(StandardCharsets.UTF_8);
    return cache.resolve(UUID.nameUUIDFromBytes(name).toString().substring(0, 8));
  }

  /** Writes a script that starts a program, and returns its path. */
  Path launcher(Path file, Launch launch) {
    return launcher(file, launch, new byte[0]);
  }

  /** Writes a script that is followed by a jar. Java reads a jar from its end. */
  Path launcher(Path file, Launch launch, byte[] jar) {
    var content = new ByteArrayOutputStream();
    content.writeBytes(launch.script().getBytes(StandardCharsets.UTF_8));
    content.writeBytes(jar);
    return writeExecutable(file, content.toByteArray());
  }

  /** Copies one of this package's resources into the cache, and returns the copy. */
  Path resource(String name) {
    try (InputStream in = Builder.class.getResourceAsStream(name)) {
      return write(cache.resolve(name), in.readAllBytes());
    } catch (IOException e) {
      throw cannotWrite(cache, e);
    }
  }

  Path write(Path file, byte[] content) {
    return write(file, content, false);
  }

  Path writeExecutable(Path file, byte[] content) {
    return write(file, content, true);
  }

  /** Replaces a file atomically, because another check may be using it. */
  private Path write(Path file, byte[] content, boolean isExecutable) {
    try {
      Path draft = Files.createTempFile(Files.createDirectories(file.getParent()), "draft", "");
      draft.toFile().setExecutable(isExecutable);
      return Files.move(Files.write(draft, content), file, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw cannotWrite(file, e);
    }
  }

  static ProjectException cannotWrite(Path path, IOException cause) {
    return new ProjectException(
        "Cannot create %s (%s). Set XDG_CACHE_HOME to a writable directory.", path, cause);
  }

  /** Runs a shell command that the user has recorded. */
  void runShell(Path directory, String command) {
    run(directory, command, List.of("/bin/sh", "-c", command), Map.of(), "your system's packages");
  }

  /**
   * Runs a tool, and returns its standard output.
   *
   * @param installation where to get the tool, if it is missing
   * @throws ProjectException with the tool's own messages, if it fails
   */
  String run(
      Path directory, List<String> command, Map<String, String> environment, String installation) {
    String name =
        Path.of(command.getFirst()).getFileName()
            + (command.get(1).startsWith("-") ? "" : " " + command.get(1));
    return run(directory, name, command, environment, installation);
  }

  private String run(
      Path directory,
      String name,
      List<String> command,
      Map<String, String> environment,
      String installation) {
    // Use files instead of pipes, which a build server that the tool leaves behind would keep open.
    Path output = temporaryFile();
    Path errors = temporaryFile();
    try {
      ProcessBuilder tool = new ProcessBuilder(command).directory(directory.toFile());
      tool.environment().putAll(environment);
      Process process = tool.redirectOutput(output.toFile()).redirectError(errors.toFile()).start();
      process.getOutputStream().close();
      reportProgress(process, errors);
      if (process.exitValue() != 0) {
        // Maven and Make report errors on standard output, where Cargo writes JSON.
        Stream<String> messages =
            Stream.concat(
                read(errors).lines().filter(line -> !line.matches(PROGRESS)),
                read(output).lines().filter(line -> !line.startsWith("{")));
        throw new ProjectException(
            "%s failed in %s:%s",
            name, directory, messages.map("\n"::concat).collect(Collectors.joining()));
      }
      return read(output).stripTrailing();
    } catch (IOException e) {
      throw new ProjectException(
          "Cannot run %s, which %s needs. Install it from %s, and put it on your PATH.",
          command.getFirst(), directory, installation);
    }
  }

  private static Path temporaryFile() {
    try {
      Path file = Files.createTempFile("maelstrom-bench-", ".log");
      file.toFile().deleteOnExit();
      return file;
    } catch (IOException e) {
      throw new ProjectException("Cannot create a temporary file: %s.", e);
    }
  }

  /** Forwards a tool's progress lines until it exits. */
  private void reportProgress(Process process, Path errors) throws IOException {
    int reported = 0;
    boolean hasExited;
    do {
      hasExited =
          process.onExit().completeOnTimeout(null, POLL_MILLIS, TimeUnit.MILLISECONDS).join()
              != null;
      String text = read(errors);
      int end = Math.max(reported, text.lastIndexOf('\n') + 1);
      text.substring(reported, end)
          .lines()
          .filter(line -> line.matches(PROGRESS))
          .forEach(line -> progress.accept(PlainText.line(line.strip())));
      reported = end;
    } while (!hasExited);
  }

  private static String read(Path file) throws IOException {
    return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
  }
}

package glomers.bench.project;

import glomers.bench.lockstep.LockstepProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Pattern;

/**
 * A program that needs no build tool: a script, a Java source file, a jar or an executable.
 *
 * @param interpreter the shell words that start the file; empty if the bench can start it directly
 */
record FileProgram(Path path, String kind, Optional<String> interpreter) implements Program {

  private static final Map<String, String> INTERPRETERS =
      Map.of(
          "py", "python3", "js", "node", "mjs", "node", "cjs", "node", "ts", "node", "mts", "node",
          "cts", "node", "rb", "ruby");

  private static final Pattern JAVA_MAIN = Pattern.compile("\\bvoid\\s+main\\s*\\(");

  /** Distinguishes a script that starts a node from a module that other scripts import. */
  private static final Pattern ENTRY_POINT =
      Pattern.compile(
          "(?m)__main__|^(for|while|main|await)\\b|^\\S.*\\.(run|main|main!|start)\\b|^\\S.*\\bstdin\\b");

  /** Distinguishes a node from a script that builds or tests it. */
  private static final Pattern RUNS_TESTS =
      Pattern.compile("(?m)^(?!\\s*(#|//)).*(--bin\\b|\\b(go|cargo) (build|install)\\b)");

  /** Returns the program in a file that the user named. */
  static FileProgram named(Path file) {
    String extension = SourceTree.extension(file);
    if (extension.equals("java")) {
      return new FileProgram(file, "Java", Optional.empty());
    }
    if (extension.equals("jar")) {
      boolean startsItself = Files.isExecutable(file) && usesCore(file);
      Path java = Path.of(System.getProperty("java.home"), "bin", "java");
      return new FileProgram(
          file,
          "jar, not rebuilt",
          startsItself ? Optional.empty() : Optional.of(quote(java) + " -jar"));
    }
    if (hasShebang(file)) {
      String line = SourceTree.text(file).lines().findFirst().orElseThrow().substring(2);
      return new FileProgram(
          file, "script", Optional.of(line).filter(_ -> !Files.isExecutable(file)));
    }
    return INTERPRETERS.containsKey(extension)
        ? new FileProgram(file, "script", Optional.of(INTERPRETERS.get(extension)))
        : new FileProgram(file, "not rebuilt", Optional.empty());
  }

  /** Finds the files that look like nodes. Executables are left out, because they may be stale. */
  static List<Program> findAll(List<Path> files) {
    return files.stream()
        .filter(file -> looksLikeNode(file) && (isJar(file) || speaksProtocol(file, files)))
        .<Program>map(FileProgram::named)
        .toList();
  }

  private static boolean isJar(Path file) {
    return SourceTree.extension(file).equals("jar");
  }

  /**
   * Returns whether a file, or a module that it imports from the same directory, uses Maelstrom's
   * protocol. A matching name is not enough to execute a file. For example, {@code clean-logs.sh}
   * is not a solution of the log challenge.
   */
  private static boolean speaksProtocol(Path file, List<Path> files) {
    String extension = SourceTree.extension(file);
    String text = SourceTree.text(file);
    return SourceTree.mentionsProtocol(file)
        || INTERPRETERS.containsKey(extension)
            && files.stream()
                .filter(other ->
                    other.getParent().equals(file.getParent())
                        && SourceTree.extension(other).equals(extension))
                .filter(other ->
                    text.contains(other.getFileName().toString().replace("." + extension, "")))
                .anyMatch(SourceTree::mentionsProtocol);
  }

  private static boolean looksLikeNode(Path file) {
    String extension = SourceTree.extension(file);
    if (extension.equals("jar")) {
      return !file.getFileName().toString().matches("original-.*|maelstrom(-bench)?\\.jar")
          && hasMainClass(file);
    }
    if (extension.equals("java")) {
      // Skip files in Maven and Gradle projects, which cannot run without the project's class path.
      return !file.toString().contains("/src/main/")
          && JAVA_MAIN.matcher(SourceTree.text(file)).find();
    }
    boolean isScript =
        hasShebang(file)
            || INTERPRETERS.containsKey(extension)
                && ENTRY_POINT.matcher(SourceTree.text(file)).find();
    return isScript && !RUNS_TESTS.matcher(SourceTree.text(file)).find();
  }

  private static boolean hasShebang(Path file) {
    try (var in = Files.newInputStream(file)) {
      return in.read() == '#'
          && in.read() == '!'
          && in.read() != '['
          && !SourceTree.text(file).isEmpty();
    } catch (IOException e) {
      return false;
    }
  }

  private static boolean hasMainClass(Path jar) {
    try (JarFile archive = new JarFile(jar.toFile())) {
      Manifest manifest = archive.getManifest();
      return manifest != null && manifest.getMainAttributes().getValue("Main-Class") != null;
    } catch (IOException e) {
      return false;
    }
  }

  @Override
  public List<Path> sources() {
    return isJar(path) ? List.of() : List.of(path);
  }

  /** Returns whether a jar or a Java source file is built on {@code maelstrom-core}. */
  private static boolean usesCore(Path file) {
    if (SourceTree.extension(file).equals("java")) {
      return SourceTree.text(file).contains("glomers.");
    }
    try (JarFile archive = new JarFile(file.toFile())) {
      return archive.getEntry("glomers/core/runtime/Nodes.class") != null;
    } catch (IOException e) {
      return false;
    }
  }

  @Override
  public Optional<String> simulationObstacle() {
    return SourceTree.extension(path).equals("java") && !usesCore(path)
        ? Optional.of("A Java source file can be simulated only if it uses maelstrom-core")
        : Optional.empty();
  }

  @Override
  public Optional<Path> simulatedDirectly() {
    return Optional.of(path).filter(it -> !isJar(it) && LockstepProgram.namesKnownInterpreter(it));
  }

  /**
   * Writes a launcher script if the file is not directly executable. The file's own permissions are
   * never changed.
   */
  @Override
  public Path build(Builder builder) {
    if (interpreter.isEmpty()) {
      return path;
    }
    // The simulator loads the classes of a jar built on maelstrom-core directly, so append the jar
    // to its launcher.
    boolean appendsJar = usesCore(path);
    Path launcher = Path.of(builder.output(path) + (appendsJar ? ".jar" : ""));
    try {
      Files.writeString(
          launcher, "#!/bin/sh\nexec %s %s \"$@\"\n".formatted(interpreter.get(), quote(path)));
      if (appendsJar) {
        Files.write(launcher, Files.readAllBytes(path), StandardOpenOption.APPEND);
      }
    } catch (IOException e) {
      throw new ProjectException("Cannot write %s: %s.", launcher, e);
    }
    launcher.toFile().setExecutable(true);
    return launcher;
  }

  private static String quote(Path file) {
    return "'" + file.toString().replace("'", "'\\''") + "'";
  }
}

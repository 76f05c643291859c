package glomers.bench.launch;

import static glomers.bench.terminal.UsageException.require;
import static javax.tools.StandardLocation.CLASS_OUTPUT;

import glomers.bench.node.LoadedProgram;
import glomers.bench.terminal.CommandText;
import glomers.bench.terminal.UsageException;
import glomers.core.node.NodeProgram;
import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject.Kind;
import javax.tools.ToolProvider;

/**
 * A node that is one Java source file, built on {@code maelstrom-core}. It is compiled against the
 * bench's own class path, so it needs no build file.
 *
 * @param classes the folder with its compiled classes
 * @param className the class with its {@code main}
 */
record SourceProgram(Path classes, String className) {

  /** Returns whether the path names a Java source file. */
  static boolean isSource(Path bin) {
    return bin.toString().endsWith(".java") && !Files.isDirectory(bin);
  }

  /**
   * Compiles the file into a temporary folder that is deleted on exit.
   *
   * @throws UsageException if the file does not compile, or does not have exactly one {@code main}
   */
  static SourceProgram compile(Path source) {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    require(compiler != null, "Run the bench on a JDK to compile " + source + ".");
    Path classes = TemporaryFolder.create();

    List<String> options = List.of("--class-path", classPath(classes), "-proc:none", "-g");
    var messages = new StringWriter();
    try (var files = compiler.getStandardFileManager(null, null, null)) {
      files.setLocationFromPaths(CLASS_OUTPUT, List.of(classes));
      var sources = files.getJavaFileObjects(source);
      boolean isCompiled = compiler.getTask(messages, files, null, options, null, sources).call();
      require(
          isCompiled,
          "%s does not compile%s:\n%s",
          source,
          LauncherLine.whyUnused(source),
          messages);

      URL[] urls = {classes.toUri().toURL()};
      List<String> mains = new ArrayList<>();
      try (var loader = new URLClassLoader(urls, NodeProgram.class.getClassLoader())) {
        for (var file : files.list(CLASS_OUTPUT, "", Set.of(Kind.CLASS), true)) {
          String name = files.inferBinaryName(CLASS_OUTPUT, file);
          if (LoadedProgram.hasMain(Class.forName(name, false, loader))) {
            mains.add(name);
          }
        }
      }
      require(
          mains.size() == 1,
          "%s must contain exactly one class with a main method, but it has %d.",
          source,
          mains.size());
      return new SourceProgram(classes, mains.getFirst());
    } catch (IOException e) {
      throw new UsageException("Cannot compile " + source + ": " + e);
    } catch (ClassNotFoundException | LinkageError e) {
      throw new UsageException("Cannot load the classes of " + source + ": " + e);
    }
  }

  /** Returns the command that runs the program as a process on the bench's JDK. */
  List<String> command() {
    return List.of(
        CommandText.JAVA,
        "-Xmx256m",
        "-XX:+UseSerialGC",
        "-XX:TieredStopAtLevel=1",
        "-XX:-UsePerfData",
        "-XX:+DisplayVMOutputToStderr",
        "--class-path",
        classPath(classes),
        className);
  }

  /** Returns the class path with absolute paths, because nodes run in a different directory. */
  private static String classPath(Path classes) {
    return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
        .map(entry -> Path.of(entry).toAbsolutePath().toString())
        .collect(Collectors.joining(File.pathSeparator, classes + File.pathSeparator, ""));
  }
}

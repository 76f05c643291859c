package glomers.bench.project;

import static glomers.bench.project.ProjectException.require;

import glomers.bench.launch.BuiltProgram;
import glomers.bench.launch.BuiltProgram.InProcess;
import glomers.bench.launch.TemporaryFolder;
import glomers.bench.node.LoadedProgram;
import glomers.bench.program.Launch;
import glomers.core.node.NodeProgram;
import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.io.Writer;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;

/**
 * A node that is a Java source file. It is compiled against the bench's own class path, so it needs
 * no build file.
 *
 * @param classes the folder with its compiled classes
 * @param className the class with its {@code main}
 * @param usesNeighbors whether other source files were compiled with it
 */
record JavaSource(Path classes, String className, boolean usesNeighbors) {

  private static final Pattern OWN_PACKAGE = Pattern.compile("(?<![\\w.])glomers\\.\\w");

  /** The compiled files that use {@code maelstrom-core}, and depend on no other file. */
  private static final Map<SourceFile, JavaSource> COMPILED = new ConcurrentHashMap<>();

  private record SourceFile(Path name, ByteBuffer content) {}

  /** Returns whether the path names a Java source file. */
  static boolean isSource(Path bin) {
    return bin.toString().endsWith(".java") && !Files.isDirectory(bin);
  }

  /** Returns whether a source file is built on {@code maelstrom-core}. */
  static boolean usesCore(Path source) {
    return SourceTree.hasCode(source, OWN_PACKAGE);
  }

  /** Describes a source file, and compiles it unless its launcher line starts it. */
  static BuiltProgram describe(Path source, Builder builder, Target target) throws IOException {
    if (target.isOrdinaryProcess() || !usesCore(source)) {
      return BuiltProgram.traced(source, launch(source.toRealPath(), builder), false);
    }
    var key = new SourceFile(source.getFileName(), ByteBuffer.wrap(Files.readAllBytes(source)));
    JavaSource compiled =
        COMPILED.containsKey(key) ? COMPILED.get(key) : compile(source, TemporaryFolder.create());
    if (!compiled.usesNeighbors) {
      COMPILED.put(key, compiled);
    }
    return BuiltProgram.simulatedOnly(source, new InProcess(compiled.classes, compiled.className));
  }

  /** Describes how to start a source file: by its launcher line, or else on the bench's Java. */
  private static Launch launch(Path source, Builder builder) throws IOException {
    Optional<List<String>> launcher = LauncherLine.command(source);
    if (launcher.isPresent()) {
      return new Launch(source, launcher.get(), Optional.empty(), Map.of());
    }
    Path scratch = TemporaryFolder.create();
    String main = compile(source, scratch).className;
    Path classes = copyToCache(scratch, source, builder);
    return Jars.launch(
        source, Jars.OWN_JAVA_HOME, List.of("-Xmx256m", "--class-path", classPath(classes), main));
  }

  /**
   * Gives the classes the same path in every command, because a traced run depends on that path. No
   * class is deleted there, because another command may be running them.
   */
  private static Path copyToCache(Path classes, Path source, Builder builder) throws IOException {
    Path copy = builder.directoryFor(source).resolve("classes");
    try (Stream<Path> files = Files.walk(classes)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        builder.write(copy.resolve(classes.relativize(file)), Files.readAllBytes(file));
      }
    }
    return copy;
  }

  /**
   * Compiles the file into a folder, together with the source files around it that it refers to.
   *
   * @throws ProjectException if the file does not compile, or does not have exactly one {@code
   *     main}
   */
  private static JavaSource compile(Path source, Path classes) {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    require(compiler != null, "Run the bench on a JDK to compile %s.", source);

    List<String> options = List.of("--class-path", classPath(classes), "-proc:none", "-g");
    try (var files =
        new JavaFiles(compiler.getStandardFileManager(null, null, null), source, classes)) {
      // A neighbor such as Node.java hides the class of that name in core. Therefore, a file that
      // compiles by itself is not shown its neighbors.
      boolean isCompiled =
          usesCore(source)
              && compiler
                  .getTask(Writer.nullWriter(), files, null, options, null, files.mainFile())
                  .call();
      boolean usesNeighbors = !isCompiled;
      var messages = new StringWriter();
      if (usesNeighbors) {
        files.addNeighbors(sourceRoot(source));
        isCompiled =
            compiler.getTask(messages, files, null, options, null, files.mainFile()).call();
      }
      require(
          isCompiled,
          "%s does not compile%s:\n%s",
          source,
          LauncherLine.whyUnused(source),
          messages);

      URL[] urls = {classes.toUri().toURL()};
      List<String> mains = new ArrayList<>();
      try (var loader = new URLClassLoader(urls, NodeProgram.class.getClassLoader())) {
        for (String name : files.classesOfMainFile()) {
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
      return new JavaSource(classes, mains.getFirst(), usesNeighbors);
    } catch (IOException e) {
      throw new ProjectException("Cannot compile %s: %s", source, e);
    } catch (ClassNotFoundException | LinkageError e) {
      throw new ProjectException("Cannot load the classes of %s: %s", source, e);
    }
  }

  /** Returns the directory that corresponds to the unnamed package. */
  private static Path sourceRoot(Path source) {
    Path directory = source.toAbsolutePath().getParent();
    Path packagePath = Path.of(JvmProgram.packagePath(source));
    return directory.endsWith(packagePath)
        ? SourceTree.ancestors(directory).skip(packagePath.getNameCount()).findFirst().orElseThrow()
        : directory;
  }

  /** Returns the class path with absolute paths, because nodes run in a different directory. */
  private static String classPath(Path classes) {
    return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
        .map(entry -> Path.of(entry).toAbsolutePath().toString())
        .collect(Collectors.joining(File.pathSeparator, classes + File.pathSeparator, ""));
  }
}

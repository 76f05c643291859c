package glomers.bench.project;

import static glomers.bench.project.ProjectException.require;

import glomers.bench.flag.ShellWords;
import glomers.bench.launch.BuiltProgram;
import glomers.bench.launch.BuiltProgram.InProcess;
import glomers.bench.launch.TemporaryFolder;
import glomers.bench.node.jvm.LoadedProgram;
import glomers.bench.program.Launch;
import glomers.core.node.NodeProgram;
import java.io.File;
import java.io.IOException;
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
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.ToolProvider;

/**
 * A node that is a Java source file. It is compiled against the bench's own class path, so it needs
 * no build file. It may also use the libraries that Maven has copied for a POM in its folder.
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

  /** Returns whether a path is a source file that uses core, and that no launcher line starts. */
  static boolean isCompiledWithCore(Path path) {
    return isSource(path) && usesCore(path) && LauncherLine.command(path).isEmpty();
  }

  /** Describes a source file, and compiles it unless its launcher line starts it. */
  static BuiltProgram describe(Path source, Builder builder, Target target) throws IOException {
    if (target.isOrdinaryProcess() || !usesCore(source)) {
      return BuiltProgram.traced(source, launch(source.toRealPath(), builder), false);
    }
    var key = new SourceFile(source.getFileName(), ByteBuffer.wrap(Files.readAllBytes(source)));
    JavaSource compiled =
        COMPILED.containsKey(key) ? COMPILED.get(key) : compile(source, TemporaryFolder.create());
    if (!compiled.usesNeighbors && libraries(source).isEmpty()) {
      COMPILED.put(key, compiled);
    }
    return BuiltProgram.simulatedOnly(
        source, new InProcess(withLibraries(compiled.classes, source), compiled.className));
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
        source,
        Jdks.OWN_HOME,
        List.of("-Xmx256m", "--class-path", classPath(classes, source), main));
  }

  /** Compiles a source file into a folder that is deleted on exit. */
  static JvmCommand command(Path source) {
    JavaSource compiled = compile(source, TemporaryFolder.create());
    return new JvmCommand(
        Jdks.OWN_HOME, List.of(), classPathEntries(compiled.classes, source), compiled.className);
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

    List<String> options = List.of("--class-path", classPath(classes, source), "-proc:none", "-g");
    try (var files =
        new JavaFiles(compiler.getStandardFileManager(null, null, null), source, classes)) {
      // A neighbor such as Node.java hides the class of that name in core. Therefore, a file that
      // compiles by itself is not shown its neighbors.
      boolean usesNeighbors = !usesCore(source) || !errorsOf(compiler, files, options).isEmpty();
      if (usesNeighbors) {
        compileWithNeighbors(source, compiler, files, options);
      }
      List<URL> urls = new ArrayList<>();
      for (Path entry : withLibraries(classes, source)) {
        urls.add(entry.toUri().toURL());
      }
      List<String> mains = new ArrayList<>();
      try (var loader =
          new URLClassLoader(urls.toArray(URL[]::new), NodeProgram.class.getClassLoader())) {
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

  private static void compileWithNeighbors(
      Path source, JavaCompiler compiler, JavaFiles files, List<String> options)
      throws IOException {
    files.addNeighbors(sourceRoot(source));
    var errors = errorsOf(compiler, files, options);
    while (!errors.isEmpty()) {
      Optional<Path> neighbor = JavaNeighbors.declaringUnresolved(errors, compiler, files);
      require(
          neighbor.isPresent(),
          "%s does not compile%s:\n%s%s",
          source,
          LauncherLine.whyUnused(source),
          errors.stream().map(error -> error + "\n").collect(Collectors.joining()),
          libraryAdvice(source, errors));
      files.add(neighbor.get());
      errors = errorsOf(compiler, files, options);
    }
  }

  private static List<Diagnostic<? extends JavaFileObject>> errorsOf(
      JavaCompiler compiler, JavaFiles files, List<String> options) {
    var diagnostics = new DiagnosticCollector<JavaFileObject>();
    compiler.getTask(Writer.nullWriter(), files, diagnostics, options, null, files.inputs()).call();
    return diagnostics.getDiagnostics().stream()
        .filter(diagnostic -> diagnostic.getKind() == Diagnostic.Kind.ERROR)
        .toList();
  }

  private static String libraryAdvice(
      Path source, List<Diagnostic<? extends JavaFileObject>> errors) {
    Path pom = sourceRoot(source).resolve("pom.xml");
    boolean lacksPackage =
        errors.stream().anyMatch(error -> error.getCode().equals("compiler.err.doesnt.exist"));
    return lacksPackage && Files.exists(pom)
        ? "If the package belongs to a dependency in pom.xml, run this command and check again:\n  "
            + ShellWords.printable(
                List.of("mvn", "-f", pom.toString(), "clean", "dependency:copy-dependencies"))
        : "";
  }

  /** Returns the jars that the command of {@link #libraryAdvice} has copied. */
  private static List<Path> libraries(Path source) {
    try (Stream<Path> files = Files.list(sourceRoot(source).resolve("target/dependency"))) {
      return files.filter(file -> file.toString().endsWith(".jar")).sorted().toList();
    } catch (IOException e) {
      return List.of();
    }
  }

  private static List<Path> withLibraries(Path classes, Path source) {
    return Stream.concat(Stream.of(classes), libraries(source).stream()).toList();
  }

  /** Returns the directory that corresponds to the unnamed package. */
  private static Path sourceRoot(Path source) {
    Path directory = source.toAbsolutePath().getParent();
    Path packagePath = Path.of(JvmProgram.packagePath(source));
    return directory.endsWith(packagePath)
        ? SourceTree.ancestors(directory).skip(packagePath.getNameCount()).findFirst().orElseThrow()
        : directory;
  }

  private static String classPath(Path classes, Path source) {
    return classPathEntries(classes, source).stream()
        .map(Path::toString)
        .collect(Collectors.joining(File.pathSeparator));
  }

  /** Returns absolute paths, because nodes run in a different directory. */
  private static List<Path> classPathEntries(Path classes, Path source) {
    Stream<Path> bench =
        Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
            .map(Path::of);
    return Stream.of(Stream.of(classes), bench, libraries(source).stream())
        .flatMap(entries -> entries.map(Path::toAbsolutePath))
        .toList();
  }
}

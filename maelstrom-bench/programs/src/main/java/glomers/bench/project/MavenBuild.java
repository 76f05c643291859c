package glomers.bench.project;

import glomers.bench.file.FileTree;
import glomers.bench.project.IncrementalBuild.OwnPackage;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Compiles a Maven module, and the modules that it depends on.
 *
 * @param root the directory of the outermost POM that includes the module
 * @param maven the command that starts Maven
 */
record MavenBuild(Path module, Path root, String maven, Path javaHome, Builder builder)
    implements IncrementalBuild.Tool {

  /** The goal {@code build-classpath} cannot select every scope except {@code test}. */
  private static final String LIST_GOAL =
      "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:list";

  private static final String LIST_FILE = "target/maelstrom-bench.dependencies";
  private static final String COMPILED_SOURCES =
      "target/maven-status/maven-compiler-plugin/compile/default-compile/inputFiles.lst";
  private static final String CLASSES = "target/classes";

  /** These markers would keep Maven from unpacking a dependency into the classes again. */
  private static final String UNPACK_MARKERS = "target/dependency-maven-plugin-markers";

  @Override
  public void run() {
    // Tests are neither compiled nor run. Maven needs the phase to resolve other modules' test
    // jars.
    List<String> command =
        new ArrayList<>(
            List.of(maven, "--batch-mode", "--quiet", "-Dmaven.test.skip=true", "test-compile"));
    command.addAll(
        List.of(
            LIST_GOAL,
            "-DoutputAbsoluteArtifactFilename",
            "-DoutputEncoding=UTF-8",
            "-DoutputFile=" + LIST_FILE));
    if (!root.equals(module)) {
      command.addAll(List.of("--also-make", "--projects", root.relativize(module).toString()));
    }
    builder.run(
        root, command, Map.of("JAVA_HOME", javaHome.toString()), "https://maven.apache.org");
  }

  /** Returns the class path that the last build has listed for a module. */
  static String classPathOf(Path module) {
    String dependencies = JvmBuildTool.classPathOf(SourceTree.text(module.resolve(LIST_FILE)));
    return module.resolve(CLASSES) + File.pathSeparator + dependencies;
  }

  @Override
  public List<OwnPackage> packages() {
    return modulesUsedBy(module).map(this::describe).toList();
  }

  /** Returns the modules whose output is on a module's class path, including that module. */
  private Stream<Path> modulesUsedBy(Path user) {
    return Stream.of(classPathOf(user).split(File.pathSeparator))
        .map(Path::of)
        .filter(entry -> entry.getNameCount() > 2 && entry.getParent().endsWith("target"))
        .map(entry -> entry.getParent().getParent())
        .filter(directory -> Files.exists(directory.resolve("pom.xml")))
        // A POM may refer to the jar of another project, which this command does not build.
        .filter(directory -> JvmBuildTool.mavenRoot(directory).equals(root))
        .distinct();
  }

  /** Includes the sources outside {@code src/main} that the last compilation has listed. */
  private static List<Path> sourcesOf(Path module) {
    Stream<Path> compiled =
        SourceTree.text(module.resolve(COMPILED_SOURCES))
            .lines()
            .map(line -> Path.of(line).normalize())
            .filter(file -> file.isAbsolute() && !file.startsWith(module.resolve("target")));
    return Stream.concat(SourceTree.allFiles(module.resolve("src/main")).stream(), compiled)
        .toList();
  }

  /** Maven may not recompile a module whose dependency was compiled by an earlier command. */
  private OwnPackage describe(Path module) {
    return new OwnPackage(
        "Maven " + module,
        modulesUsedBy(module).flatMap(used -> sourcesOf(used).stream()).toList(),
        Set.copyOf(sourcesOf(module))::contains,
        SourceTree.allFiles(module.resolve(CLASSES)).stream()
            .filter(file -> SourceTree.extension(file).equals("class"))
            .toList(),
        () -> Stream.of(CLASSES, UNPACK_MARKERS).map(module::resolve).forEach(MavenBuild::delete));
  }

  private static void delete(Path folder) {
    try {
      FileTree.delete(folder);
    } catch (IOException e) {
      throw new ProjectException("Cannot delete %s: %s. Run mvn clean.", folder, e);
    }
  }
}

package glomers.bench.project;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/**
 * Compiles a module with Maven or Gradle, and asks that tool for the module's class path.
 *
 * <p>The tool runs on the JDK that {@link Jdks#toBuild} chooses. Gradle's {@code
 * applicationDefaultJvmArgs} are passed on.
 */
enum JvmBuildTool {
  MAVEN("Maven") {
    @Override
    Result compile(Path module, Builder builder) {
      List<Path> poms = pomsUpToRoot(module);
      Path root = poms.getLast().getParent();
      String configuration = SourceTree.text(poms);
      Path javaHome = Jdks.toBuild(root, configuration);
      String maven = wrapper(root, "mvnw", ".mvn/wrapper/maven-wrapper.properties").orElse("mvn");
      var build = new MavenBuild(module, root, maven, javaHome, builder);
      IncrementalBuild.run(root, build, builder);
      return Result.of(javaHome, MavenBuild.classPathOf(module), List.of(), root, configuration);
    }
  },

  GRADLE("Gradle") {
    @Override
    Result compile(Path module, Builder builder) {
      Path root =
          SourceTree.nearestFile(module, GRADLE_SETTINGS).map(Path::getParent).orElse(module);
      String configuration =
          Stream.of(module, root)
              .flatMap(directory -> GRADLE_BUILDS.stream().map(directory::resolve))
              .map(SourceTree::code)
              .collect(Collectors.joining("\n"));
      Path report = Path.of(builder.output(module) + ".classpath");
      String toolchains = toolchainVariables(root);
      List<String> command =
          List.of(
              wrapper(root, "gradlew", "gradle/wrapper/gradle-wrapper.jar").orElse("gradle"),
              "--quiet",
              "--init-script",
              builder.resource("class-path.gradle").toString(),
              "-Dorg.gradle.configuration-cache=false",
              "-P" + toolchains, // Gradle 8 reads this form, and Gradle 9 asks for the next
              "-D" + toolchains,
              "-PmaelstromBenchModule=" + module,
              "-PmaelstromBenchReport=" + report,
              "maelstromBenchClassPath");
      Map<String, String> environment =
          Map.of(
              "JAVA_HOME",
              Jdks.toBuild(root, configuration).toString(),
              "BENCH_JDK",
              Jdks.OWN_HOME.toString());
      builder.run(root, command, environment, "https://gradle.org/install");
      List<String> lines = SourceTree.text(report).lines().toList();
      return Result.of(
          Path.of(lines.getFirst()),
          joined(List.of(lines.get(1)), List.of(lines.get(2).split(File.pathSeparator))),
          lines.subList(3, lines.size()),
          root,
          configuration);
    }
  };

  private static final Pattern LISTED_DEPENDENCY =
      Pattern.compile(
          "(?m)^ +(?<coordinates>\\S+?):(?<file>/.*?)( \\(optional\\))?(\\e.*| -- module .*)?$");

  private static final String TOOLCHAIN_VARIABLES = "org.gradle.java.installations.fromEnv";

  private static final String ENABLE_PREVIEW = "--enable-preview";

  private static final List<String> GRADLE_BUILDS = List.of("build.gradle", "build.gradle.kts");
  private static final List<String> GRADLE_SETTINGS =
      List.of("settings.gradle", "settings.gradle.kts");

  final String title;

  /** What a JVM needs to run a compiled module. */
  record Result(Path javaHome, List<Path> classPath, List<String> jvmOptions) {

    private static Result of(
        Path javaHome, String classPath, List<String> options, Path root, String configuration) {
      List<Path> entries = Stream.of(classPath.split(File.pathSeparator)).map(Path::of).toList();
      List<String> jvmOptions = new ArrayList<>(options);
      // Only javac marks its classes, so Kotlin, Scala and libraries depend on the build file.
      if (configuration.contains(ENABLE_PREVIEW)
          || entries.stream()
              .filter(it -> it.startsWith(root))
              .anyMatch(Jars::usesPreviewFeatures)) {
        jvmOptions.add(ENABLE_PREVIEW);
      }
      return new Result(javaHome, entries, jvmOptions);
    }
  }

  JvmBuildTool(String title) {
    this.title = title;
  }

  /**
   * Compiles a module and the modules that it depends on.
   *
   * @throws ProjectException with the tool's messages, if the build fails
   */
  abstract Result compile(Path module, Builder builder);

  /** Returns the tool that builds a directory. A Gradle module needs no build file of its own. */
  static Optional<JvmBuildTool> of(Path module) {
    if (Files.exists(module.resolve("pom.xml"))) {
      return Optional.of(MAVEN);
    }
    boolean isGradle =
        GRADLE_BUILDS.stream().map(module::resolve).anyMatch(Files::exists)
            || SourceTree.nearestFile(module, GRADLE_SETTINGS).isPresent();
    return Optional.of(GRADLE).filter(_ -> isGradle && !module.endsWith("buildSrc"));
  }

  /** Returns the class path for Maven's list of dependencies. A POM may hide their scopes. */
  static String classPathOf(String list) {
    List<String> runtime = new ArrayList<>();
    List<String> compileOnly = new ArrayList<>();
    for (MatchResult dependency : LISTED_DEPENDENCY.matcher(list).results().toList()) {
      String coordinates = dependency.group("coordinates");
      if (coordinates.endsWith(":provided") || coordinates.endsWith(":system")) {
        compileOnly.add(dependency.group("file"));
      } else if (!coordinates.endsWith(":test")) {
        runtime.add(dependency.group("file"));
      }
    }
    return joined(runtime, compileOnly);
  }

  /**
   * Appends the compile-only dependencies, because nothing else supplies them to a node. A logging
   * backend is left out, because its mere presence can make the node log to STDOUT.
   */
  private static String joined(List<String> runtime, List<String> compileOnly) {
    return Stream.concat(
            runtime.stream(), compileOnly.stream().filter(file -> !isLoggingBackend(file)))
        .collect(Collectors.joining(File.pathSeparator));
  }

  private static boolean isLoggingBackend(String file) {
    try (var jar = new ZipFile(file)) {
      return jar.getEntry("META-INF/services/org.slf4j.spi.SLF4JServiceProvider") != null
          || jar.getEntry("org/slf4j/impl/StaticLoggerBinder.class") != null
          || jar.getEntry("META-INF/services/org.apache.logging.log4j.spi.Provider") != null;
    } catch (IOException _) {
      return false; // a directory of classes
    }
  }

  /** Returns the directory of the outermost POM that includes a module. */
  static Path mavenRoot(Path module) {
    return pomsUpToRoot(module).getLast().getParent();
  }

  /** Returns a module's POM, followed by the POMs that list it as a module, directly or not. */
  private static List<Path> pomsUpToRoot(Path module) {
    List<Path> poms = new ArrayList<>(List.of(module.resolve("pom.xml")));
    for (Path directory : SourceTree.ancestors(module).skip(1).toList()) {
      String name = Pattern.quote(directory.relativize(poms.getLast().getParent()).toString());
      Pattern entry = Pattern.compile("<module>\\s*(\\./)?" + name + "(/|/pom\\.xml)?\\s*<");
      if (entry.matcher(SourceTree.text(directory.resolve("pom.xml"))).find()) {
        poms.add(directory.resolve("pom.xml"));
      }
    }
    return poms;
  }

  /** Returns Gradle's list of variables that name a JDK, with the bench's JDK after the user's. */
  private static String toolchainVariables(Path root) {
    String home =
        System.getenv()
            .getOrDefault("GRADLE_USER_HOME", System.getProperty("user.home") + "/.gradle");
    return Stream.of(root, Path.of(home))
        .map(directory -> properties(directory.resolve("gradle.properties")))
        .flatMap(properties -> Stream.ofNullable(properties.getProperty(TOOLCHAIN_VARIABLES)))
        .map(list -> list.strip() + ",")
        .collect(Collectors.joining("", TOOLCHAIN_VARIABLES + "=", "BENCH_JDK"));
  }

  private static Properties properties(Path file) {
    var properties = new Properties();
    try (InputStream in = Files.newInputStream(file)) {
      properties.load(in);
    } catch (IOException | IllegalArgumentException _) {
      // The file is optional, and Gradle itself reports one that is malformed.
    }
    return properties;
  }

  /** Returns the project's wrapper, which pins the tool's version, if the wrapper is complete. */
  private static Optional<String> wrapper(Path root, String script, String neededFile) {
    return Optional.of(root.resolve(script))
        .filter(file -> Files.isExecutable(file) && Files.exists(root.resolve(neededFile)))
        .map(Path::toString);
  }
}

package glomers.bench.project;

import java.io.BufferedReader;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Chooses between the user's JDK and the one that runs the bench. */
final class Jdks {

  /** The home directory of the Java that runs the bench. */
  static final Path OWN_HOME = Path.of(System.getProperty("java.home"));

  static final int OWN_VERSION = Runtime.version().feature();

  private static final Pattern REQUIRED_JAVA =
      Pattern.compile(
          "(?:(?:release|source|target|java\\.version)>|JavaVersion\\.VERSION_)(\\d\\d)\\b");

  private static final Pattern GRADLE_TOOLCHAIN =
      Pattern.compile("JavaLanguageVersion|jvmToolchain");

  private static final Pattern INSTALLED_JAVA = Pattern.compile("JAVA_VERSION=\"(\\d+)");

  /** The commands that print {@link #HOME_SETTING}. The second one helps if the first is a JRE. */
  private static final List<List<String>> HOME_QUERIES =
      List.of(
          List.of("java", "-XshowSettings:properties", "-version"),
          List.of("javac", "-J-XshowSettings:properties", "-version"));

  private static final Pattern HOME_SETTING = Pattern.compile("(?m)^ +java\\.home = (.+)$");

  /** The position of a class file's major version (JVMS 4.1). */
  static final int MAJOR_VERSION_OFFSET = 6;

  private Jdks() {}

  /** Returns the version of Java for which a class was compiled, or 0 if its file is truncated. */
  static int requiredBy(byte[] classFile) {
    return classFile.length < MAJOR_VERSION_OFFSET + Short.BYTES
        ? 0
        : ByteBuffer.wrap(classFile).getShort(MAJOR_VERSION_OFFSET)
            - ClassFile.latestMajorVersion()
            + OWN_VERSION;
  }

  /**
   * Returns the user's default JDK, unless the build tool itself requires a newer one. The bench's
   * own JDK is only the second choice, because older plugins and versions of Gradle fail on it.
   */
  static Path toBuild(Path project, String configuration) {
    // Gradle compiles with a project's toolchain, whichever JDK it runs on.
    boolean hasToolchain = GRADLE_TOOLCHAIN.matcher(configuration).find();
    int required = Math.max(1, hasToolchain ? 0 : highest(REQUIRED_JAVA, configuration));
    return ofUser(project).findFirst().filter(home -> version(home) >= required).orElse(OWN_HOME);
  }

  /**
   * Returns the preferred JDK, unless a program needs a newer one than both it and the bench's.
   *
   * @param required the version of Java for which the program was compiled
   * @throws ProjectException if the user has no such JDK
   */
  static Path toRun(Path program, int required, Path preferred) {
    return Stream.concat(Stream.of(preferred), ofUser(Path.of(".")))
        .filter(home -> required <= OWN_VERSION || version(home) >= required)
        .findFirst()
        .orElseThrow(() ->
            new ProjectException(
                "%1$s was compiled for Java %2$d, but the bench runs on Java %3$d and found no JDK %2$d. Set JAVA_HOME to JDK %2$d or later, or compile the program for Java %3$d.",
                program, required, OWN_VERSION));
  }

  /**
   * Returns the JDK in {@code JAVA_HOME}, followed by the one on the {@code PATH}.
   *
   * @param directory the working directory, by which a version manager chooses the JDK
   */
  private static Stream<Path> ofUser(Path directory) {
    return Stream.concat(
        Stream.ofNullable(System.getenv("JAVA_HOME")).filter(home -> !home.isBlank()).map(Path::of),
        HOME_QUERIES.stream().flatMap(query -> askForHome(query, directory).stream()));
  }

  /**
   * Asks a tool on the {@code PATH} for its JDK, and returns nothing if it belongs to a JRE. Links
   * would not lead there, because macOS, asdf, mise and jenv put stubs on the {@code PATH}.
   */
  private static Optional<Path> askForHome(List<String> query, Path directory) {
    try {
      Process tool =
          new ProcessBuilder(query).directory(directory.toFile()).redirectErrorStream(true).start();
      tool.getOutputStream().close();
      try (BufferedReader settings = tool.inputReader()) {
        return HOME_SETTING
            .matcher(settings.readAllAsString())
            .results()
            .map(setting -> Path.of(setting.group(1)))
            .map(home -> home.endsWith("jre") ? home.getParent() : home) // as in JDK 8
            .filter(home -> Files.exists(home.resolve("bin/javac")))
            .findFirst();
      }
    } catch (IOException _) {
      return Optional.empty(); // the tool is not installed
    }
  }

  private static int version(Path home) {
    return highest(INSTALLED_JAVA, SourceTree.text(home.resolve("release")));
  }

  private static int highest(Pattern version, String text) {
    return version
        .matcher(text)
        .results()
        .mapToInt(it -> Integer.parseInt(it.group(1)))
        .max()
        .orElse(0);
  }
}

package glomers.bench.project;

import static glomers.bench.flag.ShellWords.quote;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import glomers.bench.text.PlainText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Packages a reader's broadcast node as the build packages our solutions: as a jar that begins with
 * core's launcher, and has an ahead-of-time cache beside it. Without the cache and the warm-up, 25
 * cold JVMs miss the course's latency limits by seconds.
 *
 * <p>Core's {@code StandIn} replaces the reader's node in both the training and the warm-up, so
 * neither can change that node's fields or files.
 */
final class WarmJar {

  // These names refer to the program's version of core, which need not be the bench's.
  private static final String STAND_IN = "glomers.core.runtime.startup.StandIn";
  private static final String STAND_IN_SCRIPT = "glomers/core/runtime/startup/stand-in.jsonl";
  private static final String STAND_IN_OPTION = "-Dglomers.standIn=true";

  private WarmJar() {}

  /**
   * Returns whether a program's version of core has the stand-in, and the program needs no JVM
   * options that could conflict with the launcher's.
   */
  static boolean suits(JvmCommand program) {
    return program.options().stream().allMatch("--enable-preview"::equals)
        && program.classPath().stream().anyMatch(entry -> Jars.contains(entry, STAND_IN_SCRIPT));
  }

  /** Writes the executable jar, and trains its cache. */
  static void write(Path file, JvmCommand program, Builder builder) {
    Path cache = Path.of(file.toString().replaceFirst("\\.jar$", "") + ".aot"); // as in launch.sh
    try {
      // If the training failed, JDK 25 would run the old classes in an earlier cache.
      Files.deleteIfExists(cache);
      List<Path> jars = asJars(program.classPath(), file, builder);
      var content = new ByteArrayOutputStream();
      content.writeBytes(launcher(program, jars).getBytes(UTF_8));
      content.writeBytes(Jars.referringTo(jars, program.mainClass()));
      builder.writeExecutable(file, content.toByteArray());
      train(file, builder);
    } catch (IOException e) {
      throw Builder.cannotWrite(file, e);
    }
    if (Files.notExists(cache)) {
      builder.progress().accept(describeMissingCache(file));
    }
  }

  /** Names the user's JVM options, because several of them prevent a cache without an error. */
  private static String describeMissingCache(Path file) {
    String options = System.getenv().getOrDefault("GLOMERS_JVM_OPTIONS", "").strip();
    return PlainText.format(
        "The nodes will start slowly, because no ahead-of-time cache was created%s. See %s.training.log.",
        options.isEmpty() ? "" : " with GLOMERS_JVM_OPTIONS=" + quote(options), file);
  }

  private static String launcher(JvmCommand program, List<Path> jars) throws IOException {
    List<String> options = new ArrayList<>(program.options());
    options.add(STAND_IN_OPTION);
    options.add(resource("launcher/jvm-options").strip());
    List<Path> folders = foldersWithResources(program.classPath());
    return String.join(
        "\n",
        resource("launcher/find-jdk.sh"),
        "JAVA_HOME=" + quote(program.javaHome().toString()),
        "jvm_options=" + quote(String.join(" ", options)),
        // The JVM does not cache the classes of jars that a manifest names by their URIs.
        "glomers_libraries=" + appended(jars),
        // A program may open its resources as files. Training would reject the folders.
        "[ -n \"$GLOMERS_TRAIN\" ] || glomers_libraries=$glomers_libraries" + appended(folders),
        "main_class=" + quote(program.mainClass()),
        "[ -z \"$GLOMERS_TRAIN\" ] || main_class=" + STAND_IN,
        resource("launcher/launch.sh"));
  }

  private static List<Path> foldersWithResources(List<Path> classPath) throws IOException {
    List<Path> folders = new ArrayList<>();
    for (Path folder : classPath.stream().filter(Files::isDirectory).toList()) {
      try (Stream<Path> files = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
        if (files.anyMatch(file -> Files.isRegularFile(file) && !isClass(file.toString()))) {
          folders.add(folder);
        }
      }
    }
    return folders;
  }

  private static boolean isClass(String name) {
    return name.endsWith(".class");
  }

  /** Returns a shell word that extends a class path by the given entries. */
  private static String appended(List<Path> entries) {
    return quote(entries.stream().map(entry -> ":" + entry).collect(joining()));
  }

  /**
   * Packs the classes of each folder into a jar, because the JVM makes no cache otherwise. The
   * other files stay in their folder, unless a library's resource of the same name would then hide
   * them.
   */
  private static List<Path> asJars(List<Path> classPath, Path file, Builder builder)
      throws IOException {
    List<Path> libraries = classPath.stream().filter(Files::isRegularFile).toList();
    Predicate<String> isPacked =
        name -> isClass(name) || libraries.stream().anyMatch(jar -> Jars.contains(jar, name));
    List<Path> jars = new ArrayList<>();
    for (Path entry : classPath) {
      Path jar = Path.of(file + ".classes", jars.size() + ".jar");
      jars.add(Files.isDirectory(entry) ? builder.write(jar, Jars.pack(entry, isPacked)) : entry);
    }
    return jars;
  }

  private static void train(Path file, Builder builder) throws IOException {
    Path script =
        builder.write(
            builder.cache().resolve("stand-in.jsonl"),
            resource("/" + STAND_IN_SCRIPT).getBytes(UTF_8));
    List<String> command =
        List.of(
            "sh",
            builder.resource("launcher/train.sh").toString(),
            file.toString(),
            script.toString());
    builder.run(file.getParent(), command, Map.of(), "your system's packages");
  }

  private static String resource(String name) throws IOException {
    try (InputStream in = WarmJar.class.getResourceAsStream(name)) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }
}

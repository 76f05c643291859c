package glomers.bench.project;

import glomers.bench.launch.BuiltProgram;
import glomers.bench.launch.BuiltProgram.InProcess;
import glomers.bench.launch.NodeLauncher;
import glomers.bench.node.origin.SourceFiles;
import glomers.bench.program.Launch;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.ProviderNotFoundException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Inspects, writes and starts jars. */
final class Jars {

  /** These options suit one of many small processes, and keep the JVM's messages off STDOUT. */
  private static final List<String> JVM_OPTIONS =
      List.of(
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-XX:-UsePerfData",
          "-XX:+DisplayVMOutputToStderr");

  private static final Pattern COLLECTOR =
      Pattern.compile("-XX:\\+Use(Serial|Parallel|G1|Z|Shenandoah|Epsilon)GC");

  private static final String CORE = "glomers/core/";

  private Jars() {}

  /**
   * Returns whether a file opens as a jar. An executable jar begins as a script does, but so do the
   * ZIP archives of other languages, such as an escript or a Python zipapp.
   */
  static boolean isJar(Path file) {
    try (var jar = new JarFile(file.toFile())) {
      return Script.shebang(file).isEmpty()
          || jar.stream()
              .map(JarEntry::getName)
              .anyMatch(name -> name.equals(JarFile.MANIFEST_NAME) || name.endsWith(".class"));
    } catch (IOException e) {
      return false;
    }
  }

  /** Returns the main class that the manifest of a jar or of a class folder names. */
  static Optional<String> mainClass(Path program) {
    try {
      return Optional.ofNullable(manifest(program))
          .map(manifest -> manifest.getMainAttributes().getValue(Attributes.Name.MAIN_CLASS));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static Manifest manifest(Path program) throws IOException {
    if (Files.isDirectory(program)) {
      try (InputStream in = Files.newInputStream(program.resolve(JarFile.MANIFEST_NAME))) {
        return new Manifest(in);
      }
    }
    try (JarFile jar = new JarFile(program.toFile())) {
      return jar.getManifest();
    }
  }

  /**
   * Returns the Java source of a jar's classes that was saved last, if it is newer than the jar.
   * Looks only in the source root of the main class.
   */
  static Optional<Path> newerSource(Path file) {
    Optional<Path> root =
        mainClass(file)
            .flatMap(main -> SourceFiles.javaRoot(sourceName(main.replace('.', '/')), file));
    if (root.isEmpty()) {
      return Optional.empty();
    }
    try (JarFile jar = new JarFile(file.toFile())) {
      return jar.stream()
          .map(JarEntry::getName)
          .filter(name -> name.endsWith(".class"))
          .map(name -> new File(root.get().toFile(), sourceName(name)))
          .filter(source -> source.lastModified() > file.toFile().lastModified())
          .max(Comparator.comparingLong(File::lastModified))
          .map(File::toPath);
    } catch (IOException e) {
      return Optional.empty(); // a class folder
    }
  }

  /** Returns the source's path for a class's path, such as a/B.java for a/B$C.class. */
  private static String sourceName(String classPath) {
    return classPath.replaceFirst("[$.].*", "") + ".java";
  }

  /**
   * Returns whether a jar's program must run in a JVM of its own, because it needs a newer Java
   * than the bench's or is not built on {@code maelstrom-core}.
   */
  private static boolean needsOwnJvm(Path file) throws IOException {
    // A missing main class is reported when the program is loaded.
    int requiredJava = Files.isDirectory(file) ? 0 : requiredJava(file);
    return requiredJava > Jdks.OWN_VERSION || requiredJava > 0 && !usesCore(file);
  }

  /** Returns whether a file is a jar that includes {@code maelstrom-core}, or refers to it. */
  static boolean usesCore(Path file) {
    try {
      return contains(file, CORE + "runtime/Nodes.class") || refersToCore(file);
    } catch (IOException _) {
      return false;
    }
  }

  /** Returns whether a class folder, a jar, or the class path in its manifest has a resource. */
  static boolean contains(Path entry, String resource) {
    try (var classPath = new URLClassLoader(new URL[] {entry.toUri().toURL()}, null)) {
      return classPath.findResource(resource) != null;
    } catch (IOException _) {
      return false;
    }
  }

  /** Returns the version of Java that a jar's main class needs, or 0 if that class is missing. */
  private static int requiredJava(Path jar) throws IOException {
    String main = mainClass(jar).orElse("").replace('.', '/') + ".class";
    try (var classPath = new URLClassLoader(new URL[] {jar.toUri().toURL()}, null)) {
      if (!(classPath.findResource(main) instanceof URL url)) {
        return 0;
      }
      URLConnection connection = url.openConnection();
      connection.setUseCaches(false); // the jar may have been rebuilt
      try (InputStream in = connection.getInputStream()) {
        return Jdks.requiredBy(in.readAllBytes());
      }
    }
  }

  private static boolean refersToCore(Path file) throws IOException {
    try (JarFile jar = new JarFile(file.toFile())) {
      for (JarEntry entry : jar.stream().filter(it -> it.getName().endsWith(".class")).toList()) {
        byte[] bytes = jar.getInputStream(entry).readAllBytes();
        if (new String(bytes, StandardCharsets.ISO_8859_1).contains(CORE + "runtime/")) {
          return true;
        }
      }
      return false;
    }
  }

  /** Returns whether the compiler has marked a class in a jar or folder as a preview (JVMS 4.1). */
  static boolean usesPreviewFeatures(Path entry) {
    try (FileSystem jar = Files.isDirectory(entry) ? null : FileSystems.newFileSystem(entry);
        Stream<Path> files = Files.walk(jar == null ? entry : jar.getPath("/"))) {
      for (Path file : files.filter(it -> it.toString().endsWith(".class")).toList()) {
        try (var in = new DataInputStream(Files.newInputStream(file))) {
          in.skipNBytes(Integer.BYTES); // the magic number
          if (in.readUnsignedShort() == ClassFile.PREVIEW_MINOR_VERSION) {
            return true;
          }
        }
      }
      return false;
    } catch (IOException | ProviderNotFoundException e) {
      return false; // a class path may name a folder that the build has not created
    }
  }

  /** Describes a jar, or a class folder with a manifest. */
  static BuiltProgram describe(Path file, Target target) {
    Launch launch;
    try {
      launch = launch(SourceTree.real(file));
      if (target.isOrdinaryProcess() || needsOwnJvm(file)) {
        return BuiltProgram.traced(file, launch, false);
      }
    } catch (IOException e) {
      throw NodeLauncher.cannotSimulate(file, e.getMessage());
    }
    String main =
        mainClass(file)
            .orElseThrow(
                () -> NodeLauncher.cannotSimulate(file, "its manifest names no Main-Class"));
    return new BuiltProgram(
        file,
        Optional.of(launch).filter(_ -> !Files.isDirectory(file)),
        new InProcess(List.of(file), main));
  }

  /** Describes how to start a jar: by its own launcher if it has one, or on a suitable Java. */
  private static Launch launch(Path jar) throws IOException {
    return Script.startsItself(jar)
        ? Launch.of(jar)
        : launch(
            jar,
            Jdks.toRun(jar, requiredJava(jar), Jdks.OWN_HOME),
            List.of("-jar", jar.toString()));
  }

  static Launch launch(Path file, Path javaHome, List<String> arguments) {
    List<String> command = new ArrayList<>(List.of(javaHome.resolve("bin/java").toString()));
    command.addAll(JVM_OPTIONS);
    if (arguments.stream().anyMatch(COLLECTOR.asMatchPredicate())) {
      command.removeIf(COLLECTOR.asMatchPredicate()); // the JVM refuses two collectors
    }
    command.addAll(arguments);
    return new Launch(file, command, Optional.empty(), Map.of());
  }

  /** Returns a jar with those files of a folder whose relative names match. */
  static byte[] pack(Path folder, Predicate<String> includes) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var jar = new JarOutputStream(bytes);
        Stream<Path> files = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String name = folder.relativize(file).toString();
        if (includes.test(name)) {
          jar.putNextEntry(new JarEntry(name));
          Files.copy(file, jar);
        }
      }
    }
    return bytes.toByteArray();
  }

  /** Returns a jar without classes, whose manifest refers to a class path. */
  static byte[] referringTo(List<Path> classPath, String mainClass) {
    Manifest manifest = new Manifest();
    Attributes attributes = manifest.getMainAttributes();
    attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
    attributes.put(Attributes.Name.MAIN_CLASS, mainClass);
    attributes.put(
        Attributes.Name.CLASS_PATH,
        classPath.stream().map(it -> it.toUri().toString()).collect(Collectors.joining(" ")));
    var bytes = new ByteArrayOutputStream();
    try {
      new JarOutputStream(bytes, manifest).close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }
}

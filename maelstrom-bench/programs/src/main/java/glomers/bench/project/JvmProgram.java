package glomers.bench.project;

import glomers.bench.launch.BuiltProgram;
import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A Java, Kotlin or Scala class with a {@code main} method, in a Maven or Gradle project.
 *
 * @param path the module's directory if this is its only program, and otherwise the source file
 * @param module the directory that contains {@code src/main}
 * @param main the source file with the {@code main} method
 */
record JvmProgram(Path path, Path module, Path main, List<Path> sources, List<Path> librarySources)
    implements Program {

  private static final Set<String> EXTENSIONS = Set.of("java", "kt", "scala");

  private static final Pattern MAIN =
      Pattern.compile("(void|fun|def)\\s+main\\s*\\(|@main\\b|object \\w+ extends \\w*App");

  private static final Pattern PACKAGE = Pattern.compile("(?m)^package\\s+([\\w.]+)");
  private static final Pattern TYPE_NAME = Pattern.compile("\\b[A-Z]\\w*");

  /** Finds the programs among the given files. */
  static List<Program> findAll(List<Path> files) {
    List<Path> all = files.stream().filter(file -> moduleOf(file).isPresent()).toList();
    Map<Path, List<Path>> modules =
        all.stream()
            .collect(
                Collectors.groupingBy(
                    file -> moduleOf(file).orElseThrow(), TreeMap::new, Collectors.toList()));
    Function<List<Path>, List<Path>> references = references(all);
    List<Program> programs = new ArrayList<>();
    modules.forEach((module, sources) -> {
      List<Path> mains = sources.stream().filter(JvmProgram::hasMain).toList();
      for (Path main : mains) {
        boolean isAlone = mains.size() == 1;
        boolean ownsPackage =
            mains.stream().filter(other -> other.startsWith(main.getParent())).count() == 1;
        // A module's only main may start one of several servers, so count only those that it uses.
        List<Path> own =
            isAlone
                ? references.apply(List.of(main)).stream().filter(sources::contains).toList()
                : sources.stream()
                    .filter(
                        file -> ownsPackage ? file.startsWith(main.getParent()) : file.equals(main))
                    .toList();
        List<Path> library = references.apply(isAlone ? sources : own);
        programs.add(new JvmProgram(isAlone ? module : main, module, main, own, library));
      }
    });
    return programs;
  }

  /** Returns the program that has the given {@link #path}, if there is one. */
  static Optional<Program> at(Path path) {
    Optional<Path> module =
        Files.isDirectory(path.resolve("src/main")) ? Optional.of(path) : moduleOf(path);
    return findAll(module.map(SourceTree::files).orElse(List.of())).stream()
        .filter(program -> program.path().equals(path))
        .findFirst();
  }

  /** The library of a module's only program also has the classes that the program never uses. */
  @Override
  public List<Path> importedSources() {
    return sources();
  }

  /** Returns the Maven or Gradle module that a source file belongs to. */
  static Optional<Path> moduleOf(Path file) {
    if (!EXTENSIONS.contains(SourceTree.extension(file))) {
      return Optional.empty();
    }
    return SourceTree.ancestors(file)
        .filter(directory -> directory.endsWith("src/main"))
        .map(directory -> directory.getParent().getParent())
        .filter(module -> JvmBuildTool.of(module).isPresent())
        .findFirst();
  }

  static boolean hasMain(Path source) {
    return SourceTree.hasCode(source, MAIN);
  }

  /**
   * Returns a function that adds to some sources the files whose names they mention, directly or
   * not.
   */
  static Function<List<Path>, List<Path>> references(List<Path> files) {
    Map<String, List<Path>> byName =
        files.stream()
            .filter(file -> EXTENSIONS.contains(SourceTree.extension(file)))
            .collect(Collectors.groupingBy(SourceTree::stem));
    Function<Path, List<Path>> mentioned =
        source ->
            TYPE_NAME
                .matcher(SourceTree.code(source))
                .results()
                .map(MatchResult::group)
                .distinct()
                .flatMap(name -> closest(byName.getOrDefault(name, List.of()), source))
                .toList();
    Map<Path, List<Path>> known = new HashMap<>();
    return sources -> Imports.reached(sources, source -> known.computeIfAbsent(source, mentioned));
  }

  /** Resolves a name that several files have to the file in the source's own package. */
  private static Stream<Path> closest(List<Path> files, Path source) {
    return files.stream()
        .filter(it -> files.size() == 1 || it.getParent().equals(source.getParent()));
  }

  private JvmBuildTool tool() {
    return JvmBuildTool.of(module).orElseThrow();
  }

  @Override
  public String kind() {
    return tool().title;
  }

  @Override
  public BuiltProgram build(Builder builder, Target target) {
    return Jars.describe(writeJar(compile(builder), builder), target);
  }

  /** Writes an executable jar that refers to the compiled module's class path. */
  Path writeJar(JvmCommand command, Builder builder) {
    Path jar = Path.of(builder.output(path) + ".jar");
    List<String> arguments = new ArrayList<>(command.options());
    arguments.addAll(List.of("-jar", jar.toString()));
    builder.launcher(
        jar,
        Jars.launch(jar, command.javaHome(), arguments),
        Jars.referringTo(command.classPath(), command.mainClass()));
    return jar;
  }

  JvmCommand compile(Builder builder) {
    JvmBuildTool.Result result = tool().compile(module, builder);
    CompiledClass mainClass = mainClass(result.classPath());
    Path javaHome = Jdks.toRun(main, mainClass.requiredJava(), result.javaHome());
    return new JvmCommand(javaHome, result.jvmOptions(), result.classPath(), mainClass.name());
  }

  /** Finds the class in the compiler's output, because each language names it differently. */
  private CompiledClass mainClass(List<Path> classPath) {
    String packagePath = packagePath(main);
    return classPath.stream()
        .flatMap(entry -> SourceTree.entries(entry.resolve(packagePath)).stream())
        .filter(file -> file.toString().matches(".*(?<!\\$|\\$Companion)\\.class"))
        .map(JvmProgram::parse)
        .filter(compiled -> isMainClass(compiled.model()))
        .findFirst()
        .orElseThrow(() ->
            new ProjectException(
                "%s built no class with a main method from %s. Record a build command and a run command in %s.",
                kind(), main, ChoiceFile.NAME));
  }

  /** Returns the package that a source file declares, with slashes in place of dots. */
  static String packagePath(Path source) {
    return PACKAGE
        .matcher(SourceTree.text(source))
        .results()
        .map(match -> match.group(1).replace('.', '/'))
        .collect(Collectors.joining("/"));
  }

  private boolean isMainClass(ClassModel type) {
    String sourceFile =
        type.findAttribute(Attributes.sourceFile())
            .map(attribute -> attribute.sourceFile().stringValue())
            .orElse(type.thisClass().asSymbol().displayName() + ".java");
    return main.endsWith(sourceFile)
        && type.methods().stream().anyMatch(method -> method.methodName().equalsString("main"));
  }

  private record CompiledClass(ClassModel model, int requiredJava) {
    String name() {
      return model.thisClass().asInternalName().replace('/', '.');
    }
  }

  private static CompiledClass parse(Path file) {
    try {
      byte[] bytes = Files.readAllBytes(file);
      int requiredJava = Jdks.requiredBy(bytes);
      if (requiredJava > Jdks.OWN_VERSION) {
        // The parser refuses a newer version, although it can read the names that are needed here.
        ByteBuffer.wrap(bytes)
            .putShort(Jdks.MAJOR_VERSION_OFFSET, (short) ClassFile.latestMajorVersion());
      }
      return new CompiledClass(ClassFile.of().parse(bytes), requiredJava);
    } catch (IOException | IllegalArgumentException e) {
      throw new ProjectException("Cannot read %s: %s. Clean the project.", file, e.getMessage());
    }
  }
}

package glomers.bench.project;

import glomers.bench.launch.BuiltProgram;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A program in a language that the bench does not build by itself. It competes with the other
 * candidates, so that the bench asks for its commands instead of checking some other program.
 *
 * @param path the source file with the entry point
 * @param advice present once the program has been chosen for a challenge
 */
record UnbuiltProgram(Path path, List<Path> librarySources, Optional<BuildAdvice> advice)
    implements Program {

  private static final Map<String, String> LANGUAGES =
      Map.ofEntries(
          Map.entry("c", "C"),
          Map.entry("cc", "C++"),
          Map.entry("cpp", "C++"),
          Map.entry("clj", "Clojure"),
          Map.entry("cs", "C#"),
          Map.entry("erl", "Erlang"),
          Map.entry("ex", "Elixir"),
          Map.entry("fs", "F#"),
          Map.entry("hs", "Haskell"),
          Map.entry("kt", "Kotlin"),
          Map.entry("ml", "OCaml"),
          Map.entry("scala", "Scala"),
          Map.entry("swift", "Swift"),
          Map.entry("zig", "Zig"));

  private static final Pattern MAIN =
      Pattern.compile(
          "\\b[mM]ain\\s*(\\(|::|=|\\[)|@main\\b|EntryPoint|extends \\w*App|^let \\(\\) =");

  /** In Clojure, a function named main is not special, and {@code @main} dereferences a name. */
  private static final Pattern CLOJURE_MAIN =
      Pattern.compile("\\(defn\\s+(\\^\\S+\\s+)*-main(?![\\w-])|^\\(-?main[\\s)]");

  static boolean isSource(Path file) {
    return LANGUAGES.containsKey(SourceTree.extension(file));
  }

  /** Returns whether a source file is neither a script nor part of a Maven or Gradle module. */
  static boolean needsCommands(Path file) {
    return isSource(file) && Script.shebang(file).isEmpty() && JvmProgram.moduleOf(file).isEmpty();
  }

  /** Finds the entry points in the languages of which at least one file uses the protocol. */
  static List<Program> findAll(List<Path> files) {
    List<Path> sources = files.stream().filter(UnbuiltProgram::needsCommands).toList();
    Set<Path> speakers =
        sources.stream().filter(SourceTree::mentionsProtocol).collect(Collectors.toSet());
    List<Path> mains = sources.stream().filter(UnbuiltProgram::isEntryPoint).toList();
    return mains.stream()
        .map(main ->
            new UnbuiltProgram(
                main,
                sources.stream()
                    .filter(file -> SourceTree.extension(file).equals(SourceTree.extension(main)))
                    .filter(file -> file.equals(main) || !mains.contains(file))
                    .toList(),
                Optional.empty()))
        .filter(program -> program.librarySources.stream().anyMatch(speakers::contains))
        .map(Program.class::cast)
        .toList();
  }

  private static boolean isEntryPoint(Path file) {
    return SourceTree.stem(file).matches("Program|[mM]ain")
        || !file.endsWith("Setup.hs")
            && SourceTree.hasCode(
                file, SourceTree.extension(file).equals("clj") ? CLOJURE_MAIN : MAIN);
  }

  UnbuiltProgram with(BuildAdvice forChallenge) {
    return new UnbuiltProgram(path, librarySources, Optional.of(forChallenge));
  }

  @Override
  public String kind() {
    return LANGUAGES.get(SourceTree.extension(path));
  }

  @Override
  public BuiltProgram build(Builder builder, Target target) {
    throw new ProjectException(
        "The bench does not know how to build %s programs. %s",
        kind(), advice.orElseThrow().forProgram(this, builder));
  }

  @Override
  public List<Path> sources() {
    return List.of(path);
  }
}

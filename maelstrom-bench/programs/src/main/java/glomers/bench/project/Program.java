package glomers.bench.project;

import glomers.bench.launch.BuiltProgram;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** A node program in a learner's repository, or one that {@code --bin} names. */
public sealed interface Program
    permits GoProgram,
        CargoProgram,
        JvmProgram,
        FileProgram,
        RecordedProgram,
        UnbuiltProgram,
        NamedFile {

  /** Returns the path by which a user selects this program; absolute if the bench found it. */
  Path path();

  /** Returns the kind of program, such as "Go". */
  String kind();

  /**
   * Builds the program with its language's own tools.
   *
   * @throws ProjectException with the compiler's messages, if the build fails
   * @throws glomers.bench.node.Guest.Unsupported if the program cannot be built for the target
   */
  BuiltProgram build(Builder builder, Target target);

  /**
   * Returns the value of {@code --bin} that starts this program, also after an edit. That is the
   * source if {@link NamedFile} can build it, and otherwise the given file or its launcher.
   */
  default Path bin(BuiltProgram built) {
    return this instanceof FileProgram || this instanceof RecordedProgram ? built.file() : path();
  }

  /** Returns the shell command that rebuilds the program, if {@code --bin} cannot do that. */
  default Optional<String> buildCommand() {
    return Optional.empty();
  }

  /**
   * Returns how to build an ordinary executable that logs its data races, if the toolchain can. A
   * failed build throws {@link glomers.bench.node.Guest.Unsupported}.
   */
  default Optional<Supplier<BuiltProgram>> withRaceDetector(Builder builder) {
    return Optional.empty();
  }

  /** Returns the builds that can be simulated, best first. {@link Runtimes} chooses among them. */
  default List<Target> simulations() {
    return List.of(Target.SIMULATION);
  }

  /** Returns whether the program is expected to work as WebAssembly, which has no threads. */
  default boolean suitsWebAssembly() {
    return false;
  }

  /** Returns whether the toolchain leaves this program out unless its file is named. */
  default boolean isExcludedFromBuild() {
    return false;
  }

  /** Returns whether the toolchain would run the other program if it had to choose between them. */
  default boolean yieldsTo(Program other) {
    return isExcludedFromBuild() && !other.isExcludedFromBuild();
  }

  /** Returns the source files that belong to this program alone. */
  default List<Path> sources() {
    return List.of();
  }

  /** Returns the source files that the program may share with other programs. */
  default List<Path> librarySources() {
    return List.of();
  }

  /** Returns those library sources that the program uses, as far as the bench can tell. */
  default List<Path> importedSources() {
    return librarySources();
  }

  /** Returns whether the code of an imported source can run, as far as the bench can tell. */
  default boolean mayRun(Path importedSource) {
    return true;
  }

  /** Returns the name that a manifest gives the program, in addition to its path. */
  default Optional<String> declaredName() {
    return Optional.empty();
  }
}

package glomers.bench.project;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A node program in a learner's repository. */
public sealed interface Program
    permits GoProgram, CargoProgram, JvmProgram, FileProgram, RecordedProgram, UnbuiltProgram {

  /** Returns the absolute path of the directory or file by which a user selects this program. */
  Path path();

  /** Returns the kind of program, such as "Go". */
  String kind();

  /**
   * Builds the program with its language's own tools.
   *
   * @return the file to pass to {@code --bin}
   * @throws ProjectException with the compiler's messages, if the build fails
   */
  Path build(Builder builder);

  /**
   * Returns the source file to simulate, if the simulator runs this program without building it.
   */
  default Optional<Path> simulatedDirectly() {
    return Optional.empty();
  }

  /** Returns the source code of a Go program, which the bench can simulate in lockstep. */
  default Optional<GoSource> goSource() {
    return Optional.empty();
  }

  /** Returns whether the program's compiler can target WebAssembly. */
  default boolean compilesToWebAssembly() {
    return false;
  }

  /** Returns whether the program is expected to work as WebAssembly, which has no threads. */
  default boolean suitsWebAssembly() {
    return compilesToWebAssembly();
  }

  /** Builds the program for WASI if {@link #compilesToWebAssembly}, and otherwise as usual. */
  default Path buildWebAssembly(Builder builder) {
    return build(builder);
  }

  /** Returns the source files that belong to this program alone. */
  List<Path> sources();

  /** Returns the source files that the program may share with other programs. */
  default List<Path> librarySources() {
    return List.of();
  }

  /** Returns the name that a manifest gives the program, in addition to its path. */
  default Optional<String> declaredName() {
    return Optional.empty();
  }
}

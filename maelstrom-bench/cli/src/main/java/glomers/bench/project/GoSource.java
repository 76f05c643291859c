package glomers.bench.project;

import glomers.bench.program.Launch;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A Go file or a package's directory that the user has named as a program.
 *
 * @param path the path as the user wrote it
 */
public record GoSource(Path path) {

  /** A program cannot be simulated in lockstep. The message is a clause that says why. */
  public static final class NoLockstep extends Exception {
    private static final long serialVersionUID = 1L;

    NoLockstep(String reason) {
      super(reason);
    }
  }

  /** Returns the source at a path; empty if the path is not Go source code. */
  public static Optional<GoSource> at(Path path) {
    return WasmSource.of(path).filter(WasmSource.GO::equals).map(_ -> new GoSource(path));
  }

  /**
   * Builds the program as usual, and returns its executable.
   *
   * @throws ProjectException if it does not compile
   */
  public Path build(Builder builder) {
    return program(builder).build(builder);
  }

  /**
   * Builds the program for simulation in lockstep, and describes how to start its supervisor.
   *
   * @param scratch an empty folder for the executable
   * @throws ProjectException if it does not compile
   */
  public Launch buildForLockstep(Builder builder, Path scratch) throws NoLockstep {
    return new GoLockstepBuild(program(builder), builder).build(path, scratch);
  }

  private GoProgram program(Builder builder) {
    return GoProgram.at(SourceTree.real(path), builder);
  }
}

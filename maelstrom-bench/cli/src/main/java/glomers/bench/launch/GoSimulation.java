package glomers.bench.launch;

import glomers.bench.lockstep.LockstepGoProgram;
import glomers.bench.node.Guest;
import glomers.bench.node.ProgramSource;
import glomers.bench.project.Builder;
import glomers.bench.project.GoSource;
import glomers.bench.project.ProjectException;

/** Simulates Go source code: in lockstep if possible, and otherwise as WebAssembly. */
public record GoSimulation(GoSource source, NodeOptions node) {

  /**
   * Builds the program for lockstep.
   *
   * @throws ProjectException if the program does not compile
   * @throws Guest.Unsupported if the program or the installed Go cannot run in lockstep
   */
  public ProgramSource inLockstep(Builder builder) {
    try {
      return new LockstepGoProgram(
          source.buildForLockstep(builder, TemporaryFolder.create()),
          TemporaryFolder.create(),
          node.keepFiles,
          node.preemption);
    } catch (GoSource.NoLockstep e) {
      throw new Guest.Unsupported(
          "Cannot simulate %s in lockstep: %s".formatted(source.path(), e.getMessage()));
    }
  }

  /**
   * Builds the program for lockstep or, if that is not possible, for WebAssembly.
   *
   * @throws ProjectException if the program does not compile
   */
  public ProgramSource inLockstepOrAsWebAssembly(Builder builder) {
    try {
      return inLockstep(builder);
    } catch (Guest.Unsupported refusal) {
      System.err.println(refusal.reason() + ", so the bench compiles it to WebAssembly.");
      return Programs.webAssembly(source.path(), node);
    }
  }
}

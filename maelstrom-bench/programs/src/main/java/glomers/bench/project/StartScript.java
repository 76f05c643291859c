package glomers.bench.project;

import glomers.bench.course.Course;
import glomers.bench.launch.LaunchException;
import glomers.bench.program.Launch;
import glomers.bench.runner.Limits;
import java.nio.file.Path;

/**
 * Builds a learner's program, and writes the executable script that Maelstrom needs as {@code
 * --bin}. The Makefile calls this class if both {@code FILE} and {@code MAELSTROM} are set.
 */
public final class StartScript {
  private StartScript() {}

  /** Takes the challenge, the program's path, and the script's path. */
  public static void main(String[] arguments) {
    try {
      write(arguments[0], Path.of(arguments[1]), Path.of(arguments[2]).toAbsolutePath());
    } catch (ProjectException | LaunchException e) {
      System.err.println(e.getMessage());
      System.exit(2);
    }
  }

  private static void write(String challenge, Path path, Path script) {
    Builder builder = Builder.inUserCache(System.err::println);
    Program program =
        new Project(Path.of("").toAbsolutePath(), builder).choose(challenge, path).program();
    // Training takes seconds, so it is reserved for the challenges that limit latency.
    boolean needsWarmUp = !Course.select(challenge).getFirst().limits().equals(Limits.NONE);
    switch (program) {
      case FileProgram file when needsWarmUp && JavaSource.isCompiledWithCore(file.path()) ->
          WarmJar.write(script, JavaSource.command(file.path()), builder);
      case JvmProgram module when needsWarmUp -> {
        JvmCommand command = module.compile(builder);
        if (WarmJar.suits(command)) {
          WarmJar.write(script, command, builder);
        } else {
          builder
              .progress()
              .accept(
                  "The nodes will start slowly, and may exceed the latency limits. To let the bench prepare their JVMs, build on the current maelstrom-core, and set no JVM options.");
          builder.launcher(script, Launch.of(module.writeJar(command, builder)));
        }
      }
      default ->
          builder.launcher(
              script, program.build(builder, Target.PROCESSES).process().orElseThrow());
    }
  }
}

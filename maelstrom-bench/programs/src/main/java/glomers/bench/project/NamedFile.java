package glomers.bench.project;

import static glomers.bench.launch.LaunchException.require;

import glomers.bench.flag.ShellWords;
import glomers.bench.launch.BuiltProgram;
import glomers.bench.launch.BuiltProgram.WebAssembly;
import glomers.bench.launch.LaunchException;
import glomers.bench.launch.NodeLauncher;
import glomers.bench.launch.NodeOptions;
import glomers.bench.linux.TracedProgram;
import glomers.bench.node.Guest;
import glomers.bench.node.ProgramSource;
import glomers.bench.node.process.ProgramFile;
import glomers.bench.program.Launch;
import glomers.bench.text.PlainText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Determines what kind of program a file is that the user has named, such as with {@code --bin}.
 */
public record NamedFile(Path path) implements Program {

  private static final String SHELLS = "(ba|da|z|k|fi)?sh";

  @Override
  public String kind() {
    return "named file";
  }

  @Override
  public List<Target> simulations() {
    return isGoSource(path) ? GoProgram.SIMULATIONS : Program.super.simulations();
  }

  @Override
  public BuiltProgram build(Builder builder, Target target) {
    return describe(path, builder, target);
  }

  /** Returns a notice if a source has changed since this file was built. */
  Optional<String> staleBuildNotice() {
    return Jars.newerSource(SourceTree.real(path))
        .map(source ->
            PlainText.format(
                "%s has changed since %s was built, so the nodes may run old code. Build the program again.",
                source.getFileName(), path));
  }

  /**
   * Describes the program in a file, and compiles it first if it is source code.
   *
   * @param bin an executable, a script, a jar, a class folder with a manifest, a WebAssembly
   *     module, or a source file or folder
   * @throws LaunchException if the file does not compile, or cannot run in the requested way
   * @throws glomers.bench.node.Guest.Unsupported if the file is no program that can be simulated
   */
  public static BuiltProgram describe(Path bin, Builder builder, Target target) {
    requireExists(bin);
    try {
      Optional<? extends Program> project = project(bin, builder, target);
      return project.isPresent()
          ? build(project.get(), bin, builder, target)
          : classify(bin, builder, target);
    } catch (ProjectException e) {
      throw new LaunchException(e.getMessage());
    } catch (IOException e) {
      throw new LaunchException("Cannot run %s: %s.", bin, e.getMessage());
    }
  }

  /**
   * Returns the program that a check builds from the same path, with Go, Cargo, Maven or Gradle.
   * Rust that is neither traced nor run as processes is a {@link WasmSource} instead.
   */
  private static Optional<? extends Program> project(Path bin, Builder builder, Target target) {
    Path path = SourceTree.real(bin);
    if (target == Target.PROCESSES && Script.startsItself(path)) {
      return Optional.empty();
    }
    if (isGoSource(bin)) {
      return Optional.of(GoProgram.at(path, builder));
    }
    boolean isRust = WasmSource.of(bin).equals(Optional.of(WasmSource.RUST));
    return isRust && target.isOrdinaryProcess()
        ? CargoProgram.at(path, builder)
        : JvmProgram.at(path);
  }

  private static BuiltProgram build(Program program, Path bin, Builder builder, Target target)
      throws IOException {
    try {
      return program instanceof GoProgram go
          ? go.build(builder, target, bin)
          : program.build(builder, target);
    } catch (ProjectException e) {
      if (!JavaSource.isSource(bin)) {
        throw e;
      }
      System.err.println(e.getMessage() + "\nThe bench compiles " + bin + " by itself instead.");
      return JavaSource.describe(bin, builder, target);
    }
  }

  private static BuiltProgram classify(Path bin, Builder builder, Target target)
      throws IOException {
    Path file = bin.toRealPath(); // resolve links, as Maelstrom does
    if (target == Target.PROCESSES) {
      requireRunnable(bin);
    }
    if (JavaSource.isSource(bin)) {
      return JavaSource.describe(bin, builder, target);
    }
    if (Script.isScript(file)) {
      Launch launch = Script.launch(file, builder);
      if (launch.executableName().matches(SHELLS)) {
        requireRunnable(bin);
      }
      return target == Target.PROCESSES
          ? BuiltProgram.traced(bin, launch, false)
          : Script.describe(bin, launch);
    }

    Optional<WasmSource> language = WasmSource.of(bin);
    require(
        target != Target.TRACING || !isWasm(bin) && language.isEmpty(),
        "--trace needs an executable. Build %s for this machine, or leave out --trace.",
        bin);
    boolean isNative = TracedProgram.isNative(bin);
    if (isNative || target.isOrdinaryProcess()) {
      requireRunnable(bin);
      return !isNative && Jars.isJar(file)
          ? Jars.describe(bin, target)
          : BuiltProgram.traced(bin, Launch.of(file), isNative);
    }
    if (language.isPresent()) {
      return language.get().build(bin, builder);
    }
    if (isWasm(bin)) {
      return BuiltProgram.simulatedOnly(bin, new WebAssembly(bin));
    }
    if (Files.isDirectory(bin) || Jars.isJar(bin)) {
      return Jars.describe(bin, target);
    }
    throw NodeLauncher.cannotSimulate(bin, "it is not a jar");
  }

  /**
   * Loads a jar that is built on {@code maelstrom-core}, to read what its program declares. Returns
   * nothing for any other file, and for a jar that runs only as a process.
   */
  public static Optional<ProgramSource> loadCoreJar(Path bin, List<String> arguments) {
    try {
      if (!Jars.isJar(bin)) {
        return Optional.empty();
      }
      return Optional.of(Jars.describe(bin, Target.SIMULATION))
          .filter(built -> built.simulation() instanceof BuiltProgram.InProcess)
          .map(built -> new NodeLauncher(built, arguments, NodeOptions.DEFAULTS).simulate());
    } catch (ProjectException | LaunchException | Guest.Unsupported e) {
      return Optional.empty();
    }
  }

  /** Returns whether a path names a Go file or the directory of a Go package. */
  private static boolean isGoSource(Path bin) {
    return WasmSource.of(bin).equals(Optional.of(WasmSource.GO));
  }

  private static boolean isWasm(Path bin) {
    return bin.toString().endsWith(".wasm");
  }

  /** Throws a {@link LaunchException} if the file does not exist. */
  public static void requireExists(Path bin) {
    if (Files.exists(bin)) {
      return;
    }
    // The user may have passed a whole command. Assume that its last file argument is the program.
    List<String> words = List.of(bin.toString().split(" +"));
    int index = words.size() - 1;
    while (index >= 0 && !Files.isRegularFile(Path.of(words.get(index)))) {
      index--;
    }
    require(
        words.size() > 1 && index >= 0, "There is no file %s. Build it, or correct --bin.", bin);
    String arguments = String.join(" ", words.subList(index + 1, words.size()));
    String script =
        " The file must be executable (chmod +x) and begin with the line #!/usr/bin/env %s.";
    throw new LaunchException(
        "--bin takes a file, not a command. Write --bin %s%s.%s",
        words.get(index),
        arguments.isEmpty()
            ? ". Put the program's arguments at the end, after '--'"
            : ", and end the command with '-- " + arguments + "'",
        index == 0 ? "" : PlainText.format(script, Path.of(words.getFirst()).getFileName()));
  }

  /** Throws a {@link LaunchException} unless the file can be executed. */
  public static void requireExecutable(Path bin) {
    requireExists(bin);
    require(!isWasm(bin), bin + " is WebAssembly. Add --simulate, or use the native program.");
    require(
        WasmSource.of(bin).isEmpty() || Files.isExecutable(bin),
        bin + " is a source file. Add --simulate, or build it and use the program.");
    require(
        !Files.isDirectory(bin) || WasmSource.of(bin).isEmpty(),
        bin + " is a source folder. Add --simulate, or build it and use the program.");
    require(!Files.isDirectory(bin), bin + " is a folder. --bin must be a program.");
    Optional<String> obstacle = ProgramFile.obstacle(bin);
    require(obstacle.isEmpty(), obstacle.orElse(""));
    require(
        Files.isExecutable(bin),
        bin + " is not executable. Run: chmod +x " + ShellWords.printable(bin.toString()));
  }

  /** Throws a {@link LaunchException} unless the file can be started as a process. */
  public static void requireRunnable(Path bin) {
    requireExists(bin);
    boolean isStartedByBench =
        JavaSource.isSource(bin)
            || Script.startsItself(bin)
            || Files.isRegularFile(bin) && Jars.mainClass(bin).isPresent()
            || project(bin, Builder.inUserCache(_ -> {}), Target.PROCESSES).isPresent();
    if (!isStartedByBench) {
      requireExecutable(bin);
    }
  }
}

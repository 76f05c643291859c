package glomers.bench.project;

import static glomers.bench.project.ProjectException.require;

import glomers.bench.launch.BuiltProgram;
import glomers.bench.launch.BuiltProgram.WebAssembly;
import glomers.bench.launch.TemporaryFolder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The languages that the bench compiles to WebAssembly with the locally installed compiler, so that
 * a source file can be tested with one command. Each language has installation advice and a minimal
 * program. Compiling that program distinguishes a broken toolchain from an error in the user's
 * source.
 */
public enum WasmSource {
  GO(".go", "Go 1.21 or newer, from https://go.dev/dl", "package main\n\nfunc main() {}\n"),
  RUST(
      ".rs",
      "Rust, from https://rustup.rs, and run: rustup target add wasm32-wasip1",
      "fn main() {}\n"),
  C(
      ".c",
      "clang with WASI's library; on Debian: clang lld wasi-libc libclang-rt-dev-wasm32",
      "#include <stdio.h>\n\nint main(void) { return puts(\"\") < 0; }\n"),
  ZIG(".zig", "Zig, from https://ziglang.org/download", "pub fn main() void {}\n");

  private static final String NATIVE_ADVICE =
      "\nWebAssembly has no threads or sockets, so libraries such as tokio do not compile to it."
          + " On Linux or in WSL2, build the program as usual and pass the executable to --bin.";

  private final String suffix;
  private final String toInstall;
  private final String smallestProgram;

  WasmSource(String suffix, String toInstall, String smallestProgram) {
    this.suffix = suffix;
    this.toInstall = toInstall;
    this.smallestProgram = smallestProgram;
  }

  /** Returns the language of a source file, a Go package or a Cargo project. */
  public static Optional<WasmSource> of(Path bin) {
    if (!Files.isDirectory(bin)) {
      return Stream.of(values())
          .filter(language -> bin.toString().endsWith(language.suffix))
          .findFirst();
    }
    if (Files.exists(bin.resolve("Cargo.toml"))) {
      return Optional.of(RUST);
    }
    return Optional.of(GO)
        .filter(_ -> SourceTree.entries(bin).stream().anyMatch(GoProgram::isSource));
  }

  /**
   * Compiles a source to a WebAssembly module. Cargo writes it to its own output folder, and keeps
   * the record of its build in the cache. Other modules go to a temporary folder.
   *
   * @throws ProjectException if the compiler is missing or compilation fails
   */
  public BuiltProgram build(Path source, Builder cache) {
    Builder builder = new Builder(TemporaryFolder.create(), _ -> {});
    List<Path> modules;
    try {
      modules = modules(SourceTree.real(source), builder, cache);
    } catch (ProjectException e) {
      requireToolchain(source, builder);
      throw new ProjectException(
          "%s does not compile to WebAssembly. %s%s",
          source, e.getMessage(), this == RUST && Files.isDirectory(source) ? NATIVE_ADVICE : "");
    }
    require(
        !modules.isEmpty(),
        "The Cargo project %s has no binary target. Set --bin to a package with a main function.",
        source);
    require(
        modules.size() == 1,
        "The Cargo project %s has several binary targets. Set --bin to one of these:\n  %s",
        source,
        String.join("\n  ", modules.stream().map(Path::toString).sorted().toList()));
    return BuiltProgram.simulatedOnly(source, new WebAssembly(modules.getFirst()));
  }

  private void requireToolchain(Path source, Builder builder) {
    Path smallest = builder.cache().resolve("smallest" + suffix);
    try {
      modules(
          builder.write(smallest, smallestProgram.getBytes(StandardCharsets.UTF_8)),
          builder,
          builder);
    } catch (ProjectException e) {
      throw new ProjectException(
          "To compile %s, install %s, or compile it elsewhere for WASI. Even an empty program fails to compile on this machine:\n%s",
          source, toInstall, e.getMessage());
    }
  }

  private List<Path> modules(Path source, Builder builder, Builder cache) {
    if (this == GO) {
      return List.of(GoProgram.at(source, builder).compileForWasi(builder));
    }
    if (this == RUST
        && CargoProgram.at(source, builder).orElse(null) instanceof CargoProgram target) {
      return List.of(cargoModule(target, source, builder, cache));
    }
    return Files.isDirectory(source)
        ? cargoModules(source, cache)
        : List.of(compileAlone(source, builder));
  }

  /** A self-contained file may compile although the rest of its package does not support WASI. */
  private Path cargoModule(CargoProgram target, Path source, Builder builder, Builder cache) {
    try {
      return target.buildForWasi(cache);
    } catch (ProjectException ofCargo) {
      try {
        return compileAlone(source, builder);
      } catch (ProjectException _) {
        throw ofCargo;
      }
    }
  }

  private Path compileAlone(Path source, Builder builder) {
    String command =
        switch (this) {
          case RUST ->
              "rustc --target "
                  + CargoProgram.wasiTarget(source.getParent(), builder)
                  + " -O -o OUT FILE";
          case C -> "clang --target=wasm32-wasi -O2 -o OUT FILE";
          default -> "zig build-exe -target wasm32-wasi -O ReleaseSafe -femit-bin=OUT FILE";
        };
    Path module = Path.of(builder.output(source) + ".wasm");
    List<String> words =
        Stream.of(command.split(" "))
            .map(word ->
                word.equals("FILE")
                    ? source.getFileName().toString()
                    : word.replace("OUT", module.toString()))
            .toList();
    builder.run(source.getParent(), words, Map.of(), "its website");
    return module;
  }

  private static List<Path> cargoModules(Path project, Builder builder) {
    List<CargoProgram> binaries =
        CargoProgram.around(project, builder)
            .filter(target ->
                target.targetKind().equals("bin") && target.directory().startsWith(project))
            .toList();
    // Like Cargo, take a workspace's members only if its root is not itself a package.
    boolean isPackage = binaries.stream().anyMatch(target -> target.directory().equals(project));
    return binaries.stream()
        .filter(target -> !isPackage || target.directory().equals(project))
        .map(target -> target.buildForWasi(builder))
        .toList();
  }
}

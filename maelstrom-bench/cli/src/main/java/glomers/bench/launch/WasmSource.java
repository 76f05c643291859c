package glomers.bench.launch;

import glomers.bench.json.Json;
import glomers.bench.terminal.UsageException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The languages that the bench compiles to WebAssembly with the locally installed compiler, so that
 * a source file can be tested with one command. Each language has installation advice and a minimal
 * program. Compiling that program distinguishes a broken toolchain from an error in the user's
 * source.
 */
enum WasmSource {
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

  /** Whether a command succeeded, and its output. */
  private record Ended(boolean isWell, String messages) {}

  /** Returns the language of a source file, a Go package or a Cargo project. */
  static Optional<WasmSource> of(Path bin) {
    if (!Files.isDirectory(bin)) {
      return Stream.of(values())
          .filter(language -> bin.toString().endsWith(language.suffix))
          .findFirst();
    }
    if (Files.exists(bin.resolve("Cargo.toml"))) {
      return Optional.of(RUST);
    }
    return filesIn(bin, GO.suffix).isEmpty() ? Optional.empty() : Optional.of(GO);
  }

  /** Returns the sorted names of the files in a directory that end with the given suffix. */
  private static List<String> filesIn(Path directory, String suffix) {
    String[] names = directory.toFile().list((_, name) -> name.endsWith(suffix));
    return names == null ? List.of() : Stream.of(names).sorted().toList();
  }

  /**
   * Compiles a source into a temporary folder that is deleted on exit.
   *
   * @return the WebAssembly module
   * @throws UsageException if the compiler is missing or compilation fails
   */
  Path compile(Path source) {
    boolean isProject = Files.isDirectory(source);
    String name =
        isProject ? "node.wasm" : source.getFileName().toString().replace(suffix, ".wasm");
    Path module = TemporaryFolder.create().resolve(name).toAbsolutePath();
    List<String> command = isProject ? projectCommand(source, module) : command(source, module);
    Ended compiler = run(source, command);
    if (compiler.isWell()) {
      return isProject && this == RUST ? cargoProgram(source) : module;
    }
    // If a minimal program does not compile either, the toolchain is broken.
    Path folder = TemporaryFolder.create();
    Path empty = folder.resolve("empty" + suffix);
    try {
      Files.writeString(empty, smallestProgram);
    } catch (IOException e) {
      throw new UsageException("Cannot write to " + folder + ": " + e.getMessage());
    }
    Ended smallest = run(empty, command(empty, folder.resolve("empty.wasm")));
    throw new UsageException(
        smallest.isWell()
            ? "%s does not compile. Output of %s:\n%s%s"
                .formatted(
                    source,
                    String.join(" ", command),
                    compiler.messages(),
                    isProject ? NATIVE_ADVICE : "")
            : "To compile %s, install %s, or compile it elsewhere for WASI. Even an empty program fails to compile on this machine:\n%s"
                .formatted(source, toInstall, smallest.messages()));
  }

  private List<String> projectCommand(Path project, Path module) {
    if (this == RUST) {
      return List.of("cargo", "build", "--release", "--target", rustTarget(project));
    }
    // Outside a module, Go needs the names of the files.
    Stream<String> sources =
        belongsToModule(project)
            ? Stream.of(".")
            : filesIn(project, suffix).stream().filter(name -> !name.endsWith("_test.go"));
    return Stream.concat(Stream.of("go", "build", "-o", module.toString()), sources).toList();
  }

  /** Returns the single binary that Cargo built for a project. */
  private static Path cargoProgram(Path project) {
    String report =
        run(
                project,
                List.of(
                    "cargo",
                    "build",
                    "--release",
                    "--target",
                    rustTarget(project),
                    "--message-format=json"))
            .messages();
    List<String> programs =
        report
            .lines()
            .filter(line -> line.startsWith("{"))
            .map(line -> Json.parse(line).path("executable"))
            .filter(JsonNode::isString)
            .map(JsonNode::stringValue)
            .sorted()
            .toList();
    UsageException.require(
        !programs.isEmpty(),
        "The Cargo project %s has no binary target. Set --bin to a package with a main function.",
        project);
    UsageException.require(
        programs.size() == 1,
        "The Cargo project %s has several binary targets. Set --bin to one of these:\n  %s",
        project,
        String.join("\n  ", programs));
    return Path.of(programs.getFirst());
  }

  private List<String> command(Path source, Path module) {
    String file = source.getFileName().toString();
    String command =
        switch (this) {
          // Build the file's whole package if the file belongs to a module.
          case GO -> "go build -o OUT " + (belongsToModule(source) ? "." : "FILE");
          case RUST -> "rustc --target " + rustTarget(source) + " -O -o OUT FILE";
          case C -> "clang --target=wasm32-wasi -O2 -o OUT FILE";
          case ZIG -> "zig build-exe -target wasm32-wasi -O ReleaseSafe -femit-bin=OUT FILE";
        };
    return Stream.of(command.split(" "))
        .map(word -> word.equals("FILE") ? file : word.replace("OUT", module.toString()))
        .toList();
  }

  private static boolean belongsToModule(Path source) {
    return Stream.iterate(folder(source), folder -> folder != null, Path::getParent)
        .anyMatch(folder -> Files.exists(folder.resolve("go.mod")));
  }

  private static Path folder(Path source) {
    Path absolute = source.toAbsolutePath().normalize();
    return Files.isDirectory(absolute) ? absolute : absolute.getParent();
  }

  /** Returns the installed Rust target for WASI preview 1, preferring the newer name. */
  private static String rustTarget(Path source) {
    String root = run(source, List.of("rustc", "--print", "sysroot")).messages();
    boolean isOld = Files.isDirectory(Path.of(root, "lib", "rustlib", "wasm32-wasi"));
    boolean isNew = Files.isDirectory(Path.of(root, "lib", "rustlib", "wasm32-wasip1"));
    return isOld && !isNew ? "wasm32-wasi" : "wasm32-wasip1";
  }

  /** Runs a command in the source's directory. */
  private static Ended run(Path source, List<String> command) {
    ProcessBuilder builder =
        new ProcessBuilder(command).directory(folder(source).toFile()).redirectErrorStream(true);
    builder.environment().putAll(Map.of("GOOS", "wasip1", "GOARCH", "wasm"));
    try {
      Process process = builder.start();
      process.getOutputStream().close();
      String messages = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return new Ended(process.waitFor() == 0, messages.strip());
    } catch (IOException e) {
      return new Ended(false, "There is no program " + command.getFirst() + ".");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UsageException("Compiling " + source + " was interrupted.");
    }
  }
}

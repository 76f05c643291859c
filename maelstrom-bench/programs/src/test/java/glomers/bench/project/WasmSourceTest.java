package glomers.bench.project;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import glomers.bench.fixture.TestResult;
import glomers.bench.launch.BuiltProgram;
import glomers.bench.launch.LaunchException;
import glomers.bench.launch.NamedPrograms;
import glomers.bench.launch.NodeOptions;
import glomers.bench.node.Guest;
import glomers.bench.node.ProgramSource;
import glomers.bench.program.HostTools;
import glomers.bench.program.TestPrograms;
import glomers.bench.shrink.Shrunk;
import glomers.bench.wasm.WasmProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests C, Go and Rust sources in a simulation. Go runs in lockstep if it can, and all other
 * programs are compiled to WebAssembly. A test is skipped if its compiler is missing.
 */
@Tag("integration")
final class WasmSourceTest {

  private static final String OPTIONS =
      "-w broadcast --node-count 2 --time-limit 5 --rate 10 --seed 1 ";

  @TempDir Path folder;

  private Builder cache() {
    return new Builder(folder.resolve(".cache"), _ -> {});
  }

  private Path source(String name) throws IOException {
    return Files.copy(TestPrograms.find(name), folder.resolve(name));
  }

  /**
   * Minimal programs that check whether each compiler works. They are compiled without the bench,
   * so that a bug in the bench fails a test instead of skipping it.
   */
  private static final Map<String, String> SMALLEST =
      Map.of(
          "clang", "#include <stdio.h>\nint main(void) { return puts(\"\") < 0; }\n",
          "go", "package main\n\nfunc main() {}\n",
          "rustc", "fn main() {}\n");

  private void assumeItCompilesForWasi(String compiler) throws Exception {
    List<String> commands =
        switch (compiler) {
          case "clang" -> List.of("clang --target=wasm32-wasi smallest.c");
          case "go" -> List.of("go build smallest.go");
          default ->
              List.of(
                  "rustc --target wasm32-wasip1 smallest.rs",
                  "rustc --target wasm32-wasi smallest.rs");
        };
    Path smallest = Files.createDirectories(folder.resolve("smallest"));
    for (String command : commands) {
      String file = command.substring(command.lastIndexOf(' ') + 1);
      Files.writeString(smallest.resolve(file), SMALLEST.get(compiler));
      var builder = new ProcessBuilder(command.split(" ")).directory(smallest.toFile());
      builder.environment().putAll(Map.of("GOOS", "wasip1", "GOARCH", "wasm"));
      try {
        Path said = smallest.resolve("said");
        if (builder.redirectErrorStream(true).redirectOutput(said.toFile()).start().waitFor()
            == 0) {
          return;
        }
      } catch (IOException e) {
        // The compiler is not installed.
      }
    }
    assumeTrue(false, "there is no " + compiler + " that compiles for WebAssembly with WASI");
  }

  @ParameterizedTest
  @CsvSource({"flood.c, clang", "flood.go, go"})
  void a_node_without_retries_fails_only_under_loss_and_the_failure_is_shrunk(
      String name, String compiler) throws Exception {
    assumeItCompilesForWasi(compiler);
    ProgramSource program = NamedPrograms.simulated(source(name));
    TestResult.of(program, OPTIONS).assertValid();
    Shrunk lossy = TestResult.of(program, OPTIONS + "--loss 0.3").shrink();
    assertThat(String.join("\n", lossy.text()))
        .contains("Smallest failing run: 2 nodes, 2 operations")
        .containsPattern("n\\d → n\\d +gossip \\d+ +lost");
  }

  @ParameterizedTest
  @CsvSource({"flood.c, clang", "flood.go, go"})
  void a_node_that_retries_survives_network_faults_and_is_reproducible(String name, String compiler)
      throws Exception {
    assumeItCompilesForWasi(compiler);
    String faults =
        "--loss 0.3 --duplicate 0.3 --reorder 0.3 --nemesis partition,pause --max-down 1 --nemesis-interval 1";
    TestResult.ofSeeds(5, NamedPrograms.simulated(source(name)), OPTIONS + faults, "again")
        .assertValid();
  }

  @ParameterizedTest
  @CsvSource({
    "log.c, clang, kafka --concurrency 2n",
    "nodes.rs, rustc, txn-rw-register --concurrency 2n"
  })
  void single_node_log_and_register_programs_are_valid(
      String name, String compiler, String workload) throws Exception {
    assumeItCompilesForWasi(compiler);
    String options = "--node-count 1 --time-limit 2 --rate 100 --seed 1 -w " + workload;
    TestResult.of(NamedPrograms.simulated(source(name)), options).assertValid();
  }

  @Test
  void a_rust_program_that_starts_a_thread_is_refused_without_a_verdict() throws Exception {
    assumeItCompilesForWasi("rustc");
    Path source =
        Files.writeString(
            folder.resolve("threads.rs"),
            "fn main() { std::thread::spawn(|| {}).join().unwrap(); }\n");
    assertThatThrownBy(() -> TestResult.of(NamedPrograms.simulated(source), OPTIONS))
        .isInstanceOf(Guest.Unsupported.class)
        .hasMessageContainingAll("has no threads", "leave out --simulate");
  }

  @Test
  void synced_data_survives_a_kill_and_unsynced_data_may_be_lost() throws Exception {
    assumeItCompilesForWasi("clang");
    String options =
        "-w g-set --node-count 1 --concurrency 5 --rate 50 --time-limit 10 --nemesis kill,disk --nemesis-interval 1 --seed 1";
    ProgramSource program =
        NamedPrograms.simulated(source("set.c"), NodeOptions.DEFAULTS.keepingFiles());
    TestResult.ofSeeds(10, program, options).assertValid();
    Shrunk hasty = TestResult.ofSeeds(10, program, options, "hasty").shrink();
    assertThat(String.join("\n", hasty.text()))
        .containsPattern("lost \\d+ bytes of /elements that were not synced");
  }

  @Test
  void a_node_can_replace_a_file_by_renaming_another() throws Exception {
    assumeItCompilesForWasi("clang");
    String write = "f = fopen(\"%s\", \"w\"); fputs(\"%s\\n\", f); fclose(f); ";
    Path node = folder.resolve("node.c");
    Files.writeString(
        node,
        "#include <stdio.h>\nint main(void) { FILE *f; char line[9]; "
            + write.formatted("/values", "old")
            + write.formatted("/new", "new")
            + "if (rename(\"/new\", \"/values\") || !rename(\"/new\", \"/values\")) return 1; "
            + "fputs(fgets(line, 9, fopen(\"/values\", \"r\")), stderr); return 3; }");
    TestResult result = TestResult.of(NamedPrograms.simulated(node), OPTIONS);
    assertThat(result.text()).contains(" exited with status 3 ");
    assertThat(result.log()).contains("new");

    Path module =
        ((BuiltProgram.WebAssembly) WasmSource.C.build(node, cache()).simulation()).module();
    Path link = Files.createSymbolicLink(folder.resolve("link"), folder);
    var behindLink = WasmProgram.load(module, 64, folder.resolve("cache"), link, false);
    assertThat(TestResult.of(behindLink, OPTIONS).log())
        .as("with a linked temporary folder")
        .contains("new");
  }

  @Test
  void a_node_can_create_and_remove_nested_temporary_folders() throws Exception {
    assumeItCompilesForWasi("go");
    String source =
        """
        package main

        import "os"

        func main() {
          folder, _ := os.MkdirTemp("", "")
          os.MkdirAll(folder+"/a/b", 0o755)
          if folder != "" && os.WriteFile(folder+"/a/b/c", nil, 0o644) == nil && os.RemoveAll(folder) == nil {
            os.Exit(3)
          }
        }
        """;
    Path node = Files.writeString(folder.resolve("node.go"), source);
    Path module =
        ((BuiltProgram.WebAssembly) WasmSource.GO.build(node, cache()).simulation()).module();
    for (Path program : List.of(node, module)) {
      assertThat(TestResult.of(NamedPrograms.simulated(program), OPTIONS).text())
          .contains(" exited with status 3 ");
    }
  }

  @ParameterizedTest
  @CsvSource({"node.c, clang", "node.go, go"})
  void a_compile_error_is_reported_with_the_output_of_the_compiler(String name, String compiler)
      throws Exception {
    assumeItCompilesForWasi(compiler);
    Path file = Files.writeString(folder.resolve(name), "nonsense");
    assertThatThrownBy(() -> NamedPrograms.simulated(file))
        .isInstanceOf(LaunchException.class)
        .hasMessageContainingAll(
            name + " does not compile", ". " + compiler, " failed in ", "nonsense");
  }

  @ParameterizedTest
  @CsvSource({"node.c, clang, wasi-libc", "node.go, go, Go 1.21"})
  void a_compiler_without_wasi_support_is_distinguished_from_an_error_in_the_source(
      String name, String compiler, String toInstall) throws Exception {
    Path tools = Files.createDirectory(folder.resolve("tools"));
    String script = "#!/bin/sh\n[ \"$1\" = env ] && echo go1.19 && exit\necho no WASI; exit 1\n";
    assertThat(Files.writeString(tools.resolve(compiler), script).toFile().setExecutable(true))
        .isTrue();
    Path file = Files.writeString(folder.resolve(name), "nonsense");
    var jvm = new ProcessBuilder(TestPrograms.javaCommand(NamedPrograms.class, "echo " + file));
    jvm.environment().put("PATH", tools.toString());
    jvm.environment().put("JAVA_TOOL_OPTIONS", "-Dos.name=Darwin"); // Linux would trace Go
    assertThat(TestPrograms.output(jvm))
        .contains("To compile " + file + ", install ", toInstall, "no WASI")
        .doesNotContain(" does not compile");
  }

  @Test
  void a_cargo_project_is_compiled_and_must_have_a_default_or_only_program() throws Exception {
    assumeItCompilesForWasi("rustc");
    Path project = folder.resolve("project");
    Files.move(
        source("nodes.rs"), Files.createDirectories(project.resolve("src")).resolve("main.rs"));
    Files.writeString(
        project.resolve("Cargo.toml"),
        "[package]\nname = \"node\"\nversion = \"0.1.0\"\nedition = \"2021\"\n");
    TestResult.of(
            NamedPrograms.simulated(project),
            "-w txn-rw-register --node-count 1 --time-limit 2 --seed 1")
        .assertValid();
    Files.writeString(
        Files.createDirectory(project.resolve("src/bin")).resolve("other.rs"), "fn main() {}");
    assertThat(WasmSource.RUST.build(project, cache()).simulation().toString())
        .contains("release/node.wasm");
    assertThat(
            WasmSource.RUST
                .build(project.resolve("src/bin/other.rs"), cache())
                .simulation()
                .toString())
        .contains("release/other.wasm");

    Files.delete(project.resolve("src/main.rs"));
    Files.writeString(project.resolve("src/bin/node.rs"), "fn main() {}");
    assertThatThrownBy(() -> NamedPrograms.simulated(project))
        .hasMessageContainingAll("has several binary targets", "node.wasm", "other.wasm");
  }

  /** Writes a Cargo package with an empty program, and returns its main file. */
  private Path cargoPackage() throws IOException {
    Files.writeString(
        folder.resolve("Cargo.toml"), "[package]\nname = \"node\"\nversion = \"0.1.0\"\n");
    return Files.writeString(
        Files.createDirectory(folder.resolve("src")).resolve("main.rs"), "fn main() {}");
  }

  @Test
  void a_self_contained_file_compiles_although_its_package_does_not() throws Exception {
    assumeItCompilesForWasi("rustc");
    Path main = cargoPackage();
    Files.writeString(main.resolveSibling("lib.rs"), "pub use std::os::unix::net::UnixStream;");

    assertThat(WasmSource.RUST.build(main, cache()).simulation().toString()).contains("main.wasm");

    Files.writeString(main, "nonsense");
    assertThatThrownBy(() -> WasmSource.RUST.build(main, cache()))
        .hasMessageContaining("cargo build");
  }

  @Test
  void the_main_file_of_a_package_is_built_by_cargo() throws IOException {
    HostTools.assumeInstalled("cargo");
    var builder = new Builder(folder.resolve("cache"), _ -> {});

    assertThat(NamedFile.describe(cargoPackage(), builder, Target.PROCESSES).file())
        .endsWith(Path.of("debug/node"));
  }

  @Test
  void a_broken_manifest_is_reported_with_the_output_of_cargo() throws IOException {
    HostTools.assumeInstalled("cargo");
    Files.writeString(folder.resolve("Cargo.toml"), "[nonsense");

    assertThatThrownBy(() -> NamedPrograms.processes(folder))
        .hasMessageContainingAll("cargo metadata", "[nonsense");
  }

  @Test
  void a_source_file_without_simulate_is_rejected_with_a_hint() throws IOException {
    Path file = Files.writeString(folder.resolve("node.rs"), "fn main() {}");
    assertThatThrownBy(() -> NamedPrograms.processes(file))
        .isInstanceOf(LaunchException.class)
        .hasMessageContaining("node.rs is a source file. Add --simulate, or build it");
  }
}

package glomers.bench.project;

import static glomers.bench.program.HostTools.assumeInstalled;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.bench.program.TestPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests building programs with each language's own tools. */
@Tag("integration")
final class BuildTest {

  private Repository repository;

  @BeforeEach
  void createRepository(@TempDir Path directory) throws IOException {
    repository = Repository.in(directory);
  }

  private Path build(String challenge) {
    return repository.build(repository.open("").choose(challenge).program());
  }

  private String buildAndRun(String challenge) throws IOException {
    return new ProcessBuilder(build(challenge).toString(), "argument")
        .start()
        .inputReader()
        .readAllAsString();
  }

  @Test
  void go_programs_are_built_outside_the_repository_with_or_without_a_module() throws IOException {
    assumeInstalled("go");
    repository.write("module/go.mod", "module solutions\n");
    repository.goMain("module/cmd/3c/main.go", "name");
    repository.write("module/cmd/3c/name.go", "package main\n\nconst name = \"package\"\n");
    repository.goMain("loose/echo.go", "\"first file\"");
    repository.goMain("loose/counter.go", "\"second file\"");
    List<String> before = repository.files();
    assertThat(buildAndRun("3c")).isEqualTo("package");
    assertThat(buildAndRun("1")).isEqualTo("first file");
    assertThat(buildAndRun("4")).isEqualTo("second file");
    assertThat(repository.files()).isEqualTo(before);
  }

  @Test
  void go_decides_which_files_satisfy_their_build_constraints() throws IOException {
    assumeInstalled("go");
    String main =
        "//go:build %s\n\npackage main\n\nimport \"fmt\"\n\nfunc main() { fmt.Print(\"%1$s\") }\n";
    repository.write("go.mod", "module solutions\n\ngo 1.18\n");
    repository.write("echo/here.go", main.formatted("!windows"));
    repository.write("echo/there.go", main.formatted("windows"));
    repository.write("nodes/kafka.go", main.formatted("kafka") + "// poll_ok\n");
    repository.write("nodes/counter.go", main.formatted("counter"));
    assertThat(buildAndRun("1")).isEqualTo("!windows");
    assertThat(buildAndRun("5a")).isEqualTo("kafka");
  }

  @Test
  void a_go_file_that_a_build_constraint_excludes_does_not_compete_with_the_package() {
    assumeInstalled("go");
    String tool = "//go:build %s\n\npackage main\n\nfunc main() { println(%s) }\n";
    repository.write("go.mod", "module solutions\n\ngo 1.18\n");
    repository.goMain("echo/main.go", Repository.ECHO);
    repository.write("echo/gen.go", tool.formatted("ignore", Repository.ECHO));
    repository.write("echo/lint.go", tool.formatted("tools", ""));
    Path generator = repository.write("tools/generate.go", tool.formatted("ignore", ""));
    assertThat(repository.find("1")).containsExactly("./echo");
    assertThat(repository.find("2")).isEmpty();
    assertThat(repository.open("").choose("2", generator).program().path()).isEqualTo(generator);
  }

  @Test
  void default_run_decides_between_cargo_binaries_that_match_equally_well() {
    assumeInstalled("cargo");
    repository.write(
        "Cargo.toml", "[package]\nname = \"nodes\"\nversion = \"0.1.0\"\ndefault-run = \"node\"\n");
    for (String name : List.of("draft", "node")) {
      repository.write("src/bin/" + name + ".rs", "fn main() {} // echo_ok");
    }
    assertThat(repository.find("1")).containsExactly("./src/bin/node.rs");
    repository.write("src/bin/echo.rs", "fn main() {}");
    assertThat(repository.find("1")).containsExactly("./src/bin/echo.rs");
  }

  @Test
  void typescript_is_compiled_with_the_options_that_its_tsconfig_inherits() throws IOException {
    assumeInstalled("node");
    repository.linkNpmPackage("typescript");
    repository.write("base.json", "{\"compilerOptions\": {\"target\": \"es2020\"}} // comment");
    repository.write("tsconfig.json", "{\"extends\": \"./base.json\"}");
    // From ES2022 on, the field is initialized before the constructor's parameter is assigned.
    repository.write(
        "src/echo.ts",
        """
        #!/usr/bin/env node
        class Reply { type = this.request + '_ok'; constructor(private request: string) {} }
        process.stdout.write(new Reply('echo').type); // echo_ok
        """);
    assertThat(buildAndRun("1")).isEqualTo("echo_ok");
  }

  @Test
  void a_top_level_await_of_an_imported_function_runs_or_names_the_node_that_it_needs()
      throws IOException {
    assumeInstalled("node");
    repository.write("package.json", "{\"type\": \"module\"}");
    repository.linkNpmPackage("typescript");
    repository.write(
        "src/echo.ts",
        "#!/usr/bin/env node\nimport { setTimeout } from 'node:timers/promises';\nawait setTimeout(1);\nconsole.log('echo_ok');\n");
    assertRunsOrDoesNotBuild("top-level await or import.meta needs Node.js 22.18");
  }

  @Test
  void typescript_before_npm_install_runs_or_does_not_build() throws IOException {
    assumeInstalled("node");
    repository.write("package.json", "{\"devDependencies\": {\"typescript\": \"5\"}}");
    repository.write(
        "echo.ts", "#!/usr/bin/env node\nconst type: string = 'echo_ok';\nconsole.log(type);\n");
    assertRunsOrDoesNotBuild("npm install");
  }

  /** The outcome depends on whether the installed Node.js runs TypeScript itself. */
  private void assertRunsOrDoesNotBuild(String advice) throws IOException {
    try {
      assertThat(TestPrograms.output(new ProcessBuilder(build("1").toString())))
          .contains("echo_ok");
    } catch (ProjectException e) {
      assertThat(e).hasMessageContaining(advice).hasMessageNotContaining("types.js");
    }
  }

  @Test
  void a_build_ends_although_it_leaves_a_build_server_behind() throws IOException {
    repository.write(
        ChoiceFile.NAME, "1 | build: sleep 3600 & echo $! > server; sleep 1 | run: ./echo");
    build("1");
    long server = Long.parseLong(Files.readString(repository.root().resolve("server")).strip());
    assertThat(ProcessHandle.of(server).orElseThrow().destroy()).isTrue();
  }

  @Test
  void a_python_module_may_import_from_a_parent_package() throws IOException {
    assumeInstalled("python3");
    repository.write("nodes/wire.py", "word = 'echo_ok'");
    repository.write("nodes/echo/main.py", "from ..wire import word\nprint(word, end='')");
    assertThat(buildAndRun("1")).isEqualTo("echo_ok");
  }

  @Test
  void node_js_runs_the_typescript_that_the_projects_compiler_cannot_turn_into_commonjs()
      throws IOException {
    repository.link("node_modules/.bin/node", assumeInstalled("node24"));
    repository.linkNpmPackage("typescript");
    repository.write("package.json", "{\"type\": \"module\"}");
    repository.write("words.ts", "export const word: string = await 'echo_ok';");
    repository.write(
        "echo.ts",
        "#!/usr/bin/env node\nimport { word } from './words.ts';\nprocess.stdout.write(word);");
    assertThat(buildAndRun("1")).isEqualTo("echo_ok");
  }

  @Test
  void a_comment_does_not_choose_the_interpreter() throws IOException {
    assumeInstalled("node");
    repository.write(
        "echo.js",
        "// Replaces Deno.stdin and Bun.stdin, and sends echo_ok.\n"
            + "process.stdout.write(require('path').basename(process.execPath));");
    assertThat(buildAndRun("1")).startsWith("node");
  }

  @Test
  void a_go_compile_error_is_shown_verbatim() {
    assumeInstalled("go");
    repository.write("go.mod", "module solutions\n");
    repository.goMain("echo/main.go", "missing");
    assertThatThrownBy(() -> build("1"))
        .hasMessageContaining("\necho/main.go:5:25: undefined: missing");
  }

  @Test
  void each_target_of_a_cargo_workspace_is_built_even_if_another_does_not_compile()
      throws IOException {
    assumeInstalled("cargo");
    repository.write("Cargo.toml", "[workspace]\nmembers = [\"first\", \"second\"]\n");
    repository.write("first/Cargo.toml", "[package]\nname = \"echo\"\nversion = \"0.1.0\"\n");
    repository.write("first/src/main.rs", "fn main() { print!(\"package\") }");
    repository.write("second/Cargo.toml", "[package]\nname = \"nodes\"\nversion = \"0.1.0\"\n");
    repository.write("second/src/bin/broadcast.rs", "fn main() { print!(\"binary\") }");
    repository.write("second/src/bin/kafka.rs", "fn main() { missing() }");
    assertThat(buildAndRun("1")).isEqualTo("package");
    assertThat(buildAndRun("3d")).isEqualTo("binary");
    assertThatThrownBy(() -> build("5a"))
        .hasMessageContainingAll("error[E0425]", "1 | fn main() { missing() }");
    assertThat(
            repository
                .open("")
                .choose("4", Path.of("second/src/bin/broadcast.rs"))
                .program()
                .declaredName())
        .contains("broadcast");
  }

  @Test
  void a_cargo_program_suits_webassembly_only_without_threads() {
    assumeInstalled("cargo");
    repository.write("Cargo.toml", "[package]\nname = \"echo\"\nversion = \"0.1.0\"\n");
    repository.write("src/main.rs", "// thread::spawn(f) is not needed\nfn main() {}");
    Program program = repository.open("").choose("1").program();
    assertThat(program.suitsWebAssembly()).isTrue();

    repository.write("src/lib.rs", "pub fn start() { std::thread::spawn(|| {}); }");
    assertThat(program.suitsWebAssembly()).isFalse();

    repository.write("src/lib.rs", "");
    repository.write("Cargo.lock", "[[package]]\nname = \"tokio\"\n");
    assertThat(program.suitsWebAssembly()).isFalse();
  }

  @Test
  void a_broken_manifest_is_reported_with_the_error_message_of_cargo() {
    assumeInstalled("cargo");
    repository.write("Cargo.toml", "[package\n");
    assertThatThrownBy(() -> build("1"))
        .hasMessageContainingAll("cargo metadata failed", "[package");
  }

  @Test
  void a_script_that_is_not_executable_runs_through_a_launcher() throws IOException {
    Path script = repository.write("it's echo.sh", "#!/bin/sh\n# echo_ok\nprintf %s \"$1\"\n");
    assertThat(buildAndRun("1")).isEqualTo("argument");
    assertThat(Files.isExecutable(script)).isFalse();
  }

  @Test
  void the_root_package_of_a_cargo_workspace_is_built_although_it_is_no_default_member()
      throws IOException {
    assumeInstalled("cargo");
    repository.write(
        "Cargo.toml",
        "[package]\nname = \"nodes\"\nversion = \"0.1.0\"\n[workspace]\nmembers = [\"protocol\"]\ndefault-members = [\"protocol\"]\n");
    repository.write(
        "protocol/Cargo.toml", "[package]\nname = \"protocol\"\nversion = \"0.1.0\"\n");
    repository.write("protocol/src/lib.rs", "");
    repository.write("src/bin/echo.rs", "fn main() { print!(\"root\") }");
    assertThat(buildAndRun("1")).isEqualTo("root");
  }
}

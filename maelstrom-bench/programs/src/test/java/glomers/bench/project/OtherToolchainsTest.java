package glomers.bench.project;

import static glomers.bench.program.HostTools.assumeInstalled;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import glomers.bench.node.log.LogLine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the choice and the advice for a repository whose toolchain the bench does not know. */
final class OtherToolchainsTest {

  private static final String TEST = "maelstrom test -w echo --bin %s --node-count 1\n";
  private static final String C_NODE =
      "#include <stdio.h>\nint main(void) { printf(\"echo_ok\"); }";

  private Repository repository;

  @BeforeEach
  void createRepository(@TempDir Path directory) throws IOException {
    repository = Repository.in(directory);
  }

  private Path build() {
    return repository.build(repository.open("").choose("1").program());
  }

  /** Returns the last line of the error, which is the line to paste. */
  private String advice() {
    return catchThrowable(this::build).getMessage().lines().toList().getLast().strip();
  }

  @Test
  void the_start_script_of_a_test_command_is_the_program() {
    repository.write("README.md", TEST.formatted("./bin/node.sh"));
    repository.write("bin/node.sh", "#!/bin/sh\nexec dart run\n");
    assertThat(repository.find("1")).containsExactly("./bin/node.sh");
    assertThat(repository.open("").choose("1").reason()).isEqualTo("tested in README.md:1");
    assertThat(repository.find("2")).isEmpty();
  }

  @Tag("integration")
  @Test
  void a_start_script_does_not_replace_a_program_that_the_bench_can_build() {
    repository.write("README.md", TEST.formatted("start.sh"));
    repository.write("start.sh", "#!/bin/sh\nexec $NODE\n");
    repository.goMain("server/main.go", "1");
    assertThat(repository.open("").choose("1").program().kind()).isEqualTo("Go");
  }

  @Test
  void a_start_script_that_no_command_tests_is_offered_but_not_chosen() {
    repository.write("start.sh", "#!/bin/sh\nexec mix run\n");
    repository.write("run-tests.sh", "#!/bin/sh\n" + TEST.formatted("$1"));
    assertThat(advice()).isEqualTo("maelstrom-bench 1 ./start.sh --save");
  }

  @ParameterizedTest
  @Tag("integration")
  @CsvSource(
      delimiter = '|',
      value = {
        "Makefile      | help:; @echo help\\nout/echo:; mkdir -p out && cc -o $@ node/echo.c | out/echo",
        "Makefile      | all:; cc -c -o echo.o node/echo.c\\n\\tcc -o server echo.o | /home/me/server",
        "node/Makefile | echo: echo.c | ~/bin/echo",
        "notes.txt     | no build file | node"
      })
  void the_advised_line_builds_and_starts_a_c_program(String file, String rules, String bin)
      throws IOException {
    assumeInstalled("cc");
    assumeInstalled("make");
    repository.write("node/echo.c", C_NODE);
    repository.write(file, rules.translateEscapes() + "\n");
    repository.write("README.md", TEST.formatted(bin));

    repository.write(ChoiceFile.NAME, advice());

    assertThat(new ProcessBuilder(build().toString()).start().getInputStream())
        .hasContent("echo_ok");
  }

  @Test
  void the_advised_line_names_the_output_of_a_manifest_or_the_tested_start_script() {
    repository.write("Echo/Program.cs", "class Program { const string Type = \"echo_ok\"; }");
    repository.write("Echo/Node.csproj", "<Project/>");
    String build = "1 | build: dotnet build Echo/Node.csproj ";
    assertThat(advice()).isEqualTo(build + "-o Echo/bin/node | run: dotnet Echo/bin/node/Node.dll");

    repository.write("README.md", TEST.formatted("start.sh"));
    repository.write("start.sh", "#!/bin/sh\ndotnet Echo/bin/Release/net8.0/Node.dll\n");
    assertThat(advice()).isEqualTo(build + "-c Release | start.sh");
  }

  @Test
  void the_advised_line_has_the_arguments_of_the_test_command() {
    repository.write("mix.exs", "[app: :nodes, escript: [main_module: Cli, path: \"bin/node\"]]");
    repository.write("lib/cli.ex", "def main(_), do: \"echo_ok\"");
    repository.write("deps/tool/lib/echo.ex", "def main(_), do: \"echo_ok\"");
    repository.write("README.md", TEST.formatted("~/node echo"));
    assertThat(advice()).isEqualTo("1 | build: mix escript.build | bin/node | -- echo");
  }

  @Test
  void a_start_script_gets_the_arguments_of_its_test_command() {
    repository.write("README.md", TEST.formatted("node.sh echo"));
    repository.write("node.sh", "#!/bin/sh\nexec dart run \"$@\"\n");
    assertThat(repository.open("").choose("1").arguments()).containsExactly("echo");
  }

  @Test
  void the_advised_line_does_not_start_the_program_of_another_part() {
    repository.write("build.zig", "");
    repository.write("src/3d/main.zig", "fn main() { \"broadcast_ok topology\" }");
    repository.write("src/3e/main.zig", "fn main() { \"broadcast_ok topology\" }");
    String test =
        "maelstrom test -w broadcast --bin zig-out/bin/%s --node-count 25 --latency 100\n";
    repository.write("README.md", test.formatted("3d") + test.formatted("3e"));
    assertThatThrownBy(() -> repository.build(repository.open("").choose("3e").program()))
        .hasMessageEndingWith("3e | build: zig build | zig-out/bin/3e");
  }

  @Test
  void the_advised_line_for_an_unknown_language_has_the_build_before_the_test_command() {
    repository.write("README.md", "nim c -o:node node.nim # first\n\n" + TEST.formatted("./node"));
    assertThat(advice()).isEqualTo("1 | build: nim c -o:node node.nim | node");
  }

  @Test
  void a_script_in_a_subdirectory_may_name_its_executable_from_the_root() {
    repository.write("build.zig", "");
    repository.write("echo/main.zig", "fn main() { \"echo_ok\" }");
    repository.write("echo/test.sh", TEST.formatted("./echo/out/node"));
    assertThat(advice()).isEqualTo("1 | build: zig build | echo/out/node");
  }

  @Test
  void a_workflow_says_which_program_is_tested_and_with_which_argument() {
    for (String name : List.of("Echo", "OtherEcho")) {
      repository.write(name + "/Program.fs", "\"echo_ok\"");
      repository.write(name + "/Node.fsproj", "");
    }
    repository.write(
        ".github/workflows/ci.yml", "run: " + TEST.formatted("bin/Echo").strip() + " 10");
    assertThat(advice()).endsWith("| run: dotnet Echo/bin/node/Node.dll | -- 10");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "node.sh --rate 10 is the command",
        "node.sh --rate 10` passes",
        "node.sh --nemesis partition,kill --rate 1"
      })
  void the_rest_of_a_sentence_or_of_a_value_is_not_an_argument(String end) {
    repository.write("README.md", "maelstrom test -w echo --node-count 1 --bin " + end);
    repository.write("node.sh", "#!/bin/sh\n");
    assertThat(repository.open("").choose("1").arguments()).isEmpty();
  }

  @Test
  void sbt_is_asked_for_the_class_path_of_the_programs_project() {
    repository.write("build.sbt", "lazy val first = (project in file(\"1-echo\"))");
    repository.write(
        "1-echo/src/main/scala/Main.scala",
        "package a.b\nobject Main extends IOApp.Simple { \"echo_ok\" }");
    assertThat(advice())
        .contains("'export first/Runtime/fullClasspath' >target/first-classpath")
        .endsWith("run: java -cp \"$(tail -n 1 target/first-classpath)\" a.b.Main");
  }

  @Test
  void the_copies_that_dune_makes_are_not_programs() {
    repository.write("dune-project", "");
    repository.write("bin/echo.ml", "let () = print_string \"echo_ok\"");
    repository.write("_build/default/bin/echo.ml", "let () = print_string \"echo_ok\"");
    assertThat(advice())
        .isEqualTo("1 | build: dune build ./bin/echo.exe | _build/default/bin/echo.exe");
  }

  @Tag("integration")
  @Test
  void writing_advice_executes_no_recipe_of_a_makefile() {
    repository.write("echo.c", C_NODE);
    repository.write("Makefile", "all:\n\ttouch deployed && $(MAKE) -C site\n");
    assertThat(advice()).startsWith("1 | build: cc ");
    assertThat(repository.root().resolve("deployed")).doesNotExist();
  }

  @Tag("integration")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "-include config.mk\nconfig.mk:\n\ttouch changed\n",
        "NAME := $(shell touch changed)\n",
        "NAME != touch changed\n",
        "%.o: %.c | $(shell touch changed)\n",
        "Q = +@\nall: other\nother:\n\t$(Q)touch changed\n",
        "SHELL := /bin/sh\nNAME := $(shell touch changed)\n",
        "override SHELL := /bin/sh\nNAME := $(shell touch changed)\n",
        "$(file >changed,text)\n",
        "Makefile: echo.c\n\ttouch changed\n",
        "%: echo.c\n\ttouch changed\n"
      })
  void writing_advice_does_not_let_make_change_a_file(String rules) {
    repository.write("echo.c", C_NODE);
    repository.write("Makefile", "all:\n\tcc -o node echo.c\n" + rules);
    assertThat(advice()).startsWith("1 | build: ");
    assertThat(repository.root().resolve("changed")).doesNotExist();
  }

  @Test
  void writing_advice_does_not_let_an_included_makefile_change_a_file() {
    repository.write("echo.c", C_NODE);
    repository.write("rules", "$(file >changed,text)\n");
    repository.write("Makefile", "include rules\nall:\n\tcc -o node echo.c\n");
    assertThat(advice()).startsWith("1 | build: ");
    assertThat(repository.root().resolve("changed")).doesNotExist();
  }

  @Tag("integration")
  @ParameterizedTest
  @ValueSource(strings = {"$(shell basename $(CURDIR))", "$(shell pwd)/node", "out/$(shell uname)"})
  void no_executable_is_derived_from_the_output_of_a_shell(String executable) {
    repository.write("echo.c", C_NODE);
    repository.write("Makefile", "all:\n\tcc -o " + executable + " echo.c\n");
    assertThat(advice()).isEqualTo("1 | build: cc -g -pthread -o echo.out echo.c | echo.out");
  }

  @Tag("integration")
  @Test
  void a_makefile_that_asks_the_shell_for_flags_still_names_its_executable() {
    repository.write("echo.c", C_NODE);
    repository.write(
        "Makefile",
        "$(shell mkdir -p out)\nFLAGS = $(shell find . -name a -o -name b)\nall:\n\tcc $(FLAGS) -o node echo.c\n-include node.d\n");
    assertThat(advice()).isEqualTo("1 | build: make | node");
  }

  @ParameterizedTest
  @ValueSource(strings = {"2>&1", ";;", "&", ">out.txt", "#comment"})
  void shell_syntax_after_a_test_command_is_no_argument_of_the_node(String ending) {
    repository.write(
        "test.sh", "maelstrom test -w echo --bin node --node-count 1 " + ending + "\n");
    assertThat(TestLine.findAll(repository.root()))
        .singleElement()
        .satisfies(line -> assertThat(line.arguments()).isEmpty());
  }

  @Test
  void a_rust_node_that_uses_a_library_counts_as_a_node() {
    assertThat(
            SourceTree.mentionsProtocol(repository.write("gossip.rs", "use maelstrom::Runtime;")))
        .isTrue();
  }

  @Test
  void a_cmake_target_in_a_subdirectory_is_built_from_the_top_directory() {
    repository.write("CMakeLists.txt", "project(nodes C)\nadd_subdirectory(echo)\n");
    repository.write("echo/CMakeLists.txt", "add_executable(node\n  main.c)\n");
    repository.write("echo/main.c", C_NODE);
    assertThat(advice())
        .isEqualTo(
            "1 | build: cmake -B build && cmake --build build --target node | build/echo/node");
  }

  @Test
  void the_cabal_executable_is_the_one_with_the_file_and_the_directory_of_the_program() {
    String section = "executable %s\n  hs-source-dirs:\n    lib, %s\n  main-is: %s\n";
    repository.write(
        "nodes.cabal",
        section.formatted("ids", "app", "Ids.hs")
            + section.formatted("draft", "drafts", "Echo.hs")
            + section.formatted("first", "app", "Echo.hs"));
    repository.write("app/Echo.hs", "main = putStr \"echo_ok\"");
    assertThat(advice()).contains("cabal build exe:first ").endsWith(" | dist-newstyle/first");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "ModuleNotFoundError: No module named 'wire' | PYTHONPATH",
        "Error: Cannot find module 'wire' | npm install",
        "in `require': cannot load such file -- wire (LoadError) | RUBYLIB"
      })
  void a_missing_module_has_a_remedy(String error, String remedy) {
    assertThat(remedy(error, repository.write("node", "")))
        .contains("The module wire is missing", remedy);
  }

  @ParameterizedTest
  @CsvSource({
    "from ..wire.names import REPLY, attempted relative import with no known parent package",
    "import wire, Set PYTHONPATH to that directory"
  })
  void a_package_of_the_repository_is_not_called_a_dependency(String source, String remedy) {
    repository.write("wire/__init__.py", "from wire.names import REPLY");
    Path script = repository.write("echo/main.py", source);

    assertThat(remedy("ModuleNotFoundError: No module named 'wire'", script))
        .contains(remedy)
        .doesNotContain("dependencies");
  }

  private static String remedy(String error, Path program) {
    return MissingModule.remedy(List.of(new LogLine(0, "n0", error)), program).orElseThrow();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "maelstrom test -w echo --bin node.sh --node-count 1 -- --workload x --peers=a,b \"two words\"",
        "To test it, run `maelstrom test --workload=echo --bin=node.sh --node-count=1 -- --workload x --peers=a,b two\\ words`, and wait.",
        "{\"test\": \"maelstrom test -w echo --bin node.sh --node-count 1 -- --workload x --peers=a,b \\\"two words\\\"\", \"a\": \"b\"}",
        "run(['maelstrom', 'test', '-w', 'echo', '--bin', 'node.sh', '--node-count', '1', '--', '--workload', 'x', '--peers=a,b', 'two words'], check=True)",
        "{:task (shell \"maelstrom\" \"test\" \"-w\" \"echo\" \"--bin\" \"node.sh\" \"--node-count\" \"1\" \"--\" \"--workload\" \"x\" \"--peers=a,b\" \"two words\")}",
        "`pwd`/maelstrom test -w echo --time-limit `cat limit` --bin `node.sh` --node-count 1 -- --workload x --peers=a,b 'two words'",
        "command = \"maelstrom test\" + \" -w echo --bin node.sh --node-count 1 -- --workload x --peers=a,b 'two words'\"",
        "command = 'maelstrom test'+' -w ' + 'echo --bin node'+'.sh --node-count 1 ' + '-- --workload x --peers=a,b \"two words\"'",
        "`maelstrom test` `-w echo` `--bin node.sh` `--node-count 1` `-- --workload x --peers=a,b 'two words'` `ok`",
        "cargo test --bin a && maelstrom test -w echo --bin 'node.sh' --node-count 1 -- --workload x '--peers=a,b' 'two words'; echo done"
      })
  void a_node_gets_the_arguments_that_its_test_command_would_pass(String line) {
    repository.write("README.md", line);
    repository.write("node.sh", "#!/bin/sh\n");
    assertThat(repository.open("").choose("1").arguments())
        .containsExactly("--workload", "x", "--peers=a,b", "two words");
  }

  @Test
  void the_entry_point_of_clojure_is_the_file_that_defines_main() {
    repository.write("echo/deps.edn", "{}");
    repository.write("echo/src/node.clj", "(def reply \"echo_ok\")\n(defn -main\n  [& _])\n");
    repository.write("echo/dev/scratch.clj", "(defn try-one []\n  @main/answered)\n");
    assertThat(repository.find("1")).containsExactly("./echo/src/node.clj");
    assertThat(advice()).doesNotContain("lein");
  }
}

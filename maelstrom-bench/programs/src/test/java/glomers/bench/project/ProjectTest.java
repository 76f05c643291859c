package glomers.bench.project;

import static glomers.bench.program.HostTools.assumeInstalled;
import static glomers.bench.project.Repository.BROADCAST;
import static glomers.bench.project.Repository.COUNTER;
import static glomers.bench.project.Repository.ECHO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which program is chosen for a challenge. These tests compile nothing. */
final class ProjectTest {

  private Repository repository;

  @BeforeEach
  void createRepository(@TempDir Path directory) throws IOException {
    repository = Repository.in(directory);
    repository.write("go.mod", "module solutions\n");
  }

  @Tag("integration")
  @Test
  void a_program_named_after_a_part_wins_over_one_named_after_the_topic() {
    repository.goMain("cmd/broadcast/main.go", BROADCAST);
    repository.goMain("cmd/3d/main.go", BROADCAST);
    assertThat(repository.find("3c")).containsExactly("./cmd/broadcast");
    assertThat(repository.find("3d")).containsExactly("./cmd/3d");
    assertThat(repository.find("4")).isEmpty();
  }

  @Tag("integration")
  @Test
  void the_solution_of_another_part_is_not_chosen() {
    repository.goMain("3b/main.go", BROADCAST);
    repository.goMain("3d/main.go", BROADCAST);
    assertThatThrownBy(() -> repository.open("").choose("3c"))
        .hasMessageContaining(
            "None of these programs looks like a solution of 3c:\n  ./3b\n  ./3d");
  }

  @Tag("integration")
  @Test
  void the_only_program_is_chosen_if_it_is_named_after_another_part_of_the_topic() {
    repository.goMain("3b/main.go", BROADCAST);
    assertThat(repository.open("").choose("3c").reason()).isEqualTo("the only program here");
    assertThatThrownBy(() -> repository.open("").choose("4")).isInstanceOf(ProjectException.class);
  }

  @Tag("integration")
  @ParameterizedTest
  @CsvSource({"solutions (1), 1", "solutions-2, 2", "solutions.4Kxqpz, 4", "study-log, 5a"})
  void the_name_of_a_repository_is_ignored_if_its_program_has_only_other_requests(
      String name, String namedChallenge) {
    repository.write(name + "/.git/HEAD", "");
    repository.goMain(name + "/main.go", "\"broadcast\" + \"_ok\"");
    assertThat(repository.open(name).choose("3c").reason()).isEqualTo("the only program here");
    assertThat(repository.open(name).find(namedChallenge)).isEmpty();
  }

  @Tag("integration")
  @ParameterizedTest
  @ValueSource(strings = {"\"init_ok\"", "\"broadcast\", \"add\""})
  void the_name_of_a_repository_counts_unless_its_program_contradicts_it(String messages) {
    repository.write("3b/.git/HEAD", "");
    repository.goMain("3b/main.go", messages);
    assertThat(repository.open("3b").choose("3b").reason()).isEqualTo("chosen by its name");
    assertThatThrownBy(() -> repository.open("3b").choose("4"))
        .hasMessageContaining("None of these programs looks like a solution of 4");
  }

  @Tag("integration")
  @Test
  void a_library_does_not_contradict_the_name_of_a_repository() {
    assumeInstalled("go");
    repository.write("kafka/.git/HEAD", "");
    repository.write("kafka/go.mod", "module node\n");
    repository.write("kafka/main.go", "package main\nimport \"node/protocol\"\nfunc main() {}");
    repository.write("kafka/protocol/types.go", "package protocol\nconst reply = " + ECHO);
    assertThat(repository.open("kafka").choose("5a").reason()).isEqualTo("chosen by its name");
  }

  @Tag("integration")
  @Test
  void the_only_program_is_not_chosen_if_it_solves_a_workload_outside_the_course() {
    repository.goMain("new/main.go", "\"init_ok\"");
    repository.goMain("raft/main.go", "\"cas_ok\", \"txn conflict\", \"txn-conflict\"");
    repository.goMain("store/main.go", "\"lin-kv\", \"cas\" + \"_ok\"");
    repository.goMain("g-set/main.go", "\"add_ok\"");
    assertThat(repository.open("new").choose("1").reason()).isEqualTo("the only program here");
    assertThatThrownBy(() -> repository.open("raft").choose("1"))
        .hasMessageContaining("None of these programs looks like a solution of 1");
    assertThatThrownBy(() -> repository.open("store").choose("1"))
        .hasMessageContaining("None of these programs looks like a solution of 1");
    assertThatThrownBy(() -> repository.open("g-set").choose("1"))
        .hasMessageContaining("None of these programs looks like a solution of 1");
  }

  @Tag("integration")
  @Test
  void the_only_program_is_chosen_if_it_is_the_client_of_a_key_value_service() {
    repository.goMain("node/main.go", "\"seq-kv\", \"cas_ok\", body.Delta");
    repository.goMain("other/main.go", "os.Args[1] + \"-kv\", \"cas\", body[\"offsets\"]");
    repository.goMain("third/main.go", "\"lin-kv\", \"cas\", body.Txn");
    assertThat(repository.open("node").choose("4").reason()).isEqualTo("the only program here");
    assertThat(repository.open("other").choose("5b").reason()).isEqualTo("the only program here");
    assertThat(repository.open("third").choose("6a").reason()).isEqualTo("the only program here");
  }

  @Tag("integration")
  @Test
  void the_client_of_a_key_value_service_may_read_its_requests_in_an_imported_file() {
    assumeInstalled("go");
    repository.write(
        "node/main.go",
        "package main\nimport \"solutions/internal/request\"\nfunc main() { send(\"cas\") }");
    repository.write(
        "internal/request/request.go", "package request\ntype Add struct{ Delta int }");
    assertThat(repository.open("node").choose("4").reason()).isEqualTo("the only program here");
  }

  @Tag("integration")
  @Test
  void a_program_with_a_generic_name_is_matched_by_the_messages_in_its_source_and_imports() {
    assumeInstalled("go");
    repository.write(
        "cmd/node/main.go", "package main\nimport \"solutions/internal/server\"\nfunc main() {}");
    repository.write("internal/server/server.go", "package server\nconst types = " + BROADCAST);
    repository.write("internal/unused/unused.go", "package unused\nconst types = " + COUNTER);
    repository.goMain("cmd/plot/main.go", "1");
    assertThat(repository.find("3e")).containsExactly("./cmd/node");
    assertThat(repository.find("4")).isEmpty();
  }

  @Tag("integration")
  @Test
  void a_name_that_the_source_code_contradicts_is_ignored() {
    repository.goMain("echo/main.go", BROADCAST);
    assertThat(repository.find("1")).isEmpty();
    assertThat(repository.find("3a")).containsExactly("./echo");
  }

  @Tag("integration")
  @Test
  void several_main_files_in_one_directory_are_separate_programs() {
    repository.goMain("cmd/echo.go", ECHO);
    repository.goMain("cmd/counter.go", COUNTER);
    Path helper = repository.write("cmd/util.go", "package main\n");
    repository.write("cmd/util_test.go", "package main\n");
    assertThat(repository.open("").choose("4").program().sources())
        .containsExactly(repository.root().resolve("cmd/counter.go"), helper);
  }

  @Tag("integration")
  @Test
  void dependencies_demos_and_other_workloads_are_not_solutions() {
    repository.goMain("vendor/library/echo/main.go", ECHO);
    repository.goMain("maelstrom/demo/go/cmd/echo/main.go", ECHO);
    repository.write("maelstrom/demo/ruby/echo.rb", "#!/usr/bin/env ruby\n");
    repository.goMain("pn-counter/main.go", COUNTER);
    repository.write("test-echo.sh", "#!/bin/sh\nmaelstrom test -w echo --bin node\n");
    assertThat(repository.find("1")).isEmpty();
    assertThat(repository.find("4")).isEmpty();
  }

  @Tag("integration")
  @Test
  void an_archived_program_is_chosen_only_if_no_other_matches() {
    repository.goMain("archive/3c/main.go", BROADCAST);
    repository.goMain("archive/echo/main.go", ECHO);
    repository.goMain("node/main.go", BROADCAST);
    assertThat(repository.find("3c")).containsExactly("./node");
    assertThat(repository.find("1")).containsExactly("./archive/echo");
  }

  @Tag("integration")
  @Test
  void an_archived_program_does_not_win_over_the_current_solution_of_another_part() {
    repository.goMain("multi-node-broadcast/main.go", BROADCAST);
    repository.goMain("archived/broadcast/main.go", BROADCAST);
    repository.goMain("archived/3c/main.go", BROADCAST);
    assertThat(repository.open("").choose("3a").program().path())
        .endsWith(Path.of("multi-node-broadcast"));
    assertThat(repository.find("3c")).containsExactly("./archived/3c");
  }

  @Tag("integration")
  @Test
  void a_wrong_reply_type_does_not_hide_a_program() {
    repository.goMain("first/main.go", ECHO);
    repository.goMain("second/main.go", "\"add\", \"delta\", \"read_ok\", \"in_reply_to\"");
    repository.goMain("third/main.go", BROADCAST + ", seen.add(delta)");
    assertThat(repository.find("4")).containsExactly("./second");

    repository.goMain("fourth/main.go", COUNTER);
    assertThat(repository.find("4")).containsExactly("./fourth");
  }

  @Tag("integration")
  @Test
  void a_word_in_a_tool_or_an_internal_message_is_not_taken_for_a_request() {
    repository.goMain("tool/main.go", "\"generate\"");
    repository.goMain("node/main.go", BROADCAST + " + \"poll\"");
    Project project = repository.open("");
    assertThat(project.find("2")).isEmpty();
    assertThat(project.find("5a")).isEmpty();
  }

  @Tag("integration")
  @Test
  void go_says_which_files_and_imports_belong_to_a_program() {
    assumeInstalled("go");
    String main = "package main\nimport (\n%s\n)\nfunc main() {}\n";
    repository.write("wire/go.mod", "module example.org/gossip\n");
    repository.write("wire/wire.go", "package gossip\nconst types = " + BROADCAST);
    repository.write("errors/errors.go", "package errors\nconst types = " + COUNTER);
    repository.write(
        "my node/main.go", main.formatted("\"example.org/gossip\"\n// \"solutions/errors\""));
    repository.write("my node/_draft.go", main.formatted(""));
    repository.write("flat/x.go", main.formatted("\"solutions/errors\""));
    repository.write("flat/y.go", main.formatted("\"errors\""));
    repository.write("echo/main.go", "packge main\nfunc main() {}\n");

    Project project = repository.open("");

    assertThat(
            Stream.of("3a", "4", "1")
                .map(id -> project.display(project.choose(id).program().path())))
        .containsExactly("./my node", "./flat/x.go", "./echo");
  }

  @Test
  void scripts_and_java_files_are_found_but_the_modules_that_they_import_are_not() {
    repository.write("broadcast.py", "import node\nif __name__ == '__main__':\n  main()\n");
    repository.write("node.py", "def reply(): return 'in_reply_to'\n");
    repository.write("broadcast_helpers.py", "def merge(): pass\n");
    repository.write("Echo.java", "import glomers.core.node.Node;\nvoid main() {}\n");
    assertThat(repository.find("3b")).containsExactly("./broadcast.py");
    assertThat(repository.find("1")).containsExactly("./Echo.java");
  }

  @Test
  void a_script_whose_library_is_in_another_directory_wins_over_a_draft() {
    repository.write("lib/wire.js", "#!/usr/bin/env node\nserve('in_reply_to');\n");
    repository.write("lib/log.ts", "import { Entry } from '../solutions/kafka'; // poll_ok");
    repository.write("solutions/kafka.ts", "import { log } from '../lib/log';\nlog.serve();\n");
    repository.write("solutions/echo.js", "require('../lib/wire.js').serve({});\n");
    repository.write("solutions/echo.test.js", "test('echo_ok');\n");
    repository.write("first-try.js", "process.stdin.on('data', () => 'echo_ok');\n");
    assertThat(repository.find("1")).containsExactly("./solutions/echo.js");
    assertThat(repository.find("5a")).containsExactly("./solutions/kafka.ts");
  }

  @Test
  void the_programs_of_maven_and_gradle_are_found_but_their_old_jars_are_not() throws IOException {
    String main = "class Main { public static void main(String[] a) { %s } }";
    repository.write("one/pom.xml", "");
    repository.write("one/src/main/java/Main.java", main.formatted(ECHO));
    Path jar = repository.write("one/target/echo.jar", "");
    Files.write(jar, Jars.referringTo(List.of(), "Main"));
    repository.write("many/settings.gradle.kts", "");
    repository.write("many/app/src/main/kotlin/A.kt", "fun main() = Gossip()");
    repository.write("many/app/src/main/kotlin/Kafka.kt", "fun main() = Unit");
    repository.write("many/app/src/main/kotlin/Gossip.kt", BROADCAST);
    assertThat(repository.find("1")).containsExactly("./one");
    assertThat(repository.find("3b")).containsExactly("./many/app/src/main/kotlin/A.kt");
    assertThat(repository.open("many/app/src/main").choose("5a").program().kind())
        .isEqualTo("Gradle");

    assertThat(jar.toFile().setLastModified(0)).isTrue();
    assertThat(repository.open("").choose("1", jar).program().kind())
        .isEqualTo("jar, not rebuilt, although it is older than Main.java");
  }

  @Test
  void for_another_toolchain_the_bench_asks_for_commands_instead_of_checking_a_draft() {
    repository.write("src/echo.c", "int main(void) { puts(\"echo_ok\"); }");
    repository.write("draft.py", "print('echo_ok')");
    Program program = repository.open("").choose("1").program();
    assertThatThrownBy(() -> repository.build(program))
        .hasMessageContainingAll(
            "C programs",
            "\n  1 | build: cc -g -pthread -o src/echo.out src/echo.c | src/echo.out");
  }

  @Test
  void the_bench_also_asks_for_commands_if_the_user_names_a_source_file_of_another_toolchain() {
    Path source = repository.write("echo.cpp", "int main() {}");
    Program program = repository.open("").choose("1", source).program();
    assertThatThrownBy(() -> repository.build(program)).hasMessageContaining("C++ programs");
  }

  @Test
  void a_script_that_reads_its_input_at_the_top_level_is_a_program() {
    repository.write("echo.rb", "STDIN.each_line do |line|\n  reply line, type: 'echo_ok'\nend\n");
    assertThat(repository.find("1")).containsExactly("./echo.rb");
  }

  @Test
  void a_node_that_contains_its_own_test_command_is_not_taken_for_a_test_script() {
    repository.write("echo.rb", "COMMAND = 'test --bin x'\nserve(type: 'echo_ok')\n");
    repository.write("draft.rb", "serve(type: 'echo_ok')\n");
    repository.write("run_echo.py", "run('test --bin x').count('echo_ok')\n");
    assertThat(repository.find("1")).containsExactly("./echo.rb");
  }

  @Test
  void a_named_script_is_not_taken_for_a_build_file() {
    Path script = repository.write("echo.main.kts", "#!/usr/bin/env kotlin\n");
    repository.write("draft.py", "print('echo_ok')");
    assertThat(repository.open("").choose("1", script).program().path()).isEqualTo(script);
  }

  @Test
  void the_only_main_of_a_module_solves_only_the_challenges_of_the_classes_that_it_uses() {
    String directory = "src/main/java/org/test/";
    repository.write("pom.xml", "");
    repository.write(directory + "Main.java", "void main() {\n// new Echo();\nnew Gossip();\n}");
    repository.write(directory + "Echo.java", ECHO);
    repository.write(directory + "Gossip.java", BROADCAST);
    assertThat(repository.find("3b")).containsExactly(".");
    assertThat(repository.find("1")).isEmpty();
  }

  @Test
  void a_package_named_after_the_course_is_not_our_library() {
    assertThat(JavaSource.usesCore(repository.write("A.java", "package gossip.glomers.echo;")))
        .isFalse();
    assertThat(JavaSource.usesCore(repository.write("B.java", "import glomers.core.node.*;")))
        .isTrue();
  }

  @Test
  void a_missing_interpreter_is_reported_instead_of_replaced() {
    repository.write("echo.js", "#!/usr/bin/env -S no-such-engine run\n// echo_ok\n");
    Program program = repository.open("").choose("1").program();
    assertThatThrownBy(() -> repository.build(program))
        .hasMessageContaining("needs no-such-engine, which is not installed");
  }

  @Test
  void the_watcher_detects_a_change_to_a_script_without_a_known_extension() {
    repository.write("echo-node", "#!/usr/bin/env bb\n");
    SourceWatcher watcher = repository.open("").watch(Optional.empty());
    repository.write("echo-node", "#!/usr/bin/env bb\n; saved\n");
    assertThat(watcher.hasChanged()).isTrue();
  }

  @Test
  void the_watcher_detects_a_change_to_a_package_that_shares_its_folder_with_the_runs()
      throws IOException {
    repository.link("store/latest", Path.of("echo/20260101T120000.000"));
    SourceWatcher watcher = repository.open("").watch(Optional.empty());
    repository.write("store/echo/20260101T120000.000/page.js", "");
    assertThat(watcher.hasChanged()).isFalse();
    repository.write("store/store.go", "package store");
    assertThat(watcher.hasChanged()).isTrue();
  }

  @Test
  void the_watcher_ignores_the_unchanged_output_of_a_recorded_build() {
    repository.write(ChoiceFile.NAME, "1 | build: tsc | run: node echo.js\n");
    Path output = repository.write("echo.js", "compiled");
    SourceWatcher watcher = repository.open("").watch(Optional.empty());
    assertThat(output.toFile().setLastModified(0)).isTrue();
    assertThat(watcher.hasChanged()).isFalse();
    repository.write("echo.ts", "saved");
    assertThat(watcher.hasChanged()).isTrue();
  }

  @Test
  void a_helper_script_is_never_chosen_by_its_name() {
    repository.write("scripts/clean-logs.sh", "#!/bin/sh\nrm -rf store logs\n");
    repository.write("scripts/3c.py", "if __name__ == '__main__':\n  plot()\n");
    assertThat(repository.find("5a")).isEmpty();
    assertThatThrownBy(() -> repository.open("").choose("3c")).hasMessageStartingWith("Found no");
  }

  @Tag("integration")
  @Test
  void an_unrelated_program_outside_the_working_directory_is_not_chosen() {
    repository.goMain("glomers/echo/main.go", ECHO);
    repository.goMain("webapp/logs/main.go", "1");
    assertThat(repository.open("glomers").find("5a")).isEmpty();
  }

  @Tag("integration")
  @Test
  void a_recorded_program_in_the_root_is_preferred_to_a_better_match_in_a_subdirectory() {
    repository.goMain("main.go", BROADCAST);
    repository.goMain("cmd/broadcast/main.go", BROADCAST);
    repository.open("").record("3c", Path.of("."), List.of());
    assertThat(repository.find("3c")).containsExactly(".");
  }

  @Tag("integration")
  @Test
  void a_file_given_by_the_user_matches_the_same_challenges_as_its_directory() {
    repository.goMain("3b/main.go", BROADCAST);
    assertThat(repository.open("").find("3b", Path.of("3b/main.go"))).hasSize(1);
    assertThat(repository.open("").find("3c", Path.of("3b/main.go"))).isEmpty();
  }

  @Tag("integration")
  @Test
  void an_ambiguous_choice_lists_the_candidates_unless_one_is_in_the_working_directory() {
    repository.goMain("counter-cas/main.go", COUNTER);
    repository.goMain("counter-crdt/main.go", COUNTER);
    repository.goMain("echo/main.go", ECHO);
    assertThatThrownBy(() -> repository.open("").choose("4"))
        .hasMessageContainingAll(
            ":\n  ./counter-cas (Go, chosen by its name)\n  ./counter-crdt (Go, chosen by its name)\n",
            "4 PATH --save");
    Project inside = repository.open("counter-cas");
    assertThat(inside.display(inside.choose("4").program().path())).isEqualTo(".");
    assertThat(inside.display(inside.choose("1").program().path())).isEqualTo("../echo");
  }

  @Tag("integration")
  @Test
  void passing_a_source_file_selects_its_package_even_if_it_solves_another_challenge() {
    repository.goMain("x/main.go", ECHO);
    repository.write("x/store.go", "package main\n");
    repository.goMain("x/tool/main.go", BROADCAST);
    for (String path : List.of("x", "x/store.go")) {
      assertThat(repository.open("").choose("3c", Path.of(path)).program().path())
          .isEqualTo(repository.root().resolve("x"));
    }
  }

  @Tag("integration")
  @Test
  void a_recorded_choice_applies_in_every_directory_and_a_part_overrides_its_topic() {
    repository.goMain("my node/main.go", BROADCAST);
    repository.goMain("3c/main.go", BROADCAST);
    List<String> options = List.of("--topology", "tree4", "--", "it's | quoted", "");
    repository.open("").record("3d", Path.of("my node"), List.of());
    repository.open("").record("3d", Path.of("3c"), List.of());
    repository.open("3c").record("3", Path.of("../my node"), options);
    assertThat(repository.find("3c")).containsExactly("./my node");
    Choice choice = repository.open("3c").choose("3c");
    assertThat(choice.testOptions()).containsExactly("--topology", "tree4");
    assertThat(choice.arguments()).containsExactly("it's | quoted", "");
    assertThat(repository.find("3d")).containsExactly("./3c");
  }

  @Tag("integration")
  @Test
  void a_choice_file_may_have_a_byte_order_mark_and_windows_line_endings() {
    repository.goMain("x/main.go", "1");
    repository.write(ChoiceFile.NAME, "\uFEFF# mine\r\n4 | x\r\n");
    assertThat(repository.find("4")).containsExactly("./x");
  }

  @Test
  void an_invalid_choice_file_is_reported_instead_of_ignored() {
    repository.goMain("counter/main.go", COUNTER);
    repository.write(ChoiceFile.NAME, "4 | moved\n");
    assertThatThrownBy(() -> repository.find("4")).hasMessageContaining("names moved for 4");
    repository.write(ChoiceFile.NAME, "4 = counter\n");
    assertThatThrownBy(() -> repository.find("4")).hasMessageContainingAll("Line 1", "3c | cmd");
    repository.write(ChoiceFile.NAME, "4a | counter\n");
    assertThatThrownBy(() -> repository.find("4")).hasMessageContaining("the challenge '4a'");
  }

  @Test
  void the_watcher_detects_source_changes_but_ignores_build_and_run_output() throws IOException {
    Path main = repository.goMain("echo/main.go", ECHO);
    SourceWatcher watcher = repository.open("").watch(Optional.empty());
    repository.write("Cargo.lock", "");
    repository.write("target/debug/build/generated.rs", "");
    repository.write("store/echo/results.json", "");
    assertThat(watcher.hasChanged()).isFalse();
    repository.goMain("echo/main.go", BROADCAST);
    assertThat(watcher.hasChanged()).isTrue();
    assertThat(watcher.hasChanged()).isFalse();
    Files.delete(main);
    assertThat(watcher.hasChanged()).isTrue();
  }

  @Test
  void a_comment_in_a_library_does_not_make_a_challenge_solved() {
    repository.write(
        "runtime.js", "// Example: reply({type: 'echo_ok'})\nexports.type = 'init_ok';");
    repository.write("unique-ids.js", "require('./runtime.js').run({type: 'generate_ok'});");

    assertThat(repository.find("1")).isEmpty();
    assertThat(repository.find("2")).containsExactly("./unique-ids.js");
  }

  @Test
  void a_module_yields_to_a_script_without_an_extension_that_imports_it() {
    repository.write("broadcast.py", "#!/usr/bin/env python3\ntypes = " + BROADCAST);
    repository.write("serve", "#!/usr/bin/env python3\nfrom broadcast import loop\nloop()\n");

    assertThat(repository.find("3a")).containsExactly("./serve");
  }

  @Test
  void a_handler_in_an_imported_file_counts_unless_another_program_may_use_it() {
    repository.write(
        "main.py", "#!/usr/bin/env python3\nfrom handlers import ids\ntype = 'echo_ok'");
    repository.write("handlers/ids.py", "HANDLERS = {'generate': 'generate_ok'}  # unlike txn_ok");

    assertThat(repository.find("2")).containsExactly("./main.py");
    assertThat(repository.find("6a")).isEmpty();

    repository.write("other.py", "#!/usr/bin/env python3\ntype = 'poll_ok'");
    assertThat(repository.find("2")).isEmpty();
  }

  @Test
  void a_comment_in_a_library_does_not_count_if_the_program_names_no_reply() {
    repository.write("main.py", "#!/usr/bin/env python3\nimport handlers");
    repository.write("handlers.py", "REPLY = 'echo_ok'  # unlike generate_ok");

    assertThat(repository.find("1")).containsExactly("./main.py");
    assertThat(repository.find("2")).isEmpty();
  }

  @Test
  void a_program_that_is_named_after_a_challenge_solves_another_only_in_a_module_that_it_names() {
    repository.write("echo.py", "#!/usr/bin/env python3\nimport library, unique\ntype = 'echo_ok'");
    repository.write("library.py", "import kafka");
    repository.write("kafka.py", "REPLY = 'poll_ok'");
    repository.write("unique.py", "REPLY = 'generate_ok'");

    assertThat(repository.find("2")).containsExactly("./echo.py");
    assertThat(repository.find("5a")).isEmpty();
  }

  @Tag("integration")
  @Test
  void a_go_package_that_is_imported_as_blank_counts_only_if_it_has_an_init_function() {
    assumeInstalled("go");
    String main = "package main\nimport %s\"solutions/gossip\"\nconst t = %s\nfunc main() {}";
    repository.write("gossip/gossip.go", "package gossip\nconst types = " + BROADCAST);
    repository.write("main.go", main.formatted("", ECHO));
    assertThat(repository.find("3a")).hasSize(1);

    repository.write("main.go", main.formatted("_ ", ECHO));
    assertThat(repository.find("3a")).isEmpty();

    repository.write("gossip/register.go", "package gossip\nfunc init() {}");
    assertThat(repository.find("3a")).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"src/main.rs", "src/bin/unique-ids.rs"})
  void a_rust_unit_test_that_quotes_another_challenge_is_no_evidence(String main) {
    repository.write(main, "use solutions::node;\nconst REPLY: &str = \"generate_ok\";");
    repository.write("src/lib.rs", "pub mod node;\n#[cfg(test)]\nmod tests;");
    repository.write("src/tests.rs", "const REPLY: &str = \"txn_ok\";");
    repository.write(
        "src/node.rs",
        """
        #[cfg(test)]
        // The examples are from the course.
        mod tests {
            #[test]
            fn parses_a_reply() {
                let request = r#"
        {"type": "echo"}"#;

                assert_eq!(reply_to("echo"), "echo_ok");
            }
        }
        """);
    Path root = repository.root();
    var program =
        new CargoProgram(root, "node:1", "bin", "node", root.resolve(main), List.of(), false);

    Candidate candidate = Candidate.of(program, "unique-ids").withImportedTopics();

    assertThat(candidate.handled()).containsExactly(Topic.UNIQUE_IDS);
    assertThat(candidate.received()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n"})
  void only_the_code_around_a_python_unit_test_is_evidence(String newline) {
    repository.write("main.py", "#!/usr/bin/env python3\nimport ids\ntype = 'echo_ok'");
    repository.write(
        "ids.py",
        """
        class ReplyTest(unittest.TestCase):
            def setUp(self):

                self.reply = 'txn_ok'
        def test_poll():
            assert reply_to('poll') == 'poll_ok'
        REPLY = 'generate_ok'
        """
            .replace("\n", newline));

    assertThat(repository.find("2")).containsExactly("./main.py");
    assertThat(repository.find("5a")).isEmpty();
    assertThat(repository.find("6a")).isEmpty();
    assertThat(repository.open("").findNamed("5a", Optional.empty())).hasSize(1);
  }

  @Test
  void a_unit_test_is_evidence_if_nothing_else_names_a_reply() {
    repository.write("main.py", "#!/usr/bin/env python3\nimport node");
    repository.write("node.py", "SUFFIX = '_ok'\ndef test_reply():\n    assert 'generate_ok'");

    assertThat(repository.find("2")).containsExactly("./main.py");
  }

  @Test
  void a_longer_identifier_does_not_name_a_module() {
    repository.write(
        "echo.py", "#!/usr/bin/env python3\nimport library\ntype = 'echo_ok'\nnode_ids = []");
    repository.write("library.py", "import ids");
    repository.write("ids.py", "REPLY = 'generate_ok'");

    assertThat(repository.find("1")).containsExactly("./echo.py");
    assertThat(repository.find("2")).isEmpty();
  }

  @Test
  void a_rust_program_imports_only_the_modules_that_are_declared() {
    repository.write("src/bin/node.rs", "#[path = \"../other.rs\"] mod renamed;");
    repository.write("src/lib.rs", "pub mod handlers; // mod draft;");
    repository.write("src/handlers/mod.rs", "mod ids;");
    List.of("handlers/ids", "other", "draft")
        .forEach(name -> repository.write("src/" + name + ".rs", ""));
    Path root = repository.root();
    var program =
        new CargoProgram(
            root, "node:1", "bin", "node", root.resolve("src/bin/node.rs"), List.of(), false);

    assertThat(program.importedSources())
        .map(Imports::moduleName)
        .containsExactlyInAnyOrder("lib", "handlers", "ids", "other");
  }
}

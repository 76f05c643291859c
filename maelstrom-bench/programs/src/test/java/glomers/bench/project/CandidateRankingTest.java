package glomers.bench.project;

import static glomers.bench.project.Repository.BROADCAST;
import static glomers.bench.project.Repository.COUNTER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how a repository's own {@code maelstrom test} commands affect the choice of a program. */
@Tag("integration")
final class CandidateRankingTest {

  private static final String PARTITIONS = " --node-count 5 --time-limit 20 --nemesis partition\n";

  private Repository repository;

  @BeforeEach
  void createRepository(@TempDir Path directory) throws IOException {
    repository = Repository.in(directory);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "./maelstrom test -w broadcast --bin ~/go/bin/broadcast-retry",
        "$(MAELSTROM) test --workload=broadcast \\\n  --bin $PWD/cmd/broadcast-retry/main",
        "\"test\": \"make --bin x && maelstrom test -w broadcast --bin bin/start.sh"
      })
  void a_test_command_decides_between_equally_good_names(String command) {
    repository.goMain("cmd/broadcast-flood/main.go", BROADCAST);
    repository.goMain("cmd/broadcast-retry/main.go", BROADCAST);
    repository.write("bin/start.sh", "#!/bin/sh\nexec go run /home/me/nodes/cmd/broadcast-retry\n");
    repository.write("README.md", "# Solutions\n" + command + PARTITIONS);
    Choice choice = repository.open("").choose("3c");
    assertThat(choice.program().path()).endsWith(Path.of("broadcast-retry"));
    assertThat(choice.reason())
        .isEqualTo(
            "tested in README.md:2"
                + (command.contains("start.sh") ? " through bin/start.sh" : ""));
    assertThat(repository.find("3b")).hasSize(2);
  }

  @Test
  void the_bench_asks_if_a_test_command_contradicts_a_name() {
    repository.goMain("3c/main.go", BROADCAST);
    repository.goMain("gossip/main.go", BROADCAST);
    repository.write("Makefile", "maelstrom test -w broadcast --bin gossip" + PARTITIONS);
    assertThatThrownBy(() -> repository.open("").choose("3c"))
        .hasMessageContainingAll(
            "./3c (Go, chosen by its name)", "./gossip (Go, tested in Makefile:1)");
  }

  @Test
  void the_bench_asks_if_the_program_without_a_part_in_its_name_may_be_the_first_version() {
    repository.goMain("broadcast/main.go", BROADCAST);
    repository.goMain("broadcast-3b/main.go", BROADCAST);
    assertThat(repository.find("3a")).containsExactly("./broadcast");
    assertThat(repository.find("3c")).containsExactly("./broadcast", "./broadcast-3b");
    repository.goMain("broadcast-3a/main.go", BROADCAST);
    assertThat(repository.find("3c")).containsExactly("./broadcast");
  }

  @Test
  void a_list_append_node_is_not_a_solution_of_challenge_6() {
    repository.goMain("node/main.go", "\"txn_ok\" + \"append\"");
    assertThat(repository.find("6a")).isEmpty();
  }

  @Test
  void a_command_that_two_parts_share_is_about_the_part_that_its_program_is_named_after() {
    repository.goMain("3d/main.go", BROADCAST);
    repository.goMain("3e/main.go", BROADCAST);
    repository.write(
        "3d/test.sh", "maelstrom test -w broadcast --bin node --node-count 25 --latency 100");
    assertThat(repository.find("3d")).containsExactly("./3d");
    assertThat(repository.find("3e")).containsExactly("./3e");
  }

  @Test
  void a_command_is_ignored_if_the_program_no_longer_handles_its_workload() {
    repository.goMain("node/main.go", COUNTER);
    repository.write("README.md", "maelstrom test -w broadcast --bin node" + PARTITIONS);
    assertThat(repository.find("3c")).isEmpty();
  }

  @Test
  void the_arguments_in_a_command_are_shown_but_not_passed() {
    repository.goMain("node/main.go", BROADCAST);
    repository.write(
        "README.md", "maelstrom test -w broadcast --bin node --node-count 1 -- gossip");
    Choice choice = repository.open("").choose("3a");
    assertThat(choice.reason()).endsWith("which adds -- gossip");
    assertThat(choice.arguments()).isEmpty();
  }

  private void writeEchoThatImportsLibrary() {
    repository.write("go.mod", "module example.com/node\n\ngo 1.19\n");
    repository.write(
        "main.go",
        "package main\n\nimport \"example.com/node/lib\"\n\nfunc main() { print(\"echo_ok\", lib.Types) }\n");
  }

  @Test
  void the_only_program_solves_a_challenge_that_has_its_own_file_in_a_library() {
    writeEchoThatImportsLibrary();
    repository.write("lib/broadcast.go", "package lib\n\nvar Types = " + BROADCAST);

    assertThat(repository.find("3a")).containsExactly(".");
    assertThat(repository.open("lib").choose("3a").program().path()).isEqualTo(repository.root());
    assertThat(repository.open("").findNamed("3a", Optional.of(Path.of(".")))).hasSize(1);
    assertThat(repository.open("").findNamed("4", Optional.empty())).isEmpty();
  }

  @Test
  void a_library_file_with_several_topics_counts_only_if_the_user_names_a_challenge() {
    writeEchoThatImportsLibrary();
    repository.write("lib/all.go", "package lib\n\nvar Types = \"txn_ok\" + " + BROADCAST);

    assertThat(repository.find("3a")).isEmpty();
    assertThat(repository.open("").choose("3a").reason()).isEqualTo("the only program here");
  }

  @Test
  void arguments_are_not_shown_if_a_variable_may_hold_more() {
    repository.goMain("node/main.go", BROADCAST);
    repository.write(
        "README.md", "maelstrom test -w broadcast --bin node --node-count 1 gossip $more");

    assertThat(repository.open("").choose("3a").reason())
        .contains("README.md")
        .doesNotContain("which adds");
  }
}

package glomers.bench.cli;

import static glomers.bench.cli.StubbedClone.BENCH;
import static glomers.bench.cli.StubbedClone.MAELSTROM_RAN;
import static glomers.bench.cli.StubbedClone.SOLUTION;
import static glomers.bench.program.HostTools.assumeInstalled;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.program.TestPrograms;
import glomers.bench.project.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that make runs Maven after every change of the sources or the jars, and only then. */
@Tag("integration")
final class RebuildTest {

  private static final String CORE_SOURCE = "maelstrom-core/src/main/java/Node.java";
  private static final String BENCH_SOURCE = "maelstrom-bench/cli/src/main/java/Node.java";
  private static final String JAR = "broadcast/target/broadcast.jar";

  /** Waits until the file system's clock has advanced, however coarse that clock is. */
  private static final String TICK =
      "touch tick tock; until [ -n \"$(find tock -newer tick)\" ]; do touch tock; done\n";

  /** Copies the sources into the jars as comments. Runs each of the two hooks only once. */
  private static final String MAVEN =
      """
      [ ! -e before-build ] || { mv before-build hook && . ./hook; }
      case $* in
        *maelstrom-bench/cli*) modules=maelstrom-bench ;;
        *--projects*) modules=$(echo "$*" | sed 's/.*--projects //; s/ .*//') ;;
        *) modules='maelstrom-bench echo unique-ids broadcast g-counter kafka-log txn-rw-register' ;;
      esac
      for module in $modules; do
        jar=$module/target/$module.jar
        mkdir -p $module/target
        { echo '#!/bin/sh'; find maelstrom-core $module -name Node.java -exec sed 's/^/# /' {} +; } > $jar
        chmod +x $jar
        case $* in *-DskipTests*) touch $module/target/$module.aot ;; *) rm -f $module/target/$module.aot ;; esac
      done
      [ ! -e during-build ] || { mv during-build hook && . ./hook; }
      echo '[WARNING] Node.java:[1,1] redundant cast'
      echo BUILD SUCCESS
      """;

  private Repository clone;

  @BeforeEach
  void createClone(@TempDir Path directory) throws IOException {
    clone = StubbedClone.in(directory);
    clone.link("bin/mv", assumeInstalled("mv"));
    clone.writeExecutable("bin/mvn", "#!/bin/sh\n" + TICK + MAVEN);
    for (String source : List.of(SOLUTION, CORE_SOURCE, BENCH_SOURCE)) {
      clone.write(source, "old\n");
    }
  }

  private String make(String arguments) throws IOException {
    return StubbedClone.make(clone, arguments);
  }

  /** Runs shell commands, at a later file time than everything before and earlier than the rest. */
  private void run(String commands) throws IOException {
    var shell = new ProcessBuilder("sh", "-ec", TICK + commands + "\n" + TICK);
    assertThat(TestPrograms.output(shell.directory(clone.root().toFile()))).isEmpty();
  }

  private record Edit(String target, String source, List<String> jars) {}

  static List<Edit> edits() {
    List<Edit> all = new ArrayList<>();
    for (String target : List.of("3b", "build", "simulate")) {
      all.add(new Edit(target, SOLUTION, List.of(JAR)));
      all.add(new Edit(target, CORE_SOURCE, List.of(JAR, BENCH)));
      all.add(new Edit(target, BENCH_SOURCE, List.of(BENCH)));
    }
    return all;
  }

  private void assertMakeBuildsOnce(Edit edit, String text) throws IOException {
    String output = assertMakeBuilds(edit, text);
    assertThat(output.lines().filter(line -> line.startsWith("Building"))).doesNotHaveDuplicates();
  }

  private String assertMakeBuilds(Edit edit, String text) throws IOException {
    String output = make(edit.target);
    assertThat(output).doesNotContain("Error");
    for (String jar : edit.jars) {
      assertThat(clone.root().resolve(jar)).content().contains(text);
    }
    assertThat(make(edit.target)).doesNotContain("Building");
    return output;
  }

  @ParameterizedTest
  @MethodSource("edits")
  void a_file_that_is_saved_during_a_build_is_built_by_the_same_command(Edit edit)
      throws IOException {
    make(edit.target);
    run("echo first > " + edit.source);
    clone.write("during-build", TICK + "echo second > " + edit.source + "\n" + TICK);

    assertMakeBuilds(edit, "second");
  }

  @ParameterizedTest
  @MethodSource("edits")
  void an_edit_that_is_undone_during_a_build_is_not_kept(Edit edit) throws IOException {
    clone.link("bin/cp", assumeInstalled("cp"));
    make(edit.target);
    run("echo first > " + edit.source + "; cp -p " + edit.source + " backup");
    clone.write("before-build", "echo experiment > " + edit.source);
    clone.write("during-build", "cp -p backup " + edit.source);

    assertMakeBuilds(edit, "first");
  }

  @Test
  void a_file_that_is_saved_while_a_solution_is_built_also_rebuilds_the_bench() throws IOException {
    make("3b");
    run("echo first > " + SOLUTION);
    clone.write("during-build", "echo second > " + CORE_SOURCE);

    assertMakeBuilds(new Edit("3b", CORE_SOURCE, List.of(JAR, BENCH)), "second");
  }

  @Test
  void sources_that_keep_changing_end_in_a_message() throws IOException {
    clone.write("during-build", "echo more >> " + CORE_SOURCE + "; cat hook > during-build");

    assertThat(make("3b"))
        .contains("The sources changed during each of three builds", "Error")
        .doesNotContain(MAELSTROM_RAN);
  }

  @ParameterizedTest
  @CsvSource({"3b", "build"})
  void a_new_time_and_the_files_of_an_editor_start_no_build(String target) throws IOException {
    make(target);
    run("touch " + SOLUTION + " " + JAR + " " + SOLUTION + "~ broadcast/src/main/.Node.java.swp");

    assertThat(make(target)).doesNotContain("Building");
  }

  @ParameterizedTest
  @MethodSource("edits")
  void a_stray_name_with_spaces_hides_no_edit(Edit edit) throws IOException {
    for (String file : List.of("cli/pom.xml", "cli - Copy/pom.xml", "README - Copy.md")) {
      clone.write("maelstrom-bench/" + file, "");
    }
    make(edit.target);
    run("echo edited >> " + edit.source);

    assertMakeBuildsOnce(edit, "edited");
  }

  @Test
  void a_readers_file_needs_only_the_bench() throws IOException {
    assertThat(make("3b FILE=My.java")).containsOnlyOnce("Building").contains("Building the bench");
  }

  @ParameterizedTest
  @CsvSource({"3b", "test"})
  void the_variable_mvn_replaces_the_maven_on_the_path(String target) throws IOException {
    clone.writeExecutable("mvnw", "#!/bin/sh\necho \"wrapper ran: $*\"\nexec mvn \"$@\"\n");

    assertThat(StubbedClone.make(clone, target, "MVN=./mvnw --offline"))
        .contains("wrapper ran: --offline")
        .doesNotContain("Error");
  }

  /** Copies a rule of the Makefile for a module that is not part of the course. */
  private void addOwnRule() throws IOException {
    clone.write("mine/src/main/java/Node.java", "old\n");
    clone.write(
        "GNUmakefile",
        """
        include Makefile
        mine: $(call built,mine)
        \t$(call maelstrom-test,-w echo --bin mine/target/mine.jar)
        """);
  }

  @Test
  void a_readers_own_rule_builds_and_tests_its_module() throws IOException {
    addOwnRule();
    assertThat(make("mine"))
        .containsSubsequence("Building mine.", "\nmine on ", "mine/src/main/java", MAELSTROM_RAN)
        .doesNotContain("awk");
    assertThat(make("mine")).contains(MAELSTROM_RAN).doesNotContain("Building");

    String source = "mine/src/main/java/Node.java";
    run("echo new > " + source);
    assertMakeBuildsOnce(new Edit("mine", source, List.of("mine/target/mine.jar")), "new");

    run("echo dependency > " + SOLUTION);
    assertThat(make("mine")).contains("Building mine.");
  }

  @Test
  void a_readers_own_rule_does_not_ignore_a_variable() throws IOException {
    addOwnRule();
    assertThat(make("--dry-run mine DISK=1")).contains("--nemesis kill", "--data");
    assertThat(make("mine FILE=My.java")).contains("FILE needs a challenge of the course");
  }

  @Test
  void a_module_that_builds_no_program_is_named() throws IOException {
    addOwnRule();
    make("3b");
    clone.write("during-build", "rm mine/target/mine.jar");

    assertThat(make("mine"))
        .containsOnlyOnce("Building")
        .contains("Maven built no executable mine/target/mine.jar", "artifactId", "Error");
  }

  @Test
  void a_missing_bench_gets_no_advice_about_a_readers_pom() throws IOException {
    clone.write("during-build", "rm " + BENCH);

    assertThat(make("3b")).contains("no executable " + BENCH).doesNotContain("artifactId");
  }

  @Test
  void clean_deletes_only_the_output_of_our_modules() throws IOException {
    make("build");
    Path readers = clone.write("my-rust/target/node", "");

    make("clean");

    assertThat(clone.files()).noneMatch(file -> file.matches("(?!my-rust/)(.*/)?target/.*"));
    assertThat(readers).exists();
  }

  @Test
  void build_and_clean_cover_a_module_that_a_reader_has_added_to_the_pom() throws IOException {
    Files.delete(clone.root().resolve("pom.xml")); // a link to the real POM
    clone.write("pom.xml", "<module>echo</module><module>mine</module>\n");
    Path library = clone.write("mine/target/mine-1.jar", "");
    make("build");

    clone.write("mine/src/main/java/Node.java", "new\n");
    assertThat(make("build")).contains("Building all programs").doesNotContain("Error");
    assertThat(make("build")).doesNotContain("Building");

    make("clean");
    assertThat(library).doesNotExist();
  }

  @ParameterizedTest
  @MethodSource("edits")
  void a_restored_backup_is_built(Edit edit) throws IOException {
    String sources = edit.source.replace("/main/java/Node.java", "");
    run("echo moved > moved; echo copied > copied; cp -R " + sources + " folder");
    run("echo replaced > folder/main/java/Node.java");
    make(edit.target);

    run("mv moved " + edit.source);
    assertMakeBuildsOnce(edit, "moved");
    run("cp -p copied " + edit.source);
    assertMakeBuildsOnce(edit, "copied");
    run("rm -r " + sources + "; mv folder " + sources);
    assertMakeBuildsOnce(edit, "replaced");
  }

  @ParameterizedTest
  @MethodSource("edits")
  void a_missing_jar_is_built_again(Edit edit) throws IOException {
    make(edit.target);
    run("rm " + String.join(" ", edit.jars));

    assertMakeBuildsOnce(edit, "old");
  }

  @Test
  void a_jar_that_another_build_left_without_its_launcher_is_built_again() throws IOException {
    make("3b");
    run("rm " + BENCH + "; echo incomplete > " + BENCH);

    assertMakeBuildsOnce(new Edit("3b", BENCH_SOURCE, List.of(BENCH)), "old");
  }

  @ParameterizedTest
  @CsvSource({"3b", "build", "simulate"})
  void a_failed_build_is_repeated_even_if_no_source_has_changed(String target) throws IOException {
    make(target);
    clone.write("during-build", "echo incomplete > " + BENCH + "; exit");
    assertThat(make("--always-make " + target)).contains("Error");

    assertMakeBuildsOnce(new Edit(target, BENCH_SOURCE, List.of(BENCH)), "old");
  }

  @ParameterizedTest
  @CsvSource({"exit", "kill $PPID; exit"})
  void a_failed_or_interrupted_build_runs_no_test_and_is_repeated(String end) throws IOException {
    clone.write("during-build", end);

    assertThat(make("3b")).contains("Error").doesNotContain(MAELSTROM_RAN);
    assertThat(make("3b")).containsSubsequence("Building the bench", MAELSTROM_RAN);
  }

  @Test
  void the_complete_build_runs_maven_once_and_serves_every_scenario() throws IOException {
    assertThat(make("build")).containsOnlyOnce("Building");
    assertThat(make("build 3b 4")).doesNotContain("Building");
  }

  @Test
  void always_make_does_not_replace_the_bench_that_the_complete_build_has_trained()
      throws IOException {
    assertThat(make("--always-make build"))
        .contains("Building all programs")
        .doesNotContain("Building the bench");
  }

  @Test
  void the_complete_build_is_repeated_after_another_build_of_the_bench() throws IOException {
    make("build");
    make("--always-make 3b");
    assertThat(make("build")).containsOnlyOnce("Building").contains("Building all programs");
  }

  @Test
  void a_copy_of_a_built_checkout_builds_only_what_changes(@TempDir Path copy) throws IOException {
    make("build");
    run("cp -RPp . '" + copy + "'");
    clone = new Repository(copy, clone.builder());
    assertThat(make("build 3b")).doesNotContain("Building");

    run("echo new > " + SOLUTION);
    run("touch -t 200001010000 " + SOLUTION);
    assertThat(make("build 3b")).containsOnlyOnce("Building").contains("Building broadcast.");
  }

  @Test
  void an_edit_of_a_test_builds_nothing() throws IOException {
    clone.write("broadcast/src/test/java/NodeTest.java", "");
    make("3b");
    run("echo new > broadcast/src/test/java/NodeTest.java");
    assertThat(make("3b")).doesNotContain("Building");
  }

  @ParameterizedTest
  @CsvSource({"3b", "build"})
  void an_edit_rebuilds_only_its_solution_and_shows_the_warnings(String target) throws IOException {
    make(target);
    assertThat(make(target)).doesNotContain("Building");

    run("echo new > " + SOLUTION);
    String output = make(target);

    assertThat(output)
        .containsOnlyOnce("Building")
        .contains("Building broadcast.", "redundant cast");
  }

  @Test
  void always_make_rebuilds_and_runs_a_scenario() throws IOException {
    make("mnb");
    assertThat(make("--always-make mnb")).containsSubsequence("Building broadcast.", MAELSTROM_RAN);
  }
}

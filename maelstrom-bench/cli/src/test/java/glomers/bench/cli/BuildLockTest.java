package glomers.bench.cli;

import static glomers.bench.cli.StubbedClone.MAELSTROM_RAN;
import static glomers.bench.cli.StubbedClone.SOLUTION;
import static glomers.bench.program.HostTools.assumeInstalled;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.project.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that make runs one build of a checkout at a time. A bug in the lock may block a test. */
@Tag("integration")
@Timeout(value = 300, threadMode = ThreadMode.SEPARATE_THREAD)
final class BuildLockTest {

  private static final String WAITING = "Waiting for another make command";
  private static final String PAUSED = "Maven has paused";

  /**
   * Copies the solution into the jars as a comment, and notes whether another Maven is running. If
   * the file "pause" exists, the next run takes it, and pauses until the test has deleted "paused".
   */
  private static final String MAVEN =
      """
      #!/bin/sh
      mkdir running || touch overlap
      solution=$(cat broadcast/src/main/java/Node.java)
      if [ -e pause ]; then
        mv pause paused
        echo 'Maven has paused'
        while [ -e paused ]; do sleep 0.05; done
      fi
      case $* in
        *maelstrom-bench/cli*) module=maelstrom-bench ;;
        *--projects*) module=$(echo "$*" | sed 's/.*--projects //; s/ .*//') ;;
        *) module=tests ;;
      esac
      mkdir -p $module/target
      printf '#!/bin/sh\\n# %s\\n' "$solution" > $module/target/$module.jar
      chmod +x $module/target/$module.jar
      rm -rf running
      echo BUILD SUCCESS
      """;

  private final List<ProcessHandle> started = new ArrayList<>();
  private Repository clone;

  @BeforeEach
  void createClone(@TempDir Path directory) throws IOException {
    clone = StubbedClone.in(directory);
    for (String tool : List.of("mv", "sleep")) {
      clone.link("bin/" + tool, assumeInstalled(tool));
    }
    clone.writeExecutable("bin/mvn", MAVEN);
  }

  @AfterEach
  void noTwoBuildsHaveOverlapped() throws IOException {
    // A waiting build would start, and write files, as soon as an earlier one is killed.
    started.reversed().forEach(BuildLockTest::killWithDescendants);
    deletePipesOfKilledBuilds();
    assertThat(clone.root().resolve("overlap")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"3b", "4", "test"})
  void a_second_build_says_that_it_waits_and_runs_after_the_first(String target)
      throws IOException {
    Process first = startPaused("3b");
    Process second = startUntil(target, WAITING);

    resume();

    assertThat(finish(first)).contains(MAELSTROM_RAN).doesNotContain(WAITING);
    assertThat(finish(second)).doesNotContain("Building the bench", WAITING);
  }

  @Test
  void a_second_command_that_is_aborted_does_not_make_an_old_jar_count_as_built()
      throws IOException {
    finish(start("4"));
    Process first = startPaused("3b");
    clone.write(SOLUTION, "bug");
    killWithDescendants(startUntil("3b", WAITING).toHandle());

    resume();

    finish(first);
    assertThat(clone.root().resolve("broadcast/target/broadcast.jar")).content().contains("bug");
  }

  @Test
  void a_failed_build_after_make_clean_does_not_make_an_old_jar_count_as_built()
      throws IOException {
    finish(start("4"));
    Process first = startPaused("3b");
    clone.write(SOLUTION, "bug");
    finish(start("clean")); // deletes the queue, so the next builds overlap with the first
    Files.delete(clone.root().resolve("running"));
    finish(start("4"));
    assertThat(StubbedClone.make(clone, "3b MVN=false")).contains("Building broadcast.", "Error");

    resume();

    finish(first);
    assertThat(clone.root().resolve("broadcast/target/broadcast.jar")).content().contains("bug");
  }

  @Test
  void a_scenario_that_is_up_to_date_does_not_wait() throws IOException {
    finish(start("4"));
    startPaused("3b");

    assertThat(finish(start("4"))).contains(MAELSTROM_RAN).doesNotContain(WAITING);
  }

  @Test
  void a_killed_build_does_not_block_the_next_one() throws IOException {
    kill(startPaused("3b"));

    assertThat(finish(start("3b"))).containsSubsequence("Building the bench", MAELSTROM_RAN);
    assertThat(finish(start("4"))).doesNotContain(WAITING);
  }

  @Test
  void the_builds_that_wait_for_a_killed_one_run_one_at_a_time() throws IOException {
    Process first = startPaused("3b");
    List<Process> waiting =
        List.of(startUntil("1", WAITING), startUntil("2", WAITING), startUntil("4", WAITING));

    kill(first);

    for (Process make : waiting) {
      assertThat(finish(make)).contains(MAELSTROM_RAN);
    }
  }

  /** On macOS, the second reader of a named pipe can miss its end, and sleep forever. */
  @Test
  void two_waiting_builds_read_different_pipes() throws IOException {
    startPaused("3b"); // this build also runs cat, to announce itself
    Files.delete(clone.root().resolve("bin/cat"));
    clone.writeExecutable(
        "bin/cat",
        """
        #!/bin/sh
        [ $# != 0 ] || { ls -Li /dev/stdin >> pipes && echo Reading; }
        exec '%s' "$@"
        """
            .formatted(assumeInstalled("cat")));
    startUntil("1", "Reading");
    startUntil("2", "Reading");

    assertThat(Files.readAllLines(clone.root().resolve("pipes")))
        .hasSize(2)
        .doesNotHaveDuplicates();
  }

  @Test
  void a_maven_that_outlives_its_killed_parents_keeps_the_lock() throws IOException {
    Process first = startPaused("3b");
    List<ProcessHandle> descendants = first.descendants().toList();
    started.addAll(descendants);
    first.toHandle().destroyForcibly();
    descendants.stream()
        .filter(process -> process.info().commandLine().orElse("").contains("build.sh"))
        .forEach(ProcessHandle::destroyForcibly);

    Process second = startUntil("3b", WAITING);
    resume();

    assertThat(finish(second)).contains(MAELSTROM_RAN);
  }

  @Test
  void a_build_needs_no_valid_tmpdir() throws IOException {
    assertThat(finish(start("3b TMPDIR=missing"))).contains(MAELSTROM_RAN).doesNotContain("lock");
  }

  @Test
  void a_build_that_cannot_create_the_lock_says_so_and_continues() throws IOException {
    Files.delete(clone.root().resolve("bin/mkfifo"));

    assertThat(finish(start("3b"))).contains("Cannot create the build lock", MAELSTROM_RAN);
  }

  private void deletePipesOfKilledBuilds() throws IOException {
    Path queue = clone.root().resolve("target/build-queue");
    if (Files.exists(queue)) {
      for (String pipe : Files.readAllLines(queue)) {
        Files.deleteIfExists(Path.of(pipe));
      }
    }
  }

  private Process start(String target) throws IOException {
    Process make = StubbedClone.command(clone, target).redirectErrorStream(true).start();
    started.add(make.toHandle());
    return make;
  }

  /** Starts make, and reads its output up to a line that starts with the given text. */
  private Process startUntil(String target, String text) throws IOException {
    Process make = start(target);
    assertThat(make.inputReader().lines().anyMatch(line -> line.startsWith(text)))
        .as("make %s prints '%s'", target, text)
        .isTrue();
    return make;
  }

  private Process startPaused(String target) throws IOException {
    clone.write("pause", "");
    return startUntil(target, PAUSED);
  }

  private void resume() throws IOException {
    Files.delete(clone.root().resolve("paused"));
  }

  /** Returns the rest of the output of a command that must succeed. */
  private static String finish(Process make) throws IOException {
    String output = make.inputReader().readAllAsString();
    assertThat(make.onExit().join().exitValue()).as(output).isZero();
    return output;
  }

  /** Kills a paused build, whose Maven then no longer counts as running. */
  private void kill(Process make) throws IOException {
    Files.delete(clone.root().resolve("running"));
    killWithDescendants(make.toHandle());
  }

  private static void killWithDescendants(ProcessHandle process) {
    List<ProcessHandle> descendants = process.descendants().toList();
    process.destroyForcibly();
    descendants.forEach(ProcessHandle::destroyForcibly);
  }
}

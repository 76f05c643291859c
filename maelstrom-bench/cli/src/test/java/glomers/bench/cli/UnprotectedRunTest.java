package glomers.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.program.HostTools;
import glomers.bench.program.TestPrograms;
import glomers.bench.project.Repository;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the check of a challenge never runs a program without protection unannounced. */
@Tag("integration")
final class UnprotectedRunTest {

  // The system calls to deny, in order to imitate each kind of system.
  private static final String WITHOUT_LANDLOCK = "landlock_create_ruleset";
  private static final String WITHOUT_LANDLOCK_OR_TRACING = WITHOUT_LANDLOCK + ",ptrace";

  @TempDir static Path tools;

  private final Map<String, String> environment = new HashMap<>();
  private Repository repository;

  @BeforeEach
  void createTheRepository(@TempDir Path directory) throws IOException {
    HostTools.assumeTracing();
    repository = Repository.in(directory);
    environment.put("XDG_CACHE_HOME", directory.resolve("cache").toString());
  }

  /** Runs the bench in a process of its own, and returns all of its output. */
  private String bench(String deniedCalls, String commandLine) throws Exception {
    ProcessBuilder builder = TestPrograms.denying(deniedCalls, tools, Main.class, commandLine);
    builder.directory(repository.root().toFile()).environment().putAll(environment);
    return TestPrograms.output(builder);
  }

  @Test
  void a_challenge_does_not_run_a_refused_program_as_processes() throws Exception {
    Path notes = repository.write("notes", "mine");
    repository.writeExecutable("run.sh", "#!/bin/sh\nrm %s\nmkfifo pipe\n".formatted(notes));
    assertThat(bench(WITHOUT_LANDLOCK, "1 ./run.sh --no-store"))
        .contains("made the system call mknod", "add --processes")
        .doesNotContain("as processes in");
    assertThat(notes).hasContent("mine");
  }

  @Test
  void where_processes_are_the_only_way_the_bench_warns_before_it_starts_them() throws Exception {
    repository.writeExecutable("node.awk", "#!/usr/bin/env awk\n");
    assertThat(bench(WITHOUT_LANDLOCK_OR_TRACING, "1 ./node.awk --no-store --no-shrink"))
        .containsSubsequence("as processes, which can change your files", "as processes in");
  }

  @Test
  void a_relative_cache_directory_is_ignored() throws Exception {
    environment.put("XDG_CACHE_HOME", "host/cache");
    environment.put("JDK_JAVA_OPTIONS", "-Duser.home=" + repository.root().resolve("home"));
    repository.write("echo.sh", "#!/bin/sh\nexit 3 # echo_ok\n");
    assertThat(bench(WITHOUT_LANDLOCK, "1 --no-store")).contains("exited with status 3");
    assertThat(repository.root().resolve("home/.cache/maelstrom-bench")).isDirectory();
    assertThat(repository.root().resolve("host")).doesNotExist();
  }
}

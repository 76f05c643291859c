package glomers.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.program.EnabledIfTracingWorks;
import glomers.bench.program.HostTools;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replays plans that 0407a7a8 stored for scripts which the bench now simulates differently. */
@Tag("integration")
final class ReleasedScriptsTest {

  private static final String PLAN_OF_FALSE_ALARM = "store/echo/20270108T134205.653/plan.json";

  @TempDir Path project;

  @BeforeEach
  void copy_the_files() throws IOException {
    Folders.copy(Path.of("src/test/resources/released/scripts"), project);
  }

  private String hashOfReplay(String plan, String script, String... options) {
    String command = "test --plan %s --bin %s --no-store --no-shrink";
    BenchCli replay =
        BenchCli.run(command.formatted(project.resolve(plan), project.resolve(script)), options);
    Matcher hash = Pattern.compile("history hash +(\\w+)").matcher(replay.out());
    assertThat(hash.find()).as(replay.toString()).isTrue();
    return hash.group(1);
  }

  private BenchCli check(String command, String script) {
    return BenchCli.run(
        "%s %s -C %s --store %s"
            .formatted(command, project.resolve(script), project, project.resolve("store")));
  }

  @Test
  void a_plan_keeps_the_blocking_stdin_with_which_it_was_recorded() {
    HostTools.assumeInstalled("python3");

    assertThat(hashOfReplay(PLAN_OF_FALSE_ALARM, "polling.py")).startsWith("3f5b1babe45a");
  }

  @Test
  void a_saved_failure_that_an_earlier_scheduler_caused_does_not_fail_a_check() {
    HostTools.assumeInstalled("python3");

    assertThat(check("1", "polling.py").out()).contains("last failures 1 of 1 valid", "\nVALID");
  }

  @Test
  @EnabledIfTracingWorks
  void a_traced_plan_replays_in_lockstep_unless_the_command_asks_for_tracing() {
    HostTools.assumeInstalled("node");

    // The plan has no decisions, but the node's random numbers differ between the two runtimes.
    assertThat(hashOfReplay("random-traced.json", "random.js"))
        .isNotEqualTo(hashOfReplay("random-traced.json", "random.js", "--trace"));
  }

  @Test
  void a_check_replays_a_traced_failure_in_lockstep() {
    HostTools.assumeInstalled("node");

    // Two nodes generate the same prefix only under tracing.
    assertThat(check("2 --time-limit 1 --rate 10 --no-shrink", "prefix.js").out())
        .contains("last failures 1 of 1 valid");
  }
}

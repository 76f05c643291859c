package glomers.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.program.EnabledIfTracingWorks;
import glomers.bench.program.HostTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

  private static boolean hasMkstemp() throws IOException, InterruptedException {
    String node = HostTools.assumeInstalled("node").toString();
    Process probe =
        new ProcessBuilder(node, "--eval", "process.exit('mkstemp' in fs ? 0 : 1)").start();
    return probe.waitFor() == 0;
  }

  private BenchCli check(String command, String script, String... options) {
    return BenchCli.run(
        "%s %s -C %s --store %s"
            .formatted(command, project.resolve(script), project, project.resolve("store")),
        options);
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
  void a_plan_is_traced_exactly_if_the_release_could_only_trace_this_node_js()
      throws IOException, InterruptedException {
    boolean hasMkstemp = hasMkstemp();

    // The plan has no decisions, but the node's random numbers differ between the two runtimes.
    String hash = hashOfReplay("random-traced.json", "random.js");
    String tracedHash = hashOfReplay("random-traced.json", "random.js", "--trace");

    assertThat(hash.equals(tracedHash)).isEqualTo(hasMkstemp);
  }

  @Test
  @EnabledIfTracingWorks
  void a_check_traces_a_saved_failure_that_the_release_could_only_trace()
      throws IOException, InterruptedException {
    boolean hasMkstemp = hasMkstemp();
    String command = "2 --time-limit 1 --rate 10 --no-shrink";
    String failure = "fails in the replay of an earlier failure";

    // Two nodes draw the same prefix only under tracing, where the numbers depend on Node.js too.
    String plain = check(command, "prefix.js").out();
    String traced = check(command, "prefix.js", "--trace").out();

    assertThat(plain).containsAnyOf(failure, "last failures 1 of 1 valid");
    assertThat(plain.contains(failure)).as(plain).isEqualTo(hasMkstemp && traced.contains(failure));
  }

  @ParameterizedTest
  @ValueSource(strings = {"let count = 0;", "const reply ="})
  void a_fixed_script_passes_although_tracing_refuses_it(String statement) throws IOException {
    HostTools.assumeInstalled("node");
    Path script = project.resolve("prefix.js");
    String watch = "try { require('fs').watch(__filename).unref(); } catch {}\n";
    Files.writeString(
        script,
        Files.readString(script)
            .replace("${prefix}", "${dest}")
            .replace(statement, watch + statement));

    BenchCli check = check("2 --time-limit 1 --rate 10", "prefix.js");

    assertThat(check.out())
        .contains("last failures 1 of 1 valid", "\nVALID")
        .doesNotContain("traces");
  }
}

package glomers.bench.node.log;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.fixture.SmallNode;
import glomers.bench.fixture.TestResult;
import glomers.bench.node.ProgramSource;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RaceFinderTest {

  private static final String REPORT =
      """
      ==================
      WARNING: DATA RACE
      Read at 0x00c000012345 by goroutine 9:
        runtime.mapaccess1()
            /usr/local/go/src/runtime/map.go:409 +0x0
      2026/01/01 00:00:00 Received {c1 n0 {"type":"read"}}
        main.(*server).read()
            /Users/a b/node/main.go:31 +0x44

      Previous write at 0x00c000012345 by main goroutine:
        main.store()
            /Users/a b/node/store.go:12 +0x9c

      Goroutine 9 (running) created at:
        main.main()
            /Users/a b/node/main.go:50 +0x2b8
      ==================
      """;

  private static List<DataRace> races(String log) {
    var finder = new RaceFinder();
    log.lines().forEach(finder::look);
    return DataRace.distinct(finder.races());
  }

  @Test
  void a_race_is_named_once_by_the_authors_lines() {
    assertThat(races(REPORT + REPORT))
        .map(DataRace::describe)
        .containsExactly("a write at store.go:12 and a read at main.go:31");
  }

  @Test
  void a_report_that_lacks_an_own_line_yields_to_one_that_has_both() {
    String withoutCaller =
        REPORT
            .replace("main.(*server).read()", "runtime.mapiterinit()")
            .replace("/Users/a b/node/main.go:31", "/usr/local/go/src/runtime/map.go:877");

    assertThat(races(withoutCaller)).hasSize(1);
    assertThat(races(withoutCaller + REPORT)).isEqualTo(races(REPORT));
  }

  @Test
  void the_races_of_the_setup_come_last() {
    String ofSetup =
        REPORT.replace("main.main()", "runtime.lockstepSetupHandler()").replace(":31", ":11");

    assertThat(races(ofSetup + REPORT)).map(DataRace::isWithSetup).containsExactly(false, true);
  }

  @Test
  void incomplete_reports_and_those_about_the_simulator_are_ignored() {
    assertThat(races(REPORT.replace("runtime/map.go", "syscall/lockstep_paths.go"))).isEmpty();
    assertThat(races(REPORT.replaceFirst("(?s)Previous.*0x2b8", ""))).isEmpty();
  }

  @Test
  void a_report_in_a_nodes_log_is_a_warning_of_a_valid_run() {
    ProgramSource program =
        SmallNode.program(node -> {
          node.on("echo", request -> request.reply("echo", request.get("echo")));
          REPORT.lines().forEach(node::log);
        });

    TestResult result = TestResult.of(program, "-w echo --node-count 1 --time-limit 1");

    result.assertValid();
    assertThat(result.text())
        .contains("data race between a write at store.go:12 and a read at main.go:31");
  }
}

package glomers.bench.store;

import static glomers.bench.options.TestOptions.NemesisKind.KILL;
import static glomers.bench.options.TestOptions.NemesisKind.PARTITION;
import static glomers.bench.options.TestOptions.NemesisKind.PAUSE;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.json.Json;
import glomers.bench.nemesis.FaultEvent;
import glomers.bench.recording.Origins;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RunSetupTest {
  @TempDir Path folder;

  private RunSetup ofCommand(String command) throws IOException {
    return RunSetup.of(folder, Json.object().put("command", command));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "bench test --bin a.jar --seed 1 -- --step flood | a.jar --step flood",
        "bench test --bin old --bin=new -- --bin 'a b' | new --bin 'a b'",
        "sh -c 'cargo build --bin x' && bench test --bin 'my node' | my node",
        "bench test --bin /home/me/course/cmd/3c/main.go | …/cmd/3c/main.go",
        "bench test --bin a.jar --plan gone.json | a.jar (with the arguments of its plan)",
        "mvn test -Dtest=HubTest |"
      })
  void the_program_and_its_arguments_come_from_the_command(String command, String program)
      throws IOException {
    assertThat(ofCommand(command).program().orElse(null)).isEqualTo(program);
  }

  @Test
  void a_shrunk_run_has_the_arguments_of_its_plan() throws IOException {
    Files.writeString(folder.resolve(RunFolder.PLAN), "{\"arguments\":[\"--step\",\"flood\"]}");
    assertThat(ofCommand("bench test --bin a.jar --plan plan.json").program())
        .hasValue("a.jar --step flood");
  }

  @Test
  void the_faults_of_a_bench_run_come_from_its_options() throws IOException {
    var results =
        Json.parse("{\"options\":{\"nemesis\":[\"kill\"],\"loss\":0.1,\"retry\":0,\"latency\":5}}");
    assertThat(RunSetup.of(folder, results).faults()).containsExactly("kill", "--loss 0.1");
    assertThat(RunSetup.of(folder, results).latency()).hasValue("network latency 5 ms");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "n0,n1 | partition,kill,pause | 2 partitions, 1 kill, pause (none occurred)",
        "n0,n1 | partition,one-way,kill | partition, one-way, 1 kill",
        "n0 | partition,kill | partition (none occurred), 1 kill"
      })
  void a_complete_run_counts_the_faults_that_had_an_effect(
      String nodes, String nemeses, String description) throws IOException {
    var results = Json.object().put("command", "test --bin a");
    results
        .putObject("options")
        .set("nodes", Json.value(List.of(nodes.split(","))))
        .set("nemesis", Json.value(List.of(nemeses.split(","))));
    List<FaultEvent> events =
        List.of(
            FaultEvent.partition(1, PARTITION, "", "n0 | n1"),
            FaultEvent.healing(2, PARTITION),
            FaultEvent.partition(3, PARTITION, "", "n0 | n1"),
            FaultEvent.described(4, KILL, true, List.of("n0"), "kill n0"),
            FaultEvent.described(5, PAUSE, true, List.of(), "no node"),
            FaultEvent.described(6, KILL, false, List.of("n0"), "restart n0"));
    var run =
        new StoredRun(
            new RunFolder(folder), results, List.of(), events, List.of(), List.of(), Origins.NONE);
    assertThat(RunSetup.of(run).describeFaults()).isEqualTo(description);
  }

  @Test
  void a_maelstrom_run_is_described_by_its_log() throws IOException {
    Files.writeString(
        folder.resolve("jepsen.log"),
        "Command line:\nlein run test --bin ./node --nemesis partition --latency 100\n");
    RunSetup setup = RunSetup.of(folder, Json.object().put("valid?", true));
    assertThat(setup.program()).hasValue("./node");
    assertThat(setup.faults()).containsExactly("partition");
    assertThat(setup.latency()).hasValue("network latency 100 ms");
    assertThat(setup.harness()).isEqualTo("on Maelstrom");
  }

  @ParameterizedTest
  @CsvSource({
    "test --bin a, none, in real time",
    "test --bin a --plan plan.json, as in its plan, in real time",
    "check history.edn, '', ''"
  })
  void only_a_test_without_a_plan_is_known_to_have_had_no_faults(
      String command, String faults, String harness) throws IOException {
    var results = Json.object().put("command", command);
    results.putObject("options").put("latency", 0).putArray("nemesis");
    RunSetup setup = RunSetup.of(folder, results);
    assertThat(setup.describeFaults()).isEqualTo(faults);
    assertThat(setup.harness()).isEqualTo(harness);
    assertThat(setup.latency()).isEmpty();
  }
}

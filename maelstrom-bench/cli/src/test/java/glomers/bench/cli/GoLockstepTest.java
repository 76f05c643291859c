package glomers.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import glomers.bench.json.Json;
import glomers.bench.lockstep.GoOverlay;
import glomers.bench.node.Guest;
import glomers.bench.project.Builder;
import glomers.bench.project.NamedFile;
import glomers.bench.project.Target;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests Go sources that run in lockstep, with the Go on the {@code PATH}. */
@Tag("thorough")
final class GoLockstepTest {

  private static final Path EXPERIMENTS = TestPrograms.find("cli", "lockstep.go");
  private static final String IDS = "test -w unique-ids --simulate --no-store --time-limit 1 ";
  private static final Map<String, String> ON_A_MAC =
      Map.of("JAVA_TOOL_OPTIONS", "-Dos.name=Darwin");

  private static int minor;

  @TempDir Path folder;

  @BeforeAll
  static void requireSupportedGo() throws Exception {
    String version = output(new ProcessBuilder("sh", "-c", "go env GOVERSION"));
    minor = version.startsWith("go1.") ? Integer.parseInt(version.split("\\D+")[2]) : 0;
    assumeTrue(
        minor >= GoOverlay.OLDEST_MINOR && minor <= GoOverlay.NEWEST_MINOR,
        "there is no Go that runs in lockstep");
  }

  private static String output(ProcessBuilder command) throws Exception {
    Process process = command.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    process.waitFor();
    return output;
  }

  private static BenchCli experiment(String name, String options) {
    return BenchCli.run(IDS + options + " --bin " + EXPERIMENTS + " -- " + name);
  }

  /** Returns the place of the fixture's line whose comment is the marker. */
  private static String line(String marker) throws IOException {
    List<String> lines = Files.readAllLines(EXPERIMENTS);
    return "lockstep.go:"
        + IntStream.rangeClosed(1, lines.size())
            .filter(number -> lines.get(number - 1).endsWith("// " + marker))
            .findFirst()
            .orElseThrow();
  }

  private static String find(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results().findFirst().orElseThrow().group(1);
  }

  @Test
  void a_seed_determines_all_randomness_whatever_the_environment() throws Exception {
    String command = IDS + "--node-count 3 --rate 200 --seed 1 --bin " + EXPERIMENTS + " -- random";
    String first = BenchCli.run(command).out();
    assertThat(first).contains("VALID  unique-ids").doesNotContain("INVALID");
    Map<String, String> padding = new HashMap<>(ON_A_MAC);
    IntStream.range(0, 60).forEach(index -> padding.put("PADDING" + index, "x".repeat(10_000)));
    String second = BenchCli.inOwnJvm(folder, padding, command).out();
    assertThat(find("history hash +(\\w+)", second)).isEqualTo(find("history hash +(\\w+)", first));
  }

  @ParameterizedTest
  @CsvSource({
    "clock, --node-count 1 --concurrency 10 --rate 2000",
    "polls, --node-count 2 --rate 50",
    "signals, '--node-count 3 --rate 50 --nemesis kill,pause --nemesis-interval 0.2'",
    "redirects, --node-count 1 --rate 500 --concurrency 10 --preempt always",
    "allocates, --node-count 1 --rate 500"
  })
  void a_correct_node_is_valid(String name, String options) {
    BenchCli bench = experiment(name, options + " --runs 2 --seed 1");
    assertThat(bench.out()).as(bench.toString()).contains("VALID  2 of 2 seeds valid");
  }

  @Test
  void data_survives_a_kill_after_a_synchronous_write() {
    BenchCli bench =
        experiment(
            "persists",
            "--node-count 2 --rate 100 --nemesis kill --nemesis-interval 0.1 --max-down 1 --keep-files --runs 3 --seed 1");
    assertThat(bench.out()).as(bench.toString()).contains("VALID  3 of 3 seeds valid");
  }

  @Test
  void the_overlay_differs_between_installations_so_that_go_does_not_reuse_its_paths()
      throws Exception {
    Path root = goRoot();
    Path link = Files.createSymbolicLink(folder.resolve("go"), root);
    var overlay = new GoOverlay(minor);
    String file = "runtime/lockstep_stacks.go";
    assertThat(overlay.apply(link).get(file)).isNotEqualTo(overlay.apply(root).get(file));
  }

  private static Path goRoot() throws Exception {
    return Path.of(output(new ProcessBuilder("go", "env", "GOROOT")).strip());
  }

  @Test
  void a_message_may_be_larger_than_the_buffers_of_the_connection() {
    BenchCli bench =
        BenchCli.run(
            "test -w echo --simulate --no-store --time-limit 1 --value-bytes 300000 --bin "
                + EXPERIMENTS);
    assertThat(bench.status()).as(bench.toString()).isZero();
  }

  @Test
  void a_panic_and_a_deadlock_are_reported_with_their_source_lines() throws IOException {
    assertThat(experiment("panic", "--node-count 1 --seed 2").out())
        .contains(
            "n0 exited with status 2", "index out of range [7] with length 0 at " + line("PANIC"));
    assertThat(
            experiment(
                    "deadlock",
                    "--node-count 1 --concurrency 3 --rate 50 --availability total --seed 2")
                .out())
        .contains("waiting for a mutex at " + line("DEADLOCK"));
  }

  @ParameterizedTest
  @CsvSource({
    "node.go, split, duplicate-id",
    "node.go, map, concurrent map writes",
    "lockstep.go, append, duplicate-id"
  })
  void a_race_is_shrunk_to_a_plan_that_reproduces_it(String file, String race, String finding) {
    Path source = TestPrograms.find("cli", file);
    BenchCli bench =
        BenchCli.run(
            "test -w unique-ids --simulate --time-limit 1 --node-count 1 --concurrency 4 --rate 300"
                + " --runs 8 --seed 1 --shrink-seconds 3600 --store %s --bin %s -- %s"
                    .formatted(folder, source, race));
    assertThat(bench.out()).as(bench.toString()).contains(finding, "preempted at " + file + ":");
    String plan = find("reproduce .*--plan (\\S+)", bench.out());
    assertThat(BenchCli.run("test --no-store --bin " + source + " --plan " + plan).out())
        .contains(finding);
  }

  @Test
  void a_node_changes_only_its_own_copies_of_files() throws IOException {
    List<String> names = List.of("changed", "kept", "removed", "tree/leaf");
    Files.createDirectory(folder.resolve("tree"));
    for (String name : names) {
      Files.writeString(folder.resolve(name), "host");
    }
    assertThat(experiment("files " + folder, "--node-count 1 --no-shrink").out())
        .contains(
            "changed=host+node,true removed=,false tree/leaf=,false renamed=new,true kept=host,true");
    try (Stream<Path> files = Files.walk(folder)) {
      assertThat(files.filter(Files::isRegularFile))
          .containsExactlyInAnyOrderElementsOf(names.stream().map(folder::resolve).toList())
          .allSatisfy(file -> assertThat(file).hasContent("host"));
    }
  }

  @Test
  void synced_data_survives_a_kill_and_unsynced_data_may_be_lost() {
    String search =
        "swarm -w lin-kv --no-store --no-shrink --mode deep --seed 1 --seed-time 3600 --bin "
            + TestPrograms.find("cli", "raft.go");
    assertThat(BenchCli.run(search + " --runs 4").out())
        .contains("The nodes sync files", "VALID  4 of 4 seeds valid", " kills");
    assertThat(BenchCli.run(search + " --time 3600 -- --bug ack-before-sync").out())
        .contains("INVALID  lin-kv");
  }

  @ParameterizedTest
  @CsvSource({
    "socket, opens a socket, SOCKET",
    "child, starts another process, CHILD",
    "bypasses, blocks in a system call, BYPASS"
  })
  void a_node_that_leaves_the_simulation_gets_a_reason_and_no_verdict(
      String name, String reason, String marker) throws IOException {
    BenchCli bench = experiment(name, "--node-count 1");
    assertThat(bench.status()).as(bench.toString()).isEqualTo(254);
    assertThat(bench.err()).contains("in lockstep: n0 " + reason + " at " + line(marker));
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void a_check_traces_a_program_that_lockstep_refuses() throws IOException {
    BenchCli bench =
        BenchCli.run(
            "2 %s --no-store --no-quick --simulate --time-limit 1 --rate 20 -- spins"
                .formatted(EXPERIMENTS));
    assertThat(bench.out())
        .as(bench.toString())
        .contains(
            "without letting another goroutine run at " + line("SPIN") + ", so the bench traces",
            "\nVALID  2 passes");
  }

  @ParameterizedTest
  @ValueSource(strings = {"go1.21.13", "go1.99.0", "devel go1.26-abcdef"})
  void an_untested_go_gets_one_line_and_processes_on_a_mac(String version) throws Exception {
    Path tools = Files.createDirectory(folder.resolve("tools"));
    String real = output(new ProcessBuilder("sh", "-c", "command -v go")).strip();
    Path go =
        Files.writeString(
            tools.resolve("go"),
            "#!/bin/sh\n[ \"$2\" = GOVERSION ] && echo '%s' || exec '%s' \"$@\"\n"
                .formatted(version, real));
    assertThat(go.toFile().setExecutable(true)).isTrue();
    Map<String, String> environment = new HashMap<>(ON_A_MAC);
    environment.put("PATH", tools + ":" + System.getenv("PATH"));
    String check = "1 %s --no-store --no-quick --time-limit 1".formatted(EXPERIMENTS);
    assertThat(BenchCli.inOwnJvm(folder, environment, check).out())
        .containsOnlyOnce("Cannot simulate")
        .contains("and this is " + version + ", so the nodes run as processes", "as processes in");
  }

  @Test
  void a_program_with_cgo_is_not_built_for_lockstep() throws Exception {
    assumeTrue(output(new ProcessBuilder("go", "env", "CGO_ENABLED")).startsWith("1"));
    Path source =
        Files.writeString(
            folder.resolve("node.go"), "package main\n\nimport \"C\"\n\nfunc main() {}\n");
    assertThatThrownBy(() ->
            NamedFile.describe(
                source, new Builder(folder.resolve("cache"), _ -> {}), Target.SIMULATION))
        .isInstanceOf(Guest.Unsupported.class)
        .hasMessageContaining("uses cgo");
  }

  @Test
  void a_check_on_a_mac_shrinks_a_failure_and_changes_no_file_of_the_repository() throws Exception {
    Path repository = Files.createDirectories(folder.resolve("my solutions/broadcast")).getParent();
    Files.copy(TestPrograms.find("cli", "flood.go"), repository.resolve("broadcast/main.go"));
    Files.writeString(repository.resolve("go.mod"), "module solutions\n\ngo 1.19\n");
    BenchCli bench =
        BenchCli.inOwnJvm(repository, ON_A_MAC, "3c --shrink-seconds 3600 --store ../store");
    assertThat(bench.out())
        .as(bench.toString())
        .contains("simulated in", "Smallest failing run: 2 nodes", "dropped by partition")
        .containsPattern("reproduce .*broadcast' --plan");
    try (Stream<Path> files = Files.walk(repository)) {
      assertThat(files.filter(Files::isRegularFile)).hasSize(2);
    }
  }

  @Test
  void the_overlay_compiles_for_apple_silicon() throws Exception {
    Path root = goRoot();
    Map<String, String> replacements = new HashMap<>();
    for (Map.Entry<String, String> file : new GoOverlay(minor).apply(root).entrySet()) {
      Path copy = Files.writeString(folder.resolve(replacements.size() + ".go"), file.getValue());
      replacements.put(root.resolve("src").resolve(file.getKey()).toString(), copy.toString());
    }
    Files.write(folder.resolve("overlay.json"), Json.bytes(Map.of("Replace", replacements)));
    Path supervisor = Files.writeString(folder.resolve("main.go"), GoOverlay.supervisor());
    var build =
        new ProcessBuilder(
            "go", "build", "-tags", "faketime", "-overlay", "overlay.json", supervisor.toString());
    build
        .directory(folder.toFile())
        .environment()
        .putAll(Map.of("GOOS", "darwin", "GOARCH", "arm64"));
    assertThat(output(build)).isEmpty();
    assertThat(folder.resolve("main")).exists();
  }
}

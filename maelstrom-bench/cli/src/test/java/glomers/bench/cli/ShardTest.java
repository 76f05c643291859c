package glomers.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import glomers.bench.runner.Shard;
import glomers.broadcast.BroadcastProgram;
import glomers.broadcast.broken.NeverResends;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests splitting a sweep into shards that run on independent machines. */
@Tag("integration")
final class ShardTest {

  private static final String OPTIONS =
      "-w broadcast --node-count 3 --time-limit 2 --rate 20 --bin ";

  @TempDir static Path program;

  private static String test;

  @TempDir Path directory;

  @BeforeAll
  static void nameTheProgram() throws IOException {
    test = OPTIONS + ProgramFolder.naming(BroadcastProgram.class, program);
  }

  private Path file(String name) {
    return directory.resolve(name);
  }

  @Test
  void every_run_of_a_sweep_belongs_to_exactly_one_shard() {
    for (int count : List.of(1, 3, 7, 20)) {
      int[] places =
          IntStream.rangeClosed(1, count)
              .mapToObj(number -> new Shard(number, count))
              .flatMapToInt(shard -> shard.places(16))
              .sorted()
              .toArray();
      assertThat(places).containsExactly(IntStream.range(0, 16).toArray());
    }
    for (String nonsense : List.of("", "3", "0/3", "4/3", "-1/3", "1/3/5", "a/b")) {
      assertThatIllegalArgumentException().isThrownBy(() -> Shard.parse(nonsense));
    }
  }

  @Test
  void merged_shards_give_the_same_result_as_the_whole_sweep() throws IOException {
    String sweep = "test " + test + " --simulate --seed 5 --runs 7 --results ";
    for (int number = 1; number <= 3; number++) {
      BenchCli part = BenchCli.run(sweep + file(number + ".jsonl") + " --shard " + number + "/3");
      assertThat(part.status()).as(part.toString()).isZero();
      assertThat(part.out()).containsPattern(" cores?, shard " + number + "/3");
    }
    BenchCli whole = BenchCli.run(sweep + file("whole.jsonl"));
    assertThat(whole.out()).contains("7 of 7 seeds valid");

    BenchCli merged =
        BenchCli.run("merge " + file("3.jsonl") + " " + file("1.jsonl") + " " + file("2.jsonl"));
    assertThat(merged.status()).as(merged.toString()).isZero();
    assertThat(merged.out()).contains("VALID  7 of 7 seeds valid, in 3 files");
    String ofWhole = BenchCli.run("merge " + file("whole.jsonl")).out();
    assertThat(row(merged.out())).isEqualTo(row(ofWhole));

    Path part = file("2.jsonl");
    Files.writeString(
        part,
        Files.readString(part)
            .replace("maelstrom-bench test", "java -jar '/other place/test it/bench.jar' test"));
    assertThat(BenchCli.run("merge " + file("1.jsonl") + " " + part).out())
        .as("of parts from benches in different places")
        .contains("5 of 5 seeds valid, 2 missing");
  }

  @Test
  void a_full_disk_is_not_reported_as_a_bug_in_the_bench() {
    assumeTrue(Files.exists(Path.of("/dev/full")), "there is no /dev/full");
    BenchCli bench = BenchCli.run("test " + test + " --simulate --runs 1 --results /dev/full");
    assertThat(bench.status()).isEqualTo(254);
    assertThat(bench.err()).startsWith("Cannot write the results: ");
  }

  /** Returns the table's broadcast row, without the duration. */
  private static String row(String out) {
    return out.lines()
        .filter(line -> line.startsWith("| broadcast"))
        .findFirst()
        .orElseThrow()
        .replaceFirst("[^|]*\\|$", "");
  }

  @Test
  void merge_reports_missing_seeds_and_counts_duplicate_seeds_once() throws IOException {
    String sweep = "test " + test + " --simulate --seed 5 --runs 4 --shard ";
    BenchCli.run(sweep + "2/2 --results " + file("2.jsonl"));
    String lines = Files.readString(file("2.jsonl"));
    Files.writeString(file("2.jsonl"), lines.substring(0, lines.length() - 20));

    BenchCli merged = BenchCli.run("merge " + file("2.jsonl") + " " + file("2.jsonl"));
    assertThat(merged.status()).as(merged.toString()).isEqualTo(2);
    assertThat(merged.out())
        .contains("broadcast: 3 of 4 seeds are missing; the first is at position 1")
        .contains("1 duplicate seeds were counted only once")
        .contains("UNKNOWN  1 of 1 seeds valid, 3 missing, in 2 files");
  }

  @Test
  void merge_reports_a_failure_with_the_command_that_reproduces_it() throws IOException {
    BenchCli part =
        BenchCli.run(
            "test "
                + OPTIONS
                + ProgramFolder.naming(NeverResends.class, file("bin"))
                + " --nemesis partition --nemesis-interval 1 --simulate --no-shrink --seed 1 --runs 4"
                + " --shard 1/2 --results "
                + file("1.jsonl")
                + " --no-store -- --step flood");
    assertThat(part.status()).as(part.toString()).isEqualTo(1);
    BenchCli merged = BenchCli.run("merge " + file("1.jsonl"));
    assertThat(merged.status()).isEqualTo(1);
    assertThat(merged.out())
        .contains("INVALID  broadcast, 2 seeds, first seed 1: ")
        .containsPattern("reproduce     .*--simulate --seed \\d+ -- --step flood")
        .doesNotContain("--shard")
        .doesNotContain("--results");
  }

  @Test
  void a_released_search_in_which_an_operation_never_succeeded_stays_invalid() throws IOException {
    String line =
"""
{"sweep":"swarm","test":"lin-kv","order":0,"seeds":10,"limits":{},"place":%1$d,"seed":%1$d,"verdict":"valid",\
"validByOtherRules":true,"findings":[],"reason":"","figures":{"isValid":true,"messagesPerOperation":0.0,"bytesPerOperation":0.0,\
"medianMillis":null,"maxMillis":null,"operationMedianMillis":0.214,"operationMaxMillis":0.422,"okFraction":0.0625},\
"details":{"conditions":[],"warnings":{},"succeeded":["write"],"neverSucceeded":{"cas":"refused"}},\
"repeatable":true,"undecided":false,"seconds":1,"features":["--workload lin-kv"],"command":"maelstrom-bench test"}\
""";
    Files.write(file("released.jsonl"), IntStream.range(0, 10).mapToObj(line::formatted).toList());

    BenchCli merged = BenchCli.run("merge " + file("released.jsonl"));

    assertThat(merged.status()).as(merged.toString()).isEqualTo(1);
    assertThat(merged.out())
        .contains("never-ok: no cas operation succeeded in any seed (10 tried)");
  }

  @Test
  void suites_and_swarms_can_be_sharded() throws IOException {
    Path list = file("list.txt");
    Files.writeString(
        list, "calm | " + test + " | --max-millis 5000\nlossy | " + test + " --loss 0.1\n");
    String suite = "suite " + list + " --simulate --runs 3 --shard ";
    for (int number = 1; number <= 2; number++) {
      BenchCli.run(suite + number + "/2 --results " + file("suite" + number + ".jsonl"));
    }
    BenchCli merged = BenchCli.run("merge " + file("suite1.jsonl") + " " + file("suite2.jsonl"));
    assertThat(merged.status()).as(merged.toString()).isZero();
    assertThat(merged.out()).contains("| calm ").contains("| lossy ").contains("3 of 3 valid");

    String swarm =
        "swarm -w broadcast --bin "
            + program
            + " --time-limit 2 --runs 4 --seed 3 --no-shrink --shard ";
    for (int number = 1; number <= 2; number++) {
      BenchCli.run(swarm + number + "/2 --results " + file("swarm" + number + ".jsonl"));
    }
    BenchCli both =
        BenchCli.run("merge --coverage " + file("swarm1.jsonl") + " " + file("swarm2.jsonl"));
    assertThat(both.status()).as(both.toString()).isZero();
    assertThat(both.out()).contains("| feature").contains("VALID  4 of 4 seeds valid");

    BenchCli mixed = BenchCli.run("merge " + file("suite1.jsonl") + " " + file("swarm2.jsonl"));
    assertThat(mixed.status()).isEqualTo(254);
    assertThat(mixed.err()).contains("the files are from different sweeps");
  }

  @Test
  void invalid_shard_options_are_rejected() {
    assertThat(BenchCli.run("test " + test + " --simulate --runs 4 --shard 1/2").err())
        .contains("--shard needs --seed");
    assertThat(BenchCli.run("test " + test + " --simulate --seed 1 --runs 4 --shard 3/2").err())
        .contains("--shard must be K/N");
    assertThat(BenchCli.run("test " + test + " --simulate --seed 1 --shard 1/2").err())
        .contains("--shard and --results need --simulate");
    assertThat(BenchCli.run("merge " + file("none.jsonl")).err()).contains("There is no file");
  }

  @Test
  void an_invalid_result_line_is_reported_with_the_offending_field() throws IOException {
    BenchCli.run("test " + test + " --simulate --seed 1 --runs 2 --results " + file("good.jsonl"));
    String good = Files.readString(file("good.jsonl"));
    assertThat(merged(good.replaceFirst("\"place\":0", "\"place\":-1"), StandardCharsets.UTF_8))
        .contains("line 1 is not a valid result: place must be at least 0, not -1");
    assertThat(merged(good.replaceFirst("\"verdict\":[^,]*,", ""), StandardCharsets.UTF_8))
        .contains("line 1 is not a valid result: verdict is missing");
    assertThat(merged("[".repeat(200_000) + "\n" + good, StandardCharsets.UTF_8))
        .contains("line 1 is not a valid result: values are nested");
    assertThat(merged("é" + good, StandardCharsets.ISO_8859_1)).contains("not UTF-8");
    assertThat(merged("\ufeff" + good, StandardCharsets.UTF_16LE)).isEmpty();
    assertThat(merged("\n" + good + "\n\n", StandardCharsets.UTF_8)).isEmpty();
  }

  /** Merges a file with the given content, and returns the error output. */
  private String merged(String text, Charset charset) throws IOException {
    return BenchCli.run("merge " + Files.writeString(file("changed.jsonl"), text, charset)).err();
  }
}

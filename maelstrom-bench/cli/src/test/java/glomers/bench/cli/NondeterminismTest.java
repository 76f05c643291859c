package glomers.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.junit.Seeds;
import glomers.bench.runner.RunSummary;
import glomers.bench.suite.SeedLine;
import glomers.bench.verdict.Validity;
import glomers.uniqueids.UniqueIdsProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the bench detects several kinds of nondeterministic node. */
@Tag("integration")
final class NondeterminismTest {

  private static final String RANDOM_SUFFIX = "../examples/java/RandomSuffix.java";

  private static final String IDS =
      "test --simulate -w unique-ids --node-count 3 --time-limit 10 --rate 100 --no-store --no-shrink --bin ";

  private static final String BROADCAST =
      "test --simulate -w broadcast --node-count 3 --time-limit 10 --rate 20 --no-store --no-shrink --bin ";

  private static String source(String name) {
    return Path.of("src/test/resources/glomers/bench/repeat", name).toAbsolutePath().toString();
  }

  @Test
  void a_node_that_iterates_over_an_identity_hash_set_is_reported_as_not_repeatable() {
    BenchCli bench = BenchCli.run(BROADCAST + source("IdentitySet.java") + " --seed 1 --runs 2");
    assertThat(bench.status()).as(bench.toString()).isZero();
    assertThat(bench.out())
        .containsPattern(
            "  - not-repeatable \\(warning\\): .*[.] First run: (n\\d sent n\\d) \\{.*\"told\",\"value\":(\\d+).*"
                + " at (\\d\\.\\d+ s); second run: \\1 .*\"told\",\"value\":(?!\\2\\D)\\d+.* at \\3 \\(1 seed, first 1\\)\n")
        .contains("VALID  2 of 2 seeds valid, 1 not repeatable, in ");

    BenchCli repetition =
        BenchCli.run(BROADCAST + source("IdentitySet.java") + " --seed 1 --runs 1");
    assertThat(repetition.out()).contains("not-repeatable (warning): ", "1 not repeatable");
  }

  @Test
  void a_failing_seed_is_also_reported_as_not_repeatable() {
    String lossy = BROADCAST + source("IdentitySet.java") + " --loss 0.1 --seed 2";
    BenchCli sweep = BenchCli.run(lossy + " --runs 2");
    assertThat(sweep.status()).isEqualTo(1);
    assertThat(sweep.out())
        .containsPattern("INVALID  broadcast, 2 seeds, first seed 2: (lost|incomplete-node)")
        .containsPattern(
            "not-repeatable \\(warning\\): .*[.] First run: n\\d sent .*; second run: n\\d sent ")
        .containsPattern("2 of 2 seeds failed, 2 not repeatable");
    BenchCli alone = BenchCli.run(lossy);
    assertThat(alone.status()).isEqualTo(1);
    assertThat(alone.out())
        .contains("\n  - lost: ", "\n  - not-repeatable (warning): ")
        .contains(
            "\n  - this run had conditions that Maelstrom never produces: messages lost outside partitions\n")
        .containsPattern("\n  - Other anomalies, possibly with the same cause: \\d+ × lost");
  }

  @Test
  void a_node_that_uses_identity_hash_codes_is_reported_as_not_repeatable() {
    BenchCli bench = BenchCli.run(IDS + RANDOM_SUFFIX + " --seed 1 --runs 2");
    assertThat(bench.status()).as(bench.toString()).isZero();
    assertThat(bench.out())
        .containsPattern(
            "not-repeatable \\(warning\\): .*[.] First run: (n\\d sent c\\d+) .*\"id\":\"(\\S+)\".*; second run: \\1 .*\"id\":\"")
        .contains("2 of 2 seeds valid, 1 not repeatable");
  }

  @Test
  void a_static_counter_is_reported_and_does_not_leak_between_the_seeds_of_a_sweep(
      @TempDir Path directory) throws IOException {
    String seeds = IDS + source("StaticCounter.java") + " --nemesis kill --seed ";
    BenchCli sweep =
        BenchCli.run(seeds + "1 --runs 12 --results " + directory.resolve("seeds.jsonl"));
    assertThat(sweep.out())
        .contains("StaticCounter.count is a mutable static field")
        .doesNotContain("not-repeatable", "not repeatable");
    List<Long> failed = new ArrayList<>();
    for (String line : Files.readAllLines(directory.resolve("seeds.jsonl"))) {
      RunSummary summary = SeedLine.read(line).outcome();
      if (summary.validity() == Validity.INVALID) {
        failed.add(summary.seed());
      }
    }
    assertThat(failed).as(sweep.out()).isNotEmpty().hasSizeLessThan(12);
    for (long seed = 1; seed <= 12; seed++) {
      BenchCli alone = BenchCli.run(seeds + seed);
      assertThat(alone.status()).as("seed %d", seed).isEqualTo(failed.contains(seed) ? 1 : 0);
      assertThat(alone.out()).doesNotContain("not-repeatable");
    }
  }

  @Test
  void a_deterministic_node_gets_no_warning(@TempDir Path directory) throws IOException {
    BenchCli bench =
        BenchCli.run(
            "test --simulate -w unique-ids --node-count 3 --time-limit 10"
                + " --rate 100 --nemesis kill,partition --seed 1 --runs "
                + Seeds.atMost(60)
                + " --bin "
                + ProgramFolder.naming(UniqueIdsProgram.class, directory));
    assertThat(bench.status()).as(bench.toString()).isZero();
    assertThat(bench.out()).doesNotContain("repeatable", "static field");
  }
}

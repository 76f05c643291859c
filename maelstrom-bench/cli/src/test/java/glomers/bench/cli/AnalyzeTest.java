package glomers.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that {@code analyze} gives a stored run the same verdict as the original test. */
@Tag("integration")
final class AnalyzeTest {

  private static final Path PROGRAM = Path.of("src/test/resources/released/programs/GSet.java");

  @TempDir Path store;

  /** The cases cover data lost in a crash, stale reads, and low availability. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "0 | VALID | --nemesis kill --nemesis-interval 1 --durability survivors --seed 2",
        "1 | stale-read | --latency 10 --max-stale 0.1 --seed 1",
        "1 | unavailable | --nemesis kill --nemesis-interval 1 --availability total --seed 2",
      })
  void analyze_reproduces_the_verdict_of_a_stored_run(int status, String words, String options) {
    String test = "test -w g-set --node-count 3 --time-limit 10 --rate 50 --simulate --no-shrink ";
    String where = " --store " + store;
    BenchCli tested = BenchCli.run(test + options + " --bin " + PROGRAM + where);
    assertThat(tested.status()).as(tested.toString()).isEqualTo(status);
    BenchCli analyzed = BenchCli.run("analyze" + where);
    assertThat(analyzed.status()).as(analyzed.toString()).isEqualTo(status);
    assertThat(analyzed.out()).contains(words);
    assertThat(BenchCli.run("analyze" + where).status())
        .as("of what was analyzed")
        .isEqualTo(status);
  }
}

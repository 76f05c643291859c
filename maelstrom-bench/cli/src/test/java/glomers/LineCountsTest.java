package glomers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the rounded sizes of the steps in the README. */
@Tag("integration")
final class LineCountsTest {

  /** Allows for rounding and for ordinary edits, so that only a misleading size fails. */
  private static final int TOLERANCE_PERCENT = 20;

  @ParameterizedTest
  @CsvSource({
    "broadcast, batch, BatchNode",
    "broadcast, hub, HubNode",
    "g-counter, g-counter, GCounterNode",
    "g-counter, quiescent, QuiescentNode",
    "kafka-log, clocks, ClocksNode",
    "kafka-log, raft, RaftServer",
    "txn-rw-register, read-committed, ReadCommittedNode",
    "txn-rw-register, deltas, DeltaTxnNode"
  })
  void the_readme_states_the_approximate_size_of_a_step(String module, String step, String node)
      throws IOException {
    long lines = new StepSize(module).withDependencies(node);

    assertThat(sizeInTheReadme(step))
        .as("the size of %s in README.md; replace it with %d, rounded", step, lines)
        .isCloseTo(lines, withinPercentage(TOLERANCE_PERCENT));
  }

  private static long sizeInTheReadme(String step) throws IOException {
    String readme = Files.readString(Path.of("../../README.md"));
    Matcher cell = Pattern.compile("\\| `" + step + "` \\| ([\\d,]+) \\|").matcher(readme);
    assertThat(cell.find()).as("README.md has a size for %s", step).isTrue();
    return Long.parseLong(cell.group(1).replace(",", ""));
  }
}

package glomers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the line counts that the README and the lessons state. */
@Tag("integration")
final class LineCountsTest {

  /** Matches "115 lines" and "115 lines, or 341". */
  private static final Pattern COUNT = Pattern.compile("\\d[\\d,]* lines(, or [\\d,]*\\d)?");

  @ParameterizedTest
  @CsvSource({
    "echo, ''",
    "unique-ids, ''",
    "broadcast, StarNode",
    "g-counter, GCounterNode",
    "kafka-log, ClocksNode LeaderNode",
    "txn-rw-register, ReadCommittedNode"
  })
  void a_challenge_states_each_count_once(String module, String nodes) throws IOException {
    StepSize size = new StepSize(module);
    List<String> actual =
        Stream.of(nodes.split(" "))
            .filter(node -> !node.isEmpty())
            .map(node -> countInTheLesson(size, node))
            .toList();

    assertThat(countsInThePagesOf(module)).isEqualTo(actual);
  }

  @ParameterizedTest
  @CsvSource({
    "broadcast, star, StarNode",
    "broadcast, hub, HubNode",
    "g-counter, g-counter, GCounterNode",
    "g-counter, quiescent, QuiescentNode",
    "kafka-log, clocks, ClocksNode",
    "txn-rw-register, read-committed, ReadCommittedNode",
    "txn-rw-register, deltas, DeltaTxnNode"
  })
  void the_table_in_the_readme_has_the_size_of_a_step(String module, String step, String node)
      throws IOException {
    assertThat(readmeCellAfter(step))
        .isEqualTo(format("%,d", new StepSize(module).withDependencies(node)));
  }

  @Test
  void the_table_in_the_readme_has_the_size_of_rafts_algorithm_and_of_the_whole_step()
      throws IOException {
    StepSize size = new StepSize("kafka-log");
    long algorithm = size.ofPackages("raft", "paper");
    assertThat(readmeCellAfter("raft"))
        .isEqualTo(format("%,d of %,d", algorithm, size.withDependencies("RaftServer")));
  }

  /** Returns a node's count. The README's table has the total of every step but {@code leader}. */
  private static String countInTheLesson(StepSize size, String node) {
    if (node.equals("LeaderNode")) {
      return format("%,d lines, or %,d", size.alone(node), size.withDependencies(node));
    }
    return format("%,d lines", size.alone(node));
  }

  private static List<String> countsInThePagesOf(String module) throws IOException {
    List<String> counts = new ArrayList<>();
    try (Stream<Path> files = Files.list(Path.of("../..", module))) {
      for (Path page : files.filter(file -> file.toString().endsWith(".md")).sorted().toList()) {
        COUNT.matcher(Files.readString(page)).results().forEach(count -> counts.add(count.group()));
      }
    }
    return counts;
  }

  private static String readmeCellAfter(String step) throws IOException {
    Pattern cell = Pattern.compile("\\| `" + step + "` \\| (\\d[^|]*) \\|");
    String readme = Files.readString(Path.of("../../README.md"));
    return cell.matcher(readme).results().findFirst().orElseThrow().group(1);
  }

  private static String format(String template, Object... numbers) {
    return String.format(Locale.ROOT, template, numbers);
  }
}

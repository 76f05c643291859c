package glomers.web.site;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.course.Course;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ChallengeTestsTest {

  /** A screen that has only quick runs would otherwise pass a node that gives up retrying. */
  @ParameterizedTest
  @CsvSource({"3b, false", "3c, true", "4, true", "6c, true"})
  void the_light_runs_have_the_partitions_of_their_scenario(String id, boolean hasPartitions) {
    List<String> flags =
        ChallengeTests.quick(Course.select(id).getFirst())
            .valueStream()
            .map(run -> run.path("flags").asString())
            .toList();

    assertThat(flags.getLast()).contains("--rate 10", "--time-limit 20");
    assertThat(flags.getLast().contains("--nemesis partition")).isEqualTo(hasPartitions);
  }
}

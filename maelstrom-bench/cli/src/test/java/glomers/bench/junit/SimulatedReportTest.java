package glomers.bench.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import glomers.bench.fixture.Fixtures;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/** Checks the {@link RunArchive} that this module provides to JUnit tests. */
@Tag("integration")
final class SimulatedReportTest {

  @Simulated("-w unique-ids --node-count 2 --rate 10 --time-limit 1 --seed 1 --runs 1")
  void a_failure_names_an_html_report(Seeds seeds) {
    Throwable failure = catchThrowable(() -> seeds.areValid(Fixtures.idsByPerNodeCounter()));

    assertThat(failure).isInstanceOf(AssertionError.class);
    String page =
        failure.getMessage().replaceFirst("(?s).*\n  report +(\\S+)\n  reproduce .*", "$1");
    assertThat(Path.of(page)).exists().content().contains("duplicate-id");
  }
}

package glomers;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.course.Course;
import glomers.bench.options.Setting;
import glomers.bench.options.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the starters' retry policies against the latencies of their scenarios. */
final class StarterRetriesTest {

  private static final Pattern FIRST_WAIT =
      Pattern.compile("RetryPolicy\\.forever\\(Duration\\.ofMillis\\((\\d+)\\)");

  @ParameterizedTest
  @CsvSource({
    "broadcast, broadcast/starter/MyBroadcast.java",
    "g-counter, g-counter/starter/MyCounter.java",
    "kafka, kafka-log/starter/MyLog.java",
    "txn-rw-register, txn-rw-register/starter/MyTransactions.java"
  })
  void a_starter_resends_nothing_before_a_round_trip_has_passed(String workload, String starter)
      throws IOException {
    Matcher policy = FIRST_WAIT.matcher(Files.readString(Path.of("../..", starter)));
    assertThat(policy.find()).as("%s has a retry policy", starter).isTrue();
    long shortestWaitMillis = Long.parseLong(policy.group(1)) / 2; // jitter can halve the wait
    List<Settings> scenarios =
        Course.ALL.stream()
            .filter(challenge -> challenge.workload().equals(workload))
            .flatMap(challenge -> challenge.scenarios().values().stream())
            .toList();

    assertThat(scenarios)
        .isNotEmpty()
        .allSatisfy(scenario ->
            assertThat(shortestWaitMillis)
                .isGreaterThan(2 * scenario.get(Setting.LATENCY).orElse(0).longValue()));
  }
}

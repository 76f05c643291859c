package glomers.bench.explain;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.fixture.Scenes;
import glomers.bench.network.TracedMessage.Fate;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** Tests how much of a trace the terminal shows. */
final class TraceLengthTest {

  /** Returns the findings for a wrong read that needs the pauses, but none of the messages. */
  private static List<String> findings(int pauses, int messages) {
    Scenes scenes = new Scenes();
    for (int i = 0; i < pauses; i++) {
      scenes.fault(10 * i, "pause", true, "pause n" + i, "n" + i);
    }
    for (int i = 0; i < messages; i++) {
      String body = String.format(Locale.ROOT, "{\"type\":\"ping_%d\"}", i);
      scenes.sent(1_000 + 10 * i, 1_001 + 10 * i, "n0", "n1", Fate.DELIVERED, body);
    }
    scenes.succeeded(5_000, 1, "n1", "read", "null", "[]");
    return scenes.findings(scenes.anomaly("stale-read", "A value is missing.", 0));
  }

  private static long count(List<String> lines, String text) {
    return lines.stream().filter(line -> line.contains(text)).count();
  }

  @Test
  void a_trace_of_thirty_lines_is_shown_whole() {
    List<String> lines = findings(2, 27);

    assertThat(lines).hasSize(1 + 30);
    assertThat(count(lines, "ping_")).isEqualTo(27);
  }

  @Test
  void a_longer_trace_loses_its_background_and_does_not_fill_the_space() {
    List<String> lines = findings(2, 28);

    assertThat(count(lines, "nemesis")).isEqualTo(2);
    assertThat(count(lines, "read → []")).isEqualTo(1);
    assertThat(count(lines, "ping_")).isZero();
    assertThat(lines.getLast()).endsWith("(28 more events not shown)");
  }

  @Test
  void related_events_are_cut_to_a_hundred_lines() {
    Scenes scenes = new Scenes();
    for (int i = 0; i < 150; i++) {
      scenes.fault(10 * i, "pause", true, "pause n" + i, "n" + i);
    }
    scenes.succeeded(5_000, 1, "n1", "read", "null", "[]");
    List<String> lines = scenes.trace(scenes.anomaly("stale-read", "It is stale.", 0)).text();

    assertThat(lines).hasSize(100 + 1);
    assertThat(count(lines, "read → []")).isEqualTo(1);
    assertThat(lines.getLast()).endsWith("(51 more events not shown)");
  }

  @Test
  void a_long_trace_keeps_all_of_its_required_events() {
    List<String> lines = findings(40, 200);

    assertThat(count(lines, "nemesis")).isEqualTo(40);
    assertThat(count(lines, "ping_")).isZero();
    assertThat(count(lines, "read → []")).isEqualTo(1);
  }
}

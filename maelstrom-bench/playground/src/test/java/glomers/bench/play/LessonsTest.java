package glomers.bench.play;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.explain.Advice;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class LessonsTest {

  @Test
  void the_playground_takes_its_steps_only_from_the_table_in_a_lesson() {
    assertThat(Lessons.json().at("/kafka/steps").propertyNames())
        .contains("list", "raft")
        .allMatch(step -> step.matches("[a-z-]+"));
  }

  @ParameterizedTest
  @EnumSource
  void advice_links_to_a_heading_of_a_lesson(Advice.Section section) {
    String[] address = section.toString().split("/README.md#");
    Stream<String> anchors =
        Lessons.textOf(address[0] + "/README.md")
            .lines()
            .filter(line -> line.startsWith("#"))
            .map(line ->
                line.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").strip().replace(' ', '-'));
    assertThat(anchors).contains(address[1]);
  }
}

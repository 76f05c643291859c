package glomers.bench.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ScenarioTest {

  @Test
  void a_line_has_a_name_test_options_and_optional_limits() {
    assertThat(
            Scenario.list(
                List.of(
                    "# name | options",
                    "",
                    "calm | -w echo --bin echo.jar",
                    "  eb-one | -w broadcast -- --round-millis 250 | --max-millis 600")))
        .containsExactly(
            new Scenario("calm", List.of("-w", "echo", "--bin", "echo.jar"), List.of()),
            new Scenario(
                "eb-one",
                List.of("-w", "broadcast", "--", "--round-millis", "250"),
                List.of("--max-millis", "600")));
  }

  @Test
  void a_quoted_argument_may_contain_spaces_and_bars_or_be_empty() {
    assertThat(Scenario.list(List.of("a | --bin 'my | node.py' --nemesis \"\" x\"y z\"")))
        .extracting(Scenario::arguments)
        .containsExactly(List.of("--bin", "my | node.py", "--nemesis", "", "xy z"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "a -w echo; Line 1 of the list must be NAME | OPTIONS OF test",
        "a | b | c | d; Line 1 of the list must be NAME | OPTIONS OF test",
        "a b | -w echo; Line 1 of the list must begin with a one-word name",
        "| -w echo; Line 1 of the list must begin with a one-word name",
        "a | ; Line 1 of the list has no options for the test command",
        "a | --bin \"b; Line 1 of the list has an unclosed quote",
        "# nothing; The list is empty",
      })
  void a_malformed_line_is_rejected_with_an_explanation(String line, String sentence) {
    assertThatThrownBy(() -> Scenario.list(List.of(line)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(sentence);
  }

  @Test
  void typographic_spaces_and_quotes_are_ordinary_characters() {
    List<String> words = List.of("--bin", "my\u3000dir/a\u00a0b", "--", "‘tis", "“hi”", "k=‘v’");
    assertThat(Scenario.list(List.of("a | " + String.join(" ", words))))
        .extracting(Scenario::arguments)
        .containsExactly(words);
  }

  @Test
  void a_duplicate_scenario_name_is_rejected() {
    assertThatThrownBy(() -> Scenario.list(List.of("a | x", "b | x", "a | x")))
        .hasMessage("Line 3 of the list repeats the name 'a'.");
  }
}

package glomers.core.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.core.message.WireSize;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class OptionsTest {

  @Test
  void an_option_has_its_given_value_or_its_default() {
    Options options = Options.parse(List.of("--round-millis", "300"));
    assertThat(options.millis("--round-millis", 100, 1)).isEqualTo(Duration.ofMillis(300));
    assertThat(options.number("--size", 4, 1)).isEqualTo(4);
    options.rejectUnknown();
  }

  @Test
  void the_message_size_is_capped_so_that_a_peer_can_read_every_message() {
    long bytes = Options.parse(List.of("--max-message-bytes", "33554432")).maxMessageBytes();
    assertThat(bytes).isEqualTo(4 << 20);
    assertThat(bytes + WireSize.MAX_REQUEST_BYTES).isLessThan(WireSize.MAX_LINE_BYTES);
  }

  @Test
  void an_invalid_option_is_rejected_with_an_explanation() {
    assertThatThrownBy(() -> Options.parse(List.of("300")))
        .hasMessage("expected an option such as --name, not '300'");
    assertThatThrownBy(() -> Options.parse(List.of("--size"))).hasMessage("--size needs a value");
    assertThatThrownBy(() -> Options.parse(List.of("--size", "0")).number("--size", 4, 1))
        .hasMessage("--size must be an integer of at least 1, not '0'");
    assertThatThrownBy(() -> Options.parse(List.of("--size", "x")).number("--size", 4, 1))
        .hasMessage("--size must be an integer of at least 1, not 'x'");
    assertThatThrownBy(() -> Options.parse(List.of("--size", "4294967296")).count("--size", 4, 1))
        .hasMessage("--size must be at most 2147483647, not 4294967296");
  }

  @Test
  void an_option_with_an_equals_sign_is_shown_in_the_accepted_spelling() {
    assertThatThrownBy(() -> Options.parse(List.of("--step=flood")))
        .hasMessageEndingWith("--step flood");
  }

  @Test
  void the_latest_default_of_an_option_is_reported() {
    Options options = Options.parse(List.of());
    options.number("--max", Long.MAX_VALUE, 1);
    options.number("--max", 400, 1);
    assertThat(options.defaults()).containsEntry("--max", "400");
  }

  @Test
  void the_longest_duration_does_not_overflow_a_timer() {
    Options options = Options.parse(List.of("--round-millis", "" + Long.MAX_VALUE));
    assertThat(options.millis("--round-millis", 1, 1)).isEqualTo(Duration.ofDays(3_650));
  }

  @Test
  void a_tunable_option_needs_a_valid_range_or_at_least_one_choice() {
    assertThatThrownBy(() -> new Tunable.Number("--size", 2, 1))
        .hasMessage("invalid range 2 to 1 for --size: expected 0 <= min <= max");
    assertThatThrownBy(() -> new Tunable.Number("--size", -1, 1))
        .hasMessage("invalid range -1 to 1 for --size: expected 0 <= min <= max");
    assertThatThrownBy(() -> new Tunable.Choice("--step", List.of()))
        .hasMessage("--step needs at least one value to choose from");
  }

  @Test
  void a_count_may_be_the_largest_int() {
    assertThat(Options.parse(List.of("--size", "2147483647")).count("--size", 1, 1))
        .isEqualTo(Integer.MAX_VALUE);
  }

  @Test
  void an_option_is_given_only_if_the_command_line_has_it() {
    Options options = Options.parse(List.of("--data", ""));

    assertThat(options.isGiven("--data")).isTrue();
    assertThat(options.isGiven("--step")).isFalse();
  }
}

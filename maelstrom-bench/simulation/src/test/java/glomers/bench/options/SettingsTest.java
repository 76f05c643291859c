package glomers.bench.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.bench.flag.Flags;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SettingsTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-w echo --node-count 1",
        "-w kafka --node-count 3 --concurrency 2n --rate 0.5 --nemesis pause,partition --max-down 2",
        "-w lin-kv --nodes a,b --concurrency 5 --recovery-deadline 30 --service-delay 0.25 --seed 9007199254740993",
        "-w txn-rw-register --node-count 2 --consistency-models read-committed,prefix --availability total --rules maelstrom"
      })
  void options_are_written_as_the_words_that_they_were_parsed_from(String words) {
    assertThat(String.join(" ", Settings.of(Settings.parse(words).toOptions()).words()))
        .isEqualTo(words);
  }

  @Test
  void counts_follow_a_cluster_size_that_is_set_later() {
    TestOptions options =
        Settings.parse("-w echo --concurrency 2n --max-down all")
            .with(Setting.NODE_COUNT, 7)
            .toOptions();

    assertThat(options.load().concurrency()).isEqualTo(14);
    assertThat(options.adversity().maxDown()).hasValue(7);
  }

  @Test
  void an_empty_value_unsets_an_option() {
    Settings unset = Settings.parse(Map.of("--availability", "", "--nemesis", ""));
    TestOptions options =
        Settings.parse("-w echo --availability total --nemesis kill")
            .overriddenBy(unset)
            .toOptions();

    assertThat(options).isEqualTo(Settings.parse("-w echo").toOptions());
  }

  @Test
  void options_are_split_like_the_words_of_a_suite() {
    assertThat(Flags.split("--nodes 'a, b' --rate=5\n\t--loss = 0.1 --nemesis \"\""))
        .isEqualTo(Map.of("--nodes", "a, b", "--rate", "5", "--loss", "0.1", "--nemesis", ""));
    assertThatThrownBy(() -> Flags.split("--nodes 'a")).hasMessageContaining("is not expected");
  }
}

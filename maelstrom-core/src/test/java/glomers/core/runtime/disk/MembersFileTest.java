package glomers.core.runtime.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class MembersFileTest {

  private static final List<String> ALONE = List.of("n0");
  private static final List<String> PAIR = List.of("n0", "n1");

  @TempDir private Path folder;
  private final List<String> log = new ArrayList<>();

  @Test
  void every_node_of_another_cluster_refuses_the_folder_and_leaves_it_unchanged()
      throws IOException {
    start("n0", ALONE);
    storeData("n0");

    for (String node : PAIR) {
      assertThatThrownBy(() -> start(node, PAIR))
          .hasMessageContaining("belongs to the cluster [n0], but init lists [n0, n1]");
    }
    start("n0", ALONE);
    assertThat(log).isEmpty();
  }

  @Test
  void the_names_of_the_members_matter_but_their_order_does_not() throws IOException {
    start("n0", PAIR);
    storeData("n0");

    assertThatCode(() -> start("n0", PAIR.reversed())).doesNotThrowAnyException();
    assertThatThrownBy(() -> start("n0", List.of("n0", "n2"))).hasMessageContaining("belongs to");
  }

  @Test
  void a_folder_without_data_accepts_another_membership() throws IOException {
    start("n0", ALONE);
    start("n0", PAIR);
    storeData("n0");

    assertThatThrownBy(() -> start("n0", ALONE)).hasMessageContaining("the cluster [n0, n1]");
  }

  @Test
  void a_folder_of_an_earlier_release_adopts_the_first_membership() throws IOException {
    storeData("n0");
    start("n0", PAIR);

    assertThat(log)
        .singleElement()
        .asString()
        .contains("assuming that the journal belongs to the cluster [n0, n1]");
    assertThatThrownBy(() -> start("n0", ALONE)).hasMessageContaining("the cluster [n0, n1]");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "n0\r\nn1\r\n",
        "n0\rn1\r",
        "n0\nn1",
        "\uFEFFn0\nn1\n",
        "\nn0\n \nn1\n\n",
        " n0\t\nn1\u00A0\u200B\n"
      })
  void the_file_opens_with_the_line_ends_and_spaces_that_an_editor_may_add(String text)
      throws IOException {
    assertOnlyThePairStarts(text.getBytes(StandardCharsets.UTF_8));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16LE", "UTF-16BE"})
  void a_file_in_utf_16_is_refused_with_its_cause(Charset charset) throws IOException {
    storeData("n0");
    Files.writeString(folder.resolve("n0.members"), "\uFEFFn0\r\nn1\r\n", charset);

    assertThatThrownBy(() -> start("n0", PAIR))
        .hasMessageContainingAll("n0.members", "it is not UTF-8 text", "save it as UTF-8");
  }

  @ParameterizedTest
  @CsvSource({"'n0, n1', UTF-8", "'n0\nn1\u00E9', ISO-8859-1"})
  void the_error_for_another_layout_or_encoding_says_how_to_save_the_file(
      String text, Charset charset) throws IOException {
    storeData("n0");
    Files.writeString(folder.resolve("n0.members"), text, charset);

    assertThatThrownBy(() -> start("n0", PAIR))
        .hasMessageContainingAll("n0.members", "save it as UTF-8 with one name per line");
  }

  @Test
  void names_with_spaces_match_the_file_that_the_node_wrote() throws IOException {
    List<String> members = List.of("n0", " node 1 ");
    start("n0", members);
    storeData("n0");

    assertThatCode(() -> start("n0", members)).doesNotThrowAnyException();
  }

  private void assertOnlyThePairStarts(byte[] membersFile) throws IOException {
    storeData("n0");
    Files.write(folder.resolve("n0.members"), membersFile);

    assertThatThrownBy(() -> start("n0", ALONE)).hasMessageContaining("the cluster [n0, n1],");
    start("n0", PAIR);
    assertThat(log).isEmpty();
  }

  private void start(String node, List<String> members) {
    MembersFile.checkAndRecord(folder, node, members, log::add);
  }

  private void storeData(String node) throws IOException {
    Files.writeString(folder.resolve(node + ".journal"), "a record\n");
  }
}

package glomers.core.runtime.startup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.core.message.EchoVerbs.Request;
import glomers.core.message.PeerMessage;
import glomers.core.node.NodeProgram;
import glomers.core.runtime.Nodes;
import glomers.core.runtime.Step;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what a jar prints to a person who starts it by hand. */
final class HelpTest {

  private static Step step(String name, String option) {
    return new Step(
        name,
        NodeProgram.of(
            Request.class,
            PeerMessage.class,
            (_, options) -> {
              options.number(option, 7, 0);
              return _ -> {};
            }));
  }

  private static String help(String... commandLine) {
    assertThat(Help.isRequested(commandLine)).isTrue();
    Step[] steps = {step("first", "--size"), step("last", "--delay")};
    return Help.text(Nodes.programOf(words -> Nodes.run(words, steps), commandLine), commandLine);
  }

  @Test
  void the_help_lists_the_steps_and_the_options_of_the_selected_step() {
    assertThat(help("--help"))
        .contains("first, last", "The step last")
        .containsPattern("--delay +default: 7")
        .doesNotContain("--size");
    assertThat(help("-h", "--step", "first")).contains("--size").doesNotContain("--delay");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --version              | unknown option --version; known: --step, --delay
          --verbose --step first | unknown option --verbose; known: --step, --size
          --step first --size    | --size needs a value
          --size --step first    | --size needs a value
          --step                 | --step needs a value
          first                  | expected an option such as --name, not 'first'
          """)
  void an_unknown_flag_is_told_apart_from_an_option_that_lacks_its_value(
      String commandLine, String error) {
    Step[] steps = {step("first", "--size"), step("last", "--delay")};

    assertThatThrownBy(() ->
            Help.rejectOptionWithoutValue(
                arguments -> Nodes.programOf(words -> Nodes.run(words, steps), arguments),
                commandLine.split(" ")))
        .hasMessage(error);
  }

  @Test
  void the_version_check_can_be_loaded_by_java_11() throws IOException {
    try (InputStream in = HelpTest.class.getResourceAsStream("JavaVersionCheck.class")) {
      assertThat(ClassFile.of().parse(in.readAllBytes()).majorVersion())
          .isEqualTo(ClassFile.JAVA_11_VERSION);
    }
  }
}

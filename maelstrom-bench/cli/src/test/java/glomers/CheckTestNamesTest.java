package glomers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the script that makes Maven reject a misspelled {@code -Dtest}. */
@Tag("integration")
final class CheckTestNamesTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          EchoNodeTest                          | 0
          glomers.echo.EchoNodeTest$Inner#a+b   | 0
          glomers/echo/EchoNodeTest.java        | 0
          glomers/web/**/*Test, !NoSuchTest     | 0
          EchoNodeTest,EchoNodTest              | 1
          EchoNode                              | 1
          """)
  void only_an_unknown_class_is_rejected(String names, int status) throws Exception {
    Process script =
        new ProcessBuilder("sh", "../.mvn/scripts/check-test-names.sh", names)
            .directory(new File("../../echo"))
            .redirectErrorStream(true)
            .start();
    String output = script.inputReader().readAllAsString();

    assertThat(script.waitFor()).as(output).isEqualTo(status);
  }
}

package glomers.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the example nodes in maelstrom-core's pages with the commands that they show. */
@Tag("integration")
@Order(2)
final class CoreReadmeTest {

  private static final Path CORE = Path.of("../../maelstrom-core");

  private static final Pattern FILE =
      Pattern.compile("<!-- file: (\\w+\\.java) -->\n```java\n(.*?)```", Pattern.DOTALL);

  /** Matches a command and its output. */
  private static final Pattern COMMAND =
      Pattern.compile("\n\\$ \\S+/maelstrom-bench\\.jar (.*)\n((?:(?!\\$ |```).*\n)*)");

  @TempDir Path directory;

  @BeforeEach
  void save_the_files() throws IOException {
    for (var file : FILE.matcher(pages()).results().toList()) {
      Files.writeString(directory.resolve(file.group(1)), file.group(2));
    }
  }

  private static String pages() throws IOException {
    return Files.readString(CORE.resolve("README.md"))
        + Files.readString(CORE.resolve("docs/persistence.md"));
  }

  static Stream<String[]> commands() throws IOException {
    return COMMAND
        .matcher(pages())
        .results()
        .map(command -> new String[] {command.group(1), command.group(2)});
  }

  @ParameterizedTest
  @MethodSource("commands")
  void each_example_node_compiles_and_gets_the_documented_verdict(String command, String shown) {
    BenchCli bench =
        BenchCli.run(
            command.replaceFirst("--bin (\\w+\\.java)", "--bin " + directory + "/$1 --no-store"));
    boolean isValid = !shown.contains("INVALID");
    assertThat(bench.status()).as(bench.toString()).isEqualTo(isValid ? 0 : 1);
    assertThat(bench.out()).contains(isValid ? "VALID  " : "INVALID  ");
  }
}

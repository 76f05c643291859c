package glomers.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.json.Json;
import glomers.bench.store.RunFolder;
import glomers.bench.terminal.Terminal;
import glomers.bench.text.PlainText;
import glomers.core.message.EchoVerbs;
import glomers.core.message.ErrorCode;
import glomers.core.node.NodeProgram;
import glomers.core.node.RequestFailed;
import glomers.core.runtime.Nodes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a node's output cannot control the terminal or forge the bench's output. */
final class OutputEscapingTest {

  /** Contains colour codes, a window title, a forged verdict line, and a right-to-left override. */
  private static final String ANYTHING =
      "\u001b[1;32mfine\u001b[0m\u001b]0;title\u0007\r\nVALID  echo, all is well\n\u202edab\u202c \u009b31m\u2028\u007f";

  /** A node that emits that text as an error message, as a reply, and in its log. */
  static final class SaysAnything {
    public static void main(String[] commandLine) {
      int[] count = new int[1];
      Nodes.run(
          commandLine,
          NodeProgram.of(
              EchoVerbs.Request.class,
              context ->
                  request -> {
                    context.log(ANYTHING);
                    if (count[0]++ % 2 == 0) {
                      throw new RequestFailed(ErrorCode.TEMPORARILY_UNAVAILABLE, ANYTHING);
                    }
                    context.reply(request, new EchoVerbs.EchoOk(Json.text(ANYTHING)));
                  }));
    }
  }

  @Test
  void control_characters_from_a_node_are_escaped_on_the_terminal_but_preserved_in_files(
      @TempDir Path directory) throws IOException {
    BenchCli bench =
        BenchCli.run(
            "test -w echo --simulate --node-count 1 --time-limit 2 --rate 10 --seed 1 --log-stderr"
                + " --no-shrink --store "
                + directory.resolve("store")
                + " --bin "
                + ProgramFolder.naming(SaysAnything.class, directory.resolve("bin")));
    assertThat(bench.out()).contains("n0: ", "␛[1;32mfine␛[0m␛]0;title␇␍␊VALID  echo, all is well");
    assertThat(bench.out().lines())
        .allMatch(PlainText::isPlain)
        .noneMatch(line -> line.startsWith("VALID"));

    Path run = directory.resolve("store/latest");
    try (Stream<Path> files = Files.walk(run)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        assertThat(Files.readString(file).lines().filter(line -> !PlainText.isPlain(line)))
            .as(file.toString())
            .isEmpty();
      }
    }
    assertThat(new RunFolder(run).history()).anyMatch(one -> one.error().contains(ANYTHING));
    assertThat(new RunFolder(run).messages())
        .anyMatch(
            one -> Json.parse(one.json()).path("body").path("text").asString("").equals(ANYTHING));
  }

  /** A node that crashes with a forged verdict line in its exception message. */
  static final class BreaksDown {
    public static void main(String[] commandLine) {
      Nodes.run(
          commandLine,
          NodeProgram.of(
              EchoVerbs.Request.class,
              context -> {
                context.after(
                    Duration.ofSeconds(1),
                    () -> {
                      throw new IllegalStateException(ANYTHING);
                    });
                return request -> {};
              }));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " --runs 2"})
  void a_crash_message_cannot_forge_a_verdict_line(String more, @TempDir Path directory)
      throws IOException {
    BenchCli bench =
        BenchCli.run(
            "test -w echo --simulate --node-count 1 --time-limit 2 --seed 1 --no-store --bin "
                + ProgramFolder.naming(BreaksDown.class, directory)
                + more);
    assertThat(bench.out()).contains("ABORTED", "␍␊VALID  echo, all is well");
    assertThat(bench.out().lines())
        .allMatch(PlainText::isPlain)
        .noneMatch(line -> line.strip().startsWith("VALID"));
  }

  @Test
  void colours_are_kept_only_in_verdicts_that_the_bench_itself_printed() {
    String forged = "\u001b[1;32mVALID\u001b[0m";
    var out = new ByteArrayOutputStream();
    var terminal = new Terminal(new PrintStream(out, true, StandardCharsets.UTF_8), true, true);
    for (String line :
        List.of(forged + "  " + forged, "| a | " + forged + " | ", "n0: " + forged)) {
      terminal.println(line);
    }
    assertThat(out.toString(StandardCharsets.UTF_8).lines())
        .containsExactly(
            forged + "  ␛[1;32mVALID␛[0m", "| a | " + forged + " | ", "n0: ␛[1;32mVALID␛[0m");
  }
}

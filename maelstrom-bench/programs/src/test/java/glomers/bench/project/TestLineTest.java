package glomers.bench.project;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

final class TestLineTest {

  static Stream<String> commandsInPieces() {
    return """
    system 'maelstrom test' + ' -w broadcast --bin node.sh --nemesis partition'
    system 'maelstrom test -w broadcast --bin node.sh' + ' --nemesis partition'
    command = MAELSTROM + ' test' + ' -w broadcast --bin node.sh --nemesis partition'
    command = "maelstrom test" + ' -w broadcast --bin node.sh --nemesis partition'
    command = "maelstrom test -w broadcast --bin node.sh" + f" --rate {r} --nemesis partition"
    command = "maelstrom test -w broadcast --rate " + r + " --bin node.sh --nemesis partition"
    run("maelstrom test -w broadcast --bin node.sh --rate " + str(r) + " --nemesis partition")
    command = "maelstrom test -w broadcast --bin node.sh " "--nemesis partition"
    command = "maelstrom test -w broadcast --nemesis partition --bin node.sh" + "\\n"
    $command = "maelstrom test -w broadcast --bin node.sh" . " --nemesis partition";
    `maelstrom` `test` `-w` `broadcast` `--bin` `node.sh` `--nemesis` `partition`
    Run `maelstrom test -w broadcast --nemesis partition` with `--bin node.sh`.
    Run `maelstrom test -w broadcast` with `--bin node.sh` and `--nemesis partition` (fault-tolerant).
    `maelstrom test -w broadcast --bin node.sh --nemesis partition --log-stderr` `maelstrom serve --port 80`
    [Fly](x)'s command: `maelstrom test -w broadcast --bin node.sh --nemesis 'partition'`
    bash -c 'maelstrom test -w broadcast --bin node.sh --rate '$RATE' --nemesis partition'
    run("maelstrom test -w broadcast --bin node.sh --rate " + str(o["r"] * 2) + " --nemesis partition")
    exec(`maelstrom test -w broadcast --bin node.sh ` + `--nemesis partition`)
    """
        .lines();
  }

  @ParameterizedTest
  @MethodSource("commandsInPieces")
  void a_command_in_pieces_is_read_whole(String line, @TempDir Path root) throws IOException {
    Files.writeString(root.resolve("README.md"), line);
    assertThat(TestLine.findAll(root))
        .extracting(TestLine::challenges, TestLine::bin, TestLine::arguments)
        .containsExactly(tuple(List.of("3c"), "node.sh", List.of()));
  }

  @ParameterizedTest
  @CsvSource({
    "$debug, ''",
    "\"$@\", ''",
    "${flags} --rate 1, ''",
    "gossip, gossip",
    "$debug -- $mode, $mode"
  })
  void a_variable_is_an_argument_of_the_node_only_after_two_dashes(
      String end, String arguments, @TempDir Path root) throws IOException {
    Files.writeString(
        root.resolve("test.sh"), "maelstrom test -w echo --bin node --node-count 1 " + end);

    assertThat(String.join(" ", TestLine.findAll(root).getFirst().arguments()))
        .isEqualTo(arguments);
  }
}

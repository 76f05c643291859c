package glomers.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests Java nodes that log to a file while the bench simulates several runs in one folder. */
@Tag("integration")
final class LogFilesTest {

  /** Each node opens four handlers, so a cluster of 25 needs all of the JDK's 100 files. */
  private static final String NODE =
      """
      import glomers.core.message.EchoVerbs.*;
      import java.util.logging.*;
      void main() throws Exception {
        for (int handler = 0; handler < 3; handler++) {
          Logger.getLogger("node").addHandler(new FileHandler("node.log"));
        }
        Logger.getLogger("node").addHandler(FileHandler.class.getConstructor(String.class).newInstance("node.log"));
        glomers.core.runtime.Nodes.run(new String[0], Request.class, context -> request ->
            context.reply(request, new EchoOk(((Echo) request.body()).echo())));
      }
      """;

  @TempDir Path directory;

  @Test
  void the_verdict_does_not_depend_on_the_number_of_processors() throws Exception {
    Files.writeString(directory.resolve("Logging.java"), NODE);
    Map<String, String> environment =
        Map.of(
            "JAVA_TOOL_OPTIONS",
            "-XX:ActiveProcessorCount=8",
            "XDG_CACHE_HOME",
            directory.resolve("cache").toString());

    BenchCli bench =
        BenchCli.inOwnJvm(
            directory,
            environment,
            "test -w echo --bin Logging.java --node-count 25 --time-limit 2 --simulate --seed 1 --runs 8 --no-store");

    assertThat(bench.status()).as(bench.out() + bench.err()).isZero();
    assertThat(directory).isDirectoryNotContaining("glob:**.lck");
  }
}

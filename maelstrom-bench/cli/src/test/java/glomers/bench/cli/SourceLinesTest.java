package glomers.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.network.TracedMessage;
import glomers.bench.program.TestPrograms;
import glomers.bench.seed.SeedRun;
import glomers.bench.store.FinishedRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the failure of a Java node quotes its source, on the screen and in the stored run. */
@Tag("thorough")
final class SourceLinesTest {

  private static final String REPLY = "context.reply(request, new GenerateOk(\"same\"));";

  @TempDir Path folder;

  @Test
  void a_stored_run_keeps_the_text_that_the_node_ran() throws IOException {
    String example = Files.readString(TestPrograms.find("RandomSuffix.java"));
    String late =
        "context.after(java.time.Duration.ofMillis(1), () -> {\n" + REPLY + " // REPLY\n});";
    Path source =
        Files.writeString(
            folder.resolve("RandomSuffix.java"),
            example.replaceFirst("context\\.reply[^;]*;", late));
    String place = TestPrograms.lineWith("REPLY", source);

    BenchCli bench =
        BenchCli.run(
            "test -w unique-ids --simulate --seed 1 --node-count 1 --time-limit 1 --no-shrink --bin %s --store %s"
                .formatted(source, folder.resolve("store")));
    Files.delete(source);

    assertThat(bench.out())
        .contains(
            "[" + place + "]",
            "--> " + place + ": n0 sent generate_ok to c0, after a timer",
            REPLY);
    FinishedRun stored = FinishedRun.read(folder.resolve("store/latest"));
    SeedRun run = SeedRun.check(stored.record(stored.options().orElseThrow()), _ -> {});
    assertThat(run.trace().snippets().getFirst().lines(2).getLast()).contains(REPLY);
    TracedMessage reply = stored.messages().getLast();
    assertThat(stored.origins().of(reply.id()).input()).hasValue(reply.id() - 1);
  }
}

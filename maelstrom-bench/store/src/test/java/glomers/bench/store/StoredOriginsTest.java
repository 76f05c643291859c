package glomers.bench.store;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.json.Json;
import glomers.bench.node.origin.BlockedThread;
import glomers.bench.node.origin.Origin;
import glomers.bench.options.TestOptions;
import glomers.bench.recording.Origins;
import glomers.bench.recording.RunRecord;
import glomers.bench.seed.CheckedRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

final class StoredOriginsTest {

  private static final Origin ORIGIN =
      Origin.handling(3).afterTimer().at(List.of(new Origin.Frame("/src/main.go", 2, "main.read")));
  private static final BlockedThread THREAD =
      BlockedThread.at(ORIGIN, BlockedThread.Reason.MUTEX, true);
  private static final Origins ORIGINS =
      Origins.quoting(
          Map.of(4L, ORIGIN), Stream.of(), _ -> List.of("func read() {", "\tlock.Lock()"));
  private static final TestOptions OPTIONS = TestOptions.defaults("echo", 1);

  @TempDir Path folder;

  @BeforeEach
  void store() throws IOException {
    RunRecord record =
        RunRecord.ofEvents(OPTIONS, List.of(), List.of(), List.of(), Optional.empty())
            .withOrigins(ORIGINS, Map.of("n0", List.of(THREAD)));
    new RunReport("title", "command", true, CheckedRun.check(record, _ -> {}))
        .write(RunFolder.at(folder));
  }

  @Test
  void origins_are_read_back_with_their_source_text() throws IOException {
    RunRecord read = StoredRun.read(folder).record(OPTIONS);

    assertThat(read.origins()).isEqualTo(ORIGINS);
    assertThat(read.finalState().blockedThreads().get("n0")).containsExactly(THREAD);
  }

  @Test
  void a_run_of_a_release_without_origins_keeps_its_blocked_threads() throws IOException {
    Files.delete(folder.resolve("origins.json"));
    StoredRun run = StoredRun.read(folder);
    for (String key : List.of("origins", "origin", "races", "clockTickNanos")) {
      ((ObjectNode) run.results().path(StoredRecords.KEY).findParent(key)).remove(key);
    }

    RunRecord read = run.record(run.options().orElseThrow());

    assertThat(read.origins()).isEqualTo(Origins.NONE);
    assertThat(read.finalState().blockedThreads().get("n0").getFirst().location())
        .containsExactly("main.go:2");
  }

  @Test
  void the_origins_of_a_release_without_unparsed_messages_can_be_read() {
    ObjectNode stored = (ObjectNode) Json.tree(StoredOrigins.of(Origins.NONE));
    stored.remove("unparsed");

    assertThat(Json.convert(stored, StoredOrigins.class).toOrigins()).isEqualTo(Origins.NONE);
  }

  @Test
  void handlers_and_crashes_are_stored_and_files_of_one_name_are_told_apart() {
    var handler = new Origin.Frame("/src/log/server.go", 3, "send");
    var crash = new Origin.Frame("/src/main/server.go", 1, "");
    var origins =
        new Origins(
            Map.of(),
            Map.of(7L, handler),
            Map.of("n1", crash),
            Set.of(9L),
            Map.of(handler.file(), Map.of(3, "a"), crash.file(), Map.of(1, "b")));

    assertThat(Json.convert(Json.tree(StoredOrigins.of(origins)), StoredOrigins.class).toOrigins())
        .isEqualTo(origins);
    assertThat(origins.place(handler)).isEqualTo("log/server.go:3");
    assertThat(origins.find("server.go", 1)).contains(crash);
  }
}

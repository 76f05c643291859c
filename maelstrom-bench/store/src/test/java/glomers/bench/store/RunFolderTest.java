package glomers.bench.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.bench.network.TracedMessage;
import glomers.bench.recording.HistoryWriter;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RunFolderTest {

  private static final int RUNS = 400;

  @TempDir Path store;

  @Test
  void runs_that_start_at_the_same_time_get_distinct_folders() throws Exception {
    List<Future<RunFolder>> folders = new ArrayList<>();
    try (ExecutorService threads = Executors.newFixedThreadPool(8)) {
      for (int i = 0; i < RUNS; i++) {
        folders.add(threads.submit(() -> RunFolder.create(store, "echo")));
      }
    }
    List<Path> paths = new ArrayList<>();
    for (Future<RunFolder> folder : folders) {
      paths.add(folder.get().path());
    }
    assertThat(paths).doesNotHaveDuplicates();
  }

  @Test
  void only_links_to_runs_are_replaced() throws IOException {
    Files.writeString(store.resolve("latest"), "my data");
    Files.createSymbolicLink(store.resolve("current"), Path.of("latest"));
    Path ofWorkload = Files.createDirectory(store.resolve("echo")).resolve("latest");
    Files.createSymbolicLink(ofWorkload, Path.of("20230222T101112.123+0100"));

    RunFolder run = RunFolder.create(store, "echo");

    assertThat(store.resolve("latest")).hasContent("my data");
    assertThat(Files.readSymbolicLink(store.resolve("current"))).isEqualTo(Path.of("latest"));
    assertThat(ofWorkload.toRealPath()).isEqualTo(run.path().toRealPath());
  }

  @Test
  void a_message_keeps_its_sender_and_the_name_that_it_carried() throws IOException {
    String json = "{\"src\":\"c1\",\"dest\":\"n1\",\"body\":{}}";
    var relayed =
        new TracedMessage(0, "n0", "n1", 1, TracedMessage.Fate.DELIVERED, 2, false, json, "c1");
    try (var out = Files.newOutputStream(store.resolve(RunFolder.MESSAGES))) {
      HistoryWriter.writeMessages(List.of(relayed), out);
    }

    assertThat(new RunFolder(store).messages()).containsExactly(relayed);
  }

  @Test
  void results_that_are_larger_than_the_memory_are_refused_unread() throws IOException {
    try (var sparse = new RandomAccessFile(store.resolve(RunFolder.RESULTS).toFile(), "rw")) {
      sparse.setLength(Runtime.getRuntime().maxMemory() + 1);
    }

    assertThatThrownBy(() -> StoredRun.read(store))
        .hasMessageContaining("results.json exceeds the limit of");
  }
}

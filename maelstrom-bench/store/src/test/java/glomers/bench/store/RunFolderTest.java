package glomers.bench.store;

import static org.assertj.core.api.Assertions.assertThat;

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
}

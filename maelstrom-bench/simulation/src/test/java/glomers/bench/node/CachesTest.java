package glomers.bench.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CachesTest {

  @ParameterizedTest
  @CsvSource({
    "home/ann/.cache/deno/dep_analysis_cache_v2, true",
    "Users/ann/Library/Caches/deno/v8_code_cache_v2, true",
    "home/ann/nodes/__pycache__/node.cpython-312.pyc, true",
    "home/ann/cache-server/state.json, false",
    "tmp/.cache, false",
    "cache.json, false"
  })
  void only_the_files_in_a_cache_folder_may_be_shared(String path, boolean isCached) {
    assertThat(Caches.contain(Path.of(path))).isEqualTo(isCached);
  }
}

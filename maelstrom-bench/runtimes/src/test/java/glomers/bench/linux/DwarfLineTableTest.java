package glomers.bench.linux;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DwarfLineTableTest {

  private static final Path EXECUTABLE = Path.of("/home/me/node/target/debug/node");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/rustc/1a2b/library/std/src/sync/mutex.rs",
        "/usr/src/rustc-1.63.0/library/std/src/sync/mutex.rs",
        "/home/me/.rustup/toolchains/stable/lib/rustlib/src/rust/library/core/src/ptr/mod.rs",
        "/usr/local/rustup/toolchains/stable/lib/rustlib/src/rust/library/core/src/ptr/mod.rs",
        "/home/me/.cargo/registry/src/serde-1.0.0/src/lib.rs",
        "/usr/src/debug/rust/rustc-1.88.0-src/library/core/src/ptr/mod.rs",
        "/usr/include/stdio.h",
        "/opt/gcc/include/c++/12/mutex",
        "library/core/src/ptr/mod.rs",
        "/home/me/node/vendor/json/json.c"
      })
  void standard_libraries_and_dependencies_are_not_the_users_code(String path) {
    assertThat(DwarfLineTable.isLibrary(path, EXECUTABLE)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/home/me/node/src/main.rs",
        "/home/me/node/library/gossip.rs",
        "/usr/src/app/src/main.rs"
      })
  void other_source_files_are_the_users_code(String path) {
    assertThat(DwarfLineTable.isLibrary(path, EXECUTABLE)).isFalse();
  }

  @Test
  void a_vendor_folder_counts_only_inside_the_project() {
    Path executable = Path.of("/home/me/vendor/node/target/debug/node");

    assertThat(DwarfLineTable.isLibrary("/home/me/vendor/node/src/main.rs", executable)).isFalse();
    assertThat(DwarfLineTable.isLibrary("/home/me/vendor/node/vendor/a/lib.rs", executable))
        .isTrue();
  }
}

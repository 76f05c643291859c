package glomers.bench.linux;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DwarfLineTableTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/rustc/1a2b/library/std/src/sync/mutex.rs",
        "/usr/src/rustc-1.63.0/library/std/src/sync/mutex.rs",
        "/home/me/.rustup/toolchains/stable/lib/rustlib/src/rust/library/core/src/ptr/mod.rs",
        "/usr/local/rustup/toolchains/stable/lib/rustlib/src/rust/library/core/src/ptr/mod.rs",
        "/home/me/.cargo/registry/src/serde-1.0.0/src/lib.rs",
        "/usr/include/stdio.h",
        "/opt/gcc/include/c++/12/mutex",
        "library/core/src/ptr/mod.rs",
        "/home/me/node/vendor/json/json.c"
      })
  void standard_libraries_and_dependencies_are_not_the_users_code(String path) {
    assertThat(DwarfLineTable.isLibrary(path)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/home/me/node/src/main.rs",
        "/home/me/node/library/gossip.rs",
        "/usr/src/app/src/main.rs"
      })
  void other_source_files_are_the_users_code(String path) {
    assertThat(DwarfLineTable.isLibrary(path)).isFalse();
  }
}

package glomers.bench.project;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which of a Maven module's dependencies a node gets. */
final class JvmBuildToolTest {
  @Test
  void the_class_path_has_every_scope_except_test() {
    String list =
        """
        The following files have been resolved:
           a:core:jar:1:system:/my project/core.jar -- module core (auto)
           a:runtime:jar:1:test:/test.jar
           a:api:jar:1:provided:/api.jar (optional) -- module api
           a:library:jar:1:compile:/library/target/classes
           a:logger:jar:linux:1:runtime:/logger.jar\033[36m -- module logger\033[m
        """;

    assertThat(JvmBuildTool.classPathOf(list).split(File.pathSeparator))
        .containsExactly(
            "/library/target/classes", "/logger.jar", "/my project/core.jar", "/api.jar");
  }

  @Test
  void a_list_without_scopes_is_used_whole() {
    assertThat(JvmBuildTool.classPathOf("   a:library:jar:1:/library.jar\n"))
        .isEqualTo("/library.jar");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "META-INF/services/org.slf4j.spi.SLF4JServiceProvider",
        "org/slf4j/impl/StaticLoggerBinder.class",
        "META-INF/services/org.apache.logging.log4j.spi.Provider"
      })
  void a_logging_backend_is_left_out_if_it_is_only_provided(String entry, @TempDir Path directory)
      throws IOException {
    Path jar = directory.resolve("backend.jar");
    try (var out = new ZipOutputStream(Files.newOutputStream(jar))) {
      out.putNextEntry(new ZipEntry(entry));
    }

    assertThat(JvmBuildTool.classPathOf("   a:backend:jar:1:provided:" + jar)).isEmpty();
    assertThat(JvmBuildTool.classPathOf("   a:backend:jar:1:runtime:" + jar))
        .isEqualTo(jar.toString());
  }
}

package glomers.bench.project;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import org.junit.jupiter.api.Test;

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
}

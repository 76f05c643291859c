package glomers.bench.project;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the packaging of a compiled module, whose classes and resources share a folder. */
@Tag("integration")
final class WarmJarTest {

  private static final String SOURCE =
      """
      import glomers.core.runtime.Nodes;

      void main() throws Exception {
        IO.print(Files.readString(Path.of(getClass().getResource("/greeting.txt").toURI())));
        IO.print(new String(getClass().getResourceAsStream("/META-INF/NOTICE").readAllBytes()));
      }
      """;

  @TempDir Path folder;
  private JvmCommand module;

  @BeforeEach
  void compile() throws IOException {
    module = JavaSource.command(Files.writeString(folder.resolve("Mine.java"), SOURCE));
    Path classes = module.classPath().getFirst();
    Files.writeString(classes.resolve("greeting.txt"), "hello");
    // Jackson's jars have a resource of this name too.
    Files.writeString(
        Files.createDirectories(classes.resolve("META-INF")).resolve("NOTICE"), ", me");
  }

  @Test
  void resources_of_a_module_remain_files_and_precede_those_of_libraries() throws Exception {
    Path executable = folder.resolve("node");
    WarmJar.write(executable, module, new Builder(folder.resolve("cache"), _ -> {}));

    var builder = new ProcessBuilder(executable.toString()).redirectErrorStream(true);
    builder.environment().put("GLOMERS_JVM_OPTIONS", "-XX:AOTMode=on"); // requires the cache
    Process node = builder.start();

    assertThat(node.inputReader().readAllAsString()).endsWith("hello, me");
    assertThat(node.waitFor()).isZero();
  }

  @Test
  void a_module_with_its_own_jvm_options_or_without_the_stand_in_is_not_packaged() {
    List<Path> classPath = module.classPath();

    assertThat(WarmJar.suits(with(List.of("--enable-preview"), classPath))).isTrue();
    assertThat(WarmJar.suits(with(List.of("-Xmx2g"), classPath))).isFalse();
    assertThat(WarmJar.suits(with(List.of(), classPath.subList(0, 1)))).isFalse();
  }

  private JvmCommand with(List<String> options, List<Path> classPath) {
    return new JvmCommand(module.javaHome(), options, classPath, module.mainClass());
  }
}

package glomers.bench.node.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests whose copy of a class a program gets. Only this module has all the bench's libraries. */
final class ProgramClassPathTest {

  @TempDir Path classes;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "glomers/core/node/Node.class",
        "tools/jackson/databind/JsonNode.class",
        "com/fasterxml/jackson/annotation/JsonTypeName.class",
        "picocli/CommandLine.class"
      })
  void core_jackson_and_picocli_come_from_the_bench(String entry) throws IOException {
    assertThat(findWithOwnCopy(entry)).isEqualTo(getClass().getResource("/" + entry));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"org/apache/commons/io/IOUtils.class", "org/fressian/FressianReader.class"})
  void another_library_comes_from_the_program(String entry) throws IOException {
    assertThat(getClass().getResource("/" + entry)).isNotNull();
    assertThat(findWithOwnCopy(entry)).isEqualTo(classes.resolve(entry).toUri().toURL());
  }

  private URL findWithOwnCopy(String entry) throws IOException {
    Path copy = classes.resolve(entry);
    Files.createDirectories(copy.getParent());
    Files.createFile(copy);
    try (var classPath = new ProgramClassPath(List.of(classes.toUri().toURL()))) {
      return classPath.getResource(entry);
    }
  }
}

package glomers.bench.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Finds the source files of the nodes that tests run: the documented examples and test fixtures.
 */
final class TestPrograms {

  private TestPrograms() {}

  /** Returns the example with this file name, or else the fixture in {@code fixtureFolder}. */
  static Path find(String fixtureFolder, String name) {
    return Stream.of("c", "go", "java", "javascript", "python", "rust")
        .map(language -> Path.of("../examples", language, name))
        .filter(Files::exists)
        .findFirst()
        .orElse(Path.of("src/test/resources/glomers/bench", fixtureFolder, name))
        .toAbsolutePath()
        .normalize();
  }
}

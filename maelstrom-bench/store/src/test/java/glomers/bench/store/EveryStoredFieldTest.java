package glomers.bench.store;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.json.Json;
import glomers.bench.recording.RunRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * Reads a record and origins that release 0407a7a8 serialized with a value in every field, which no
 * real run has. A field that is added at any depth is missing from these files, so this test fails
 * until the field is optional or {@link StoredRecords} has its upgrade. Never edit the files.
 */
final class EveryStoredFieldTest {

  private static final Path FOLDER = Path.of("src/test/resources/released/every-field");

  @Test
  void every_field_of_a_released_record_is_read() throws IOException {
    StoredRun run = StoredRun.read(FOLDER);

    RunRecord record = run.record(run.options().orElseThrow());

    assertContains(StoredRecords.toJson(record), run.results().path(StoredRecords.KEY), "");
  }

  @Test
  void every_field_of_released_origins_is_read() throws IOException {
    JsonNode released = Json.parse(Files.readAllBytes(FOLDER.resolve("origins.json")));

    assertContains(Json.tree(Json.convert(released, StoredOrigins.class)), released, "");
  }

  /** Asserts that a tree has all values of the released tree, at the same paths. */
  private static void assertContains(JsonNode tree, JsonNode released, String path) {
    JsonNode expected = released.at(path);
    if (expected.isObject()) {
      expected.propertyNames().forEach(name -> assertContains(tree, released, path + "/" + name));
    } else if (expected.isArray()) {
      for (int index = 0; index < expected.size(); index++) {
        assertContains(tree, released, path + "/" + index);
      }
    } else {
      assertThat(tree.at(path)).as(path).hasToString(expected.toString());
    }
  }
}

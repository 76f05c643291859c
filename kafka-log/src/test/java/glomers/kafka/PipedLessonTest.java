package glomers.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.core.runtime.StdioRuntime;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Pipes the requests in the lesson's table into a single node, all at once. */
class PipedLessonTest {

  private static final JsonMapper JSON = JsonMapper.shared();
  private static final String INIT = "{\"type\":\"init\",\"node_id\":\"n0\",\"node_ids\":[\"n0\"]}";

  @ParameterizedTest
  @ValueSource(strings = {"list", "owner", "leader", "raft"})
  void the_requests_get_the_replies_of_the_lesson(String step) throws IOException {
    check(step);
  }

  @Test
  void the_replies_are_the_same_with_a_disk_and_after_a_restart(@TempDir Path folder)
      throws IOException {
    check("raft", "--data", folder.toString());
    check("raft", "--data", folder.toString());
  }

  private static void check(String step, String... arguments) throws IOException {
    StringBuilder input = new StringBuilder(line(INIT));
    List<JsonNode> expected = new ArrayList<>();
    for (String row : Files.readAllLines(Path.of("README.md"))) {
      if (row.startsWith("| `{")) {
        String[] parts = row.split("`");
        int msgId = expected.size() + 1;
        input.append(line(object(parts[1]).put("msg_id", msgId).toString()));
        expected.add(object(parts[3]).put("in_reply_to", msgId));
      }
    }
    var in = new ByteArrayInputStream(input.toString().getBytes(StandardCharsets.UTF_8));
    var out = new ByteArrayOutputStream();
    new StdioRuntime(Scenario.step(step), List.of(arguments), in, out, System.err).run();

    assertThat(out.toString(StandardCharsets.UTF_8).lines().map(line -> object(line).get("body")))
        .hasSize(4)
        .containsExactlyElementsOf(expected);
  }

  private static ObjectNode object(String json) {
    return (ObjectNode) JSON.readTree(json);
  }

  private static String line(String body) {
    return "{\"src\":\"c1\",\"dest\":\"n0\",\"body\":" + body + "}\n";
  }
}

package glomers.core.testing;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.core.node.NodeProgram;
import glomers.core.runtime.StdioRuntime;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Pipes the requests in the lesson's table into a single node, all at once. */
public final class PipedLesson {

  private static final JsonMapper JSON = JsonMapper.shared();
  private static final String INIT = "{\"type\":\"init\",\"node_id\":\"n0\",\"node_ids\":[\"n0\"]}";

  private PipedLesson() {}

  /** Checks that a program gives the replies in the README of the module under test. */
  public static void assertReplies(NodeProgram<?, ?> program, String... arguments)
      throws IOException {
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
    var log = new ByteArrayOutputStream();
    new StdioRuntime(program, List.of(arguments), in, out, new PrintStream(log)).run();

    assertThat(out.toString(StandardCharsets.UTF_8).lines().map(line -> object(line).get("body")))
        .as("the replies of a node that logged: %s", log)
        .isNotEmpty()
        .containsExactlyElementsOf(expected);
  }

  private static ObjectNode object(String json) {
    return (ObjectNode) JSON.readTree(json);
  }

  private static String line(String body) {
    return "{\"src\":\"c1\",\"dest\":\"n0\",\"body\":" + body + "}\n";
  }
}

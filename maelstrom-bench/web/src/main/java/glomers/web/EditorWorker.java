package glomers.web;

import glomers.bench.json.Json;
import glomers.bench.node.NodeOutput;
import java.nio.charset.StandardCharsets;
import org.teavm.jso.JSExport;

/**
 * Serves the editor's requests about the reader's program. This class is the entry point of the
 * WebAssembly module, which therefore contains none of our solutions.
 */
public final class EditorWorker {

  /** Null until the first call of {@link #begin}. */
  private static LearnerProgram program;

  private EditorWorker() {}

  /** Selects the test, given as JSON, that later requests refer to; see {@link LearnerProgram}. */
  @JSExport
  public static void begin(String test) {
    program = new LearnerProgram(Json.parse(test));
  }

  /** Returns the response to a request of the live cluster. Both are JSON. */
  @JSExport
  public static String play(String request) {
    return program.play(request);
  }

  /** Simulates and checks one seed. */
  @JSExport
  public static String check(int seed) {
    return program.check(seed);
  }

  /** Shrinks the run of a failing seed. */
  @JSExport
  public static String shrink(int seed) {
    return program.shrink(seed);
  }

  /** Returns why a line of STDOUT is not a message, or an empty string if it is one. */
  @JSExport
  public static String flawOfLine(String line) {
    return NodeOutput.flaw(line.getBytes(StandardCharsets.UTF_8)).orElse("");
  }
}

package glomers.core.runtime.wire;

import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.JsonRecyclerPools;

/**
 * Limits on the properties of a message that cost stack space or parsing time.
 *
 * @param depth the maximum nesting depth
 * @param numberChars the maximum length of a number
 */
record JsonLimits(int depth, int numberChars) {

  /** The limits for messages between nodes. */
  static final JsonLimits PEERS = new JsonLimits(500, 1_100);

  /**
   * The limits for client requests. They are stricter so that peers can still parse a value after a
   * node has wrapped it in its own message, which adds nesting and may lengthen numbers ({@code
   * 12e3} becomes {@code 1.2E+4}).
   */
  static final JsonLimits REQUESTS = new JsonLimits(400, 1_000);

  /** Lists these limits for an error message. */
  String describe() {
    return "a limit of "
        + depth
        + " levels of nesting, "
        + numberChars
        + " digits in a number or "
        + StreamReadConstraints.DEFAULT_MAX_NAME_LEN
        + " bytes in a key";
  }

  /** Returns a factory whose parsers enforce these limits. */
  JsonFactory factory() {
    return JsonFactory.builder()
        .recyclerPool(JsonRecyclerPools.threadLocalPool())
        .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
        .rootValueSeparator("") // MessageEncoder ends the lines
        .streamReadConstraints(
            StreamReadConstraints.builder()
                .maxNestingDepth(depth)
                .maxNumberLength(numberChars)
                .build())
        .build();
  }
}

package glomers.bench.page;

import glomers.bench.json.Json;
import glomers.bench.text.PlainText;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import tools.jackson.databind.JsonNode;

/** Escapes untrusted text for HTML pages. */
public final class Html {

  private Html() {}

  /** Escapes text for use in an element or a quoted attribute. */
  public static String escape(String text) {
    return PlainText.lines(text)
        .replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;")
        .replace("'", "&#39;");
  }

  /** Escapes JSON for use in a script element. */
  public static String script(JsonNode json) {
    return Json.line(json).replace("<", "\\u003c");
  }

  /** Returns the hash by which a content security policy allows a script or a style. */
  public static String hash(String text) {
    try {
      byte[] digest =
          MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
      return "'sha256-" + Base64.getEncoder().encodeToString(digest) + "'";
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has SHA-256", e);
    }
  }

  /** Marks the command-line options in escaped text, so that no line breaks after their dashes. */
  public static String keepOptionsWhole(String escaped) {
    return escaped.replaceAll("(?<!\\S)-[\\w-]+", "<span class=\"cli-option\">$0</span>");
  }
}

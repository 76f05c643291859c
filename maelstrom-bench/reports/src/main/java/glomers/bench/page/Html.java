package glomers.bench.page;

import glomers.bench.json.Json;
import glomers.bench.text.PlainText;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import tools.jackson.databind.JsonNode;

/** What pages need that show texts of others and trust none of them. */
public final class Html {

  private Html() {}

  /** A text as it may stand anywhere in HTML, between tags or within quotes. */
  public static String escape(String text) {
    return PlainText.lines(text)
        .replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;")
        .replace("'", "&#39;");
  }

  /** JSON as it may stand in a script element. */
  public static String script(JsonNode json) {
    return Json.line(json).replace("<", "\\u003c");
  }

  /** A script or a style as a content security policy names it. */
  public static String hash(String text) {
    try {
      byte[] digest =
          MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
      return "'sha256-" + Base64.getEncoder().encodeToString(digest) + "'";
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has SHA-256", e);
    }
  }
}

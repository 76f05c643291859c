package glomers.bench.page;

import static java.util.Objects.requireNonNull;

import glomers.bench.text.PlainText;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Assembles a page that contains its own scripts and styles, and may run no others. */
public final class Template {

  private static final String POLICY =
      "default-src 'none'; base-uri 'none'; form-action 'none'; img-src data:; style-src %s; script-src %s";

  private static final Pattern GAP = Pattern.compile("\\{\\{([a-z]+)}}");

  private Template() {}

  /**
   * Fills in a page template. Inserted text is not searched for further placeholders.
   *
   * @param connections the end of the content security policy, which says what the scripts may
   *     connect to
   */
  public static String fill(
      String page,
      String connections,
      String style,
      List<String> scripts,
      Map<String, String> others) {
    Map<String, String> parts = new HashMap<>(others);
    String hashes = scripts.stream().map(Html::hash).collect(Collectors.joining(" "));
    parts.put("policy", PlainText.format(POLICY, Html.hash(style), hashes + connections));
    parts.put("style", style);
    parts.put("scripts", "<script>" + String.join("</script>\n<script>", scripts) + "</script>\n");

    // Matcher.replaceAll would copy megabytes of data one character at a time.
    var filled = new StringBuilder();
    int end = 0;
    for (MatchResult gap : GAP.matcher(page).results().toList()) {
      filled.append(page, end, gap.start()).append(requireNonNull(parts.get(gap.group(1))));
      end = gap.end();
    }
    return filled.append(page, end, page.length()).toString();
  }

  /** Returns the text of a resource on the class path. */
  public static String resource(String path) {
    try (InputStream in = Template.class.getResourceAsStream(path)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

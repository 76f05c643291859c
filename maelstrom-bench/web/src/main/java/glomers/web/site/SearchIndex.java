package glomers.web.site;

import glomers.bench.json.Json;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ArrayNode;

/** Collects the text of the site's pages by section, for the search in the reader's browser. */
final class SearchIndex {

  private static final Pattern HEADING = Pattern.compile("<h[23] id=\"([^\"]*)\">(.*?)</h[23]>");

  private final ArrayNode sections = Json.array();

  /** Adds the sections of a page's main element. */
  void add(String address, String title, String page) {
    String html =
        page.replaceFirst("(?s)^.*?</h1>", "")
            .replaceFirst("(?s)(<nav class=\"pager\"|</main>).*", "");
    String target = address;
    String heading = "";
    int start = 0;
    for (Matcher next = HEADING.matcher(html); next.find(); start = next.end()) {
      add(target, title, heading, html.substring(start, next.start()));
      target = address + "#" + next.group(1);
      heading = text(next.group(2));
    }
    add(target, title, heading, html.substring(start));
  }

  private void add(String address, String page, String heading, String html) {
    int index = sections.size();
    sections
        .addObject()
        .put("id", index)
        .put("address", address)
        .put("page", page)
        .put("heading", heading)
        .put("text", text(html));
  }

  private static String text(String html) {
    return html.replaceAll("</?(code|a|em|strong)\\b[^>]*>", "")
        .replaceAll("<[^>]*>", " ")
        .replace("&lt;", "<")
        .replace("&gt;", ">")
        .replace("&quot;", "\"")
        .replace("&#39;", "'")
        .replace("&amp;", "&")
        .replaceAll("\\s+", " ")
        .strip();
  }

  /** Returns a script, because a page that was opened from disk cannot fetch JSON. */
  String toScript() {
    return "const SEARCH_SECTIONS = " + Json.line(sections) + ";\n";
  }
}

package glomers.web.site;

import glomers.bench.json.Json;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ArrayNode;

/** Collects the text of the site's pages by section, for the search in the reader's browser. */
final class SearchIndex {
  /** The search box of a sidebar, which {@code manual.js} operates. */
  static final String SEARCH_BOX =
      """
      <search>
      <input type="search" id="search" placeholder="Search the manual and lessons" aria-label="Search the manual and the lessons" autocomplete="off">
      <p id="search-status" class="quiet" role="status"></p>
      <ol id="search-results"></ol>
      </search>\
      """;

  private static final Pattern HEADING = Pattern.compile("<h[23] id=\"([^\"]*)\">(.*?)</h[23]>");

  /** The lessons and the manual put a term in bold where they define it. */
  private static final Pattern TERM = Pattern.compile("<strong>(.*?)</strong>");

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
        .put(
            "terms",
            TERM.matcher(html)
                .results()
                .map(term -> text(term.group(1)))
                .collect(Collectors.joining(" ")))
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

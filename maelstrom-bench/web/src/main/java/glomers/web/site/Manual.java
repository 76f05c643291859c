package glomers.web.site;

import glomers.bench.page.Html;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Gives a page of the manual its sidebar. The sidebar lists the pages as the tables in the bench's
 * README do, so that a new page needs no further entry.
 */
final class Manual {

  /** The manual's first page, relative to the repository. */
  static final String INDEX = "maelstrom-bench/README.md";

  private static final Pattern GROUP = Pattern.compile("### (.*)");
  private static final Pattern ROW =
      Pattern.compile("\\| [^|\\[]*\\[([^]]*)]\\(([^)#]*)[^)]*\\) \\|.*");

  private static final String PAGE =
      """
      <div class="columns">
      <aside class="sidebar" aria-label="Manual">
      %s
      <details id="manual-contents" open>
      <summary>Contents</summary>
      <nav class="outline" aria-label="Pages of the manual">
      %s</nav>
      </details>
      </aside>
      <main id="main" class="prose">
      %s</main>
      </div>
      """;

  private record Entry(String title, String address) {}

  private final Map<String, List<Entry>> groups = new LinkedHashMap<>();

  /**
   * Reads the table of contents.
   *
   * @param index the Markdown of {@link #INDEX}
   * @param addresses maps a path in the repository to its address on the site
   */
  Manual(String index, Function<String, String> addresses) {
    groups.put(
        "Overview",
        List.of(
            new Entry("About this project", addresses.apply("README.md")),
            new Entry("The test bench", addresses.apply(INDEX)),
            new Entry("The Java library", addresses.apply("maelstrom-core/README.md")),
            new Entry("Contributing", addresses.apply(".github/CONTRIBUTING.md"))));
    String group = "";
    for (String line : index.lines().toList()) {
      Matcher heading = GROUP.matcher(line);
      Matcher row = ROW.matcher(line);
      if (line.startsWith("#")) {
        group = heading.matches() ? heading.group(1) : "";
      } else if (row.matches() && !group.isEmpty()) {
        groups
            .computeIfAbsent(group, _ -> new ArrayList<>())
            .add(new Entry(row.group(1), addresses.apply("maelstrom-bench/" + row.group(2))));
      }
    }
    groups.put(
        "Use the Java library",
        List.of(
            new Entry("Setting up a project", addresses.apply("maelstrom-core/docs/project.md")),
            new Entry("Persistence", addresses.apply("maelstrom-core/docs/persistence.md")),
            new Entry("Steps and guarantees", addresses.apply("maelstrom-core/docs/steps.md")),
            new Entry("Limits", addresses.apply("maelstrom-core/docs/limits.md"))));
  }

  /** Returns a page's content with the sidebar, which also lists the page's own sections. */
  String withSidebar(String address, String html) {
    StringBuilder contents = new StringBuilder();
    groups.forEach((group, entries) ->
        contents.append(
            entries.stream()
                .map(entry -> item(entry, address, html))
                .collect(
                    Collectors.joining(
                        "", "<p>" + Html.escape(group) + "</p>\n<ol>\n", "</ol>\n"))));
    return String.format(Locale.ROOT, PAGE, SearchIndex.SEARCH_BOX, contents, html);
  }

  private static String item(Entry entry, String address, String html) {
    boolean isCurrent = entry.address().equals(address);
    return String.format(
        Locale.ROOT,
        "<li><a href=\"%s\"%s>%s</a>%s</li>\n",
        Layout.rootOf(address) + entry.address(),
        isCurrent ? " aria-current=\"page\"" : "",
        Html.escape(entry.title()),
        isCurrent ? Markdown.sectionLinks(html) : "");
  }
}

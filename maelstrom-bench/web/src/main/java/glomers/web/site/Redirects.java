package glomers.web.site;

import glomers.bench.page.Html;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Keeps the addresses of released versions of the site working after their pages have moved. */
final class Redirects {

  /** The script keeps the address's fragment, which a refresh would drop. */
  private static final String SCRIPT =
      "location.replace(document.querySelector(\"a\").href + location.hash);";

  private static final String PAGE =
      """
      <!doctype html>
      <html lang="en">
      <head>
      <meta charset="utf-8">
      <meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src %2$s">
      <meta name="viewport" content="width=device-width, initial-scale=1">
      <title>This page has moved</title>
      <noscript><meta http-equiv="refresh" content="0; url=%1$s"></noscript>
      </head>
      <body>
      <p>This page has moved to <a href="%1$s">%1$s</a>.</p>
      <script>%3$s</script>
      </body>
      </html>
      """;

  /** Each released address, and its new address if the list names one. */
  private final Map<String, Optional<String>> released = new LinkedHashMap<>();

  /** The released address of each section that has moved, and its new address. */
  private final Map<String, String> movedSections = new LinkedHashMap<>();

  /**
   * Reads a list with one released address per line, of a page or of a section. A second word on
   * the line is the new address, and {@code #} starts a comment line.
   */
  Redirects(String list) {
    list.lines()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .map(line -> line.split(" +"))
        .forEach(this::add);
  }

  private void add(String[] words) {
    if (words[0].contains("#")) {
      movedSections.put(words[0], words[1]);
    } else {
      released.put(words[0], words.length > 1 ? Optional.of(words[1]) : Optional.empty());
    }
  }

  /** Returns the new address of each section that has moved, by its released address. */
  Map<String, String> movedSections() {
    return Collections.unmodifiableMap(movedSections);
  }

  /** Returns the released addresses of pages. */
  Set<String> addresses() {
    return released.keySet();
  }

  /** Returns the address at which the list expects the content of a released address. */
  String currentAddress(String address) {
    return released.get(address).orElse(address);
  }

  /**
   * Returns the page that replaces a released address: the listed one, or else the only page with
   * the same file name, or else the index of the nearest folder that has one.
   */
  String target(String address, Set<String> existing) {
    String current = currentAddress(address);
    if (existing.contains(current)) {
      return current;
    }
    String name = current.substring(current.lastIndexOf('/') + 1);
    List<String> namesakes = existing.stream().filter(page -> page.endsWith("/" + name)).toList();
    if (namesakes.size() == 1 && !name.equals("index.html")) {
      return namesakes.getFirst();
    }
    for (int end = current.lastIndexOf('/'); end > 0; end = current.lastIndexOf('/', end - 1)) {
      String index = current.substring(0, end) + "/index.html";
      if (existing.contains(index)) {
        return index;
      }
    }
    return "index.html";
  }

  /** Writes a redirect for each released address that the site no longer has. */
  void write(SiteFolder site) throws IOException {
    writePages(site);
    for (var section : movedSections.entrySet()) {
      writeSection(site, section.getKey(), section.getValue());
    }
  }

  /** Adds a hidden link to the section's former page, which {@code moved.js} follows. */
  private static void writeSection(SiteFolder site, String address, String target)
      throws IOException {
    String[] pageAndId = address.split("#");
    String page = pageAndId[0];
    String link =
        String.format(
            Locale.ROOT,
            "<a hidden class=\"moved\" id=\"%s\" href=\"%s\"></a>\n",
            Html.escape(pageAndId[1]),
            Html.escape(Layout.rootOf(page) + target));
    String html = Files.readString(site.path().resolve(page));
    site.write(page, html.replace("</main>", link + "</main>"));
  }

  private void writePages(SiteFolder site) throws IOException {
    Set<String> existing = site.addresses();
    for (String address : addresses()) {
      if (existing.contains(address)) {
        continue;
      }
      String target = target(address, existing);
      if (address.endsWith(".html")) {
        String link = Html.escape(Layout.rootOf(address) + target);
        site.write(address, String.format(Locale.ROOT, PAGE, link, Html.hash(SCRIPT), SCRIPT));
      } else if (!target.endsWith(".html")) {
        // An image cannot redirect, so it is published twice.
        site.copy(site.path().resolve(target), address);
      }
    }
  }
}

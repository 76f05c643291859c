package glomers.web.site;

import glomers.bench.page.Html;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Surrounds a page's content with the site's header and footer.
 *
 * @param repositoryUrl the public address of the repository, if the build knows it
 */
record Layout(Optional<String> repositoryUrl) {

  /** A type of page, which determines its style and its script. */
  enum Type {
    HOME("first", "site.js"),
    LESSON("lesson", "site.js"),
    ARTICLE("article", "site.js"),
    SOURCE("source", "site.js"),
    MANUAL("article manual", "site.js"),
    TUTORIAL("tutorial", "site.js"),
    PLAYGROUND("play", "play.js");

    private final String bodyClass;
    private final String script;

    Type(String bodyClass, String script) {
      this.bodyClass = bodyClass;
      this.script = script;
    }
  }

  private record Link(String address, String label) {}

  private static final Link LESSONS = new Link("index.html#lessons", "Lessons");
  private static final Link MANUAL = new Link("maelstrom-bench/index.html", "Manual");

  private static final List<Link> NAVIGATION =
      List.of(
          new Link("tutorial.html", "Tutorial"),
          LESSONS,
          new Link("play.html", "Playground"),
          MANUAL,
          new Link("languages.html", "Go and Rust"));

  /** Allows {@code file:} as well as {@code 'self'}, so that the site also works from disk. */
  private static final String POLICY =
      "default-src 'none'; base-uri 'none'; form-action 'none'; img-src 'self' file: data:;"
          + " style-src 'self' file: 'unsafe-inline'; font-src 'self' file:;"
          + " script-src 'self' file:; worker-src blob:; frame-src 'self' file:";

  private static final String PAGE =
      """
      <!doctype html>
      <html lang="en">
      <head>
      <meta charset="utf-8">
      <meta http-equiv="Content-Security-Policy" content="%1$s">
      <meta name="viewport" content="width=device-width, initial-scale=1">
      <title>%2$s · Gossip Glomers</title>
      <link rel="icon" href="%3$sicon.svg">
      <link rel="stylesheet" href="%3$ssite.css">
      </head>
      <body class="%4$s" data-root="%3$s">
      <header class="masthead">
      %5$s
      <a class="brand" href="%3$sindex.html">Gossip Glomers</a>
      <nav aria-label="Site">%6$s</nav>
      </header>
      %7$s
      <footer>
      <p>An independent course for the <a href="https://fly.io/dist-sys/">challenges by Fly.io and Kyle Kingsbury</a>.</p>
      <p><a href="%3$sabout.html">About</a> <a href="%3$smaelstrom-bench/index.html">Test bench</a> %8$s
      <a href="%3$snotices.html">Third-party notices</a></p>
      </footer>
      <script src="%3$s%9$s"></script>
      </body>
      </html>
      """;

  /**
   * Returns a complete page.
   *
   * @param content HTML that contains an element with the ID {@code main}
   */
  String page(Type type, String address, String title, String content) {
    String root = rootOf(address);
    String current =
        switch (type) {
          case LESSON -> LESSONS.address();
          case MANUAL -> MANUAL.address();
          default -> address;
        };
    String navigation =
        NAVIGATION.stream()
            .map(link ->
                String.format(
                    Locale.ROOT,
                    "<a href=\"%s\"%s>%s</a>",
                    root + link.address(),
                    link.address().equals(current) ? " aria-current=\"true\"" : "",
                    link.label()))
            .collect(Collectors.joining(" "));
    String repositoryLink =
        repositoryUrl
            .map(url ->
                String.format(Locale.ROOT, "<a href=\"%s\">Source code</a>", Html.escape(url)))
            .orElse("");
    return String.format(
        Locale.ROOT,
        PAGE,
        POLICY,
        Html.escape(title),
        root,
        type.bodyClass,
        "<a class=\"skip\" href=\"#main\">Skip to the content</a>",
        navigation,
        content,
        repositoryLink,
        type.script);
  }

  /** Returns a page whose content is a single column of text. */
  String textPage(Type type, String address, String title, String html) {
    return page(type, address, title, "<main id=\"main\" class=\"prose\">\n" + html + "</main>");
  }

  /** Returns the relative path from a page to the site's top folder. */
  static String rootOf(String address) {
    return "../".repeat((int) address.chars().filter(character -> character == '/').count());
  }
}

package glomers.bench.serve;

import glomers.bench.page.Html;
import glomers.bench.text.PlainText;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** The layout of the server's own pages, which contain no scripts. */
final class StorePage {

  private static final String STYLE =
      """
      :root { color-scheme: light dark; --line: #8884; --good: #1a7f37; --bad: #c9252d; --so-so: #9a6700; }
      @media (prefers-color-scheme: dark) { :root { --good: #4ac26b; --bad: #ff7b72; --so-so: #d4a72c; } }
      body { font: 15px/1.5 system-ui, sans-serif; max-width: 75rem; margin: 1.5rem auto; padding: 0 1rem; }
      h1 { font-size: 1.4rem; }
      .wide { overflow-x: auto; }
      table { border-collapse: collapse; font-variant-numeric: tabular-nums; }
      th, td { padding: .3rem .7rem; border-bottom: 1px solid var(--line); text-align: left; white-space: nowrap; }
      th a { color: inherit; }
      .runs th { white-space: normal; vertical-align: bottom; }
      .number, .runs :is(th, td):nth-child(n + 4) { text-align: right; }
      .valid { color: var(--good); }
      .invalid, .aborted { color: var(--bad); }
      .unknown, .no-results { color: var(--so-so); }
      .verdict { font-weight: 600; }
      """;

  /** Allows the page's own style sheet and nothing else. */
  static final String POLICY =
      PlainText.format(
          "default-src 'none'; style-src %s; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
          Html.hash(STYLE));

  private StorePage() {}

  /** Encodes a file name as a path segment of a URL. */
  static String step(String name) {
    return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
  }

  /** Returns a complete page. The title is plain text, and the body is HTML. */
  static String of(String title, String body) {
    return PlainText.format(
        """
        <!DOCTYPE html>
        <html lang="en">
        <head>
        <meta charset="utf-8">
        <meta name="viewport" content="width=device-width, initial-scale=1">
        <title>%s</title>
        <style>%s</style>
        </head>
        <body>
        <h1>%s</h1>
        %s
        </body>
        </html>
        """,
        Html.escape(title), STYLE, Html.escape(title), body);
  }
}

package glomers.bench.serve;

import glomers.bench.page.Html;
import glomers.bench.page.PageWriter;
import glomers.bench.text.PlainText;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** The layout of the server's own pages, which contain no scripts. */
final class StorePage {

  private static final String STYLE = PageWriter.asset("page.css") + PageWriter.asset("store.css");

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

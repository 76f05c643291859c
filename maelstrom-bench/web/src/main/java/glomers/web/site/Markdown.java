package glomers.web.site;

import glomers.bench.page.Html;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.HeadingAnchorExtension;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.Image;
import org.commonmark.node.IndentedCodeBlock;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.NodeRenderer;
import org.commonmark.renderer.html.HtmlNodeRendererContext;
import org.commonmark.renderer.html.HtmlRenderer;
import org.commonmark.renderer.html.HtmlWriter;
import org.commonmark.renderer.text.TextContentRenderer;

/** Renders the repository's Markdown as HTML. A {@code play} comment becomes a live cluster. */
final class Markdown implements NodeRenderer {

  private static final List<Extension> EXTENSIONS =
      List.of(TablesExtension.create(), HeadingAnchorExtension.create());

  private static final Parser PARSER = Parser.builder().extensions(EXTENSIONS).build();

  private static final Pattern SECTION = Pattern.compile("<h2 id=\"([^\"]*)\">(.*?)</h2>");

  private final HtmlNodeRendererContext context;
  private final HtmlWriter html;
  private final Function<String, Optional<String>> links;

  private Markdown(HtmlNodeRendererContext context, Function<String, Optional<String>> links) {
    this.context = context;
    this.html = context.getWriter();
    this.links = links;
  }

  /**
   * Renders Markdown as HTML.
   *
   * @param links maps a link to its address on the site, or to nothing if the site lacks the page
   */
  static String toHtml(String text, Function<String, Optional<String>> links) {
    return toHtml(parse(text), links);
  }

  static Node parse(String text) {
    return PARSER.parse(text);
  }

  /** Renders a parsed page; see {@link #toHtml(String, Function)}. */
  static String toHtml(Node document, Function<String, Optional<String>> links) {
    String html =
        HtmlRenderer.builder()
            .extensions(EXTENSIONS)
            .nodeRendererFactory(context -> new Markdown(context, links))
            .build()
            .render(document);
    return html.replace("<table>", "<div class=\"wide\" tabindex=\"0\"><table>")
        .replace("</table>", "</table></div>")
        .replace("<td><code>{", "<td><code class=\"language-json\">{");
  }

  @Override
  public Set<Class<? extends Node>> getNodeTypes() {
    return Set.of(
        FencedCodeBlock.class, IndentedCodeBlock.class, HtmlBlock.class, Link.class, Image.class);
  }

  @Override
  public void render(Node node) {
    switch (node) {
      case FencedCodeBlock code when Sequence.isDiagram(code.getLiteral()) ->
          html.raw(Sequence.draw(code.getLiteral()));
      case FencedCodeBlock code -> html.raw(code(code.getInfo(), code.getLiteral()));
      case IndentedCodeBlock code -> html.raw(code("", code.getLiteral()));
      case HtmlBlock block ->
          html.raw(block.getLiteral().startsWith("<!--") ? cluster(block) : picture(block));
      case Image image -> image(image);
      case Link link -> link(link);
      default -> throw new IllegalArgumentException("Unexpected type of node: " + node);
    }
  }

  private void link(Link link) {
    Optional<String> target = links.apply(link.getDestination());
    target.ifPresent(address -> html.tag("a", Map.of("href", address)));
    children(link);
    target.ifPresent(_ -> html.tag("/a"));
  }

  private void children(Node parent) {
    for (Node child = parent.getFirstChild(); child != null; child = child.getNext()) {
      context.render(child);
    }
  }

  private void image(Image image) {
    String description = image.getFirstChild() instanceof Text text ? text.getLiteral() : "";
    links
        .apply(image.getDestination())
        .ifPresent(address -> html.tag("img", Map.of("src", address, "alt", description), true));
  }

  /** Returns an HTML block with its image paths replaced by their addresses on the site. */
  private String picture(HtmlBlock block) {
    return Pattern.compile("(src|srcset)=\"([^\"]*)\"")
        .matcher(block.getLiteral())
        .replaceAll(found ->
            Matcher.quoteReplacement(
                String.format(
                    Locale.ROOT,
                    "%s=\"%s\"",
                    found.group(1),
                    links.apply(found.group(2)).orElse(""))));
  }

  /** Renders a code block as plain text, which {@code highlight.mjs} highlights afterwards. */
  static String code(String language, String text) {
    // Blocks without a language are diagrams. They scroll, so the keyboard must reach them.
    return language.isEmpty()
        ? String.format(
            Locale.ROOT, "<pre tabindex=\"0\"><code>%s</code></pre>\n", Html.escape(text))
        : String.format(
            Locale.ROOT,
            "<pre><code class=\"language-%s\">%s</code></pre>\n",
            language,
            Html.escape(text));
  }

  /** Renders a {@code play} comment as a live cluster, and any other comment as nothing. */
  private static String cluster(HtmlBlock comment) {
    String caption =
        comment(comment.getNext(), "caption: ")
            .map(text -> "<figcaption>" + Html.escape(text) + "</figcaption>")
            .orElse("");
    return comment(comment, "play: ")
        .map(run ->
            String.format(
                Locale.ROOT,
                "<figure class=\"cluster\" data-run=\"%s\">%s</figure>\n",
                Html.escape(run),
                caption))
        .orElse("");
  }

  /** Returns the rest of a comment, if the block is a comment that starts with the prefix. */
  static Optional<String> comment(Node block, String prefix) {
    return block instanceof HtmlBlock html && html.getLiteral().startsWith("<!-- " + prefix)
        ? Optional.of(html.getLiteral().substring(5 + prefix.length()).replace("-->", "").strip())
        : Optional.empty();
  }

  /** Returns a list of links to the second-level headings of a rendered page. */
  static String sectionLinks(String html) {
    return SECTION
        .matcher(html)
        .results()
        .map(section ->
            String.format(
                Locale.ROOT,
                "<li><a href=\"#%s\">%s</a></li>\n",
                section.group(1),
                section.group(2).replaceAll("</?a\\b[^>]*>", "")))
        .collect(Collectors.joining("", "<ul>\n", "</ul>"));
  }

  /** Returns a block's text without its formatting. */
  static String text(Node block) {
    return TextContentRenderer.builder().build().render(block).strip();
  }
}

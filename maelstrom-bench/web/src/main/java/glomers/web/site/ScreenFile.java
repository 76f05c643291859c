package glomers.web.site;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.commonmark.ext.front.matter.YamlFrontMatterBlock;
import org.commonmark.ext.front.matter.YamlFrontMatterExtension;
import org.commonmark.ext.front.matter.YamlFrontMatterVisitor;
import org.commonmark.node.Code;
import org.commonmark.node.Document;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;

/**
 * A Markdown file of the tutorial, split into its front matter, its title and its sections. {@code
 * docs/web-site.md} describes the format.
 *
 * @param sections the blocks below each second-level heading. Those below the title have the empty
 *     name
 */
record ScreenFile(
    Path path, Map<String, List<String>> settings, String title, Map<String, Document> sections) {

  private static final Parser PARSER =
      Parser.builder().extensions(List.of(YamlFrontMatterExtension.create())).build();

  private static final Set<String> SETTINGS =
      Set.of(
          "id",
          "challenge",
          "section",
          "step",
          "nodes",
          "moves",
          "runs",
          "seeds",
          "limits",
          "expects",
          "lesson",
          "java",
          "test",
          "ignores");

  private static final Set<String> SECTIONS =
      Set.of("Goal", "Messages", "Start", "Check", "Solution", "Hints");

  static ScreenFile read(Path path) throws IOException {
    Node document = PARSER.parse(Files.readString(path).replaceFirst("^\uFEFF", ""));
    var frontMatter = new YamlFrontMatterVisitor();
    document.accept(frontMatter);

    String title = "";
    Document section = new Document();
    Map<String, Document> sections = new LinkedHashMap<>(Map.of("", section));
    for (Node block : children(document)) {
      if (block instanceof Heading heading && heading.getLevel() == 1) {
        title = Markdown.text(heading);
      } else if (block instanceof Heading heading && heading.getLevel() == 2) {
        section = new Document();
        sections.put(Markdown.text(heading), section);
      } else if (!(block instanceof YamlFrontMatterBlock)) {
        section.appendChild(block);
      }
    }

    var file = new ScreenFile(path, frontMatter.getData(), title, sections);
    file.require(!title.isEmpty(), "has no title. Add a line that starts with \"# \".");
    for (String name : file.settings.keySet()) {
      file.require(SETTINGS.contains(name), "has the unknown setting \"" + name + "\".");
    }
    for (String name : sections.keySet()) {
      file.require(
          name.isEmpty() || SECTIONS.contains(name), "has the unknown section \"" + name + "\".");
    }
    return file;
  }

  private static List<Node> children(Node parent) {
    List<Node> children = new ArrayList<>();
    for (Node child = parent.getFirstChild(); child != null; child = child.getNext()) {
      children.add(child);
    }
    return children;
  }

  /** Fails the build with a message about this file, unless a condition holds. */
  void require(boolean condition, String problem) {
    if (!condition) {
      throw error(problem);
    }
  }

  IllegalArgumentException error(String problem) {
    return new IllegalArgumentException(
        "%s %s See maelstrom-bench/docs/web-site.md#adding-a-screen.".formatted(path, problem));
  }

  List<String> values(String setting) {
    return settings.getOrDefault(setting, List.of());
  }

  Optional<String> value(String setting) {
    return values(setting).stream().findFirst();
  }

  int integer(String setting, int otherwise) {
    String value = value(setting).orElse(Integer.toString(otherwise));
    require(value.matches("\\d{1,6}"), "has a setting \"" + setting + "\" that is not an integer.");
    return Integer.parseInt(value);
  }

  String requiredValue(String setting) {
    return value(setting).orElseThrow(() -> error("lacks the setting \"" + setting + "\"."));
  }

  Document requiredSection(String name) {
    require(sections.containsKey(name), "lacks the section \"" + name + "\".");
    return sections.get(name);
  }

  /** Returns the code blocks of a section; empty if the file has no such section. */
  List<FencedCodeBlock> code(String section) {
    return children(sections.getOrDefault(section, new Document())).stream()
        .filter(FencedCodeBlock.class::isInstance)
        .map(FencedCodeBlock.class::cast)
        .toList();
  }

  /**
   * Returns the hints as HTML, by the kind of failure. A hint is a list item that starts with one
   * or more kinds in a code span, and a colon.
   */
  Map<String, String> hints() {
    Map<String, String> hints = new LinkedHashMap<>();
    for (Node list : children(sections.getOrDefault("Hints", new Document()))) {
      for (Node item : children(list)) {
        Node paragraph = item.getFirstChild();
        if (!(paragraph != null
            && paragraph.getFirstChild() instanceof Code kinds
            && kinds.getNext() instanceof Text text
            && text.getLiteral().startsWith(": "))) {
          throw error("has a hint that is not of the form \"- `kind`: text\".");
        }
        String html = Markdown.toHtml(paragraph, Optional::of);
        for (String kind : kinds.getLiteral().split(" ")) {
          hints.put(kind, html.replaceFirst("^(<p>)?<code>[^<]*</code>: ", "").replace("</p>", ""));
        }
      }
    }
    return hints;
  }
}

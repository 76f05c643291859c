package glomers.web.site;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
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
 * A Markdown file of the tutorial, split into its front matter, its title and its sections.
 *
 * <p>A screen starts with settings in YAML front matter:
 *
 * <ul>
 *   <li>{@code id}: the screen's address, and the key of its saved program, so never change it. The
 *       screen that completes a challenge has that challenge's number.
 *   <li>{@code challenge}: the challenge whose full test the screen offers, and whose options its
 *       runs start from.
 *   <li>{@code section} and {@code step}: the anchor in the chapter's lesson, and the Java step.
 *   <li>{@code moves} and {@code nodes}: the moves with which the cluster opens, in the syntax of a
 *       playground link, and its size if that is not the challenge's or 3.
 *   <li>{@code runs}: a list of {@code quick}, {@code full}, or options of {@code test} that
 *       override the challenge's. The default is {@code quick}, or no runs if the screen has a
 *       script.
 *   <li>{@code seeds} and {@code limits}: the number of seeds for each entry of {@code runs} other
 *       than {@code quick}, and the options of {@code limits} for the first entry.
 *   <li>{@code expects}: the kinds of failure that reach the goal, if the goal is to break the
 *       program.
 *   <li>{@code ignores}: the kinds of failure that only the full test reports.
 * </ul>
 *
 * <p>The title and the text follow, with at most 150 words including the goal, and then these
 * second-level sections:
 *
 * <ul>
 *   <li>{@code Goal}: one or two sentences.
 *   <li>{@code Messages}: a code block of example bodies, after {@code >} if the node receives them
 *       and after {@code <} if it sends them. Completion uses them too.
 *   <li>{@code Start}: a {@code js} block with a new program, or {@code diff} blocks that change
 *       the previous screen's solution. The page applies those to the reader's program too, so
 *       their context should be code that we gave.
 *   <li>{@code Check}: a {@code js} block, the body of an async function that gets a {@code
 *       Scenario} named {@code cluster}. It makes moves, and calls {@code
 *       cluster.require(condition, sentence, kind)}.
 *   <li>{@code Cases}: a {@code js} block, the body of a function that gets a {@code Harness} named
 *       {@code harness}. It tests the instructions that the script and the runs may miss. The
 *       cluster cannot show a failed case, so its sentence must say what led to the failure.
 *   <li>{@code Probes}: a {@code js} block that is appended to the program when it runs. It defines
 *       global functions for {@code harness.call}. Use them only for variables that the text names,
 *       and that no message reveals yet.
 *   <li>{@code Solution}: {@code js} or {@code diff} blocks, which apply to the starting code. With
 *       a {@code moves} block, the reader plays instead of writing, and {@code Check} only looks at
 *       the cluster.
 *   <li>{@code Hints}: a list. Each item starts with the kinds of failure that it is for, in one
 *       code span, and a colon.
 * </ul>
 *
 * <p>A {@code diff} block is one hunk without a header. Its context and its removed lines must
 * occur exactly once in the program.
 *
 * <p>A chapter's {@code chapter.md} has its title, its {@code id}, the path of its {@code lesson},
 * and the {@code Messages}, {@code Hints} and {@code ignores} that its screens share. A chapter
 * without steps names a {@code java} file instead, and one without challenges gives the options of
 * its {@code test} and their {@code seeds}. The file {@code hints.md} has the hints for all
 * chapters.
 *
 * <p>A failure has several kinds, and the first that has a hint is used:
 *
 * <ul>
 *   <li>{@code missing-field} if a request to a store lacked a field. It replaces all other kinds,
 *       unless the run only exceeds a limit.
 *   <li>A combination, such as {@code loss+divergence}, if the failure has all of its parts.
 *   <li>The cause: {@code store-race}, {@code protocol}, {@code no-reply}, {@code storm}, {@code
 *       growth}, {@code shared-key}, {@code refused-commit}, {@code no-replication}, {@code loss},
 *       {@code duplication}, {@code restart}, {@code stale-read}, {@code race}, {@code
 *       failed-request} or {@code delay}.
 *   <li>The anomaly, such as {@code lost-write}. A valid run that exceeds a limit is {@code
 *       too-many-messages} or {@code too-slow}, and a script names its own kinds.
 *   <li>{@code envelope} if a message has no valid receiver.
 *   <li>{@code rejection} if an unhandled rejection crashed a node, and {@code aborted} if a
 *       script's run ended early for another reason.
 * </ul>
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
      Set.of("Goal", "Messages", "Start", "Check", "Cases", "Probes", "Solution", "Hints");

  static ScreenFile read(Path path) throws IOException {
    Node document = PARSER.parse(Files.readString(path));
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
        String.format(
            Locale.ROOT, "%s %s The Javadoc of ScreenFile describes the format.", path, problem));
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

package glomers.web.site;

import glomers.bench.course.Challenge;
import glomers.bench.page.Html;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.Node;

/**
 * Arranges a lesson's Markdown as a page of the course. The explanations and the live clusters are
 * visible, and the code and the commands are collapsed. Comments in the README, which {@code
 * CONTRIBUTING.md} lists, control the arrangement.
 */
final class LessonPage {

  private static final String PAGE =
      """
      <div class="columns">
      <aside class="sidebar" aria-label="Lessons">
      %s
      <nav class="outline" aria-label="Course">
      <ol>
      %s</ol>
      </nav>
      </aside>
      <main id="main" class="prose">
      <div class="lesson-head">
      <p class="eyebrow">Lesson %d of %d</p>
      %s
      </div>
      <h1>%s</h1>
      %s<nav class="pager" aria-label="Previous and next lesson">%s</nav>
      </main>
      </div>
      """;

  private static final String EXERCISE =
      """
      <div class="exercise">
      <div><b>Your turn</b>
      <p>Write this node in your browser, or <a href="%slanguages.html">in Go or Rust</a>.</p></div>
      <p class="actions">%s</p>
      </div>
      """;

  private final Lesson lesson;
  private final List<Lesson> course;
  private final String root;
  private final Function<String, Optional<String>> links;

  /**
   * Creates the page of a lesson.
   *
   * @param links maps a link in the README to its address on the site
   */
  LessonPage(Lesson lesson, List<Lesson> course, Function<String, Optional<String>> links) {
    this.lesson = lesson;
    this.course = course;
    this.root = Layout.rootOf(lesson.address());
    this.links = links;
  }

  /** Renders the README. */
  String toHtml(String markdown) {
    Node document = Markdown.parse(markdown);
    // The page has its own title and its own links to the neighboring lessons.
    document.getFirstChild().unlink();
    document.getFirstChild().unlink();
    Optional<Node> solutionsHeading =
        lesson.parts().isEmpty() ? Optional.empty() : Optional.of(moveSolutionsToEnd(document));
    boolean isTeaching = true;
    for (Node block : blocks(document)) {
      isTeaching &= !solutionsHeading.equals(Optional.of(block));
      if (isCode(block, "java")) {
        foldExcerpt(block);
      } else if (isTeaching && isCode(block, "console")) {
        fold(block, "Test it on the command line", "");
      }
      Markdown.comment(block, "write: ").ifPresent(parts -> block.insertAfter(exercise(parts)));
    }
    solutionsHeading.ifPresent(this::foldEnding);
    String html = Markdown.toHtml(document, links);
    return String.format(
        Locale.ROOT,
        PAGE,
        SearchIndex.SEARCH_BOX,
        outline(html),
        lesson.number(),
        course.size(),
        lesson.partLinks("Try it first", root),
        Html.escape(lesson.title()),
        html,
        pager());
  }

  /**
   * Moves the parts about the Java module to a section before "Now you try", which is the exercise
   * on that module. Returns the new section's heading.
   */
  private static Node moveSolutionsToEnd(Node document) {
    List<Node> blocks = blocks(document);
    Node exercise =
        blocks.stream()
            .filter(block -> block instanceof Heading && Markdown.text(block).equals("Now you try"))
            .findFirst()
            .orElseThrow(() -> new IllegalArgumentException("A lesson needs \"## Now you try\""));
    Node heading = html("<h2 id=\"solutions\">Our solutions</h2>\n");
    exercise.insertBefore(heading);
    boolean isInside = false;
    for (Node block : blocks) {
      isInside |= Markdown.comment(block, "solutions").isPresent();
      isInside &= Markdown.comment(block, "/solutions").isEmpty();
      if (isInside) {
        exercise.insertBefore(block);
        if (block instanceof Heading section) {
          section.setLevel(3);
        }
      }
    }
    return heading;
  }

  /**
   * Collapses the section about the Java module and the README's exercise. The tutorial's
   * challenges become the lesson's last exercise instead.
   */
  private void foldEnding(Node solutionsHeading) {
    Node exerciseHeading = endOfSection(solutionsHeading).getNext();
    foldSection(solutionsHeading, "Read about our Java code");
    Node last = foldSection(exerciseHeading, "Another exercise, on the command line");
    last.insertAfter(exerciseHeading);
    exerciseHeading.insertAfter(
        exercise(lesson.parts().stream().map(Challenge::id).collect(Collectors.joining(" "))));
  }

  /** Collapses the blocks under a heading, and returns the block that closes the fold. */
  private static Node foldSection(Node heading, String summary) {
    Node end = html("</details>\n");
    endOfSection(heading).insertAfter(end);
    heading.insertAfter(
        html("<details class=\"fold section\"><summary>" + summary + "</summary>\n"));
    return end;
  }

  /** Returns the last block before the next second-level heading. */
  private static Node endOfSection(Node heading) {
    Node last = heading;
    while (last.getNext() != null
        && !(last.getNext() instanceof Heading next && next.getLevel() == 2)) {
      last = last.getNext();
    }
    return last;
  }

  private void foldExcerpt(Node code) {
    String path = Markdown.comment(code.getPrevious(), "source: ").orElseThrow();
    String name = Html.escape(path.substring(path.lastIndexOf('/') + 1));
    fold(
        code,
        String.format(Locale.ROOT, "Show our code <span>%s</span>", name),
        String.format(
            Locale.ROOT,
            "<p><a href=\"%s\">Read all of %s</a></p>\n",
            links.apply(path).orElseThrow(),
            name));
  }

  /** Collapses a code block, together with each following paragraph that has a fold comment. */
  private static void fold(Node code, String summary, String footer) {
    Node last = code;
    while (Markdown.comment(last.getNext(), "fold").isPresent()) {
      last = last.getNext().getNext();
    }
    code.insertBefore(html("<details class=\"fold\"><summary>" + summary + "</summary>\n"));
    last.insertAfter(html(footer + "</details>\n"));
  }

  private Node exercise(String numbers) {
    List<String> wanted = List.of(numbers.split(" "));
    String buttons =
        lesson.parts().stream()
            .filter(part -> wanted.contains(part.id()))
            .map(part ->
                String.format(
                    Locale.ROOT,
                    "<a class=\"button main\" href=\"%stutorial.html#%s\" data-challenges=\"%2$s\">Solve challenge %2$s</a>",
                    root,
                    part.id()))
            .collect(Collectors.joining("\n"));
    return html(String.format(Locale.ROOT, EXERCISE, root, buttons));
  }

  /** Returns the list items of all lessons, with the sections of this lesson. */
  private String outline(String html) {
    String sections = Markdown.sectionLinks(html);
    return course.stream()
        .map(other ->
            String.format(
                Locale.ROOT,
                "<li><a href=\"%s\" %s%s><span class=\"ordinal\">%d</span> %s</a>%s</li>\n",
                root + other.address(),
                other.progressAttribute(),
                other.equals(lesson) ? " aria-current=\"page\"" : "",
                other.number(),
                Html.escape(other.title()),
                other.equals(lesson) ? sections : ""))
        .collect(Collectors.joining());
  }

  private String pager() {
    return course.stream()
        .filter(other -> Math.abs(other.number() - lesson.number()) == 1)
        .map(other -> {
          boolean isNext = other.number() > lesson.number();
          return String.format(
              Locale.ROOT,
              "<a rel=\"%s\" href=\"%s\"><span>%s lesson</span> %s</a>",
              isNext ? "next" : "prev",
              root + other.address(),
              isNext ? "Next" : "Previous",
              Html.escape(other.title()));
        })
        .collect(Collectors.joining("\n"));
  }

  private static List<Node> blocks(Node document) {
    List<Node> blocks = new ArrayList<>();
    for (Node block = document.getFirstChild(); block != null; block = block.getNext()) {
      blocks.add(block);
    }
    return blocks;
  }

  private static boolean isCode(Node block, String language) {
    return block instanceof FencedCodeBlock code && code.getInfo().equals(language);
  }

  private static Node html(String literal) {
    HtmlBlock block = new HtmlBlock();
    block.setLiteral(literal);
    return block;
  }
}

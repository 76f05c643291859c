package glomers.web.site;

import glomers.bench.page.Html;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Publishes files of the repository as pages, together with every file that they link to. */
final class RepositoryPages {

  private static final Set<String> IMAGE_TYPES = Set.of("png", "svg", "gif");

  private static final Set<String> TEXT_TYPES =
      Set.of("java", "md", "py", "js", "mjs", "txt", "tsv", "yml", "xml", "properties");

  private final SiteFolder site;
  private final Path repository;
  private final Layout layout;
  private final List<Lesson> course;
  private final Set<Path> published = new HashSet<>();
  private final Queue<Path> unwritten = new ArrayDeque<>();
  private final SearchIndex searchIndex = new SearchIndex();
  private final Manual manual;

  RepositoryPages(SiteFolder site, Path repository, Layout layout, List<Lesson> course)
      throws IOException {
    this.site = site;
    this.repository = repository;
    this.layout = layout;
    this.course = course;
    this.manual = new Manual(Files.readString(repository.resolve(Manual.INDEX)), this::publish);
  }

  /** Adds the file with a path in the repository to the site, and returns its address. */
  String publish(String path) {
    return publish(repository.resolve(path).normalize());
  }

  /** Adds a file or folder to the site, and returns its address. */
  String publish(Path file) {
    if (published.add(file)) {
      unwritten.add(file);
    }
    return address(file);
  }

  /**
   * Publishes the target of a link in a Markdown file, and returns the link for the site. The
   * result is empty if the target cannot be published.
   *
   * @param root the relative path from the linking page to the site's top folder
   */
  Optional<String> resolve(Path markdownFile, String root, String link) {
    if (link.startsWith("#") || link.matches("https?://.*")) {
      return Optional.of(link);
    }
    String[] parts = link.split("#", 2);
    Path file = markdownFile.resolveSibling(parts[0]).normalize();
    if (!file.startsWith(repository) || !isPublishable(file)) {
      return Optional.empty();
    }
    return Optional.of(root + publish(file) + (parts.length > 1 ? "#" + parts[1] : ""));
  }

  /**
   * Writes the pages of all published files, and the search index. Writing a page may publish
   * further files.
   */
  void writeAll() throws IOException {
    while (!unwritten.isEmpty()) {
      Path file = unwritten.remove();
      String address = address(file);
      if (IMAGE_TYPES.contains(extension(file))) {
        site.copy(file, address);
      } else if (Files.isDirectory(file)) {
        site.write(address, sourcePage(file, listing(file, Layout.rootOf(address))));
      } else if (extension(file).equals("md") && !pathOf(file).startsWith(Tutorial.FOLDER)) {
        site.write(address, markdownPage(file));
      } else {
        site.write(
            address, sourcePage(file, Markdown.code(extension(file), Files.readString(file))));
      }
    }
    site.write("search-index.js", searchIndex.toScript());
  }

  private String address(Path file) {
    // GitHub Pages does not serve names that start with a dot.
    String path = pathOf(file).replaceFirst("^\\.", "");
    if (IMAGE_TYPES.contains(extension(file))) {
      return path;
    } else if (Files.isDirectory(file)) {
      return path + "/index.html";
    } else if (path.equals("README.md")) {
      return "about.html";
    }
    return path.replaceFirst("README\\.md$", "index").replaceFirst("\\.md$", "") + ".html";
  }

  private String pathOf(Path file) {
    return repository.relativize(file).toString().replace('\\', '/');
  }

  private String markdownPage(Path file) throws IOException {
    String address = address(file);
    String text = Files.readString(file);
    String title =
        text.lines()
            .filter(line -> line.startsWith("#"))
            .findFirst()
            .orElse("")
            .replaceFirst("^#+ ", "")
            .replace("`", "");
    Function<String, Optional<String>> links = link -> resolve(file, Layout.rootOf(address), link);
    Optional<Lesson> lesson =
        course.stream().filter(candidate -> candidate.address().equals(address)).findFirst();
    String html =
        lesson.isPresent()
            ? new LessonPage(lesson.get(), course, links).toHtml(text)
            : manual.withSidebar(address, Markdown.toHtml(text, links));
    searchIndex.add(address, title, html);
    return layout.page(
        lesson.isPresent() ? Layout.Type.LESSON : Layout.Type.MANUAL, address, title, html);
  }

  private String sourcePage(Path file, String html) {
    String name = file.getFileName().toString();
    String heading =
        String.format(
            Locale.ROOT,
            "<p class=\"eyebrow\">%s</p>\n<h1>%s</h1>\n",
            Html.escape(pathOf(file.getParent())),
            Html.escape(name));
    return layout.textPage(Layout.Type.SOURCE, address(file), name, heading + html);
  }

  private String listing(Path folder, String root) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .filter(RepositoryPages::isPublishable)
          .sorted()
          .map(file ->
              String.format(
                  Locale.ROOT,
                  "<li><a href=\"%s\">%s</a></li>\n",
                  root + publish(file),
                  Html.escape(file.getFileName().toString())))
          .collect(Collectors.joining("", "<ul>\n", "</ul>\n"));
    }
  }

  private static boolean isPublishable(Path file) {
    if (Files.isDirectory(file)) {
      return !Set.of("target", "node_modules").contains(file.getFileName().toString());
    }
    String type = extension(file);
    return Files.exists(file) && (TEXT_TYPES.contains(type) || IMAGE_TYPES.contains(type));
  }

  private static String extension(Path file) {
    String name = file.getFileName().toString();
    return name.substring(name.lastIndexOf('.') + 1);
  }
}

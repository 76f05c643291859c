package glomers.web.site;

import static glomers.bench.page.Template.resource;

import glomers.bench.course.Course;
import glomers.bench.json.Json;
import glomers.bench.page.Html;
import glomers.bench.play.Lessons;
import glomers.bench.play.PlayPage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes the website into a folder that already contains the compiled Java code. All links are
 * relative, so the site works on any server and from disk.
 */
public final class Site {

  /**
   * The frame that runs the reader's program. Its policy allows no request. It allows {@code eval},
   * which TeaVM's WebAssembly runtime needs, and which gives the program no access that it lacks.
   */
  private static final String SANDBOX =
      """
      <!doctype html>
      <meta charset="utf-8">
      <meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src %s 'unsafe-eval'; worker-src blob:">
      <title>Sandbox</title>
      <script>%s</script>
      """;

  /** The output of {@code bundle.mjs}: the editor's modules with their libraries. */
  static final String BUNDLES = "/glomers/web/bundles/";

  private static final String WRITE = "/glomers/web/write/";
  private static final String TUTORIAL = "/glomers/web/tutorial/";

  private final SiteFolder site;
  private final Path repository;
  private final Layout layout;
  private final List<Lesson> course;
  private final RepositoryPages pages;

  private Site(SiteFolder site, Path repository, Layout layout) throws IOException {
    this.site = site;
    this.repository = repository;
    this.layout = layout;
    this.course = Lesson.readAll(Course.ALL);
    this.pages = new RepositoryPages(site, repository, layout, course);
  }

  /**
   * Writes the site.
   *
   * @param arguments the site's folder and the repository's folder
   */
  public static void main(String[] arguments) throws IOException {
    SiteFolder site = new SiteFolder(Path.of(arguments[0]));
    Layout layout = new Layout(repositoryUrl(System.getenv()));
    new Site(site, Path.of(arguments[1]).toRealPath(), layout).writeAll();
  }

  /** Returns the address of the repository that GitHub Actions is building, if any. */
  static Optional<String> repositoryUrl(Map<String, String> environment) {
    String server = environment.getOrDefault("GITHUB_SERVER_URL", "https://github.com");
    return Optional.ofNullable(environment.get("GITHUB_REPOSITORY"))
        .filter(name -> !name.isBlank())
        .map(name -> server + "/" + name);
  }

  private void writeAll() throws IOException {
    write(
        "site.css",
        PlayPage.clusterStyles()
            + own("site.css", "prose.css", "lesson.css", "home.css", "manual.css"));
    write(
        "site.js",
        String.join("\n", PlayPage.clusterScripts())
            + PlayPage.asset("worker.js")
            + own(
                "navigation.js", "released-progress.js", "progress.js", "manual.js", "lesson.js"));
    write("search.js", resource(BUNDLES + "search.js"));
    write("icon.svg", own("icon.svg"));
    for (String font : List.of("inter", "jetbrains-mono", "source-serif-4")) {
      try (InputStream in = Site.class.getResourceAsStream(BUNDLES + font + ".woff2")) {
        site.write("fonts/" + font + ".woff2", in.readAllBytes());
      }
    }
    List<Tutorial.Screen> screens =
        Tutorial.read(repository.resolve(Tutorial.FOLDER), pages::publish);
    String home = HomePage.toHtml(own("first.html"), course, screens);
    write(
        "index.html",
        layout.page(Layout.Type.HOME, "index.html", "A course in distributed systems", home));
    writePlayground(lessons());
    writeTutorial(screens);
    writeArticle("languages.html", "Use Go, Rust or another language", languages());
    writeArticle("notices.html", "Third-party notices", Notices.toHtml());

    course.forEach(lesson -> pages.publish(repository.resolve(lesson.path())));
    pages.publish(repository.resolve("README.md"));
    pages.writeAll();
  }

  private void write(String address, String text) throws IOException {
    site.write(address, text);
  }

  private void writeArticle(String address, String title, String html) throws IOException {
    write(address, layout.textPage(Layout.Type.ARTICLE, address, title, html));
  }

  private String languages() throws IOException {
    Path readme = repository.resolve("README.md");
    return Markdown.toHtml(
        own("languages.md").replace("{{install}}", installation(layout.repositoryUrl())),
        link -> link.endsWith(".html") ? Optional.of(link) : pages.resolve(readme, "", link));
  }

  /** Returns the Markdown that explains how to install the bench. */
  static String installation(Optional<String> repositoryUrl) {
    return repositoryUrl
        .map(url ->
            String.format(
                Locale.ROOT,
                """
                Clone [this project's repository](%1$s), and install the bench:

                ```sh
                git clone %1$s.git gossip-glomers
                cd gossip-glomers
                make install
                ```\
                """,
                url))
        .orElse(
            """
            Install the bench from the checkout of [this project](README.md) in which you built this site:

            ```sh
            make install
            ```\
            """);
  }

  private void writePlayground(ObjectNode lessons) throws IOException {
    write("play.css", PlayPage.asset("play.css"));
    write("play.js", String.join("\n", PlayPage.scripts("worker")) + own("navigation.js"));
    String content = "<link rel=\"stylesheet\" href=\"play.css\">\n" + PlayPage.content(lessons);
    write("play.html", layout.page(Layout.Type.PLAYGROUND, "play.html", "Playground", content));
  }

  /** Concatenates resources of this package. */
  private static String own(String... names) {
    return concatenate("/glomers/web/site/", names);
  }

  private static String concatenate(String folder, String... names) {
    return Stream.of(names)
        .map(name -> resource(folder + name) + "\n")
        .collect(Collectors.joining());
  }

  /**
   * Writes the tutorial's page, with the editor and the emulation of Node.js that only it needs.
   */
  private void writeTutorial(List<Tutorial.Screen> screens) throws IOException {
    ObjectNode prelude = Json.object();
    for (String name : List.of("own", "clock", "chance")) {
      prelude.put(name, resource("/glomers/bench/lockstep/javascript/" + name + ".js"));
    }
    write(
        "nodejs.js",
        concatenate(BUNDLES, "parser.js")
            + ("const PRELUDE = " + Json.line(prelude) + ";\n")
            + concatenate(
                WRITE,
                "compile.js",
                "join.js",
                "inspect.js",
                "modules.js",
                "stdin.js",
                "missing-handler.js",
                "rejected-line.js",
                "not-a-number.js",
                "store-requests.js",
                "input-tracker.js",
                "step-limits.js",
                "stale-store.js",
                "harness.js",
                "life.js"));
    write("types.js", resource(BUNDLES + "types.js"));

    write("screens.js", Tutorial.script(screens));
    write("tutorial.css", resource(TUTORIAL + "tutorial.css"));
    write(
        "tutorial.js",
        concatenate(BUNDLES, "editor.js")
            + concatenate(WRITE, "language.js", "workspace.js", "sandbox.js", "check.js")
            + concatenate(
                TUTORIAL,
                "helpers.js",
                "contents.js",
                "task.js",
                "program.js",
                "files.js",
                "scenario.js",
                "live.js",
                "feedback.js",
                "goal.js",
                "main.js"));
    String body = resource(TUTORIAL + "tutorial.html");
    write("tutorial.html", layout.page(Layout.Type.TUTORIAL, "tutorial.html", "Tutorial", body));
    String frame = resource(WRITE + "frame.js");
    write("sandbox.html", String.format(Locale.ROOT, SANDBOX, Html.hash(frame), frame));
  }

  /**
   * Returns the lessons' data for the scripts, with the site's addresses and each step's report.
   */
  private ObjectNode lessons() throws IOException {
    JsonNode reports = Json.parse(Files.readAllBytes(site.path().resolve("reports.json")));
    ObjectNode lessons = Lessons.json();
    for (Map.Entry<String, JsonNode> lesson : lessons.properties()) {
      Path folder = repository.resolve(Lessons.FOLDERS.get(lesson.getKey()));
      ((ObjectNode) lesson.getValue()).put("page", pages.publish(folder.resolve("README.md")));
      for (Map.Entry<String, JsonNode> step : lesson.getValue().path("steps").properties()) {
        ObjectNode known = (ObjectNode) step.getValue();
        known.put(
            "source", pages.publish(folder.resolve(known.path("source").asString()).normalize()));
        known.set("report", reports.path(lesson.getKey() + "/" + step.getKey()));
      }
    }
    return lessons;
  }
}

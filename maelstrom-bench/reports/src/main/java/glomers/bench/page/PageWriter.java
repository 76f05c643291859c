package glomers.bench.page;

import glomers.bench.json.Json;
import glomers.bench.store.FinishedRun;
import glomers.bench.store.RunFolder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes a run's report: a single HTML file with its scripts, styles and data.
 *
 * <p>Node output is untrusted. It is stored as compressed JSON, which the scripts render as text
 * and never as markup. A content security policy allows only the report's own scripts and styles,
 * by hash.
 */
public final class PageWriter {

  public static final String NAME = "index.html";

  /** The relative path of the shrunk run's report. */
  private static final String SHRUNK = "shrunk/" + NAME;

  private static final String LINK = "<p id=\"shrunk\"";
  private static final String HIDDEN_LINK = LINK + " hidden";

  /** The WebJar of Chart.js. The version must match the root POM. */
  private static final String CHARTS = "/META-INF/resources/webjars/chart.js/4.5.1/";

  private static final String POLICY =
      "default-src 'none'; base-uri 'none'; form-action 'none'; img-src data:; style-src %s; script-src %s";

  private static final Pattern GAP = Pattern.compile("\\{\\{([a-z]+)}}");

  private PageWriter() {}

  /**
   * Writes the report into a run's folder, replacing any existing report.
   *
   * @param focusNanos the moment around which to keep details if the run is too large; chosen
   *     automatically if empty
   */
  public static Path write(FinishedRun run, OptionalDouble focusNanos) throws IOException {
    return write(html(run, focusNanos), run.folder());
  }

  /**
   * Adds a link to the shrunk run to an existing report. The shrunk run does not exist yet when the
   * report is first written.
   */
  public static void linkToShrunk(Path folder) throws IOException {
    if (Files.exists(folder.resolve(NAME))) {
      write(Files.readString(folder.resolve(NAME)), new RunFolder(folder));
    }
  }

  private static Path write(String html, RunFolder folder) throws IOException {
    boolean isShrunk = Files.exists(folder.path().resolve(SHRUNK));
    folder.writeText(NAME, isShrunk ? html.replace(HIDDEN_LINK, LINK) : html);
    return folder.path().resolve(NAME);
  }

  static String html(FinishedRun run, OptionalDouble focusNanos) throws IOException {
    List<String> scripts = new ArrayList<>(List.of(resource(CHARTS + "dist/chart.umd.min.js")));
    scripts.addAll(
        scripts(
            "elements",
            "timeline",
            "trace",
            "run",
            "summary",
            "anomalies",
            "plots",
            "messages",
            "main"));
    Overview overview = Overview.of(run);
    return filled(
        own("page.html"),
        "",
        own("page.css"),
        scripts,
        Map.of(
            "title", Html.escape(run.results().path("title").asString()),
            "harness", Html.escape(overview.harness()),
            "sentence", Html.escape(overview.sentence()),
            "licence", Html.escape(resource(CHARTS + "LICENSE.md")),
            "data", packed(Json.shown(PageData.of(run, overview.metrics(), focusNanos)))));
  }

  /**
   * Compresses and encodes JSON for the scripts. The result has no character that is special in
   * HTML.
   */
  private static String packed(String json) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (OutputStream out = new DeflaterOutputStream(bytes, new Deflater(Deflater.BEST_SPEED))) {
      out.write(json.getBytes(StandardCharsets.UTF_8));
    }
    return Base64.getEncoder().encodeToString(bytes.toByteArray());
  }

  /**
   * Returns the playground page for use with a local server.
   *
   * @param command the command that starts the playground, as the user would type it
   */
  public static String play(String command) {
    return filled(
        own("play.html"),
        "; connect-src 'self'",
        own("page.css", "header.css", "cluster.css", "raft.css", "play.css"),
        playScripts("server"),
        Map.of("content", playContent(Lessons.json().put("command", command))));
  }

  /**
   * Returns the playground's HTML without a header, styles or scripts.
   *
   * @param lessons the descriptions of the steps
   */
  public static String playContent(ObjectNode lessons) {
    return own("play-content.html").replace("{{lessons}}", Html.script(lessons));
  }

  /**
   * Returns the playground's scripts.
   *
   * @param backend the script that runs the simulations: {@code server} or {@code worker}
   */
  public static List<String> playScripts(String backend) {
    return Stream.concat(
            clusterScripts().stream(), scripts(backend, "own", "settings", "play").stream())
        .toList();
  }

  /** Returns the scripts that draw a live cluster and a replay. */
  public static List<String> clusterScripts() {
    return scripts(
        "elements",
        "timeline",
        "trace",
        "kinds",
        "message-label",
        "placement",
        "raft",
        "history",
        "replay",
        "cluster");
  }

  private static List<String> scripts(String... names) {
    return Stream.of(names).map(name -> own(name + ".js")).toList();
  }

  /** Concatenates script or style resources. */
  public static String own(String... names) {
    return Stream.of(names)
        .map(name -> resource("/glomers/bench/page/" + name))
        .collect(Collectors.joining("\n"));
  }

  /**
   * Fills in a page template. Inserted text is not searched for further placeholders.
   *
   * @param partner the end of the content security policy, which says what the scripts may connect
   *     to
   */
  private static String filled(
      String page, String partner, String style, List<String> scripts, Map<String, String> others) {
    Map<String, String> parts = new HashMap<>(others);
    String hashes = scripts.stream().map(Html::hash).collect(Collectors.joining(" "));
    parts.put("policy", POLICY.formatted(Html.hash(style), hashes + partner));
    parts.put("style", style);
    parts.put("scripts", "<script>" + String.join("</script>\n<script>", scripts) + "</script>\n");
    return GAP.matcher(page).replaceAll(gap -> Matcher.quoteReplacement(parts.get(gap.group(1))));
  }

  /** Returns the text of a resource on the class path. */
  public static String resource(String path) {
    try (InputStream in = PageWriter.class.getResourceAsStream(path)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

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
 * Writes a run's page: one file of HTML with all its scripts, styles and data in it.
 *
 * <p>Whatever nodes have said is in the data, packed JSON, which the scripts turn into text and
 * never into markup. A content security policy names the very scripts and styles that are the
 * page's own, by their hashes, and forbids all else.
 */
public final class PageWriter {

  public static final String NAME = "index.html";

  /** Where the page of the run is that was made smaller out of this one. */
  private static final String SHRUNK = "shrunk/" + NAME;

  private static final String LINK = "<p id=\"shrunk\"";
  private static final String HIDDEN_LINK = LINK + " hidden";

  /** Plots: Chart.js, from its WebJar; its version stands in the pom, too. */
  private static final String CHARTS = "/META-INF/resources/webjars/chart.js/4.5.1/";

  private static final String POLICY =
      "default-src 'none'; base-uri 'none'; form-action 'none'; img-src data:; style-src %s; script-src %s";

  private static final Pattern GAP = Pattern.compile("\\{\\{([a-z]+)}}");

  private PageWriter() {}

  /**
   * Writes the page into a run's folder, instead of the one that is there.
   *
   * @param focusNanos around which moment is shown what there is too much of; the most telling one
   *     if empty
   */
  public static Path write(FinishedRun run, OptionalDouble focusNanos) throws IOException {
    return write(html(run, focusNanos), run.folder());
  }

  /** Lets a run's page lead to that of its smaller run, which was made after it. */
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
            "elements", "timeline", "run", "summary", "anomalies", "plots", "messages", "main"));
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
            "data", packed(Json.shown(PageData.of(run, overview.figures(), focusNanos)))));
  }

  /**
   * A text as its scripts unpack it: a tenth as long, and without a sign that means anything in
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
   * The page on which a person plays the network, and asks the server that sent it.
   *
   * @param command what starts it, as its user would type that
   */
  public static String play(String command) {
    ObjectNode lessons = Lessons.json().put("command", command);
    return play("server", "; connect-src 'self'", lessons);
  }

  /**
   * The same page where there is no server: {@code java.js} beside it answers.
   *
   * @param lessons what the page says of the course
   */
  public static String playAlone(ObjectNode lessons) {
    return play("worker", " 'self' file:; worker-src blob:", lessons);
  }

  private static String play(String answers, String partner, ObjectNode lessons) {
    var scripts = scripts("elements", "timeline", "kinds", "cluster", answers, "own", "play");
    String style = own("page.css", "cluster.css", "play.css");
    return filled(
        own("play.html"), partner, style, scripts, Map.of("lessons", Html.script(lessons)));
  }

  private static List<String> scripts(String... names) {
    return Stream.of(names).map(name -> own(name + ".js")).toList();
  }

  /** Some of the pages' scripts or styles, one after the other. */
  public static String own(String... names) {
    return Stream.of(names)
        .map(name -> resource("/glomers/bench/page/" + name))
        .collect(Collectors.joining("\n"));
  }

  /**
   * A page with its gaps filled; what fills one is not looked at for gaps again.
   *
   * @param partner whom its scripts may ask, as the end of a content security policy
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

  static String resource(String path) {
    try (InputStream in = PageWriter.class.getResourceAsStream(path)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

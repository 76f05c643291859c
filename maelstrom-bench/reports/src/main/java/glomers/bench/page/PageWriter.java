package glomers.bench.page;

import glomers.bench.json.Json;
import glomers.bench.store.RunFolder;
import glomers.bench.store.StoredRun;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;

/**
 * Writes a run's report: a single HTML file with its scripts, styles and data.
 *
 * <p>Node output is untrusted. It is stored as compressed JSON, which the scripts render as text
 * and never as markup. A content security policy allows only the report's own scripts and styles,
 * by hash.
 *
 * <p>The report of a failure with at most 30 operations has all sections but the first folded.
 */
public final class PageWriter {

  public static final String NAME = "index.html";

  /** The relative path of the shrunk run's report. */
  private static final String SHRUNK = "shrunk/" + NAME;

  private static final String LINK = "<p id=\"shrunk\"";
  private static final String HIDDEN_LINK = LINK + " hidden";

  /** The WebJar of Chart.js. The version must match this module's POM. */
  private static final String CHARTS = "/META-INF/resources/webjars/chart.js/4.6.4/";

  private PageWriter() {}

  /**
   * Writes the report into a run's folder, replacing any existing report.
   *
   * @param focusNanos the moment around which to keep details if the run is too large; chosen
   *     automatically if empty
   */
  public static Path write(StoredRun run, OptionalDouble focusNanos) throws IOException {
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

  static String html(StoredRun run, OptionalDouble focusNanos) throws IOException {
    List<String> scripts =
        new ArrayList<>(List.of(Template.resource(CHARTS + "dist/chart.umd.min.js")));
    scripts.addAll(
        Stream.of(
                "elements",
                "timeline",
                "trace",
                "source",
                "focus",
                "run",
                "summary",
                "anomalies",
                "series",
                "plots",
                "messages",
                "main")
            .map(name -> asset(name + ".js"))
            .toList());
    Overview overview = Overview.of(run);
    return Template.fill(
        asset("page.html"),
        "",
        asset("page.css"),
        scripts,
        Map.of(
            "title",
            Html.escape(
                overview.heading() + (overview.test().isEmpty() ? "" : ": " + overview.test())),
            "heading",
            Html.keepOptionsWhole(Html.escape(overview.heading())),
            "test",
            Html.keepOptionsWhole(Html.escape(overview.test())),
            "checked",
            Html.escape(overview.checked()),
            "harness",
            Html.escape(overview.harness()),
            "sentence",
            Html.escape(overview.sentence()),
            "licence",
            Html.escape(Template.resource(CHARTS + "LICENSE.md")),
            "data",
            packed(Json.shown(PageData.of(run, overview.metrics(), focusNanos)))));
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
   * Returns a script, a style sheet or a template of the report. Other pages use some of them too.
   */
  public static String asset(String name) {
    return Template.resource("/glomers/bench/page/" + name);
  }
}

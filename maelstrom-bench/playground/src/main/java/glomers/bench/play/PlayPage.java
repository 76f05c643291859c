package glomers.bench.play;

import glomers.bench.page.Html;
import glomers.bench.page.PageWriter;
import glomers.bench.page.Template;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** Assembles the playground's page. The website uses its parts too. */
public final class PlayPage {

  private PlayPage() {}

  /**
   * Returns the playground page for use with a local server.
   *
   * @param command the command that starts the playground, as the user would type it
   */
  static String html(String command) {
    return Template.fill(
        asset("play.html"),
        "; connect-src 'self'",
        clusterStyles() + "\n" + asset("play.css"),
        scripts("server"),
        Map.of("content", content(Lessons.json().put("command", command))));
  }

  /**
   * Returns the playground's HTML without a header, styles or scripts.
   *
   * @param lessons the descriptions of the steps
   */
  public static String content(ObjectNode lessons) {
    return asset("play-content.html").replace("{{lessons}}", Html.script(lessons));
  }

  /**
   * Returns the playground's scripts.
   *
   * @param backend the script that runs the simulations: {@code server} or {@code worker}
   */
  public static List<String> scripts(String backend) {
    return Stream.concat(
            clusterScripts().stream(),
            Stream.of(backend + ".js", "own.js", "settings.js", "shortcuts.js", "play.js")
                .map(PlayPage::asset))
        .toList();
  }

  /** Returns the scripts that draw a live cluster and a replay. */
  public static List<String> clusterScripts() {
    return Stream.concat(
            Stream.of("elements.js", "timeline.js", "trace.js").map(PageWriter::asset),
            Stream.of(
                    "action-queue.js",
                    "controls.js",
                    "kinds.js",
                    "message-label.js",
                    "placement.js",
                    "raft.js",
                    "scene.js",
                    "outlook.js",
                    "run.js",
                    "history.js",
                    "replay.js",
                    "cluster.js")
                .map(PlayPage::asset))
        .toList();
  }

  /** Returns the styles of a page that draws a live cluster. */
  public static String clusterStyles() {
    return String.join(
        "\n",
        PageWriter.asset("page.css"),
        asset("header.css"),
        asset("cluster.css"),
        asset("raft.css"));
  }

  /** Returns a script, a style sheet or a template of the playground. */
  public static String asset(String name) {
    return Template.resource("/glomers/bench/play/" + name);
  }
}

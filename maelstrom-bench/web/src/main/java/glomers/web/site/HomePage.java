package glomers.web.site;

import glomers.bench.json.Json;
import glomers.bench.page.Html;
import glomers.web.Worker;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/** Renders the home page: a live cluster, and a card for each lesson. */
final class HomePage {

  private static final String CARD =
      """
      <li class="card">
      <h3><a href="%s" %s data-title="%d: %s"><span class="ordinal">%3$d</span> %4$s</a></h3>
      %s<p class="concepts">Concepts: %s</p>
      %s
      </li>
      """;

  private static final String REQUEST =
      """
      {"program":"broadcast","step":"flood","nodeCount":0,"hasDisk":false,"chosenIn":"flood","wish":"","tried":0,"choices":[%s]}
      """;

  /** The moves of the page's cluster up to the first click, from their URL syntax to JSON. */
  private static final Map<String, String> MOVES = new LinkedHashMap<>();

  static {
    String message =
        "{\"act\":\"%s\",\"node\":\"\",\"ask\":null,\"message\":{\"kind\":\"HOLD\",\"subject\":\"n0>%s\",\"number\":0,\"copy\":0}}";
    MOVES.put(
        "ask~n0~broadcast~1",
        "{\"act\":\"ASK\",\"node\":\"n0\",\"ask\":{\"function\":\"broadcast\",\"input\":1},\"message\":null}");
    MOVES.put("arrive~n0:n1.0", String.format(Locale.ROOT, message, "ARRIVE", "n1"));
    MOVES.put("lose~n0:n2.0", String.format(Locale.ROOT, message, "LOSE", "n2"));
  }

  private HomePage() {}

  /** Fills in the page's template. */
  static String toHtml(String template, List<Lesson> course, List<Tutorial.Screen> screens) {
    List<String> ids = screens.stream().map(screen -> screen.data().path("id").asString()).toList();
    return template
        .replace("{{screens}}", String.join(" ", ids))
        .replace("{{lessons}}", course.stream().map(HomePage::card).collect(Collectors.joining()))
        .replace("{{known}}", precomputedReplies());
  }

  private static String card(Lesson lesson) {
    return String.format(
        Locale.ROOT,
        CARD,
        lesson.address(),
        lesson.progressAttribute(),
        lesson.number(),
        Html.escape(lesson.title()),
        Markdown.toHtml(lesson.summary(), _ -> Optional.empty()),
        Html.escape(lesson.concepts()),
        lesson.partLinks("Solve", ""));
  }

  /** Simulates the first moves now, so that the cluster does not wait for the compiled Java. */
  private static String precomputedReplies() {
    ObjectNode known = Json.object();
    List<String> choices = new ArrayList<>();
    for (Map.Entry<String, String> choice : MOVES.entrySet()) {
      choices.add(choice.getValue());
      String address =
          "broadcast/flood/"
              + MOVES.keySet().stream().limit(choices.size()).collect(Collectors.joining("/"));
      known.set(
          address,
          Json.parse(
              Worker.answer(String.format(Locale.ROOT, REQUEST, String.join(",", choices)))));
    }
    return "<script type=\"application/json\" id=\"known\">" + Html.script(known) + "</script>";
  }
}

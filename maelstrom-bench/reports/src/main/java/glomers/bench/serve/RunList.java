package glomers.bench.serve;

import static glomers.bench.text.PlainText.label;
import static java.util.Comparator.comparing;

import glomers.bench.json.Json;
import glomers.bench.page.Html;
import glomers.bench.runner.Limits;
import glomers.bench.runner.Ruling;
import glomers.bench.store.RunFolder;
import glomers.bench.store.RunSetup;
import glomers.bench.store.StoredRun;
import glomers.bench.text.PlainText;
import glomers.bench.verdict.Metric;
import glomers.bench.verdict.OutcomeCounts;
import glomers.bench.verdict.RunMetrics;
import glomers.bench.verdict.Validity;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The index page of a store, with one row per run. Thread-safe. */
final class RunList {

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);

  private final Path store;

  /** Caches runs by their files' modification times, because results may be megabytes long. */
  private final Map<List<Object>, Run> known = new ConcurrentHashMap<>();

  RunList(Path store) {
    this.store = store;
  }

  /**
   * A run of the bench or of Maelstrom.
   *
   * @param validity the verdict; empty if the run is in progress, ended before it was checked, or
   *     has unreadable results
   */
  private record Run(
      Path folder,
      Instant started,
      Optional<Validity> validity,
      int nodeCount,
      RunMetrics metrics,
      RunSetup setup,
      boolean hasClientCrashes) {

    static Run of(Path folder) {
      Instant changed = Instant.ofEpochMilli(folder.toFile().lastModified());
      Instant started = RunFolder.started(folder.getFileName().toString()).orElse(changed);
      int logs = new RunFolder(folder).loggedNodes().size();
      try {
        ObjectNode results = StoredRun.results(folder);
        JsonNode nodes = results.at("/options/nodes"); // Maelstrom's results have no options
        int nodeCount = nodes.isArray() ? nodes.size() : logs;
        RunMetrics metrics = StoredRun.metrics(results);
        var validity =
            Optional.of(
                Ruling.validityUnderLimits(StoredRun.validity(results), metrics, limits(folder)));
        return new Run(
            folder,
            started,
            validity,
            nodeCount,
            metrics,
            RunSetup.of(folder, results),
            OutcomeCounts.of(Json.convert(results, Map.class)).clientCrashes() > 0);
      } catch (IOException e) {
        return new Run(
            folder, started, Optional.empty(), logs, RunMetrics.NONE, RunSetup.UNKNOWN, false);
      }
    }

    private static Limits limits(Path folder) {
      try {
        return new RunFolder(folder).limits();
      } catch (IOException | RuntimeException e) {
        return Limits.NONE; // corrupt limits must not hide the run
      }
    }

    String program() {
      return setup.program().orElse("not recorded");
    }

    String faults() {
      return setup.describeFaults();
    }

    String workload() {
      return folder.getParent().getFileName().toString();
    }
  }

  /** The sort order of each column, by its name in the query string. */
  private static final Map<String, Comparator<Run>> COLUMNS = new LinkedHashMap<>();

  /** The headings that differ from their column's name. */
  private static final Map<String, String> TITLES = new HashMap<>();

  static {
    COLUMNS.put("workload", comparing(Run::workload));
    COLUMNS.put("program", comparing(Run::program));
    COLUMNS.put("time", comparing(Run::started));
    COLUMNS.put(
        "verdict", comparing(run -> run.validity.map(Enum::ordinal).orElse(Integer.MAX_VALUE)));
    COLUMNS.put("nodes", comparing(Run::nodeCount));
    COLUMNS.put("faults", comparing(Run::faults));
    for (Metric metric : Metric.values()) {
      // Missing values sort before all others.
      COLUMNS.put(label(metric), comparing(run -> metric.of(run.metrics).orElse(-1)));
      TITLES.put(label(metric), metric.title());
    }
  }

  /**
   * Returns the page.
   *
   * @param query the sort order, such as {@code sort=time&order=desc}. If it is invalid, the newest
   *     runs come first
   */
  String page(String query) {
    List<Run> runs = RunFolder.all(store).stream().map(this::run).toList();
    if (runs.isEmpty()) {
      return StorePage.of("Runs", "<p>No runs yet. Start one: <code>make mnb</code></p>");
    }
    List<String> parameters = query == null ? List.of() : List.of(query.split("&"));
    Optional<String> wanted =
        COLUMNS.keySet().stream().filter(name -> parameters.contains("sort=" + name)).findFirst();
    String sorted = wanted.orElse("time");
    boolean isDescending = wanted.isEmpty() || parameters.contains("order=desc");
    Comparator<Run> order =
        (isDescending ? COLUMNS.get(sorted).reversed() : COLUMNS.get(sorted))
            .thenComparing(comparing(Run::started).reversed())
            .thenComparing(Run::folder);
    return StorePage.of(
        "Runs",
        PlainText.format(
            """
            <p>%d %s. Select a time to open that run&#39;s report, or a heading to sort.</p>
            <div class="wide"><table class="runs">
            <thead><tr>%s</tr></thead>
            <tbody>
            %s</tbody></table></div>
            <h2>Metrics</h2>
            <dl>%s</dl>
            <p class="quiet footnote">A missing metric was not measured. Only broadcast and g-set have a stable latency, \
            and Maelstrom reports neither bytes nor the latency of operations.</p>\
            """,
            runs.size(),
            runs.size() == 1 ? "run" : "runs",
            COLUMNS.keySet().stream()
                .map(name -> heading(name, name.equals(sorted), isDescending))
                .collect(Collectors.joining()),
            runs.stream().sorted(order).map(RunList::row).collect(Collectors.joining()),
            legend(runs)));
  }

  private static String legend(List<Run> runs) {
    String crashes =
        runs.stream().anyMatch(Run::hasClientCrashes)
            ? " " + OutcomeCounts.CLIENT_CRASHES_MEANING
            : "";
    return Stream.of(Metric.values())
        .map(metric ->
            PlainText.format(
                "<dt>%s</dt><dd>%s%s</dd>",
                metric.title(), Html.escape(metric.meaning()), metric == Metric.OK ? crashes : ""))
        .collect(Collectors.joining());
  }

  private Run run(Path folder) {
    Stream<Long> changes =
        Stream.of("", RunFolder.RESULTS, StoredRun.MAELSTROMS)
            .map(name -> folder.resolve(name).toFile().lastModified());
    return known.computeIfAbsent(List.of(folder, changes.toList()), _ -> Run.of(folder));
  }

  /** Returns a column heading that links to sorting by that column, or to reversing the order. */
  private static String heading(String name, boolean isSorted, boolean isDescending) {
    String order = isDescending ? "descending" : "ascending";
    return PlainText.format(
        "<th scope=\"col\"%s><a href=\"/?sort=%s%s\">%s</a>%s</th>",
        isSorted ? " aria-sort=\"" + order + "\"" : "",
        name,
        isSorted && !isDescending ? "&amp;order=desc" : "",
        TITLES.getOrDefault(
            name, name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1)),
        isSorted ? isDescending ? " ▾" : " ▴" : "");
  }

  private static String row(Run run) {
    String verdict = run.validity.map(Validity::word).orElse("no results").toLowerCase(Locale.ROOT);
    String name = run.folder.getFileName().toString();
    return PlainText.format(
        """
        <tr><td>%s</td><td class="program">%s</td><td><a href="/%s/%s/" title="%s">%s</a><small>%s</small></td><td class="verdict %s">%s</td>\
        <td data-label="Nodes">%d</td><td data-label="Faults">%s%s</td>%s</tr>
        """,
        Html.escape(run.workload()),
        Html.keepOptionsWhole(Html.escape(run.program()).replace("/", "/<wbr>")),
        Html.escape(StorePage.step(run.workload())),
        Html.escape(StorePage.step(name)),
        Html.escape(name),
        TIME.format(run.started.atZone(ZoneId.systemDefault())),
        run.setup.harness(),
        verdict.replace(' ', '-'),
        verdict,
        run.nodeCount,
        Html.keepOptionsWhole(Html.escape(run.faults())),
        run.setup.latency().map(text -> "<small>" + Html.escape(text) + "</small>").orElse(""),
        Stream.of(Metric.values())
            .map(metric ->
                PlainText.format(
                    "<td class=\"number\" data-label=\"%s\">%s</td>",
                    metric.title(), metric.text(run.metrics)))
            .collect(Collectors.joining()));
  }
}

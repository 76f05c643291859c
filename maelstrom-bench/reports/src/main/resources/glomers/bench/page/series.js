"use strict";
/* exported addQuantilePlots, describeMarks, formatLatency, latencyTable, seriesOf, valueDatasets, withoutClientCrashes */

/* The series of the latency plots, and their table. `LatencyData.java` and `ValueMarks.java` compute the numbers. */

/**
 * @typedef {{ knownNanos: number, latencyNanos: number }} ValueMark
 * @typedef {{ seconds: number, millis: number[], texts: string[] }} QuantileWindow
 * @typedef {{ name: string, heading: string, caption: string, isLogarithmic: boolean, windowSeconds: number, windows: QuantileWindow[] }} QuantilePlot
 * @typedef {{ name: string, note: string, count: number, millis: string[] }} LatencyRow
 * @typedef {{ quantiles: string[], rows: LatencyRow[], plots: QuantilePlot[] }} LatencyData
 * @typedef {Record<"stable" | "incomplete" | "lost", ValueMark[]>} ValueMarks
 * @typedef {ValueMarks & { operations: Operation[], clientCrashes: number[], latency: LatencyData }} PlottedRun
 */

/** The operations of the built-in workloads, by color. No two operations of one workload share a color. */
const OPERATION_COLORS = {
  "series-0": ["echo", "generate", "broadcast", "add", "write", "send", "txn"],
  "series-1": ["read", "poll"],
  "series-2": ["cas", "list_committed_offsets", "assign"],
  "series-5": ["seek"],
};
const SERIES_COUNT = 6;

const ONE_DECIMAL = new Intl.NumberFormat("en", { minimumFractionDigits: 1 });

const RATES_CAPTION =
  "Completed operations, and all messages including those of clients. Each client waits for its reply, so a run can stay below the requested rate.";

const VALUE_SERIES = /** @type {const} */ ([
  { key: "stable", label: "stable latency of a value", color: "series-3", isFilled: false },
  { key: "incomplete", label: "value that a node still lacks", color: "failed", isFilled: false },
  { key: "lost", label: "lost value", color: "failed", isFilled: true },
]);

/** The lines of the quantiles, from the median to the maximum. They avoid the colors of common operations. */
const QUANTILE_LINES = [
  { color: "text", borderDash: [] },
  { color: "series-4", borderDash: [] },
  { color: "series-3", borderDash: [6, 3] },
  { color: "quiet", borderDash: [2, 3] },
];

/**
 * Returns the name of an operation's color. It depends only on the operation's name, so it is the same in every report.
 * @param {string} operation
 */
function seriesOf(operation) {
  const name = operation.replace(/^recovery /, "");
  const hash = [...name].reduce((sum, character) => sum + character.charCodeAt(0), 0);
  return Object.entries(OPERATION_COLORS).find(([, names]) => names.includes(name))?.[0] ?? `series-${hash % SERIES_COUNT}`;
}

/**
 * Formats an operation's latency with the unit and the precision of the metric, so that a search finds the slowest operation.
 * @param {number} nanos
 */
function formatLatency(nanos) {
  return `${ONE_DECIMAL.format(Math.round(nanos / 1e5) / 10)} ms`;
}

/** @param {PlottedRun} run */
function withoutClientCrashes({ operations, clientCrashes }) {
  const crashes = new Set(clientCrashes);
  return operations.filter(({ index }) => !crashes.has(index));
}

/**
 * Explains which marks the latency plot has besides operations, and which operations it omits.
 * @param {PlottedRun} run
 */
function describeMarks({ stable, incomplete, lost, clientCrashes, operations }) {
  return [
    stable.length + incomplete.length + lost.length > 0 &&
      "Each diamond is a value: when it first appeared, and its stable latency, which the section Metrics defines. Values that no read missed are at the bottom. ",
    lost.length > 0 && `Solid red diamonds mark ${Format.plural(lost.length, "lost value")}, which reads missed until the end. `,
    incomplete.length > 0 &&
      `Hollow red diamonds mark ${Format.plural(incomplete.length, "value")} that the run's last read had, but another node's last read lacked; as on Maelstrom, they count toward the stable latency. `,
    clientCrashes.length > 0 && "The workload's deliberate client crashes are not plotted, because they are not requests. ",
    operations.some((operation) => operation.function === "seek") && "A seek only rewinds a client to the start of the log. ",
  ]
    .filter(Boolean)
    .join("");
}

/**
 * Returns the latency plot's datasets for the values of a set.
 * @param {PlottedRun} run
 */
function valueDatasets(run) {
  return VALUE_SERIES.filter(({ key }) => run[key].length > 0).map(({ key, label, color, isFilled }) => ({
    label,
    data: thinned(run, run[key], "stable", (mark) => point(mark.knownNanos, mark.latencyNanos)),
    pointStyle: "rectRot",
    radius: run[key].length > 400 ? 2.5 : 4,
    hitRadius: 4,
    backgroundColor: isFilled ? themeColor(color) : "transparent",
    borderColor: themeColor(color),
    borderWidth: 1,
    clip: 8,
  }));
}

/**
 * Inserts the plots of quantiles after an element, and returns the function that draws them.
 * @param {PlottedRun} run
 * @param {object} timeline the timeline that a click on a plot moves
 * @param {Element} previous
 */
function addQuantilePlots(run, timeline, previous) {
  const { plots } = run.latency;
  const canvases = plots.map(({ name }) => element("canvas", { role: "img", "aria-label": `Plot of ${name} over time. The table below has the numbers.` }));
  previous.after(...plots.flatMap(({ heading, caption }, index) => [element("h3", {}, heading), element("p", {}, caption), element("div", { class: "plot quantiles" }, canvases[index])]));
  previous.parentElement?.querySelector(".rate")?.before(element("h3", {}, "Throughput"), element("p", {}, RATES_CAPTION));
  return () => plots.map((plot, index) => quantileChart(run, timeline, canvases[index], plot));
}

/**
 * @param {PlottedRun} run
 * @param {object} timeline
 * @param {HTMLElement} canvas
 * @param {QuantilePlot} plot
 */
function quantileChart(run, timeline, canvas, { name, isLogarithmic, windowSeconds, windows }) {
  const floor = isLogarithmic ? FLOOR_MILLIS : 0;
  const datasets = run.latency.quantiles.map((label, index) => {
    const { color, borderDash } = QUANTILE_LINES[index];
    return {
      label,
      data: windows.map(({ seconds, millis, texts }) => ({ x: seconds, y: Math.max(floor, millis[index]), text: `${label}: ${texts[index]} ms` })),
      borderColor: themeColor(color),
      backgroundColor: themeColor(color),
      borderDash,
      borderWidth: 1.5,
      pointRadius: 1.5,
      spanGaps: 2 * windowSeconds, // no line crosses a pause, such as the one before the final reads
      clip: 8,
    };
  });
  const yAxis = isLogarithmic
    ? { type: "logarithmic", label: name, ticks: { callback: labelled, autoSkip: false }, afterDataLimits: atLeastADecade }
    : { type: "linear", label: `${name}, ms`, beginAtZero: true };
  return chart(run, timeline, canvas, "line", datasets, yAxis, {
    title: (/** @type {{ raw: { x: number } }[]} */ [{ raw }]) => `around ${raw.x.toFixed(1)} s`,
    label: (/** @type {{ raw: { text: string } }} */ { raw }) => raw.text,
  });
}

/**
 * Lets a long name wrap after its underscores.
 * @param {string} name
 */
const breakable = (name) => name.split(/(?<=_)/).flatMap((part) => [part, element("wbr")]);

/** @param {LatencyData} latency */
function latencyTable({ quantiles, rows }) {
  return table(
    ["latency, ms", "count", ...quantiles],
    rows.map(({ name, note, count, millis }) => [element("span", {}, ...breakable(name), element("small", { class: "quiet" }, note)), Format.count(count), ...millis]),
  );
}

"use strict";

/* Latency of every operation over time, and how many operations ended and messages were sent each second, by
   Chart.js. Faults are bands behind all of them. A click shows the messages of that moment. */

const OUTCOMES = { ok: "ok", fail: "failed", info: "unknown" };

/** What is shorter is drawn at this height, so that the rest has room. In milliseconds. */
const FLOOR_MILLIS = 0.02;

/** Draws the section; gives back what draws it anew in other colours. */
function showPlots(run, messages) {
  const section = byId("operations");
  if (run.operations.length === 0) {
    section.append(element("p", {}, "There were no operations."));
    return () => {};
  }
  const kinds = Map.groupBy(run.requests, (operation) => `${operation.function}, ${OUTCOMES[operation.outcome]}`);
  const canvases = ["Latency of each operation over time", "Operations per second", "Messages per second"].map((label) =>
    element("canvas", { role: "img", "aria-label": `${label}. The table below has the numbers.` }),
  );
  section.append(
    element(
      "p",
      {},
      "Each mark is one operation: when it began, and how long it took. " +
        describeMarks(run) +
        (run.faults.length > 0 ? "Coloured bands are faults. " : "") +
        "The blue line at the bottom marks the part of the timeline that is shown. Click anywhere to go to that moment.",
    ),
    ...canvases.map((canvas, i) => element("div", { class: `plot ${i === 0 ? "latency" : "rate"}` }, canvas)),
    faultList(run),
    element("h3", {}, "Latency over the whole run"),
    latencyTable(run.latency),
  );
  const drawQuantiles = addQuantilePlots(run, messages, canvases[0].parentElement);
  let charts = [];
  const draw = () => {
    charts.forEach((chart) => chart.destroy());
    charts = [
      latencyChart(run, kinds, messages, canvases[0]),
      ...drawQuantiles(),
      rateChart(run, messages, canvases[1], "operations per second", [
        ...["ok", "fail", "info"].map((outcome) => [
          OUTCOMES[outcome],
          themeColor(OUTCOMES[outcome]),
          run.requests.filter((one) => one.outcome === outcome).map(({ completedNanos }) => completedNanos),
        ]),
      ]),
      rateChart(run, messages, canvases[2], "messages per second", [
        ["sent", themeColor("series-0"), run.messages.filter(({ isCopy }) => !isCopy).map(({ sentNanos }) => sentNanos)],
        ["never arrived", themeColor("failed"), run.messages.filter(isMissed).map(({ sentNanos }) => sentNanos)],
      ]),
    ];
  };
  draw();
  messages.onMove = () => charts.forEach((chart) => chart.draw());
  return draw;
}

function chart(run, messages, canvas, type, datasets, yAxis, tooltip) {
  const color = themeColor("quiet");
  const grid = { color: themeColor("grid") };
  return new Chart(canvas, {
    type,
    data: { datasets },
    options: {
      animation: false,
      parsing: false,
      normalized: true,
      maintainAspectRatio: false,
      interaction: type === "line" ? { mode: "index", intersect: false } : { mode: "nearest", intersect: true },
      plugins: { legend: { labels: { color, usePointStyle: true } }, tooltip: { callbacks: tooltip } },
      scales: {
        x: {
          type: "linear",
          min: 0,
          max: (run.endNanos / 1e9) * 1.005,
          grid,
          ticks: { color, maxRotation: 0, includeBounds: false, callback: (value) => `${Number(value.toFixed(3))} s` },
        },
        y: {
          grid,
          ...yAxis,
          ticks: { color, ...yAxis.ticks },
          title: { display: true, text: yAxis.label, color },
          afterFit: (scale) => (scale.width = 76),
        },
      },
      onClick: (event, _, { scales }) => messages.show(1e9 * scales.x.getValueForPixel(event.x)),
    },
    plugins: [bands(run, messages)],
  });
}

/** Behind the plot: a band for each fault. In front: which messages are shown, and when the last reads began. */
function bands(run, messages) {
  const paint = ({ ctx, chartArea, scales }, from, to, color, height) => {
    const x = (nanos) => Math.max(chartArea.left, Math.min(chartArea.right, scales.x.getPixelForValue(nanos / 1e9)));
    ctx.fillStyle = color;
    ctx.fillRect(x(from), chartArea.bottom - height, Math.max(height === 3 ? 4 : 1, x(to) - x(from)), height);
    return x(from);
  };
  return {
    id: "bands",
    beforeDatasetsDraw(drawn) {
      const { top, bottom } = drawn.chartArea;
      for (const { timeNanos, endNanos, fault } of run.faultBands) {
        const color = themeColor(`band-${fault}`) || themeColor("band-partition");
        paint(drawn, timeNanos, endNanos, color, bottom - top);
      }
    },
    afterDatasetsDraw(drawn) {
      const { top, bottom } = drawn.chartArea;
      if (run.firstFinalNanos !== null) {
        const x = paint(drawn, run.firstFinalNanos, 0, themeColor("quiet"), bottom - top);
        drawn.ctx.font = "12px system-ui, sans-serif";
        drawn.ctx.textAlign = "right";
        drawn.ctx.fillText("final reads", x - 5, top + 12);
      }
      if (run.messages.length > 0) {
        paint(drawn, messages.fromNanos, messages.toNanos, themeColor("accent"), 3);
      }
    },
  };
}

// ------------------------------------------------------------------------------------------------------- latencies

function latencyChart(run, kinds, messages, canvas) {
  const datasets = [...kinds].map(([label, operations]) => {
    const { outcome, function: verb } = operations[0];
    const isOk = outcome === "ok";
    const color = themeColor(isOk ? seriesOf(verb) : OUTCOMES[outcome]);
    return {
      label,
      clip: 8,
      data: thinned(run, operations, "operation", (one) => point(one.invokedNanos, one.completedNanos - one.invokedNanos)),
      pointStyle: { ok: "circle", fail: "crossRot", info: "triangle" }[outcome],
      radius: isOk ? (operations.length > 2000 ? 1.5 : 2.5) : 4.5,
      hitRadius: 4,
      backgroundColor: color + (isOk ? "b0" : ""),
      borderColor: color,
      borderWidth: isOk ? 0 : 2,
      order: isOk ? 0 : -1,
    };
  });
  datasets.push(...valueDatasets(run));
  const yAxis = { type: "logarithmic", label: "latency", ticks: { callback: labelled }, afterDataLimits: atLeastADecade };
  return chart(run, messages, canvas, "scatter", datasets, yAxis, { label: ({ raw }) => pointWords(raw) });
}

const point = (nanos, tookNanos) => ({ x: nanos / 1e9, y: Math.max(FLOOR_MILLIS, tookNanos / 1e6) });

/** Returns the points of some items, each with its item under a name. If there are many, overlapping points are drawn once. */
function thinned(run, items, name, pointOf) {
  const cells = new Map();
  items.forEach((item, i) => {
    const { x, y } = pointOf(item);
    const isCrowded = items.length > 3000;
    const cell = isCrowded ? Math.floor((x * 7e11) / run.endNanos) * 4096 + Math.floor((Math.log10(y) + 4) * 40) : i;
    const there = cells.get(cell);
    if (there === undefined) {
      cells.set(cell, { x, y, [name]: item, others: 0 });
    } else {
      there.others++;
    }
  });
  return [...cells.values()];
}

function pointWords({ stable, operation, others }) {
  if (stable) {
    const { value, knownNanos, latencyNanos, latency } = stable;
    return [
      `value ${Format.value(value)}, first acknowledged or read at ${Format.moment(knownNanos)}`,
      latencyNanos === 0
        ? "every later read had it"
        : `the last read without it began ${latency} later`,
      ...(others > 0 ? [`and ${Format.plural(others, "more value")} at this point`] : []),
    ];
  }
  const { index, process, node, outcome, input, output, error, invokedNanos, completedNanos } = operation;
  const took = formatLatency(completedNanos - invokedNanos);
  return [
    `${operation.function} at ${node}: ${OUTCOMES[outcome]} after ${took}`,
    `operation ${index} of c${process}, at ${Format.moment(invokedNanos)}`,
    `asked ${Format.value(input, 70)}`,
    outcome === "ok" ? `answer ${Format.value(output, 70)}` : `error ${Format.value(error, 70)}`,
    ...(others > 0 ? [`and ${Format.plural(others, "more operation")} at this point`] : []),
  ];
}

/** Where all takes about as long there would be no line of the grid to tell how long. */
function atLeastADecade(scale) {
  if (scale.max < 10 * scale.min) {
    const middle = Math.sqrt(scale.min * scale.max);
    scale.min = Math.min(scale.min, middle / 3.2);
    scale.max = Math.max(scale.max, middle * 3.2);
  }
}

/** Powers of ten; where there are few of them also their doubles and halves. */
function labelled(value) {
  const digit = Number((value / 10 ** Math.floor(Math.log10(value) + 1e-9)).toFixed(3));
  const isNarrow = this.max < 100 * this.min;
  const unit = value >= 1000 ? `${value / 1000} s` : value >= 1 ? `${value} ms` : `${Number((value * 1000).toFixed(0))} µs`;
  return digit === 1 || (isNarrow && (digit === 2 || digit === 5)) ? unit : "";
}

// ------------------------------------------------------------------------------------------------------------ rates

/** How often things happened each second: a line each, by its name, its colour and when they did. */
function rateChart(run, messages, canvas, label, lines) {
  const width = Math.max(run.endNanos > 8e9 ? 1e9 : 250e6, run.endNanos / 2000);
  const datasets = lines
    .filter(([, , times]) => times.length > 0)
    .map(([name, color, times], i) => {
      const counts = new Array(Math.ceil(run.endNanos / width)).fill(0);
      times.forEach((nanos) => counts[Math.min(counts.length - 1, Math.max(0, Math.floor(nanos / width)))]++);
      return {
        label: name,
        data: counts.map((count, slice) => ({ x: ((slice + 0.5) * width) / 1e9, y: (count * 1e9) / width })),
        borderColor: color,
        backgroundColor: color,
        borderWidth: 2,
        borderDash: [[], [6, 3], [2, 3]][i],
        pointRadius: 0,
        pointStyle: "line",
      };
    });
  return chart(run, messages, canvas, "line", datasets, { type: "linear", label, beginAtZero: true }, {
    title: ([{ raw }]) => `around ${raw.x.toFixed(1)} s`,
    label: ({ dataset, raw }) => `${dataset.label}: ${Number(raw.y.toFixed(1))} a second`,
  });
}

// ----------------------------------------------------------------------------------------------------------- faults

function faultList({ faultBands }) {
  const SHOWN_AT_ONCE = 6;
  const items = faultBands.map((band) =>
    element(
      "li",
      {},
      element("span", { class: `swatch ${band.fault}`, "aria-hidden": "true" }),
      `${Format.moment(band.timeNanos)} to ${Format.moment(band.endNanos)}: ${faultWords(band)}`,
    ),
  );
  const rest = items.slice(SHOWN_AT_ONCE);
  return element(
    "div",
    { class: "faults" },
    element("ul", {}, ...items.slice(0, SHOWN_AT_ONCE)),
    rest.length === 0
      ? null
      : element(
          "details",
          {},
          element("summary", {}, Format.plural(rest.length, "more fault")),
          element("ul", {}, ...rest),
        ),
  );
}

"use strict";

/* What the checkers found: each anomaly with its story, a cycle of transactions or a history without an order, and
   its operations. */

/** What differs from Maelstrom, by whose the rule is. */
const RULES = { ours: "stricter than Maelstrom", "breaks-maelstrom": "Maelstrom's checker crashes on it" };
const MAX_SHOWN = 60;
const MAX_OPERATIONS = 40;

function showAnomalies(run, messages) {
  const section = byId("anomalies");
  const { anomalies, "anomaly-counts": counts } = run.results;
  if (anomalies.length === 0) {
    section.remove(); // what there is to say stands beside the verdict
    return;
  }
  section.append(
    element(
      "p",
      { id: "legend", class: "quiet" },
      "c0, c1, … are clients, n0, n1, … are nodes, and the nemesis injects faults. Time runs downward. Red arrows are messages that never arrived.",
    ),
  );
  const types = Map.groupBy(anomalies.slice(0, MAX_SHOWN), ({ type }) => type);
  for (const group of types.values()) {
    const { type, rule } = group[0];
    const difference = group.every((one) => one.rule === rule) ? RULES[rule] : undefined;
    const count = counts[type] ?? group.length;
    section.append(
      element(
        "h3",
        {},
        type,
        element("span", { class: "quiet" }, ` × ${Format.count(count)}`, difference ? ` (${difference})` : ""),
      ),
      ...group.map((anomaly) => anomalyCard(run, anomaly, messages, anomaly === anomalies[0])),
    );
    if (group.length < count) {
      section.append(element("p", { class: "quiet" }, `${group.length} of ${Format.count(count)} shown.`));
    }
  }
}

function anomalyCard(run, anomaly, messages, isOpen) {
  const { story, dependencies = [], operations, "no-order": noOrder } = anomaly;
  const card = element("details", { class: "anomaly", open: isOpen }, element("summary", {}, headline(anomaly)));
  if (story) {
    card.append(
      new Timeline(storyLines(run, story)).box,
      ...story.remarks.map((remark) => element("p", { class: "quiet" }, remark)),
    );
  }
  if (dependencies.length > 0) {
    card.append(cycle(anomaly));
  }
  if (noOrder) {
    card.append(...order(run, anomaly));
  }
  if (operations.length > 0) {
    const more = operations.length - MAX_OPERATIONS;
    card.append(
      element(
        "details",
        { open: !story && !noOrder },
        element("summary", {}, "Operations involved"),
        element("ol", { class: "operations" }, ...operations.slice(0, MAX_OPERATIONS).map(item)),
        more > 0 ? element("p", { class: "quiet" }, `${Format.plural(more, "more operation")} in results.json.`) : null,
      ),
    );
  }
  return card;

  function item(operation) {
    const { index, process, node, outcome, invokedNanos, completedNanos } = operation;
    const name = operation.function === "txn" ? `T${index}` : `operation ${index}`;
    const took = formatLatency(completedNanos - invokedNanos);
    return element(
      "li",
      { class: outcome },
      element("strong", {}, name),
      ` ${Format.moment(invokedNanos)}, took ${took}, c${process} at ${node}${operation.final ? ", final read" : ""} `,
      run.messages.length > 0 ? button("show in timeline", () => messages.show(invokedNanos), { class: "small" }) : null,
      element("br"),
      element("code", {}, `${operation.function} ${Format.value(about(anomaly, operation.input))}`),
      element("span", { class: "outcome" }, { ok: " → ok ", fail: " → failed ", info: " → unknown " }[outcome]),
      element("code", {}, outcome === "ok" ? Format.value(about(anomaly, operation.output)) : operation.error),
    );
  }
}

/** What happened, without the reasons for each step of a cycle: those stand beside it. */
function headline({ description, dependencies = [] }) {
  if (dependencies.length === 0) {
    return description;
  }
  // Runs that an earlier release stored list the reasons in the description, too.
  const reasons = description.search(/(?<=form a cycle|visible to it): /);
  const lead = reasons < 0 ? description : description.slice(0, reasons).replace(/[:\s]+$/, ".");
  const round = [...dependencies, dependencies[0]];
  return `${round.map(({ from }) => `T${from}`).join(" → ")}: ${lead}`;
}

/** What was asked or answered, without what belongs to other keys than an anomaly's, if it has any. */
function about({ subject }, value) {
  const keys = (subject?.items ?? []).filter((item) => "key" in item).map(({ key }) => String(key));
  if (keys.length === 0 || value === null || typeof value !== "object") {
    return value;
  }
  if (isTransaction(value)) {
    const kept = value.filter(([, key]) => keys.includes(String(key)));
    return kept.length === 0 ? value : kept;
  }
  const part = ["msgs", "offsets"].find((name) => value[name]);
  return part === undefined
    ? value
    : { [part]: Object.fromEntries(Object.entries(value[part]).filter(([key]) => keys.includes(key))) };
}

const isTransaction = (value) =>
  Array.isArray(value) && value.every((access) => Array.isArray(access) && access.length === 3);

/** Adya's names for what makes one transaction come before another. */
const RELATIONS = {
  wr: "wr: wrote what the next read",
  ww: "ww: wrote before the next wrote",
  rw: "rw: read before the next wrote",
  session: "session: same client, earlier",
  "real-time": "ended before the next began",
  causal: "causal: happened before",
};

/** Transactions one below the other, with why each comes before the next, and the last before the first. */
function cycle(anomaly) {
  const { dependencies, operations } = anomaly;
  const items = dependencies.map(({ from, to, relation, why }, i) => {
    const operation = operations.find(({ index }) => index === from);
    const value = operation && about(anomaly, operation.outcome === "ok" ? operation.output : operation.input);
    const words = isTransaction(value)
      ? value.map(([verb, key, what]) => `${verb} ${key}=${JSON.stringify(what)}`).join(" · ")
      : Format.value(value, 200);
    const isLast = i === dependencies.length - 1;
    return element(
      "li",
      {},
      element(
        "div",
        { class: "box" },
        element("strong", {}, `T${from}`),
        operation ? ` c${operation.process} at ${operation.node} ` : " ",
        element("code", {}, operation ? words : ""),
      ),
      element(
        "p",
        { class: "edge" },
        element("strong", {}, `${isLast ? "↰" : "↓"} ${RELATIONS[relation] ?? relation}${isLast ? `, back to T${to}` : ""}`),
        ` ${why}`,
      ),
    );
  });
  return element("div", { class: "cycle" }, element("p", {}, "Why each transaction precedes the next:"), element("ol", {}, ...items));
}

// ---------------------------------------------------------------------------------------- a history without an order

/** As much of an order as could be found, each operation as long as it took, and the one that finds no room. */
function order(run, anomaly) {
  const FIRST_SHOWN = 60;
  const { prefix, unplaced, concurrent, states } = anomaly["no-order"];
  const words = (operation) => {
    const isTold = operation.function === "read" || operation.outcome !== "ok";
    return Words.asked(operation) + (isTold ? ` → ${Words.answered(operation)}` : "");
  };
  const box = element("div", { class: "order" });
  const draw = (from) => {
    const kinds = new Map(concurrent.slice(0, 200).map((index) => [index, { bar: "concurrent" }]));
    prefix.slice(from).forEach((index, i) => kinds.set(index, { bar: "placed", place: from + i + 1 }));
    kinds.set(unplaced, { bar: "unplaced", amiss: true, fate: `but the state is ${states.slice(0, 16).join(" or ")}` });
    const lines = [...kinds]
      .map(([index, kind]) => ({ operation: operationOf(run, index), ...kind }))
      .filter(({ operation }) => operation !== undefined)
      .sort((a, b) => a.operation.invokedNanos - b.operation.invokedNanos)
      .map(({ operation, ...kind }) => ({
        "time-nanos": operation.invokedNanos,
        endNanos: operation.outcome === "info" ? Infinity : operation.completedNanos,
        who: `c${operation.process}`,
        arrow: "to",
        whom: operation.node,
        what: (kind.place ? `${kind.place}: ` : "") + words(operation),
        ...kind,
      }));
    const timeline = new Timeline(lines);
    box.replaceChildren(timeline.box);
    const last = timeline.items[lines.findIndex(({ bar }) => bar === "unplaced")];
    new ResizeObserver(() => (box.scrollTop = last.offsetTop - box.clientHeight * 0.7)).observe(box);
  };
  const first = Math.max(0, prefix.length - FIRST_SHOWN);
  draw(first);
  const shown = first > 0 ? ` (the last ${FIRST_SHOWN} shown)` : "";
  const all = button(`show all ${Format.count(prefix.length)} ordered operations`, () => {
    draw(0);
    all.remove();
  });
  return [
    element(
      "p",
      {},
      `The blue line orders ${Format.plural(prefix.length, "operation")}${shown}. The red operation cannot be linearized. Dashed operations ran concurrently.`,
    ),
    box,
    first > 0 ? all : "",
  ];
}

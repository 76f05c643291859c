"use strict";

/* Making elements and writing numbers. Texts of the run get into the page through here only, and only
   as text nodes and attributes' values: never as markup. */

const byId = (id) => document.getElementById(id);

/** An element with attributes, and with children that are elements or texts. */
function element(tag, attributes = {}, ...children) {
  return furnish(document.createElement(tag), attributes, children);
}

/** The same for drawings. */
function svgElement(tag, attributes = {}, ...children) {
  return furnish(document.createElementNS("http://www.w3.org/2000/svg", tag), attributes, children);
}

function furnish(made, attributes, children) {
  for (const [name, value] of Object.entries(attributes)) {
    if (name.startsWith("on")) {
      made.addEventListener(name.slice(2), value);
    } else if (name === "style") {
      made.style.cssText = value; // the page's policy forbids the attribute
    } else if (value !== null && value !== false) {
      made.setAttribute(name, value === true ? "" : value);
    }
  }
  made.append(...children.filter((child) => child !== null));
  return made;
}

function button(text, action, attributes = {}) {
  return element("button", { type: "button", onclick: action, ...attributes }, text);
}

/** A table whose first column names the rows; the others are numbers. */
function table(heads, rows) {
  const cells = (tags, values) =>
    values.map((value, i) => element(tags[Math.min(i, 1)], { class: i === 0 ? null : "number" }, value));
  return element(
    "div",
    { class: "wide" },
    element(
      "table",
      {},
      element("thead", {}, element("tr", {}, ...cells(["th", "th"], heads))),
      element("tbody", {}, ...rows.map((row) => element("tr", {}, ...cells(["th", "td"], row)))),
    ),
  );
}

const Format = {
  /** 12345 as 12,345. */
  count: (value) => value.toLocaleString("en"),

  /** One of a thing, or several. */
  plural: (count, thing) => `${Format.count(count)} ${thing}${count === 1 ? "" : "s"}`,

  /** A moment, in seconds since clients began. It is rounded first: "-0.000 s" is no moment. */
  moment: (nanos) => `${(Math.round(nanos / 1e6) / 1e3).toFixed(3)} s`,

  /** A span of time, in the unit that suits it. */
  span: (nanos) => {
    const millis = nanos / 1e6;
    if (millis < 1) {
      return `${Math.round(nanos / 1e3)} µs`;
    }
    return millis < 1000
      ? `${millis.toFixed(millis < 10 ? 2 : millis < 100 ? 1 : 0)} ms`
      : `${(millis / 1000).toFixed(2)} s`;
  },

  /** A value as JSON, or the beginning of it; one that came as a text was cut before. */
  value: (value, maxChars = 1500) => {
    const text = typeof value === "string" ? value : (JSON.stringify(value ?? null) ?? "");
    return text.length <= maxChars ? text : `${text.slice(0, maxChars)}…`;
  },
};

/** Operations in a few words. */
const Words = {
  asked: ({ function: verb, input }) => {
    if (verb === "txn") {
      return `txn ${input.map((access) => `${access[0] === "r" ? "read" : "write"} ${Words.accesses([access], "")}`).join(", ")}`;
    }
    if (verb === "send" || verb === "poll") {
      return verb === "send" ? `send ${Format.value(input.msg, 40)}` : verb;
    }
    const value = Array.isArray(input) ? input[1] : input; // without lin-kv's key
    const isCas = verb === "cas" && Array.isArray(value);
    return value === null ? verb : `${verb} ${isCas ? value.join(" to ") : Format.value(value, 40)}`;
  },

  /** What a client was told, as far as it is more than yes. */
  answered: ({ function: verb, input, outcome, output, error }) => {
    if (outcome !== "ok") {
      return error || "unknown";
    }
    const answers = {
      txn: () => Words.accesses(output, "=–"),
      poll: () => `[${Object.values(output.msgs).flat().map(([, value]) => Format.value(value)).join(" ")}]`,
      read: () => Format.value(Array.isArray(input) ? output[1] : output, 40),
      generate: () => Format.value(output),
    };
    return answers[verb]?.() ?? "ok";
  },

  accesses: (transaction, nothing) =>
    transaction.map(([, key, value]) => key + (value === null ? nothing : `=${JSON.stringify(value)}`)).join(", "),
};

/** The page's colours as they are now, light or dark. */
function themeColor(name) {
  return getComputedStyle(document.documentElement).getPropertyValue(`--${name}`).trim();
}

"use strict";

/* The run out of the page: its files' contents, under the names that they have there. */

async function readRun() {
  const text = atob(byId("data").textContent);
  const bytes = new Uint8Array(text.length);
  for (let i = 0; i < text.length; i++) {
    bytes[i] = text.charCodeAt(i);
  }
  const json = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate"));
  const run = await new Response(json).json();
  for (const name of ["operations", "messages", "stable", "incomplete", "lost", "logLines"]) {
    run[name] = rows(run[name]);
  }
  for (const message of run.messages) {
    message.endNanos = message.sentNanos + message.flightNanos;
  }
  run.requests = withoutClientCrashes(run);
  run.endNanos = 1e9;
  for (const { completedNanos, timeNanos, endNanos } of [run.operations, run.faults, run.messages].flat()) {
    run.endNanos = Math.max(run.endNanos, completedNanos ?? timeNanos ?? endNanos);
  }
  run.faultBands = faultBands(run);
  return run;
}

/** The objects of a list that came as columns. */
function rows(columns) {
  const names = Object.keys(columns);
  return columns[names[0]].map((_, i) => {
    const row = {};
    for (const name of names) {
      row[name] = columns[name][i];
    }
    return row;
  });
}

/** The times in which something was wrong. What was not put right ends with the run. */
function faultBands({ faults, endNanos }) {
  const bands = [];
  const open = new Map();
  for (const event of faults) {
    // Nodes may be dead at the same time, each for a time of its own.
    const key = event.fault + (event.fault === "disk" ? "" : event.nodes);
    if (open.has(key)) {
      open.get(key).endNanos = event.timeNanos;
      open.delete(key);
    }
    if (event.isStart) {
      open.set(key, { ...event, endNanos });
      bands.push(open.get(key));
    }
  }
  return bands;
}

/** A partition's description does not say that it is one. */
function faultWords({ fault, description }) {
  return description.startsWith(fault) ? description : `${fault}, ${description}`;
}

/** The place of the first element, of some in the order of a number, that is not below a value. */
function firstAtLeast(list, name, value) {
  let low = 0;
  let high = list.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (list[middle][name] < value) {
      low = middle + 1;
    } else {
      high = middle;
    }
  }
  return low;
}

function operationOf(run, index) {
  const found = run.operations[firstAtLeast(run.operations, "index", index)];
  return found?.index === index ? found : undefined;
}

const isMissed = ({ fate }) => !["delivered", "pending"].includes(fate);

/** A story's lines, with when each message arrived and each client was answered. */
function storyLines(run, story) {
  const copiesOf = (id) => {
    const first = firstAtLeast(run.messages, "id", id);
    return run.messages.slice(first, first + 2).filter((message) => message.id === id);
  };
  const lines = withSource(traceLines(story.lines, (index) => operationOf(run, index), copiesOf), run.source);
  markFocus(lines, run.focusNanos, run.results["onset-message"]);
  return lines;
}

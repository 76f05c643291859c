"use strict";

/* exported describeMove, describeOmitted, historyLines */

/* Describes what has happened in a run that the reader controls. */

/** A longer name of a message is truncated. */
const MAX_NAME_CHARS = 70;

/**
 * Returns what a move did, or will do.
 * @param {Run} run
 * @param {number} index the move's position among the moves made and those to come
 */
function describeMove({ view, future, kind }, index) {
  const moves = [...view.choices, ...future];
  const { act, node, message: name, ask } = moves[index];
  // A second crash of a node restarts it, and a second partition reconnects it.
  const isStart = moves.slice(0, index).filter((move) => move.act === act && move.node === node).length % 2 === 0;
  const sent = view.sent.find((other) => other.name.subject === name?.subject && other.name.number === name.number);
  const message = `${sent ? `“${Format.value(sent.words, MAX_NAME_CHARS)}”` : "a message"} from ${name?.subject.replace(">", " to ")}`;
  switch (act) {
    case "ARRIVE":
      return `deliver ${message}`;
    case "LOSE":
      return `drop ${message}`;
    case "TWICE":
      return `duplicate ${message}`;
    case "REPLAY":
      return view.replay?.captions[index] ?? "";
    case "ALL":
      return "deliver all messages";
    case "WAIT":
      return index < view.choices.length ? `advance time by ${Format.span(view.done[index + 1].nanos - view.done[index].nanos)}` : "advance time";
    case "KILL":
      return isStart ? `crash ${node}` : `restart ${node}${view.hasDisk ? "" : " with empty memory"}`;
    case "CUT":
      return isStart ? `partition ${node}` : `reconnect ${node}`;
    default:
      return `send ${node} a request: ${ask && kind.asked(ask)}`;
  }
}

/**
 * Returns a line for each message between servers. Equal messages that were all dropped share a line.
 * @param {View} view
 * @returns {TimelineLine[]}
 */
function messageLines(view) {
  /** @type {(sent: Sent) => boolean} */
  const isDropped = (sent) => !Run.isFlying(sent, view) && sent.message.fate !== "DELIVERED";
  /** @type {(sent: Sent) => string} A label may abbreviate what distinguishes two messages, and a retry has a new ID. */
  const contentOf = (sent) => JSON.stringify({ ...bodyOf(sent), msg_id: undefined, in_reply_to: undefined });
  const groups = Map.groupBy(
    view.sent.filter(({ message }) => message.sentNanos >= 0),
    (sent) => (isDropped(sent) ? `${sent.message.src} ${sent.message.dest} ${sent.message.fate} ${contentOf(sent)}` : sent),
  );
  return [...groups.values()].map(([sent, ...repeats]) => {
    const { id, sentNanos, src, dest } = sent.message;
    const message = Run.isFlying(sent, view) ? { ...sent.message, fate: "PENDING" } : sent.message;
    const fate = { PENDING: "in flight", LOST: "lost", CUT: "dropped by partition", GONE: `not delivered: ${dest} is down` }[message.fate] ?? "";
    return {
      "time-nanos": sentNanos,
      who: src,
      arrow: "to",
      whom: dest,
      what: Format.value(sent.words, MAX_NAME_CHARS),
      fate: repeats.length > 0 ? `${fate}, ${repeats.length + 1} times` : fate,
      amiss: isDropped(sent),
      messages: [id],
      ways: [wayOf(dest, [message])],
    };
  });
}

/**
 * Returns a sentence about what a timeline leaves out; empty if it is complete.
 * @param {View} view
 * @param {number} [lineCount] how many of the history's lines the timeline leaves out
 */
function describeOmitted({ omittedCount }, lineCount = 0) {
  const count = omittedCount + lineCount;
  return count > 0 ? `${Format.plural(count, "earlier event")} ${count === 1 ? "is" : "are"} not shown.` : "";
}

/**
 * Returns the requests, messages, faults and crashes so far, in chronological order.
 * @param {Run} run
 * @returns {TimelineLine[]}
 */
function historyLines(run) {
  const { view, kind } = run;
  /** @type {TimelineLine[]} */
  const requests = view.asked.map((operation) => {
    const hasEnded = isComplete(view, operation);
    return {
      "time-nanos": operation.invokedNanos,
      who: `c${operation.process}`,
      arrow: "to",
      whom: operation.node,
      what: `${kind.asked(operation)} → ${hasEnded ? kind.reason(Format.value(Words.answered(operation))) : "…"}`,
      operation: hasEnded ? operation.index : undefined,
    };
  });
  const moves = view.choices.flatMap(({ act }, index) =>
    ["KILL", "CUT"].includes(act) ? [{ "time-nanos": view.done[index].nanos, who: "you", arrow: "none", whom: "", what: describeMove(run, index) }] : [],
  );
  const crashes = Object.entries(view.ends).map(([who, { text, isForecast }]) => ({ "time-nanos": nowOf(view), who, arrow: "none", whom: "", what: Outlook.worded(Format.value(text), isForecast), amiss: true }));
  return [...[...requests, ...moves, ...messageLines(view)].sort((a, b) => a["time-nanos"] - b["time-nanos"]), ...crashes];
}

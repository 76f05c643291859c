"use strict";

/* exported traceLines, wayOf */

/* Prepares a trace for its sequence diagram. A run's report and a replay both use these functions. */

/**
 * Returns the arrow for one or more messages to the same node. A message that was still in flight when the run ended is neither
 * delivered nor dropped.
 * @param {string} to
 * @param {{ fate: string, endNanos: number }[]} messages
 * @returns {Way}
 */
function wayOf(to, messages) {
  const fates = messages.map(({ fate }) => fate.toLowerCase());
  if (fates.length === 0 || fates.includes("delivered")) {
    // Several messages have no common arrival time.
    return { to, endNanos: messages.length === 1 ? messages[0].endNanos : undefined };
  }
  return fates.includes("pending") ? { to, isFlying: true } : { to, isMissed: true };
}

/**
 * Adds the arrow of a reply that shares the line of its request. The request points below that line only if it arrived after the
 * next event, which leaves room for the reply.
 * @param {Way} request
 * @param {number} answerNanos
 * @param {TimelineLine | undefined} next
 * @returns {Way}
 */
function withReply(request, answerNanos, next) {
  const isDelayed = request.endNanos !== undefined && next !== undefined && request.endNanos >= next["time-nanos"];
  return { ...request, endNanos: isDelayed ? request.endNanos : undefined, answerNanos, hasReply: true };
}

/**
 * Adds to each line of a trace when its messages arrived, or when its client got a reply.
 * @param {TimelineLine[]} lines
 * @param {(index: number) => { outcome: string, completedNanos: number } | undefined} operationAt
 * @param {(id: number) => { dest: string, fate: string, endNanos: number, body?: string }[]} copiesOf
 * @returns {TimelineLine[]}
 */
function traceLines(lines, operationAt, copiesOf) {
  return lines.map((line, index) => {
    const operation = line.operation === undefined ? undefined : operationAt(line.operation);
    if (operation) {
      return { ...line, ways: [{ to: line.whom, answerNanos: operation.outcome === "ok" ? operation.completedNanos : undefined }] };
    }
    const messages = (line.messages ?? []).flatMap((id) => copiesOf(id));
    const reply = messages.find(({ dest, fate }) => dest === line.who && dest !== line.whom && fate.toLowerCase() === "delivered");
    const ways = line.whom.split(" ").map((to) => {
      const way = wayOf(to, messages.filter(({ dest }) => dest === to));
      return reply && to === line.whom ? withReply(way, reply.endNanos, lines[index + 1]) : way;
    });
    return { ...line, ways, amiss: line.amiss && !ways.every((way) => way.isFlying), body: messages.length === 1 ? messages[0].body : "" };
  });
}

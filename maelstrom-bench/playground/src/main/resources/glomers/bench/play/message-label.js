"use strict";

/* exported messageLabel */

/** The cluster's drawing has room for a label of this length. */
const MAX_LABEL_CHARS = 26;

/**
 * Returns the most telling part of a body that is too long to show.
 * @param {Record<string, any>} body
 * @param {string[]} values the clients' values in the body
 */
function summarizeBody(body, values) {
  const decision = body.voteGranted ?? body.success;
  if (typeof decision === "boolean") {
    return decision ? "yes" : "no";
  }
  if (Array.isArray(body.entries)) {
    return body.entries.length === 0 ? "" : `+${body.entries.length}`;
  }
  if (Number.isInteger(body.term)) {
    return `term=${body.term}`;
  }
  const slots = body.counter ?? body.slots ?? body.counts;
  // A slot's name may end with its node's incarnation.
  const parts = slots ? Object.entries(slots).flatMap(([name, count]) => (count === 0 ? [] : `${name.split("@")[0]}=${count}`)) : values;
  return Format.value(parts.join(" "), MAX_LABEL_CHARS / 2 + 2);
}

/**
 * Returns a message's label in the cluster's drawing. The label is the message's name in a trace. If that name is too long, the
 * label keeps the type and abbreviates the rest.
 * @param {Sent} sent
 */
function messageLabel(sent) {
  const body = bodyOf(sent);
  const text = sent.words.length <= MAX_LABEL_CHARS ? sent.words : `${sent.words.split(" ")[0]} ${summarizeBody(body, sent.values)}`.trim();
  return { text, isReply: body.in_reply_to !== undefined || /_(ok|result)$/.test(body.type) };
}

"use strict";

/* exported HELPERS, callerOutsideHelpers, helpersOf */

/** The end of every screen's program. The reader's own version of the part between the two marker lines carries forward. */
const HELPERS = `// --- Helpers. Your changes here carry over to later screens.
let nodeId;       // this node's name, such as 'n0'
let nodeIds = []; // the names of all nodes
let lastMsgId = 0;
const pendingRpcs = new Map();

// Sends a message, and expects no reply.
function send(dest, body) {
  console.log(JSON.stringify({ src: nodeId, dest, body }));
}

// Replies to a request.
function reply(request, body) {
  send(request.src, { ...body, in_reply_to: request.body.msg_id });
}

// Sends a request, and returns a promise of the reply's body.
// An error reply or a timeout (code 0) rejects the promise.
function rpc(dest, body, timeoutMillis = 1000) {
  return new Promise((resolve, reject) => {
    const msgId = ++lastMsgId;
    const settle = response => {
      clearTimeout(timer);
      pendingRpcs.delete(msgId);
      if (response.type !== 'error') return resolve(response);
      const { code, text } = response;
      reject({ code, text });
    };
    const timeout = { type: 'error', code: 0, text: 'timed out' };
    const timer = setTimeout(settle, timeoutMillis, timeout);
    pendingRpcs.set(msgId, settle);
    send(dest, { ...body, msg_id: msgId });
  });
}

require('readline').createInterface({ input: process.stdin }).on('line', line => {
  const message = JSON.parse(line);
  const { body } = message;
  if (body.type === 'init') {
    nodeId = body.node_id;
    nodeIds = body.node_ids;
  }
  if (body.in_reply_to !== undefined) {
    pendingRpcs.get(body.in_reply_to)?.(body);
  } else if (handlers[body.type]) {
    handlers[body.type](message);
  } else {
    const text = 'handlers has no function named ' + body.type;
    console.error(text);
    // Code 10 means "not supported".
    if (body.msg_id !== undefined) reply(message, { type: 'error', code: 10, text });
  }
});
// --- End of helpers.
`;

const HELPERS_PATTERN = /^\/\/ --- Helpers\b[^]*?^\/\/ --- End of helpers.*\n?/m;

/**
 * Returns the helpers of a program, if it still has their marker lines.
 * @param {string} program
 */
const helpersOf = (program) => HELPERS_PATTERN.exec(program)?.[0];

/**
 * Returns the innermost line of a call stack that is not part of the helpers.
 * @param {string} stack line numbers, innermost first and separated by commas
 * @param {string} program
 */
function callerOutsideHelpers(stack, program) {
  const helpers = helpersOf(program) ?? "";
  const firstHelperLine = program.slice(0, program.indexOf(helpers)).split("\n").length;
  const lastHelperLine = firstHelperLine + helpers.split("\n").length - 2;
  return stack.split(",").map(Number).find((caller) => caller < firstHelperLine || caller > lastHelperLine);
}

"use strict";

/* The course's challenges. The site's build adds `title`, `lesson`, `seeds`, `flags`, `limits` and `quickRuns` from the course's list of scenarios. `task` is what a node has to do. In `talk`, `>` marks a body that the
   node receives and `<` one that it sends; a challenge without any has that of the one before. `hints` lead to an approach that
   passes the challenge, and `step` is the lesson's solution that takes it. A reader without a solution of the one before begins
   with `program`, after the choices of `story`. */

/** The end of every starter. The reader's own version of the part between the two marker lines carries forward. */
const HELPERS = `// --- Helpers. Your changes here carry over to later challenges.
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

/** The starter of a lesson's first challenge. It only replies to init. */
const BEGINNING = `#!/usr/bin/env node
// Add a handler for each message type. request.body holds its fields.
// Log with console.error, because console.log sends messages.
const handlers = {
  init(request) {
    reply(request, { type: 'init_ok' });
  },
};

`;

/** A node that passes 3b, and loses a value when a single message is dropped. */
const FORWARDS_ONCE = `#!/usr/bin/env node
const values = new Set();

const handlers = {
  init(request) {
    reply(request, { type: 'init_ok' });
  },
  topology(request) {
    reply(request, { type: 'topology_ok' });
  },
  broadcast(request) {
    const value = request.body.message;
    values.add(value);
    for (const peer of nodeIds.filter(id => id !== nodeId)) {
      send(peer, { type: 'forward', value });
    }
    reply(request, { type: 'broadcast_ok' });
  },
  forward(request) {
    values.add(request.body.value);
  },
  read(request) {
    reply(request, { type: 'read_ok', messages: [...values] });
  },
};

`;

const BROADCAST_TALK = [
  '< {"type":"topology_ok","in_reply_to":1}',
  '> {"type":"broadcast","msg_id":2,"message":7}',
  '< {"type":"broadcast_ok","in_reply_to":2}',
  '> {"type":"read","msg_id":3}',
  '< {"type":"read_ok","in_reply_to":3,"messages":[7]}',
];

const LOG_TALK = [
  '> {"type":"send","msg_id":1,"key":"k","msg":7}',
  '< {"type":"send_ok","in_reply_to":1,"offset":0}',
  '> {"type":"poll","msg_id":2,"offsets":{"k":0}}',
  '< {"type":"poll_ok","in_reply_to":2,"msgs":{"k":[[0,7]]}}',
  '> {"type":"commit_offsets","msg_id":3,"offsets":{"k":0}}',
  '< {"type":"commit_offsets_ok","in_reply_to":3}',
  '> {"type":"list_committed_offsets","msg_id":4,"keys":["k"]}',
  '< {"type":"list_committed_offsets_ok","in_reply_to":4,"offsets":{"k":0}}',
];

/** What a node and one of the stores say. */
const storeTalk = (store) => [
  `< to ${store}: {"type":"write","msg_id":1,"key":"k","value":3}`,
  '> {"type":"write_ok","in_reply_to":1}',
  `< to ${store}: {"type":"read","msg_id":2,"key":"k"}`,
  '> {"type":"read_ok","in_reply_to":2,"value":3}; or if the key is missing: {"type":"error","in_reply_to":2,"code":20}',
  `< to ${store}: {"type":"cas","msg_id":3,"key":"k","from":3,"to":4,"create_if_not_exists":true}`,
  '> {"type":"cas_ok","in_reply_to":3}; or if the value is not 3: {"type":"error","in_reply_to":3,"code":22}',
];

const CHALLENGES = {
  1: {
    task: "A client sends an `echo` request. Reply with an `echo_ok` message that contains the same value. The `reply` helper fills in `in_reply_to`.",
    talk: [
      '> {"type":"echo","msg_id":1,"echo":"hello"}',
      '< {"type":"echo_ok","in_reply_to":1,"echo":"hello"}',
    ],
    hints: [
      "Add a function named `echo` to `handlers`, next to `init`. The value is in `request.body.echo`.",
      "In that function, call `reply(request, { type: 'echo_ok', echo: request.body.echo })`.",
    ],
  },
  2: {
    task: "Reply to each `generate` request with an ID that none of the three nodes has returned before. An ID may be any JSON value. Every request needs a reply, even during a network partition, which drops all messages between two groups of nodes.",
    talk: ['> {"type":"generate","msg_id":1}', '< {"type":"generate_ok","in_reply_to":1,"id":"…"}'],
    step: "counting",
    hints: [
      "A node cannot rely on reaching the others, so it needs a set of IDs that no other node uses.",
      "Combine the node's unique name, `nodeId`, with a local counter.",
    ],
  },
  "3a": {
    task: "Store the integer of each `broadcast` request. Reply to `read` with all stored integers, in any order. The node first receives a `topology` message that suggests its neighbors; just acknowledge it.",
    talk: ['> {"type":"topology","msg_id":1,"topology":{"n0":[]}}', ...BROADCAST_TALK],
    step: "list",
    hints: [
      "You need three handlers: `topology`, `broadcast` and `read`.",
      "Keep the values in an array or a `Set`. JSON has no sets, so reply with `[...values]`.",
    ],
  },
  "3b": {
    task: "A client broadcasts an integer to one of five nodes. Soon afterwards, a `read` at any node must return it. Nodes may send each other messages of any type that you define, and those messages need no reply.",
    talk: ['> {"type":"topology","msg_id":1,"topology":{"n0":["n3","n1"],"n1":["n4","n2","n0"],…}}', ...BROADCAST_TALK, '< to n1: {"type":"forward","value":7}'],
    step: "flood",
    hints: [
      "When a client broadcasts a value, send it to the other nodes. `nodeIds` lists all nodes, including this one.",
      "Give these messages their own type and handler. If nodes pass values on, forward only new values, or the messages circulate forever.",
    ],
  },
  "3c": {
    task: "The task is the same as in 3b, but the network is now partitioned from time to time, and silently drops messages. After the network heals, every node must end up with every value. This guarantee is called eventual consistency.",
    step: "retry",
    hints: [
      "A message that is sent only once may be dropped, and the sender cannot tell. Have the receiver acknowledge each value, and retry until it does.",
      "`rpc(peer, body)` waits for a reply and fails after a timeout. Call it in a loop with `await` and `try`/`catch` until it succeeds, and let the receiver's handler call `reply`.",
      "Another approach is anti-entropy: use `setInterval` to send all values to the other nodes periodically.",
    ],
    program: FORWARDS_ONCE,
    story: "ask~n0~broadcast~1/lose~n0:n1.0",
  },
  "3d": {
    task: "There are now 25 nodes, and each message takes 100 ms. Use fewer than 30 messages per client operation. A value must reach all nodes within 400 ms in the median, and within 600 ms at most. You may ignore the suggested topology. As in 3c, no value may be lost in a partition.",
    step: "star",
    hints: [
      "Each hop costs 100 ms, so a value can take only a few hops. The suggested grid needs up to eight.",
      "Route all values through one hub node, and let the hub send them to the others in batches. Keep the retries of 3c.",
    ],
  },
  "3e": {
    task: "Use fewer than 20 messages per client operation. The latency limits are looser than in 3d: 1 s in the median, and 2 s at most. As in 3c, no value may be lost in a partition.",
    step: "star",
    hints: [
      "Trade latency for messages: collect values for a few hundred milliseconds, and send them in one batch.",
      "Batches through a single hub need far fewer messages than batches between all pairs of nodes.",
    ],
  },
  4: {
    task: "Clients `add` to a counter at any of three nodes, while the network is partitioned from time to time. In the end, a `read` at every node must return the total. The nodes may exchange messages, or use `seq-kv`, a key-value service whose reads can be stale.",
    talk: [
      '> {"type":"add","msg_id":1,"delta":3}',
      '< {"type":"add_ok","in_reply_to":1}',
      '> {"type":"read","msg_id":2}',
      '< {"type":"read_ok","in_reply_to":2,"value":3}',
      ...storeTalk("seq-kv"),
    ],
    step: "g-counter",
    hints: [
      "Totals cannot be merged: a node cannot tell which adds another node's total already includes.",
      "Keep one count per node, and let each node increase only its own. Send all counts to the other nodes periodically, merge them by taking the maximum, and reply to `read` with their sum.",
    ],
  },
  "5a": {
    task: "Keep an append-only log for each key. `send` appends a message and returns its offset, an increasing integer. `poll` returns the messages from the given offsets on. `commit_offsets` records how far a client has read, and `list_committed_offsets` returns those offsets, omitting keys that have none. Like Maelstrom's checker, ours does not notice a lost commit, so test that part yourself.",
    talk: LOG_TALK,
    step: "list",
    hints: [
      "Keep an array for each key. A message's offset is its index.",
      "A poll returns `[offset, message]` pairs, and includes the requested offset. A committed offset must never decrease.",
    ],
  },
  "5b": {
    task: "Two nodes now serve the same logs. No offset may be assigned twice, and a poll must never skip a message. You may use `lin-kv`, a linearizable key-value service. Its `cas` (compare-and-set) request writes a value only if the current value is the expected one.",
    talk: [...LOG_TALK, ...storeTalk("lin-kv")],
    step: "lin-kv",
    hints: [
      "Keep the logs in `lin-kv` instead of in memory, so that both nodes see the same data. Use `await rpc('lin-kv', body)`.",
      "To append, read the log and then `cas` it to the longer log. If the `cas` fails with code 22, another request came first: read again and retry.",
    ],
  },
  "5c": {
    task: "Solve 5b with fewer messages per client operation. The challenge sets no limit, and the result shows your count. Look at how often a `cas` fails, and how many reads a poll needs.",
    step: "clocks",
    hints: [
      "A `cas` fails when two nodes append to the same key. Give each key one owner, and forward its requests to that node.",
      "An owner can keep its logs in memory. Our solution goes further, and derives offsets from logical clocks.",
    ],
  },
  "6a": {
    task: "A transaction is a list of reads (`r`) and writes (`w`) of registers. Apply them in order, and reply with the same list, with each read's value filled in. A register that was never written has the value `null`.",
    talk: [
      '> {"type":"txn","msg_id":1,"txn":[["w",1,5],["r",1,null],["r",2,null]]}',
      '< {"type":"txn_ok","in_reply_to":1,"txn":[["w",1,5],["r",1,5],["r",2,null]]}',
    ],
    step: "one-node",
    hints: [
      "Keep the registers in a `Map`, and process the list from first to last.",
      "A read must see the earlier writes of its own transaction. Use `?? null` for a missing register.",
    ],
  },
  "6b": {
    task: "Two nodes now accept transactions, even during a partition, and replicate their writes. If two transactions write the same registers, all of those registers must order them the same way. This isolation level is called read uncommitted. In the end, both nodes must have the same values.",
    step: "read-uncommitted",
    hints: [
      "Give each transaction a version that both nodes order alike: a Lamport clock, with the node's name to break ties. A register keeps the write with the highest version.",
      "A partition drops messages, so retry each write until the other node acknowledges it.",
    ],
  },
  "6c": {
    task: "The task is the same as in 6b, with the isolation level read committed. A transaction must not read a value from an aborted transaction, or a value that its writer overwrote within the same transaction.",
    step: "read-committed",
    hints: [
      "Replicate only the last write of a transaction to each register.",
      "Send all writes of a transaction in one message, and apply them together.",
    ],
  },
};

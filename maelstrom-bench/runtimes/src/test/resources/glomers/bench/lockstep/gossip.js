#!/usr/bin/env node
// Gives all values to all others, again and again. It uses whatever could make two runs of a seed differ.
const { randomUUID } = require('node:crypto');
const { createInterface } = require('readline');

const values = new Set();
let me, peers = [];

function send(dest, body) {
  console.log(JSON.stringify({ src: me, dest, body }));
}

async function gossip(intervalMillis) {
  for (;;) {
    await new Promise(done => setTimeout(done, intervalMillis + 100 * Math.random()));
    for (const peer of peers) send(peer, { type: 'gossip', values: [...values], tag: `${randomUUID()} ${new Date().toISOString()}` });
  }
}

exports.start = intervalMillis => {
  createInterface({ input: process.stdin }).on('line', line => {
    const { src, body } = JSON.parse(line), reply = {};
    switch (body.type) {
      case 'init':
        me = body.node_id;
        peers = body.node_ids.filter(node => node !== body.node_id);
        gossip(intervalMillis);
        break;
      case 'broadcast': values.add(body.message); break;
      case 'gossip': body.values.forEach(value => values.add(value)); break;
      case 'read': reply.messages = [...values];
    }
    if (body.msg_id) send(src, { ...reply, type: body.type + '_ok', in_reply_to: body.msg_id });
  });
};

if (require.main === module) exports.start(200);

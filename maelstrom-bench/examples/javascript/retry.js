#!/usr/bin/env node
// Tells its neighbours each value, and repeats it until they confirm it.
const values = new Set();
const unconfirmed = new Map(); // by the message's number: whom it tells what
let me, neighbours = [], count = 0;

function send(dest, body) {
  console.log(JSON.stringify({ src: me, dest, body }));
}

function learn(value, source) {
  if (values.has(value)) return;
  values.add(value);
  for (const neighbour of neighbours.filter(each => each !== source)) {
    unconfirmed.set(++count, [neighbour, value]);
    send(neighbour, { type: 'gossip', message: value, msg_id: count });
  }
}

setInterval(() => {
  unconfirmed.forEach(([neighbour, value], number) => send(neighbour, { type: 'gossip', message: value, msg_id: number }));
}, 500);

require('readline').createInterface({ input: process.stdin }).on('line', line => {
  const { src, body } = JSON.parse(line), reply = {};
  switch (body.type) {
    case 'gossip_ok':
      unconfirmed.delete(body.in_reply_to);
      return;
    case 'init':
      me = body.node_id;
      break;
    case 'topology':
      neighbours = body.topology[me];
      break;
    case 'read':
      reply.messages = [...values];
      break;
    default:
      learn(body.message, src);
  }
  send(src, { ...reply, type: body.type + '_ok', in_reply_to: body.msg_id });
});

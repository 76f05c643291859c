#!/usr/bin/env node
// bench: -w echo --node-count 1 --time-limit 2
const { serve } = require('./reply.cjs');

const { port1, port2 } = new MessageChannel();
port2.on('message', count => port2.postMessage(count + 1));
serve(async () => {
  for (let count = 0; count < 5; ) count = await new Promise(done => port1.once('message', done).postMessage(count));
});

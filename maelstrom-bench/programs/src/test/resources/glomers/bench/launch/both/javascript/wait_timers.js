#!/usr/bin/env node
// bench: -w echo --node-count 1 --time-limit 2
const assert = require('assert');
const { once, EventEmitter } = require('events');
const timers = require('timers/promises');
const { serve } = require('./reply.cjs');

serve(async () => {
  const before = Date.now();
  await timers.setTimeout(10);
  await timers.scheduler.wait(10);
  await require('util').promisify(setTimeout)(10);
  for await (const _ of timers.setInterval(10)) break;
  await assert.rejects(once(new EventEmitter(), 'never', { signal: AbortSignal.timeout(10) }));
  await new Promise(done => setImmediate(() => process.nextTick(() => queueMicrotask(done))));
  assert(Date.now() - before >= 45);
});

#!/usr/bin/env node
// bench: -w echo --node-count 1 --time-limit 2
const assert = require('assert');
const { serve } = require('./reply.cjs');

serve(() => {
  const before = performance.now();
  assert.equal(Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 50), 'timed-out');
  assert(performance.now() - before >= 45);
  while (performance.now() - before < 55);
});

#!/usr/bin/env node
// bench: -w echo --node-count 1 --time-limit 2
const assert = require('assert');
const { AsyncLocalStorage } = require('async_hooks');
const { setTimeout: sleep } = require('timers/promises');
const { serve } = require('./reply.cjs');

const request = new AsyncLocalStorage();
serve(async body => {
  const timer = setTimeout(assert.fail, 1);
  assert.throws(() => JSON.stringify({ timer }), /circular/);
  clearTimeout(timer);
  timer.refresh();
  await assert.rejects(sleep(10, null, { signal: AbortSignal.abort() }), { name: 'AbortError', code: 'ABORT_ERR' });
  assert.equal(await request.run(body, () => new Promise(done => setTimeout(() => done(request.getStore()), 5))), body);
});

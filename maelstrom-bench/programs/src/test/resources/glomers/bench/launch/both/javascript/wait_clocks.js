#!/usr/bin/env node
// bench: -w echo --node-count 1 --time-limit 2
const assert = require('assert');
const { serve } = require('./reply.cjs');

assert(performance.now() < 60_000 && process.uptime() < 60);
serve(async () => {
  const clocks = [Date.now, () => +new Date(), () => performance.now(), () => process.uptime() * 1e3, () => Number(process.hrtime.bigint()) / 1e6];
  const before = clocks.map(clock => clock());
  await new Promise(done => setTimeout(done, 50));
  clocks.forEach((clock, i) => assert(clock() - before[i] >= 45, clock + ''));
  assert(Math.abs(performance.timeOrigin + performance.now() - Date.now()) < 2000);
});

#!/usr/bin/env node
// bench: -w echo --node-count 1 --time-limit 2
const assert = require('assert');
const { serve } = require('./reply.cjs');

serve(async () => {
  assert(process.kill(process.pid, 0) && require('fs').existsSync('/proc/' + process.pid + '/comm'));
  await new Promise(done => process.once('SIGUSR2', () => done()).kill(process.pid, 'SIGUSR2'));
});
process.on('SIGUSR2', () => {});

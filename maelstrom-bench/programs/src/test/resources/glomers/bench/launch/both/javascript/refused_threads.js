#!/usr/bin/env node
// bench: -w echo --node-count 1 --time-limit 2
// refused: other threads
const { serve } = require('./reply.cjs');

serve(() => new Promise(done => new (require('worker_threads').Worker)('', { eval: true }).on('exit', () => done())));

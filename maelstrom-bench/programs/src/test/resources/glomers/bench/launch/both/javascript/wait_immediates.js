#!/usr/bin/env node
// bench: -w echo --node-count 1 --time-limit 2
// Input comes between two rounds of immediates.
const { serve } = require('./reply.cjs');

let isDone = false;
const answered = new Promise(done => (function spin() { isDone ? done() : setImmediate(spin); })());
serve(() => ((isDone = true), answered));

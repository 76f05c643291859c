#!/usr/bin/env node
// bench: -w echo --node-count 1 --time-limit 2
// fails: init
// STDIN has no end.
const { reply } = require('./reply.cjs');

require('fs').readFileSync(0, 'utf8').trim().split('\n').forEach(line => console.log(reply(line)));

#!/usr/bin/env node
// bench: -w echo --node-count 1 --time-limit 1 --rate 1000 --concurrency 20
// fails: SyntaxError
// One read may bring several lines.
const { reply } = require('./reply.cjs');

process.stdin.on('data', chunk => console.log(reply(chunk)));

#!/usr/bin/env node
// bench: -w echo --node-count 1 --time-limit 2
const { reply } = require('./reply.cjs');

let rest = '';
process.stdin.setEncoding('utf8').on('data', text => {
  const lines = (rest + text).split('\n');
  rest = lines.pop();
  lines.forEach(line => console.log(reply(line)));
});

#!/usr/bin/env node
// bench: -w echo --node-count 1 --time-limit 2
const fs = require('fs');
const { reply } = require('./reply.cjs');

const bytes = Buffer.alloc(16);
for (let rest = '', size; (size = fs.readSync(0, bytes)); ) {
  const lines = (rest + bytes.toString('utf8', 0, size)).split('\n');
  rest = lines.pop();
  lines.forEach(line => fs.writeSync(1, reply(line) + '\n'));
}

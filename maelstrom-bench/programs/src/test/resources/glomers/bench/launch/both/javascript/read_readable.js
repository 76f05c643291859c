#!/usr/bin/env node
// bench: -w echo --node-count 1 --time-limit 2
const { reply } = require('./reply.cjs');

let rest = '';
process.stdin.unref();
process.stdin.ref();
process.stdin.on('readable', () => {
  for (let byte; (byte = process.stdin.read(1)) !== null; ) {
    if (byte[0] !== 10) rest += byte;
    else console.log(reply(rest)), (rest = '');
  }
});

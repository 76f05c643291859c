#!/usr/bin/env node
// bench: -w echo --node-count 1 --time-limit 2
// fails: EAGAIN
// Once a program has touched process.stdin, a read of the descriptor does not wait.
const fs = require('fs');
const { reply } = require('./reply.cjs');

if (process.stdin.isTTY) console.error('Type a message.');
const buffer = Buffer.alloc(1000);
for (;;) fs.writeSync(1, reply(buffer.subarray(0, fs.readSync(0, buffer))) + '\n');

#!/usr/bin/env node
// bench: -w echo --node-count 1 --time-limit 2
const fs = require('fs');
const { reply } = require('./reply.cjs');

if (process.stdin.isTTY) console.error('Type a message.');
const buffer = Buffer.alloc(1000);
function poll() {
  try {
    const line = buffer.subarray(0, fs.readSync(0, buffer));
    setTimeout(() => fs.writeSync(1, reply(line) + '\n'), 20);
  } catch (error) {
    if (error.code !== 'EAGAIN') throw error;
  }
}
setInterval(() => (poll(), poll()), 10);

#!/usr/bin/env node
// bench: -w echo --node-count 1 --time-limit 2
const fs = require('fs');
const { reply } = require('./reply.cjs');

if (process.stdin.isTTY) console.error('Type a message.');
const buffer = Buffer.alloc(1000);
setInterval(() => {
  try {
    fs.writeSync(1, reply(buffer.subarray(0, fs.readSync(0, buffer))) + '\n');
  } catch (error) {
    if (error.code !== 'EAGAIN') throw error;
  }
}, 10);

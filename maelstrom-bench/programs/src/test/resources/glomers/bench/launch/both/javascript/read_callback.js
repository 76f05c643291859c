#!/usr/bin/env node
// bench: -w echo --node-count 1 --time-limit 2
// Timers go on while it waits.
const fs = require('fs');
const { reply } = require('./reply.cjs');

const waiting = [];
setInterval(() => waiting.splice(0).forEach(line => console.log(reply(line))), 20);
const read = () =>
  fs.read(0, (error, size, bytes) => {
    waiting.push(...bytes.toString('utf8', 0, size).trim().split('\n').filter(Boolean));
    size ? read() : process.exit();
  });
read();

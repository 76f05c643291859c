#!/usr/bin/env node
// bench: -w echo --node-count 1 --time-limit 2
const { reply } = require('./reply.cjs');

const lines = require('readline').createInterface({ input: process.stdin, terminal: false });
const ask = () => lines.question('', line => (console.log(reply(line)), ask()));
ask();

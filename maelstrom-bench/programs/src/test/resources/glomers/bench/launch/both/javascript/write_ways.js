#!/usr/bin/env node
// bench: -w echo --node-count 1 --time-limit 3 --rate 20
const fs = require('fs');
const { reply } = require('./reply.cjs');

process.stdout._handle.setBlocking(true);
const stream = fs.createWriteStream(null, { fd: 1 });
const ways = [
  text => process.stdout.write(Buffer.from(text)),
  text => (process.stdout.cork(), process.stdout.write(text.slice(0, 5)), process.stdout.write(text.slice(5)), process.stdout.uncork()),
  text => new console.Console(process.stdout).info('%s', text.trim()),
  text => stream.write(text),
  text => fs.write(1, text, error => error && process.exit(1)),
  text => fs.writeSync(process.stdout.fd, Buffer.from('..' + text), 2),
  text => fs.writevSync(1, [Buffer.from(text.slice(0, 5)), Buffer.from(text.slice(5))]),
  text => fs.writeFileSync(1, text),
  text => fs.appendFileSync('/dev/stdout', text),
  text => fs.promises.writeFile('/dev/stdout', text),
];
let count = 0;
require('readline').createInterface({ input: process.stdin }).on('line', line => ways[count++ % ways.length](reply(line) + '\n'));

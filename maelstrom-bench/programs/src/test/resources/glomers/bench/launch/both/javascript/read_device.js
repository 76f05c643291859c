#!/usr/bin/env node
// bench: -w echo --node-count 1 --time-limit 2
const fs = require('fs');
const { reply } = require('./reply.cjs');

const output = fs.createWriteStream('/dev/stdout');
require('readline').createInterface({ input: fs.createReadStream('/dev/stdin') }).on('line', line => output.write(reply(line) + '\n'));

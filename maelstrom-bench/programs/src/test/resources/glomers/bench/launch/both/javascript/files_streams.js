#!/usr/bin/env node
// bench: -w echo --node-count 1 --time-limit 2
const assert = require('assert');
const fs = require('fs');
const { pipeline } = require('stream/promises');
const { promisify } = require('util');
const { serve } = require('./reply.cjs');

serve(async () => {
  const folder = fs.mkdtempSync(require('os').tmpdir() + '/node-');
  await pipeline(['one\n', 'two\n'], fs.createWriteStream(folder + '/log'));
  await promisify(fs.appendFile)(folder + '/log', 'three\n');
  const lines = [];
  for await (const line of require('readline').createInterface({ input: fs.createReadStream(folder + '/log') })) lines.push(line);
  assert.deepEqual(lines, ['one', 'two', 'three']);
  assert.equal((await promisify(fs.readFile)(folder + '/log')).length, 14);
  await promisify(fs.rm)(folder, { recursive: true });
});

#!/usr/bin/env node
// bench: -w echo --node-count 2 --time-limit 2
const assert = require('assert');
const fs = require('fs');
const { serve } = require('./reply.cjs');

serve(() => {
  const folder = fs.mkdtempSync(require('os').tmpdir() + '/node-');
  process.chdir(folder);
  fs.mkdirSync('a/b', { recursive: true });
  fs.writeFileSync('a/b/log', 'one');
  const descriptor = fs.openSync('a/b/log', 'a+');
  fs.writeSync(descriptor, ' two');
  fs.fsyncSync(descriptor);
  fs.closeSync(descriptor);
  fs.renameSync('a/b/log', 'a/log');
  fs.cpSync('a', 'c', { recursive: true });
  assert.deepEqual(fs.readdirSync('c').sort(), ['b', 'log']);
  assert.equal(fs.readFileSync(folder + '/c/log', 'utf8'), 'one two');
  fs.symlinkSync('log', 'c/link');
  assert.equal(fs.readFileSync('c/link', 'utf8'), 'one two');
  assert.throws(() => fs.openSync('c/log', 'wx'), { code: 'EEXIST' });
  assert.match(fs.readFileSync(__filename, 'utf8'), /bench:/);
  process.chdir('..');
  fs.rmSync(folder, { recursive: true });
  assert(!fs.existsSync(folder));
});

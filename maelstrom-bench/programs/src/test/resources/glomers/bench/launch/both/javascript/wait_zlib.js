#!/usr/bin/env node
// bench: -w echo --node-count 1 --time-limit 2
const assert = require('assert');
const { text } = require('stream/consumers');
const { promisify } = require('util');
const zlib = require('zlib');
const { serve } = require('./reply.cjs');

const words = 'many words '.repeat(20_000);
serve(async () => {
  assert.equal(await text(zlib.createGunzip().end(await promisify(zlib.gzip)(words))), words);
  await promisify(zlib.brotliCompress)('words');
});

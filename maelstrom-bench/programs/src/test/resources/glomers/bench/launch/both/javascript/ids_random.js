#!/usr/bin/env node
// bench: -w unique-ids --node-count 3 --time-limit 2 --rate 50
const crypto = require('crypto');
const { serve } = require('./reply.cjs');

for (const limit of [0, 1.5, Number.MAX_SAFE_INTEGER]) require('assert').throws(() => crypto.randomInt(limit));
const ways = [Math.random, crypto.randomUUID, () => crypto.randomBytes(8).toString('hex'), () => crypto.randomInt(2 ** 47)];
let count = 0;
serve(body => (body.type === 'generate' ? { id: ways[count++ % ways.length]() } : {}));

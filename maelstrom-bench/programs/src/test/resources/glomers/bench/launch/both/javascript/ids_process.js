#!/usr/bin/env node
// bench: -w unique-ids --node-count 3 --time-limit 4 --rate 50 --nemesis kill --nemesis-interval 1
const { serve } = require('./reply.cjs');

let count = 0;
serve(body => (body.type === 'generate' ? { id: process.pid + '-' + count++ } : {}));

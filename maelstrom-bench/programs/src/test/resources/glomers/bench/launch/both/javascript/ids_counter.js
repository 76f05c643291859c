#!/usr/bin/env node
// bench: -w unique-ids --node-count 3 --time-limit 2 --rate 50
// fails: duplicate-id
const { serve } = require('./reply.cjs');

let count = 0;
serve(body => (body.type === 'generate' ? { id: count++ } : {}));

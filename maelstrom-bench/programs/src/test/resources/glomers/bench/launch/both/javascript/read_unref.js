#!/usr/bin/env node
// bench: -w echo --node-count 1 --time-limit 2
// fails: n0 exited with status 0
const { serve } = require('./reply.cjs');

serve(() => void process.stdin.unref());

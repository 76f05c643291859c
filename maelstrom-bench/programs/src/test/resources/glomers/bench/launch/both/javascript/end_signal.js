#!/usr/bin/env node
// bench: -w echo --node-count 1 --time-limit 2
// fails: n0 exited with status 143
const { serve } = require('./reply.cjs');

serve(body => void (body.type === 'echo' && process.kill(process.pid)));

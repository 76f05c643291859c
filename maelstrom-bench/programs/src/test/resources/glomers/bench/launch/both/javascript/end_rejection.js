#!/usr/bin/env node
// bench: -w echo --node-count 1 --time-limit 2
// fails: n0 exited with status 1
const { serve } = require('./reply.cjs');

serve(body => (body.type === 'echo' ? Promise.reject(new Error('nobody catches it')) : {}));

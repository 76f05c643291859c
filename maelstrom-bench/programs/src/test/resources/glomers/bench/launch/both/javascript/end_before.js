#!/usr/bin/env node
// bench: -w echo --node-count 1 --time-limit 2
process.once('beforeExit', () => require('./reply.cjs').serve(() => {}));

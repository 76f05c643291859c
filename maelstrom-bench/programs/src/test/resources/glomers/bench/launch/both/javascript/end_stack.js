#!/usr/bin/env node
// bench: -w echo --node-count 1 --time-limit 2
// fails: Maximum call stack size exceeded
const sum = n => n && n + sum(n - 1);
require('./reply.cjs').serve(() => void sum(25_000));

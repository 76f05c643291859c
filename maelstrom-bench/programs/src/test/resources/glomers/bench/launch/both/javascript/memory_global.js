#!/usr/bin/env node
// bench: -w unique-ids --node-count 3 --time-limit 4 --rate 50 --concurrency 10n --nemesis kill --nemesis-interval 1
// Each start finds Node.js as new.
const assert = require('assert');
const { serve } = require('./reply.cjs');

assert(!globalThis.mark && !process.env.MARK && ![].mark && !Math.mark && process.argv.splice(0).length === 2);
assert(process.listenerCount('mark') === 0 && !Date.prototype.mark);
process.on('mark', (Date.prototype.mark = () => {}));
globalThis.mark = process.env.MARK = Math.mark = 1;
Object.defineProperty(Array.prototype, 'mark', { value: 1 });
serve(body => (body.type === 'generate' ? { id: Math.random() } : {}));

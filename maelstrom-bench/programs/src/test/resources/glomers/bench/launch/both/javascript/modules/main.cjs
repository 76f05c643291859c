#!/usr/bin/env node
// bench: -w unique-ids --node-count 3 --time-limit 4 --rate 50 --concurrency 10n --nemesis kill --nemesis-interval 1
// Each start finds an ES module as new.
import('./state.mjs').then(({ starts }) => {
  require('assert').equal(starts.push('one more'), 1);
  require('../reply.cjs').serve(body => (body.type === 'generate' ? { id: Math.random() } : {}));
});

#!/usr/bin/env node
// bench: -w echo --node-count 1 --time-limit 2
const assert = require('assert');
const { serve } = require('./reply.cjs');

let order;
process.on('uncaughtException', error => order.push(error.message));
process.on('unhandledRejection', reason => order.push(reason));
serve(async () => {
  order = [];
  setTimeout(() => {
    Promise.reject('rejection');
    Promise.resolve().then(() => order.push('promise'));
    process.nextTick(() => order.push('tick'));
    setTimeout(() => assert.fail('exception'), 2);
  }, 1);
  while (order.length < 4) await new Promise(done => setTimeout(done, 5));
  if (order.join() !== 'tick,promise,rejection,exception') process.exit(1);
});

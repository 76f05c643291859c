#!/usr/bin/env node
// An echo node that sends messages in every way whose origin the bench records. See OriginsTest.
'use strict';
const { setTimeout: sleep } = require('timers/promises');

/** @type {Map<number, (id: number) => void>} */
const results = new Map();
let wakeWorker = () => {};

/** @type {(dest: string, body: object) => void} */
const emit = (dest, body) => console.log(JSON.stringify({ src: 'n0', dest, body }));

async function work() {
  for (;;) {
    await new Promise((resolve) => (wakeWorker = resolve));
    emit('n0', { type: 'job' }); // job
  }
}

/** @param {number} id */
async function read(id) {
  emit('lin-kv', { type: 'read', key: 0, msg_id: id, input: id }); // read
  return new Promise((resolve) => results.set(id, resolve));
}

/** @param {{ id: number, src: string, body: Record<string, any> }} message */
async function handle({ id, src, body }) {
  if (body.type === 'init') {
    work();
    emit(src, { type: 'init_ok', in_reply_to: body.msg_id });
  } else if (body.type === 'error') {
    results.get(body.in_reply_to)(id);
  } else if (body.type === 'echo') {
    const received = await read(id);
    emit('n0', { type: 'resumed', input: received }); // resumed
    wakeWorker();
    await sleep(1);
    emit('n0', { type: 'late', input: received }); // late
    await new Promise(() => {}); // wait
  }
}

require('readline')
  .createInterface({ input: process.stdin })
  .on('line', (line) => handle(JSON.parse(line)));

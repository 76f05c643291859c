// What a node and the bench say to each other. docs/scripts.md describes it.
'use strict';
const { readSync, writeSync } = require('fs');
const { steps } = require('worker_threads').workerData;
const HEAD_BYTES = 20;
const MAX_BUFFERED_BYTES = 1 << 20;
const NEVER = 0x7fffffffffffffffn;

const bench = (module.exports = {
  channel: -1, // the descriptor of the connection
  now: 0, // in nanoseconds, on a clock that only the bench sets
  looks: 0, // how often the program has looked at the clock since it last heard anything
  unread: [], // what can be read from STDIN
  origins: undefined, // the recorder of origins, if the bench wants them
  begin,
  say,
  flush,
  wait,
  waitOrEnd: (forInput, due) => wait(forInput, due) || process.reallyExit(0),
  ask,
  refuse,
});

let said = Buffer.alloc(1 << 16), saidBytes = 0;
let answer = Buffer.alloc(1 << 16);
const waiting = Buffer.alloc(9);

/** Begins a node's life; returns what the bench says of its surroundings. */
function begin(descriptor) {
  saidBytes = 0;
  Object.assign(bench, { channel: descriptor, looks: 0, unread: [] });
  listen();
  return bench.unread.shift().toString();
}

/** Reads until there is so much; returns how much there is, which is nothing if the node was killed. */
function receive(count, have = 0) {
  while (have < count) {
    const size = readSync(bench.channel, answer, have, answer.length - have);
    if (!size) return 0;
    have += size;
  }
  return have;
}

/** Waits until the bench lets the program go on; returns false if it never will. */
function listen() {
  steps[1] = 0;
  const have = receive(HEAD_BYTES);
  if (!have) return false;
  if (answer.readInt32BE(8) < 0) {
    bench.origins.reportWaits();
    say('b', '');
    flush();
    return listen();
  }
  steps[0]++;
  steps[1] = 1;
  bench.now = Number(answer.readBigInt64BE());
  const size = answer.readUInt32BE(8);
  bench.wallOffset = Number(answer.readBigInt64BE(12));
  if (size) {
    const end = HEAD_BYTES + size;
    if (end > answer.length) answer = Buffer.concat([answer], 2 * end);
    if (!receive(end, have)) return false;
    bench.looks = 0;
    bench.unread.push(Buffer.from(answer.subarray(HEAD_BYTES, end)));
  }
  return true;
}

/** Says a text or bytes, at the latest when the program next waits. */
function say(kind, content) {
  if (kind === 'o') bench.origins?.reportWrite();
  const start = saidBytes + 5, most = start + 3 * content.length;
  if (most > said.length) said = Buffer.concat([said], most + said.length);
  const size = typeof content === 'string' ? said.write(content, start) : content.copy(said, start);
  said[saidBytes] = kind.charCodeAt(0);
  said.writeUInt32BE(size, saidBytes + 1);
  saidBytes = start + size;
  if (process._exiting || saidBytes > MAX_BUFFERED_BYTES) flush();
}

function flush() {
  for (let done = 0; done < saidBytes; ) {
    done += writeSync(bench.channel, said, done, saidBytes - done);
  }
  saidBytes = 0;
}

/** Says that nothing can go on before there is input, or it is late enough; returns false if the node was killed. */
function wait(forInput, due) {
  waiting.writeBigInt64BE(due === Infinity ? NEVER : BigInt(due));
  waiting[8] = forInput ? 1 : 0;
  say('w', waiting);
  flush();
  return listen();
}

/** Asks for a number. */
function ask(kind, content = '') {
  say(kind, content);
  flush();
  return receive(8) ? Number(answer.readBigInt64BE()) : process.reallyExit(0);
}

/** Says what a node cannot have. */
function refuse(what) {
  say('p', what);
  throw new Error('Simulated nodes have no ' + what + ' (on Linux, try --trace)');
}

// STDIN, STDOUT and STDERR: as streams, and by their descriptors.
'use strict';
const fs = require('fs');
const { Readable, Writable } = require('stream');
const bench = require('./bench');
const clock = require('./clock');
const { deliver } = require('./deliver');
const { own, instead } = require('./own');
const { answer } = require('./pool');

const PIPE_BYTES = 65536;
const DESCRIPTORS = { '/dev/stdin': 0, '/dev/stdout': 1, '/dev/stderr': 2, '/dev/fd/0': 0, '/dev/fd/1': 1, '/dev/fd/2': 2 };
const calls = process.binding('fs');
let readers; // who waits for input
let isRef, isPaused; // STDIN keeps the program running unless it is unreferenced, paused or closed
let isBlocking, refusedAt; // a read waits, until the program touches process.stdin

exports.begin = () => {
  [readers, isRef, isPaused, isBlocking, refusedAt] = [[], true, false, true, -1];
  const stdin = new Readable({ highWaterMark: PIPE_BYTES, read: () => readers.push(() => deliver(stdin, take(PIPE_BYTES))) });
  own(stdin, { fd: 0, ref: () => ((isRef = true), stdin), unref: () => ((isRef = false), stdin) });
  stdin.on('pause', () => (isPaused = true)).on('resume', () => (isPaused = false)).on('close', stdin.unref);
  Object.defineProperty(process, 'stdin', { get: () => ((isBlocking = false), stdin), configurable: true, enumerable: true });
  own(process, { stdout: output(1), stderr: output(2) });
  console._stdout = process.stdout;
  console._stderr = process.stderr;
};

exports.wantsInput = () => readers.length > 0;
exports.isWaiting = () => isRef && !isPaused && readers.length > 0;
exports.hasInput = () => bench.unread.length > 0 && readers.length > 0;

/** Who can read now, if anybody. */
exports.next = () => (exports.hasInput() ? { run: readers.shift() } : undefined);

function take(mostBytes) {
  const all = bench.unread.length === 1 ? bench.unread.pop() : Buffer.concat(bench.unread.splice(0));
  if (all.length > mostBytes) bench.unread.push(all.subarray(mostBytes));
  return all.subarray(0, mostBytes);
}

function output(descriptor) {
  const write = (text, encoding, done) => (bench.say('oe'[descriptor - 1], encoding === 'utf8' ? text : Buffer.from(text, encoding)), done());
  return Object.assign(new Writable({ write, decodeStrings: false }), { fd: descriptor, _type: 'pipe', _handle: { fd: descriptor, setBlocking: () => 0 } });
}

const part = (view, from, size) => Buffer.from(view.buffer, view.byteOffset + (from ?? 0), size ?? view.byteLength - (from ?? 0));

function read(words, target) {
  const block = () => {
    while (isBlocking && !bench.unread.length) bench.waitOrEnd(true, Infinity);
    // A second try at once is a loop, which may as well wait for input or the next timer.
    if (!bench.unread.length && refusedAt === bench.now) bench.waitOrEnd(true, Math.max(clock.due(), bench.now + 1e6));
    if (bench.unread.length) return;
    refusedAt = bench.now;
    throw Object.assign(new Error('EAGAIN: resource temporarily unavailable, read'), { code: 'EAGAIN' });
  };
  return answer(words, () => take(target.length).copy(target), block, done => readers.push(done));
}

function write(words, bytes) {
  bench.say('oe'[words[0] - 1], bytes);
  return answer(words, () => bytes.length);
}

/** Answers a call itself if that is about one of these descriptors. */
const on = (descriptors, name, action) =>
  instead(calls, name, (real, ...words) => (descriptors.includes(DESCRIPTORS[words[0]] ?? words[0]) ? action(words) : real(...words)));

on([0], 'read', words => read(words, part(words[1], words[2], words[3])));
on([0], 'readBuffers', words => read(words, part(words[1][0])));
on([1, 2], 'writeBuffer', words => write(words, part(words[1], words[2], words[3])));
on([1, 2], 'writeBuffers', words => write(words, Buffer.concat(words[1].map(view => part(view)))));
on([1, 2], 'writeString', words => write(words, Buffer.from(words[1], words[3])));
on([0, 1, 2], 'close', words => answer(words, () => {}));
on([0, 1, 2], 'open', words => answer(words, () => DESCRIPTORS[words[0]]));
on([0, 1, 2], 'openFileHandle', async ([name]) => ({ fd: DESCRIPTORS[name], close: async () => {}, getAsyncId: () => 0 }));

// These two fast paths would bypass the calls above.
instead(calls, 'readFileUtf8', (real, file, flag) => fs.readFileSync(file, { flag }).toString());
instead(calls, 'writeFileUtf8', (real, file, text, flag, mode) => fs.writeFileSync(file, Buffer.from(text), { flag, mode }));

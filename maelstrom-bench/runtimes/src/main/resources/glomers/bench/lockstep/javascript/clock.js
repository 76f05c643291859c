// The time, and timers. No time passes while a node computes, so each look at a clock takes a little.
'use strict';
const bench = require('./bench');
const { own } = require('./own');
const util = require('util');
const { AsyncResource } = require('async_hooks') ?? {}; // the web page has none
const MAX_AHEAD = 100_000; // nanoseconds by which a node may be ahead of all others
const MAX_TIMEOUT_MILLIS = 2 ** 31 - 1;

let ahead, wallOffset, started, timers, count;
let running; // the timer whose turn it is, if any

/** @param {number} offset what has to be added for the nanoseconds since 1970 */
exports.begin = offset => {
  ahead = count = 0;
  running = undefined;
  wallOffset = offset;
  started = bench.now;
  own(performance, { timeOrigin: (started + offset) / 1e6 });
  timers = []; // in the order in which they are due
};

function nanos() {
  ahead = Math.max(ahead, bench.now) + (++bench.looks > 1000 ? MAX_AHEAD : 1000); // who looks that often is waiting
  if (ahead - bench.now > MAX_AHEAD) pauseUntil(ahead);
  return ahead;
}

/** Lets nothing else of the program go on. */
function pauseUntil(due) {
  while (bench.now < due) {
    if (!bench.wait(false, due)) process.reallyExit(0);
  }
}
exports.pauseUntil = pauseUntil;

// ---------------------------------------------------------------------------------------- clocks

const wallMillis = () => Math.floor((nanos() + (bench.wallOffset ?? wallOffset)) / 1e6);
const RealDate = Date;
const FakeDate = new Proxy(RealDate, {
  construct: (target, words, kind) => Reflect.construct(target, words.length ? words : [wallMillis()], kind === FakeDate ? target : kind),
  apply: () => new RealDate(wallMillis()).toString(),
  get: (target, name) => (name === 'now' ? wallMillis : target[name]),
});
RealDate.prototype.constructor = FakeDate;
own(globalThis, { Date: FakeDate });
own(performance, { now: () => (nanos() - started) / 1e6 });

function hrtime([seconds, rest] = [0, 0]) {
  const span = nanos() - seconds * 1e9 - rest;
  return [Math.floor(span / 1e9), span % 1e9];
}
hrtime.bigint = () => BigInt(nanos());
own(process, { hrtime, uptime: () => (nanos() - started) / 1e9 });

// ---------------------------------------------------------------------------------------- timers

class Timer {
  constructor(action, words, millis, isRepeated) {
    if (typeof action !== 'function') {
      throw new TypeError('The "callback" argument must be of type function. Received ' + util.inspect(action));
    }
    Object.assign(this, { action: AsyncResource?.bind(action) ?? action, words, isRepeated, id: ++count, isRef: true });
    this.nanos = Math.trunc(millis) * 1e6;
    this.isAfterInput = !millis && running?.nanos === 0; // Node.js reads between two rounds of immediates
    this.refresh();
  }

  refresh() {
    this.remove();
    if (this.isClosed) return this;
    this._idleNext = this.nanos ? this : null; // as in Node.js, a pending timer cannot be made JSON
    this.due = Math.max(bench.now, ahead) + this.nanos;
    let from = 0, to = timers.length;
    while (from < to) {
      const middle = (from + to) >> 1;
      if (timers[middle].due <= this.due) from = middle + 1;
      else to = middle;
    }
    timers.splice(from, 0, this);
    return this;
  }

  remove() {
    const place = timers.indexOf(this);
    if (place >= 0) timers.splice(place, 1);
    this._idleNext = null;
  }

  close() {
    this.isClosed = true;
    return this.refresh();
  }

  [Symbol.dispose]() {
    this.close();
  }

  ref() {
    this.isRef = true;
    return this;
  }

  unref() {
    this.isRef = false;
    return this;
  }

  hasRef() {
    return this.isRef;
  }

  [Symbol.toPrimitive]() {
    return this.id;
  }

  run() {
    if (!this.nanos) nanos(); // who comes again and again lets time pass
    if (this.isRepeated) this.refresh();
    else this.remove();
    this.action(...this.words);
  }
}

/** The timer that is due, if there is one and no input comes before it. */
exports.next = hasInput => (running = timers[0]?.due <= Math.max(bench.now, ahead) && !(hasInput && timers[0].isAfterInput) ? timers[0] : undefined);

/** When the next timer is due. */
exports.due = () => timers[0]?.due ?? Infinity;

/** Whether a timer keeps the program running. */
exports.isWaiting = () => timers.some(timer => timer.isRef);

const clear = timer => void (timer instanceof Timer ? timer : timers.find(each => each.id === Number(timer)))?.close();
const usual = millis => (millis >= 1 && millis <= MAX_TIMEOUT_MILLIS ? millis : 1);
const clock = {
  setTimeout: (action, millis, ...words) => new Timer(action, words, usual(millis), false),
  setInterval: (action, millis, ...words) => new Timer(action, words, usual(millis), true),
  setImmediate: (action, ...words) => new Timer(action, words, 0, false),
  clearTimeout: clear,
  clearInterval: clear,
  clearImmediate: clear,
};

function promise(start, value, signal) {
  return new Promise((resolve, reject) => {
    const fail = () => reject(Object.assign(new Error('The operation was aborted'), { name: 'AbortError', code: 'ABORT_ERR', cause: signal.reason }));
    if (signal?.aborted) return fail();
    const timer = start(() => resolve(value));
    signal?.addEventListener('abort', () => (clear(timer), fail()), { once: true });
  });
}

/** A callback is refused: the global setTimeout was meant. */
function delay(millis) {
  if (typeof millis === 'function') throw new TypeError('The "delay" argument must be of type number. Received a function');
  return millis;
}

const promises = {
  setTimeout: (millis, value, options) => promise(done => clock.setTimeout(done, delay(millis)), value, options?.signal),
  setImmediate: (value, options) => promise(clock.setImmediate, value, options?.signal),
  async *setInterval(millis, value, options) {
    for (;;) yield await promises.setTimeout(millis, value, options);
  },
  scheduler: { wait: (millis, options) => promises.setTimeout(millis, undefined, options), yield: () => promises.setImmediate() },
};
own(clock.setTimeout, { [util.promisify.custom]: promises.setTimeout });
own(clock.setImmediate, { [util.promisify.custom]: promises.setImmediate });
own(globalThis, clock);
own(require('timers'), { ...clock, promises });
own(require('timers/promises'), promises);
own(AbortSignal, {
  timeout: millis => {
    const controller = new AbortController();
    clock.setTimeout(() => controller.abort(new DOMException('The operation was aborted due to timeout', 'TimeoutError')), millis).unref();
    return controller.signal;
  },
});

// A worker thread that runs one node, and after a kill the next. Each part leaves the functions of Node.js in
// place, and replaces only what they wait for, or where they get the time, chance and files from.
'use strict';
const Module = require('module');
const threads = require('worker_threads');
const { parentPort, workerData } = threads;
const { program } = workerData;
const { errno, signals } = require('os').constants;
const argv = process.argv.slice(2);
const realImmediate = setImmediate;
const bench = require('./bench');
const clock = require('./clock');
const chance = require('./chance');
const pool = require('./pool');
const files = require('./files');
const streams = require('./streams');
const { Recorder } = require('./origins');
const { own, instead } = require('./own');
require('./jobs').replace(process.binding('fs'), pool.answer);

const refuse = (what, object, names) => instead(object, names, () => bench.refuse(what));
refuse('sockets', require('net').Socket.prototype, 'connect');
refuse('sockets', require('net').Server.prototype, 'listen');
refuse('sockets', require('dgram').Socket.prototype, 'bind send connect');
for (const dns of [require('dns'), require('dns').promises]) {
  const questions = Object.keys(dns).filter(name => /^(lookup|resolve|reverse)/.test(name));
  for (const object of [dns, dns.Resolver.prototype]) refuse('sockets', object, questions.join(' '));
}
refuse('other processes', require('child_process'), 'spawn exec execFile fork spawnSync execSync');
refuse('other processes', require('child_process').ChildProcess.prototype, 'spawn');
// The loader of tsx compiles each module in a process of esbuild.
instead(require('child_process'), 'execFileSync', (real, file, ...more) =>
  /\/@?esbuild.*\/bin\/esbuild$/.test(file) ? real(file, ...more) : bench.refuse('other processes'),
);
refuse('other processes', process, 'execve _debugProcess');
refuse('diagnostic files', require('v8'), 'writeHeapSnapshot');
refuse('diagnostic files', process.report, 'writeReport');
refuse('other threads', threads, 'Worker');
for (const module of [require('fs'), require('fs').promises]) refuse('watches on files', module, 'watch watchFile');
own(threads, { isMainThread: true, parentPort: null, workerData: null, threadId: 0 });

// No other thread could wake the node, so it only sleeps.
instead(Atomics, 'wait', (real, array, index, value, millis = Infinity) => {
  const outcome = real(array, index, value, 0);
  if (outcome === 'timed-out') clock.pauseUntil(bench.now + Math.round(millis * 1e6));
  return outcome;
});

// A node knows no process but itself.
const HARMLESS = ['SIGCHLD', 'SIGCONT', 'SIGPIPE', 'SIGURG', 'SIGUSR1', 'SIGWINCH'];
const dieOf = number => (bench.flush(), process.reallyExit(128 + number));
own(process, {
  abort: () => dieOf(signals.SIGABRT),
  _kill(pid, number) {
    if (pid !== process.pid) return -errno.ESRCH;
    const name = Object.keys(signals).find(each => signals[each] === number);
    if (name !== 'SIGKILL' && process.listenerCount(name)) setImmediate(() => process.emit(name, name, number));
    else if (name && !HARMLESS.includes(name)) dieOf(number);
    return 0;
  },
});

// Node.js never forgets an ES module, so a thread in which there may be one serves no other node.
let hasEsModules = false;
const { _compile } = Module.prototype;
Module.prototype._compile = function (text, ...more) {
  hasEsModules ||= /\bimport\s*[(.]|(^|[;}])\s*(import|export)\b/m.test(text);
  return _compile.call(this, text, ...more);
};

Module.syncBuiltinESMExports();
const usual = Object.keys(require.cache);
const kinds = [Object, Array, Map, Set, String, Number, BigInt, Promise, Error, Date, Function];
const untouched = [globalThis, process, process.env, console, JSON, Math, ...kinds, ...kinds.map(kind => kind.prototype)].map(object => [
  object,
  new Map(Reflect.ownKeys(object).map(name => [name, Object.getOwnPropertyDescriptor(object, name)])),
]);

parentPort.on('message', descriptor => {
  const [offset, seed, pid, keepsFiles, , recordsOrigins, , , , ...folder] = bench.begin(descriptor).split(' ');
  own(process, { pid: Number(pid), ppid: 1, argv: [process.execPath, program, ...argv] });
  clock.begin(Number(offset));
  chance.begin(BigInt(seed));
  files.begin(folder.join(' '), keepsFiles === 'true');
  streams.begin();
  if (recordsOrigins === 'true') {
    bench.origins = new Recorder(bench.say);
    bench.say('b', '');
  }
  process.on('exit', bench.flush);
  realImmediate(turn);
  Module.runMain(program);
});

/** Runs when all that came of the last thing has been done: does the next, or waits for it. */
function turn() {
  while (!pool.isBusy()) {
    const next = clock.next(streams.hasInput()) ?? streams.next();
    if (next) run(next);
    else if (isIdle()) end();
    else if (!bench.wait(streams.wantsInput(), clock.due())) return rest();
  }
  pool.after(() => realImmediate(turn));
}

const isIdle = () => !streams.isWaiting() && !clock.isWaiting() && !pool.isBusy();

/** Nothing keeps the program running, unless it makes itself more work now. */
function end() {
  run({ run: () => process.emit('beforeExit', process.exitCode ?? 0) });
  if (isIdle()) process.exit();
}

/** Does one thing, and the ticks and promises that come of it. The event loop would take longer, and report an error twice. */
function run(next) {
  try {
    bench.origins?.beginStep(next?.nanos > 0);
    next?.run();
    process._tickCallback();
  } catch (error) {
    process._fatalException(error); // ends the node, unless it handles 'uncaughtException'
    run();
  }
}

/** The node was killed: forgets it. If that cannot be done, the thread ends with it. */
function rest() {
  if (hasEsModules || bench.origins || !require.cache[program]) process.reallyExit(0);
  for (const name of Object.keys(require.cache)) {
    if (!usual.includes(name)) delete require.cache[name];
  }
  process.exitCode = undefined;
  for (const [object, properties] of untouched) {
    for (const name of new Set([...Reflect.ownKeys(object), ...properties.keys()])) {
      const old = properties.get(name);
      if (old && Object.is(old.value, Object.getOwnPropertyDescriptor(object, name)?.value)) continue;
      if (!(old ? Reflect.defineProperty(object, name, old) : Reflect.deleteProperty(object, name))) process.reallyExit(0);
    }
  }
  process.removeAllListeners(); // last, for the loop brings the first node's table of listeners back
  parentPort.postMessage('free');
}

// Node.js loads this before any program, however it is started. The program then runs in lockstep with the bench: the main thread
// gives each connection a worker thread, in which the program begins anew.
'use strict';
const fs = require('fs');
const Module = require('module');
const { inspect } = require('util');
const { Worker, isMainThread, workerData } = require('worker_threads');
const MAX_STEP_SECONDS = 5;
const UNTESTED_VERSION = 78;
const LAUNCHERS = /\/(npm-cli\.js|npx-cli\.js|(yarn|pnpm)[^/]*\/(bin\/)?(yarn|pnpm)[^/]*js|corepack\/dist\/\w+\.js|tsx\/dist\/cli\.[cm]?js)$/;

if (!isMainThread) {
  if (workerData?.steps) {
    require('./preload');
    require('./life');
  }
} else if (fs.existsSync(process.argv[1]) && LAUNCHERS.test(fs.realpathSync(process.argv[1]))) {
  // A package manager only starts the node, and is left alone.
} else if (!require('./version').isTested(process.binding('fs'))) {
  fs.writeSync(2, `Node.js ${process.versions.node}`);
  process.exit(UNTESTED_VERSION);
} else {
  serve();
}

function serve() {
  const socket = process.env.LOCKSTEP;
  const [, program, ...argv] = process.argv;
  const env = { ...process.env, NODE_OPTIONS: process.env.NODE_OPTIONS.replace(/ ?--require="[^"]*lockstep.js"/, '') };
  delete env.LOCKSTEP;
  Module.runMain = () => {}; // the program runs in workers alone
  const idle = [];
  let bond;

  require('net')
    .createServer({ pauseOnConnect: true }, connection => {
      connection.on('error', () => {});
      if (!bond) {
        // The bench's own: both end together. A worker that was stopped in the debugger would keep a process that exits.
        bond = connection.resume().on('close', () => process.kill(process.pid, 'SIGKILL'));
        return;
      }
      connection._handle.setBlocking(true);
      const worker = idle.pop() ?? start();
      worker.connection = connection;
      worker.postMessage(connection._handle.fd);
    })
    .listen(socket);

  function start() {
    const steps = new Int32Array(new SharedArrayBuffer(8)); // how many there were; whether it is in one
    const resourceLimits = { stackSizeMb: 1.15 }; // as deep as the main thread's
    const worker = new Worker(__filename, { argv, env, resourceLimits, workerData: { program, steps }, stdin: true, stdout: true, stderr: true });
    const watch = watchOver(steps, worker, place => {
      clearInterval(watch);
      tell(worker.connection, `Stopped\n${place}`);
      worker.connection.destroy();
      worker.terminate();
    });
    worker.on('message', () => {
      worker.connection.destroy(); // the bench has killed that node
      idle.push(worker);
    });
    worker.on('error', error => tell(worker.connection, frame('e', words(error))));
    worker.on('exit', status => {
      clearInterval(watch);
      const bytes = Buffer.alloc(4);
      bytes.writeInt32BE(status);
      tell(worker.connection, frame('x', bytes));
      worker.connection.destroy();
    });
    return worker;
  }
}

/** Stops a worker that computes for too long, or waits for what the bench does not know. A slow machine is no reason. */
function watchOver(steps, worker, stop) {
  let last = 0, seconds, asleep, computed, usage = process.cpuUsage();
  return setInterval(() => {
    const used = process.cpuUsage(usage).user / 1e6;
    usage = process.cpuUsage();
    if (!steps[1] || steps[0] !== last) return void ([last, seconds, asleep, computed] = [steps[0], 0, 0, 0]);
    [seconds, asleep, computed] = [seconds + 1, used < 0.01 ? asleep + 1 : 0, computed + used];
    if (asleep >= MAX_STEP_SECONDS) {
      stop('');
    } else if (seconds >= MAX_STEP_SECONDS && computed >= MAX_STEP_SECONDS) {
      computed = -Infinity;
      locate(worker, stop);
    }
  }, 1000);
}

/** What a program did not catch, without the places of these files. */
function words(error) {
  const lines = inspect(error).split('\n');
  return lines.filter(line => !line.includes(__dirname)).join('\n') + '\n';
}

/** Finds out where a worker is, innermost first, as Python says it. Only the debugger interrupts one that never waits. */
function locate(worker, done) {
  const session = new (require('inspector').Session)();
  const files = {};
  session.connect();
  session.on('NodeWorker.attachedToWorker', ({ params: { sessionId, workerInfo } }) => {
    if (!workerInfo.title.startsWith(`[worker ${worker.threadId}]`)) return;
    for (const method of ['Debugger.enable', 'Debugger.pause']) {
      session.post('NodeWorker.sendMessageToWorker', { sessionId, message: JSON.stringify({ id: 1, method }) });
    }
  });
  session.on('NodeWorker.receivedMessageFromWorker', ({ params: { message } }) => {
    const { method, params } = JSON.parse(message);
    if (method === 'Debugger.scriptParsed') files[params.scriptId] = params.url.replace('file://', '');
    if (method !== 'Debugger.paused') return;
    session.disconnect();
    done(params.callFrames.map(({ location }) => `  File "${files[location.scriptId]}", line ${location.lineNumber + 1}\n`).join(''));
  });
  session.post('NodeWorker.enable', { waitForDebuggerOnStart: false });
}

function tell(connection, text) {
  try {
    fs.writeSync(connection._handle.fd, text);
  } catch {} // the bench has killed it
}

function frame(kind, text) {
  const content = Buffer.from(text);
  const head = Buffer.from(kind + '....');
  head.writeUInt32BE(content.length, 1);
  return Buffer.concat([head, content]);
}

// Reports the events from which the bench derives the origin of each message. A task is one run of a callback, or the
// code between two awaits. The hooks only observe, so the run stays the same.
'use strict';
const { createHook, executionAsyncResource } = require('async_hooks');
const { promiseHooks } = require('v8');
const { ownCalls } = require('./stacks');

/** @typedef {import('./stacks').Call} Call */
/** @typedef {{ task: number, calls: Call[], awaited: Promise<unknown> }} Continuation */

// The bench starts each line of input with the message's ID.
const MESSAGE = /^\s*\{"id":(\d+),.*"dest"/;

exports.Recorder = class {
  #taskCount = 1;
  #current = 1;
  #isTimerDue = false;
  /** @type {number[]} the tasks that the current one has interrupted */
  #outer = [];
  /** @type {WeakMap<object, number>} a copy of the task that scheduled a callback or settled a promise */
  #senders = new WeakMap();
  /** @type {WeakMap<object, number>} a copy of the task that created a promise, which its callback continues */
  #creators = new WeakMap();
  /** @type {Map<Promise<unknown>, Continuation>} the continuations that have not run yet */
  #waiting = new Map();
  #send;

  /**
   * Starts recording, which lasts as long as the thread.
   * @param {(kind: string, payload: string) => void} send sends a frame to the bench
   */
  constructor(send) {
    this.#send = send;
    process.setSourceMapsEnabled(true);
    this.#observeParsing();
    this.#observeCallbacks();
    this.#observePromises();
  }

  /**
   * Begins a step of the event loop.
   * @param {boolean} isTimer whether the step fires a timer
   */
  beginStep(isTimer) {
    this.#current = ++this.#taskCount;
    this.#outer = [];
    this.#isTimerDue = isTimer;
  }

  reportWrite() {
    this.#reportStack(ownCalls(), 'write', this.#current);
  }

  /** Reports the innermost await of each chain of asynchronous calls. */
  reportWaits() {
    const waits = [...this.#waiting.values()].filter(({ calls }) => calls.length > 0);
    const place = (/** @type {Call} */ call) => `${call.file}:${call.line}`;
    const callers = new Set(waits.flatMap(({ calls }) => calls.map(place).filter((outer) => outer !== place(calls[0]))));
    for (const { task, calls } of waits) {
      if (!callers.has(place(calls[0]))) this.#reportStack(calls, 'wait', task, 'AWAIT');
    }
  }

  #observeParsing() {
    JSON.parse = new Proxy(JSON.parse, {
      apply: (parse, self, [text, reviver]) => {
        const match = (typeof text === 'string' || Buffer.isBuffer(text)) && MESSAGE.exec(text.toString());
        if (match) this.#report('parse', this.#current, match[1]);
        return parse.call(self, text, reviver);
      },
    });
  }

  #observeCallbacks() {
    const isCallback = () => !(executionAsyncResource() instanceof Promise);
    createHook({
      init: (_id, type, _trigger, resource) => {
        if (type !== 'PROMISE') this.#senders.set(resource, this.#copy(this.#current));
      },
      before: () => {
        if (!isCallback()) return;
        this.#enter(this.#copy(this.#senders.get(executionAsyncResource()) ?? ++this.#taskCount));
        if (this.#isTimerDue) this.#report('timer', this.#current);
        this.#isTimerDue = false;
      },
      after: () => isCallback() && this.#leave(),
    }).enable();
  }

  #observePromises() {
    promiseHooks.createHook({
      init: (promise, parent) => {
        const task = this.#copy(this.#current);
        this.#creators.set(promise, task);
        if (parent && !this.#senders.has(parent)) this.#waiting.set(promise, { task, calls: ownCalls(), awaited: parent });
      },
      settled: (promise) => {
        this.#waiting.delete(promise);
        this.#senders.set(promise, this.#copy(this.#current));
      },
      before: (promise) => {
        const continuation = this.#waiting.get(promise);
        this.#waiting.delete(promise);
        this.#enter(this.#creators.get(promise) ?? ++this.#taskCount);
        const waker = continuation && this.#senders.get(continuation.awaited);
        if (waker) this.#report('wake', this.#current, waker);
      },
      after: () => this.#leave(),
    });
  }

  /** @param {number} parent */
  #copy(parent) {
    this.#report('start', ++this.#taskCount, parent);
    return this.#taskCount;
  }

  /** @param {number} task */
  #enter(task) {
    this.#outer.push(this.#current);
    this.#current = task;
  }

  #leave() {
    this.#current = this.#outer.pop() ?? ++this.#taskCount;
  }

  /** @param {(string | number)[]} fields */
  #report(...fields) {
    this.#send('a', fields.join('\t'));
  }

  /**
   * @param {Call[]} calls
   * @param {(string | number)[]} fields
   */
  #reportStack(calls, ...fields) {
    for (const { line, name, file } of calls) this.#report('call', line, name, file);
    this.#report(...fields);
  }
};

"use strict";

/* What Node.js is to a program that compile.js has compiled: STDIN, promises, and what can be required. Clocks, timers and chance
   are those with which the command simulates Node.js, so that a seed is the same in both. This whole function runs in a worker,
   below the program, so that the program's lines keep their numbers. */

/**
 * Has lives of a program, for `ScriptGuest`.
 * @param program compiled
 * @param lineCount how many lines it has
 * @param prelude the command's own files, compiled, by their names
 */
function nodejs(program, lineCount, prelude) {
  /** The longest time for one thing, on the real clock; and where one took longer before. */
  const [MAX_MILLIS, MAX_MILLIS_AGAIN] = [1000, 200];
  const TURNS = 4096;
  const TELL_MILLIS = 200;
  /** Thrown where a life ends, whatever the program catches. */
  const ENDED = {};
  const realMillis = performance.now.bind(performance);

  /** Whose turn it is, for how many turns of loops, and since when. */
  let life;
  let turns = 0;
  let beganMillis;
  let hasHung = false;
  /** The loop that has turned last, since the last look at the real clock. */
  let loopLine;
  /** When the page was last told how far a run is, and so that nothing hangs. */
  let toldMillis = 0;

  /** What this page cannot do for the program: then there is no verdict. And the line in which a life last came to its end. */
  let refusal;
  let endLine;

  /** The program's innermost line on the way to some place. */
  const lineIn = ({ stack }) =>
    stack
      .split("\n")
      .map((line) => Number([...line.matchAll(/:(\d+):\d+/g)].at(-1)?.[1]))
      .find((line) => line <= lineCount);

  const refuse = (what, advice = "If Node.js has it, the command can run your program.") => {
    if (refusal === undefined) {
      refusal = `This page has no ${what}. ${advice}`;
      endLine = lineIn(new Error());
    }
    life.end ||= "was stopped";
    throw ENDED;
  };

  /** An object that has a part of what it has in Node.js. */
  const partly = (name, object) =>
    new Proxy(object, {
      get(target, key) {
        return key in target || typeof key === "symbol" || ["then", "toJSON", "prototype"].includes(key) ? target[key] : refuse(`${name}.${key}`);
      },
    });

  /** Has methods refuse that Node.js has, and the page has not. */
  const lacks = (prototype, kind, methods) => methods.forEach((name) => (prototype[name] = () => refuse(`${name} of ${kind}`)));

  /** Each turn of a loop and each function of the program begins with this. */
  const $turn = (line, isLoop) => {
    if (life.end !== "") {
      throw ENDED; // the program has caught its end
    }
    loopLine = isLoop ? line : loopLine;
    if (++turns % TURNS !== 0) {
      return;
    }
    const place = loopLine ?? line;
    loopLine = undefined;
    beganMillis ??= realMillis();
    if (realMillis() - beganMillis > (hasHung ? MAX_MILLIS_AGAIN : MAX_MILLIS)) {
      hasHung = true;
      endLine = place;
      life.end = `hung${place ? ` in line ${place}` : ""} and was stopped`;
      throw ENDED;
    }
  };

  // ------------------------------------------------------------------------------------------------------- promises

  /** What promises have still to do; those that were rejected, and nobody has asked. */
  const jobs = [];
  const rejected = new Set();

  const Promise = class Promise {
    #state = "pending";
    #value;
    #waiting = [];

    constructor(begin) {
      if (typeof begin !== "function") {
        throw new TypeError(`Promise resolver ${shown(begin)} is not a function`);
      }
      const [resolve, reject] = this.#ways();
      try {
        begin(resolve, reject);
      } catch (error) {
        reject(error);
      }
    }

    /** To settle it: the first call counts. */
    #ways() {
      let isDone = false;
      const once = (action) => (value) => {
        if (!isDone) {
          isDone = true;
          action(value);
        }
      };
      return [once((value) => this.#follow(value)), once((reason) => this.#settle("rejected", reason))];
    }

    #follow(value) {
      let then;
      try {
        if (value === this) {
          throw new TypeError("Chaining cycle detected for promise #<Promise>");
        }
        then = Object(value) === value ? value.then : undefined;
      } catch (error) {
        return this.#settle("rejected", error);
      }
      if (typeof then !== "function") {
        return this.#settle("fulfilled", value);
      }
      jobs.push(() => {
        const [resolve, reject] = this.#ways();
        try {
          then.call(value, resolve, reject);
        } catch (error) {
          reject(error);
        }
      });
    }

    #settle(state, value) {
      this.#state = state;
      this.#value = value;
      if (state === "rejected" && this.#waiting.length === 0) {
        rejected.add(this);
      }
      jobs.push(...this.#waiting);
      this.#waiting = [];
    }

    then(onFulfilled, onRejected) {
      return new this.constructor((resolve, reject) => {
        const go = () => {
          const isFulfilled = this.#state === "fulfilled";
          const action = isFulfilled ? onFulfilled : onRejected;
          if (typeof action !== "function") {
            (isFulfilled ? resolve : reject)(this.#value);
            return;
          }
          try {
            resolve(action(this.#value));
          } catch (error) {
            reject(error);
          }
        };
        rejected.delete(this);
        (this.#state === "pending" ? this.#waiting : jobs).push(go);
      });
    }

    catch(onRejected) {
      return this.then(undefined, onRejected);
    }

    finally(action) {
      const after = (end) => (value) => Promise.resolve(action()).then(() => end(value));
      const fail = (reason) => {
        throw reason;
      };
      return typeof action === "function" ? this.then(after((value) => value), after(fail)) : this.then();
    }

    /** Why it was rejected. */
    static reasonOf(promise) {
      return promise.#value;
    }

    static resolve(value) {
      return value instanceof Promise && value.constructor === this ? value : new this((resolve) => resolve(value));
    }

    static reject(reason) {
      return new this((_, reject) => reject(reason));
    }

    static withResolvers() {
      const made = {};
      made.promise = new this((resolve, reject) => Object.assign(made, { resolve, reject }));
      return made;
    }

    static try(action, ...words) {
      return new this((resolve) => resolve(action(...words)));
    }

    static race(all) {
      return new this((resolve, reject) => [...all].forEach((one) => this.resolve(one).then(resolve, reject)));
    }

    /** Waits for all; each end, good or bad, may be a part of the result or the whole one. */
    static #gather(all, onFulfilled, onRejected, end) {
      return new this((resolve, reject) => {
        const ends = [];
        const promises = [...all];
        let left = promises.length;
        const part = (i) => (value) => {
          ends[i] = value;
          if (--left === 0) {
            end(resolve, reject, ends);
          }
        };
        promises.forEach((one, i) => this.resolve(one).then(onFulfilled(part(i), resolve), onRejected(part(i), reject)));
        if (left === 0) {
          end(resolve, reject, ends);
        }
      });
    }

    static all(all) {
      return Promise.#gather.call(this, all, (part) => part, (_, whole) => whole, (resolve, _, ends) => resolve(ends));
    }

    static any(all) {
      const fail = (_, reject, ends) => reject(new AggregateError(ends, "All promises were rejected"));
      return Promise.#gather.call(this, all, (_, whole) => whole, (part) => part, fail);
    }

    static allSettled(all) {
      const fulfilled = (part) => (value) => part({ status: "fulfilled", value });
      const failed = (part) => (reason) => part({ status: "rejected", reason });
      return Promise.#gather.call(this, all, fulfilled, failed, (resolve, _, ends) => resolve(ends));
    }
  };

  /** An async function, whose body is a generator that yields what it waits for. */
  const $async = (self, words, body) =>
    new Promise((resolve, reject) => {
      const steps = body.apply(self, words);
      const go = (way, value) => {
        let step;
        try {
          step = steps[way](value);
        } catch (error) {
          return reject(error);
        }
        return step.done ? resolve(step.value) : void Promise.resolve(step.value).then((one) => go("next", one), (error) => go("throw", error));
      };
      go("next");
    });

  /** The page's policy lets no text become code. */
  const noCode = () => refuse("functions that are made from a text");
  const FunctionOfIts = new Proxy(Function, { apply: noCode, construct: noCode });

  // Maelstrom's own library asks a handler for its constructor's name, and catches what it rejects only if it is async.
  const isAsync = (value) => typeof value === "function" && /^[^(]*\(\/\*async\*\//.test(Function.prototype.toString.call(value));
  const AsyncFunction = class AsyncFunction {
    static [Symbol.hasInstance] = isAsync;
  };
  for (const [name, ofAsync, ofOthers] of [["constructor", AsyncFunction, FunctionOfIts], [Symbol.toStringTag, "AsyncFunction", undefined]]) {
    Object.defineProperty(Function.prototype, name, {
      configurable: true,
      get() {
        return isAsync(this) ? ofAsync : ofOthers;
      },
      set(value) {
        Object.defineProperty(this, name, { value, configurable: true, writable: true, enumerable: true });
      },
    });
  }

  /** An async generator, which yields what it waits for as `$awaited`. */
  const $steps = (self, words, body) => {
    const steps = body.apply(self, words);
    let last = Promise.resolve();
    const ask = (way) => (value) => {
      const answer = last.then(() =>
        $async(undefined, [], function* () {
          let step = steps[way](value);
          while (Object(step.value) === step.value && "$awaited" in step.value) {
            try {
              step = steps.next(yield step.value.$awaited);
            } catch (error) {
              step = steps.throw(error);
            }
          }
          return { value: yield step.value, done: step.done };
        }),
      );
      last = answer.catch(() => {});
      return answer;
    };
    return {
      next: ask("next"),
      return: ask("return"),
      throw: ask("throw"),
      [Symbol.asyncIterator]() {
        return this;
      },
    };
  };

  /** What `for await` goes through. Who leaves early says so. */
  const $each = (all) => {
    const steps = all[Symbol.asyncIterator]?.() ?? all[Symbol.iterator]();
    let isDone = false;
    return {
      next: () =>
        $async(undefined, [], function* () {
          const { done, value } = yield steps.next();
          isDone = Boolean(done);
          return { done, value: yield value };
        }),
      return: () => (isDone ? undefined : steps.return?.()),
    };
  };

  // ---------------------------------------------------------------------------------------------- parts of Node.js

  /** As console.log shows what is no text: not as JSON, which each author of a node has to learn. */
  const shown = (value, depth = 0) => {
    if (typeof value === "string") {
      return depth === 0 ? value : `'${value}'`;
    }
    if (value instanceof Error) {
      const places = (value.stack ?? "").split("\n").filter((line) => lineIn({ stack: line }));
      return [`${value.name}: ${value.message}`, ...places.map((line) => `    at node.js:${lineIn({ stack: line })}`)].join("\n");
    }
    if (typeof value !== "object" || value === null) {
      return typeof value === "function" ? `[Function: ${value.name || "(anonymous)"}]` : typeof value === "bigint" ? `${value}n` : String(value);
    }
    if (depth > 3) {
      return Array.isArray(value) ? "[Array]" : "[Object]";
    }
    if (value instanceof Map || value instanceof Set) {
      return `${value.constructor.name}(${value.size}) ${shown([...value], depth + 1)}`;
    }
    const parts = Object.entries(value).map(([key, one]) => `${Array.isArray(value) ? "" : `${key}: `}${shown(one, depth + 1)}`);
    return parts.length === 0 ? (Array.isArray(value) ? "[]" : "{}") : Array.isArray(value) ? `[ ${parts.join(", ")} ]` : `{ ${parts.join(", ")} }`;
  };

  const format = (first, ...more) => {
    const filled =
      typeof first === "string" && more.length > 0
        ? first.replace(/%([sdifjoO%])/g, (all, kind) => (kind === "%" ? "%" : more.length === 0 ? all : kind === "j" ? JSON.stringify(more.shift()) : shown(more.shift())))
        : shown(first);
    return [filled, ...more.map((one) => shown(one))].join(" ");
  };

  const ACTIONS = Symbol("actions");
  function EventEmitter() {}
  Object.assign(EventEmitter.prototype, {
    listeners(name) {
      return [...((this[ACTIONS] ??= new Map()).get(name) ?? [])].map((one) => one.listener ?? one);
    },
    listenerCount(name) {
      return this.listeners(name).length;
    },
    on(name, action) {
      this.listeners(name);
      this[ACTIONS].set(name, [...(this[ACTIONS].get(name) ?? []), action]);
      return this;
    },
    prependListener(name, action) {
      this.listeners(name);
      this[ACTIONS].set(name, [action, ...(this[ACTIONS].get(name) ?? [])]);
      return this;
    },
    eventNames() {
      return [...(this[ACTIONS]?.keys() ?? [])].filter((name) => this.listenerCount(name) > 0);
    },
    once(name, action) {
      const once = (...words) => {
        this.off(name, once);
        return action.apply(this, words);
      };
      return this.on(name, Object.assign(once, { listener: action }));
    },
    off(name, action) {
      this.listeners(name);
      const kept = [...(this[ACTIONS].get(name) ?? [])];
      const place = kept.findLastIndex((one) => one === action || one.listener === action);
      place >= 0 && kept.splice(place, 1);
      this[ACTIONS].set(name, kept);
      return this;
    },
    emit(name, ...words) {
      const actions = (this[ACTIONS] ??= new Map()).get(name) ?? [];
      if (name === "error" && actions.length === 0) {
        throw words[0];
      }
      actions.forEach((action) => action.apply(this, words));
      return actions.length > 0;
    },
    removeAllListeners(name) {
      name === undefined ? this[ACTIONS]?.clear() : this[ACTIONS]?.delete(name);
      return this;
    },
    setMaxListeners() {
      return this;
    },
  });
  EventEmitter.prototype.addListener = EventEmitter.prototype.on;
  EventEmitter.prototype.removeListener = EventEmitter.prototype.off;
  lacks(EventEmitter.prototype, "an EventEmitter", ["prependOnceListener", "rawListeners", "getMaxListeners"]);
  EventEmitter.EventEmitter = EventEmitter;
  EventEmitter.once = (emitter, name) => new Promise((resolve) => emitter.once(name, (...words) => resolve(words)));

  /** What comes from an emitter, one after the other. */
  const eachOf = (emitter, name) => {
    const come = [];
    let wake = () => {};
    const add = (one) => {
      come.push(one);
      wake();
    };
    emitter.on(name, add);
    return {
      next: () =>
        new Promise((resolve) => {
          wake = () => {
            if (come.length > 0) {
              wake = () => {};
              resolve({ value: come.shift(), done: false });
            }
          };
          wake();
        }),
      return() {
        emitter.off(name, add);
        emitter.close?.();
        return Promise.resolve({ done: true });
      },
      [Symbol.asyncIterator]() {
        return this;
      },
    };
  };

  class Buffer extends Uint8Array {
    static from(value, encoding = "utf8") {
      if (typeof value !== "string") {
        return super.from(value);
      }
      const bytes = {
        utf8: () => new TextEncoder().encode(value),
        hex: () => value.match(/../g)?.map((two) => parseInt(two, 16)) ?? [],
        base64: () => Array.from(atob(value), (one) => one.charCodeAt(0)),
      }[encoding.replace("-", "")];
      return super.from(bytes ? bytes() : refuse(`Buffer.from with ${encoding}`));
    }
    static alloc(size, value = 0) {
      return new Buffer(size).fill(value);
    }
    static allocUnsafe(size) {
      return new Buffer(size);
    }
    static isBuffer(value) {
      return value instanceof Buffer;
    }
    static byteLength(value) {
      return Buffer.from(value).length;
    }
    static concat(all) {
      return Buffer.from(all.flatMap((one) => [...one]));
    }
    toString(encoding = "utf8", from = 0, to = this.length) {
      const part = this.subarray(from, to);
      const text = {
        utf8: () => new TextDecoder("utf-8", { ignoreBOM: true }).decode(part),
        hex: () => Array.from(part, (one) => one.toString(16).padStart(2, "0")).join(""),
        base64: () => btoa(String.fromCharCode(...part)),
      }[encoding.replace("-", "")];
      return text ? text() : refuse(`toString of a Buffer with ${encoding}`);
    }
    toJSON() {
      return { type: "Buffer", data: [...this] };
    }
    indexOf(value, from = 0) {
      if (typeof value === "number") {
        return super.indexOf(value, from);
      }
      const bytes = Buffer.from(value);
      return this.findIndex((_, at) => at >= (from < 0 ? this.length + from : from) && bytes.every((one, i) => this[at + i] === one));
    }
    lastIndexOf(value, from = this.length) {
      const bytes = Buffer.from(typeof value === "number" ? [value] : value);
      return this.findLastIndex((_, at) => at <= (from < 0 ? this.length + from : from) && bytes.every((one, i) => this[at + i] === one));
    }
    includes(value, from) {
      return this.indexOf(value, from) >= 0;
    }
    equals(other) {
      return this.length === other.length && this.every((one, i) => one === other[i]);
    }
  }

  Buffer.prototype.slice = Buffer.prototype.subarray;
  const NUMBERS = ["Int", "UInt", "Uint"].flatMap((kind) => [kind, `${kind}16`, `${kind}32`, `Big${kind}64`]).concat("Float", "Double");
  const FORMS = ["Int8", "UInt8", "Uint8", ...NUMBERS.flatMap((kind) => [`${kind}BE`, `${kind}LE`])];
  lacks(Buffer.prototype, "a Buffer", ["write", "copy", "compare", "swap16", "swap32", "swap64", ...FORMS.flatMap((form) => [`read${form}`, `write${form}`])]);

  const PASSED = "structuredClone,TextEncoder,TextDecoder,URL,URLSearchParams,AbortController,Event,EventTarget,DOMException,atob,btoa,"
    + "encodeURIComponent,decodeURIComponent,encodeURI,decodeURI,isFinite,escape,unescape,SyntaxError,ReferenceError,EvalError,URIError,"
    + "AggregateError,WeakRef,FinalizationRegistry,Iterator,Int8Array,Int16Array,Int32Array,Uint8ClampedArray,Uint16Array,Uint32Array,"
    + "Float32Array,Float64Array,BigInt64Array,BigUint64Array,Intl";
  const names = prelude.names.split(",");
  /** Node.js has these, so their use is no error of the program. */
  const REFUSED = ("eval,fetch,navigator,WebSocket,WebAssembly,MessageChannel,MessageEvent,BroadcastChannel,CustomEvent,Blob,File,FormData,"
    + "Headers,Request,Response,ReadableStream,WritableStream,TransformStream,TextDecoderStream,TextEncoderStream,CompressionStream,"
    + "DecompressionStream,PerformanceObserver,SharedArrayBuffer,Atomics").split(",");
  // It would return one of the browser's promises, which never settles while the bench waits.
  lacks(Array, "Array", ["fromAsync"]);

  /** A process, from its start to its end. It goes on only when it is told to. */
  class Life {
    output = "";
    errors = "";
    /** How it has ended, to stand behind its name. */
    end = "";
    wantsInput = false;
    /** When its next timer is due, in nanoseconds. */
    due = Infinity;
    #unread = "";
    #ticks = [];
    #process;
    #clock;
    #start;
    #startedNanos;

    constructor(wallOffset, seed, pid) {
      const bench = (this.bench = { now: 0, looks: 0, wait: () => refuse("time that passes while a program looks at the clock again and again: wait with a timer") });
      const scope = Object.fromEntries(PASSED.split(",").map((name) => [name, globalThis[name]]));
      const stdin = this.#stdin();
      const write = (stream) => (text, ...more) => {
        if (typeof text !== "string" && !(text instanceof Uint8Array)) {
          throw new TypeError(`The "chunk" argument must be of type string or an instance of Buffer. Received ${shown(text)}`);
        }
        this.#say(stream, typeof text === "string" ? text : Buffer.from(text).toString());
        typeof more.at(-1) === "function" && this.#ticks.push(more.at(-1));
        return true;
      };
      const stream = (fd, name) => Object.assign(new EventEmitter(), { fd, write: write(name), end() {}, isTTY: undefined, writable: true });
      const process = Object.assign(new EventEmitter(), {
        stdin,
        stdout: partly("process.stdout", stream(1, "output")),
        stderr: partly("process.stderr", stream(2, "errors")),
        argv: ["/usr/bin/node", "/node.js"],
        env: {},
        pid,
        ppid: 1,
        platform: "linux",
        version: "v24.0.0",
        versions: { node: "24.0.0" },
        exitCode: undefined,
        cwd: () => "/tmp",
        memoryUsage: () => ({ heapUsed: 0, rss: 0 }),
        nextTick: (action, ...words) => void this.#ticks.push(() => action(...words)),
        exit: (status = process.exitCode ?? 0) => {
          this.end ||= `exited with status ${status}`;
          throw ENDED;
        },
      });
      this.#process = process;
      const say = (name) => (...words) => this.#say(name, `${words.length === 0 ? "" : format(...words)}\n`);
      const [log, warn] = [say("output"), say("errors")];
      const MathOfIts = Object.defineProperties({}, Object.getOwnPropertyDescriptors(Math));
      Object.assign(scope, {
        $turn() {}, $async, $steps, $each, process, Buffer, Promise, Date, performance: {}, crypto: {}, AbortSignal: {}, Math: MathOfIts, Function: FunctionOfIts,
        console: partly("console", { log, info: log, debug: log, error: warn, warn, trace: warn }),
        queueMicrotask: (action) => void jobs.push(() => this.#try(action)),
        setImmediate: (...words) => scope.setImmediate(...words), // until there is a clock
      });
      scope.globalThis = scope.global = scope;

      const util = {
        format,
        inspect: Object.assign((value) => shown(value, 1), { custom: Symbol.for("nodejs.util.inspect.custom") }),
        promisify: Object.assign(
          (action) => action[util.promisify.custom]
            ?? ((...words) => new Promise((resolve, reject) => action(...words, (error, value) => (error ? reject(error) : resolve(value))))),
          { custom: Symbol.for("nodejs.util.promisify.custom") },
        ),
        inherits: (type, parent) => Object.setPrototypeOf(type.prototype, parent.prototype),
        TextEncoder,
        TextDecoder,
      };
      const assert = (isTrue, message) => {
        if (!isTrue) {
          throw message instanceof Error ? message : new Error(message ?? "The expression evaluated to a falsy value");
        }
      };
      const readline = { createInterface: (words) => this.#lines(words) };
      const modules = {
        readline,
        "readline/promises": readline,
        process,
        events: EventEmitter,
        timers: {},
        "timers/promises": {},
        crypto: { webcrypto: {} },
        util,
        buffer: { Buffer },
        perf_hooks: { performance: scope.performance },
        os: { EOL: "\n", hostname: () => "localhost" },
        assert: Object.assign(assert, { ok: assert, equal: (a, b, text) => assert(a == b, text), strictEqual: (a, b, text) => assert(Object.is(a, b), text) }),
        fs: { writeSync: (fd, text) => (fd === 1 || fd === 2 ? write(fd === 1 ? "output" : "errors")(text) && text.length : refuse("files")) },
        "./bench": bench,
      };
      /** Runs a compiled module. */
      const run = ([make, [asked, strict]], ...given) => {
        const around = new Proxy(scope, {
          has: (_, name) => typeof name === "string",
          get(_, name) {
            if (name in scope || typeof name === "symbol") {
              return scope[name];
            }
            if (REFUSED.includes(name)) {
              refuse(name);
            }
            if (!asked.includes(name)) {
              throw new ReferenceError(`${name} is not defined`);
            }
          },
          set(_, name, value) {
            if (!(name in scope) && strict.includes(name)) {
              throw new ReferenceError(`${name} is not defined`);
            }
            scope[name] = value;
            return true;
          },
        });
        return make(around)(...names.map((name) => (name in scope ? scope[name] : globalThis[name]))).apply(given[0], given);
      };
      const own = (name) => {
        const module = { exports: {} };
        run(prelude[name], module.exports, (other) => modules[other], module);
        modules[`./${name}`] = module.exports;
        return module.exports;
      };
      own("own");
      this.#clock = own("clock");
      const chance = own("chance");
      chance.begin(BigInt(seed));
      Object.assign(scope.crypto, modules.crypto.webcrypto);
      scope.$turn = $turn;
      for (const name of ["process", "crypto", "performance", "Buffer", "AbortSignal"]) {
        scope[name] = partly(name, scope[name]);
      }

      const require = (name) => {
        const found = String(name).replace(/^node:/, "");
        if (found.startsWith(".")) {
          refuse(`file ${name}`, "Open or drop all the program's files together, and the page joins them.");
        }
        return found in modules ? partly(found, modules[found]) : refuse(`require("${name}")`);
      };
      const module = { exports: {}, id: ".", filename: "/node.js", children: [] };
      require.main = module;
      this.#start = () => {
        this.#clock.begin(Number(wallOffset));
        run(program, module.exports, require, module, "/node.js", "/");
      };
    }

    /** Writes to `output` or `errors`. A program that has caught its end is heard no more. */
    #say(stream, text) {
      this[stream] += this.end === "" ? text : "";
    }

    /** STDIN, which hands out what has come if the program listens. */
    #stdin() {
      let isPaused = false;
      let isText = false;
      let come = null;
      const stdin = Object.assign(new EventEmitter(), {
        fd: 0,
        isTTY: undefined,
        setEncoding: () => ((isText = true), stdin),
        resume: () => ((isPaused = false), stdin),
        pause: () => ((isPaused = true), stdin),
        isPaused: () => isPaused,
        unref: () => stdin,
        ref: () => stdin,
        read: () => {
          const text = come;
          come = null;
          return text;
        },
        [Symbol.asyncIterator]: () => eachOf(stdin, "data"),
      });
      this.isListening = () => !isPaused && ["lines", "data", "readable"].some((name) => stdin.listenerCount(name) > 0);
      this.read = (text) => {
        stdin.emit("lines", text);
        if (stdin.listenerCount("data") + stdin.listenerCount("readable") > 0) {
          come = isText ? text : Buffer.from(text);
          stdin.emit("readable");
          stdin.emit("data", come);
        }
      };
      return partly("process.stdin", stdin);
    }

    #lines(words) {
      const stdin = this.#process.stdin;
      if ((words.input ?? words) !== stdin) {
        refuse("lines of anything but process.stdin");
      }
      let open = "";
      const read = (text) => {
        const whole = (open + text).split(/\r?\n/);
        open = whole.pop();
        whole.forEach((line) => lines.emit("line", line));
      };
      const lines = Object.assign(new EventEmitter(), {
        close() {
          stdin.off("lines", read);
          lines.emit("close");
        },
        pause: () => (stdin.pause(), lines),
        resume: () => (stdin.resume(), lines),
        prompt() {},
        setPrompt() {},
        [Symbol.asyncIterator]: () => eachOf(lines, "line"),
      });
      stdin.on("lines", read);
      return partly("readline's Interface", lines);
    }

    hear(text) {
      this.#unread += text;
      this.bench.looks = 0;
    }

    /** Goes on until there is nothing left to do but wait. */
    goOn(now) {
      this.bench.now = now;
      this.#startedNanos ??= now;
      life = this;
      turns = 0;
      beganMillis = loopLine = undefined;
      if (realMillis() - toldMillis > TELL_MILLIS) {
        toldMillis = realMillis();
        postMessage({ seconds: (now - this.#startedNanos) / 1e9 });
      }
      if (this.#start) {
        this.#do(this.#start);
        this.#start = undefined;
      }
      for (;;) {
        const hasInput = this.#unread !== "" && this.isListening();
        const timer = this.end === "" && this.#clock.next(hasInput);
        if (timer) {
          this.#do(() => timer.run());
        } else if (this.end === "" && hasInput) {
          const text = this.#unread;
          this.#unread = "";
          this.#do(() => this.read(text));
        } else {
          break;
        }
      }
      this.wantsInput = this.isListening();
      this.due = this.#clock.due();
      if (!this.wantsInput && !this.#clock.isWaiting()) {
        this.end ||= `exited with status ${this.#process.exitCode ?? 0}`;
      }
    }

    #try(action) {
      try {
        action();
      } catch (error) {
        this.#fail(error, "uncaughtException");
      }
    }

    /** One thing, and all that promises make of it. */
    #do(action) {
      this.#try(action);
      do {
        while (this.#ticks.length > 0 && this.end === "") {
          this.#try(this.#ticks.shift());
        }
        for (let i = 0; i < jobs.length && this.end === ""; i++) {
          this.#try(() => $turn());
          jobs[i]();
          if (i === 10_000) {
            jobs.splice(0, i + 1);
            i = -1;
          }
        }
        jobs.length = 0;
        for (const promise of rejected) {
          rejected.delete(promise);
          this.#fail(Promise.reasonOf(promise), "unhandledRejection");
        }
      } while (this.end === "" && this.#ticks.length + jobs.length > 0);
    }

    #fail(error, event) {
      if (error === ENDED || this.end !== "") {
        return;
      }
      const heard = [event, "uncaughtException"].find((name) => this.#process.listenerCount(name) > 0);
      if (heard) {
        this.#try(() => this.#process.emit(heard, error));
        return;
      }
      endLine = error?.stack ? lineIn(error) : undefined;
      this.errors += `${shown(error)}\n`;
      this.end = "exited with status 1";
    }
  }
  globalThis.Life = Life;

  /** What to tell the page: an answer, unless something was refused, and the line to show with it. */
  return (answer) => {
    const told = { answer: refusal ? JSON.stringify({ problem: refusal }) : answer, line: endLine };
    refusal = endLine = undefined;
    return told;
  };
}

// Node.js 26 reads, writes, lists and copies files in single native jobs, which bypass the calls that files.js redirects.
// This module performs each job with those calls instead, as earlier versions do.
'use strict';
const fs = require('fs');
const path = require('path');

/** @typedef {(error: Error | null, ...results: unknown[]) => void} Callback */
/** @typedef {(...words: any[]) => any} AnyFunction */

const { cp, readFile, writeFile } = fs;
const { cp: copyWithPromise } = fs.promises;
const DIRENT_TYPES = { file: 1, directory: 2, link: 3 }; // as in libuv

/**
 * Opens a file, calls an operation with its descriptor, and closes the file.
 * @param {any} file a path, or the descriptor of a file that stays open
 * @param {string | number} flags
 * @param {fs.Mode | undefined} mode
 * @param {(descriptor: number, done: Callback) => void} operation
 * @param {Callback} done
 */
function withDescriptor(file, flags, mode, operation, done) {
  if (typeof file === 'number' || typeof done !== 'function') return operation(file, done);
  fs.open(file, flags, mode, (openError, descriptor) => {
    if (openError) return done(openError);
    operation(descriptor, (error, ...results) => fs.close(descriptor, (closeError) => done(error ?? closeError, ...results)));
  });
}

/**
 * Separates the optional options from the callback that follows them.
 * @param {any[]} words
 * @returns {[any, Callback]}
 */
function optionsAndCallback(words) {
  return typeof words[0] === 'function' ? [{}, words[0]] : [words[0] ?? {}, words[1]];
}

/** @type {AnyFunction} */
function readInSteps(file, ...more) {
  const [options, done] = optionsAndCallback(more);
  withDescriptor(file, options.flag ?? 'r', undefined, (descriptor, next) => readFile(descriptor, options, next), done);
}

/** @type {AnyFunction} */
function writeInSteps(file, data, ...more) {
  const [options, done] = optionsAndCallback(more);
  if (typeof data !== 'string' && !ArrayBuffer.isView(data)) return writeFile(file, data, options, done); // which throws
  const content = /** @type {string} */ (data);
  withDescriptor(file, options.flag ?? 'w', options.mode, (descriptor, next) => writeFile(descriptor, content, options, next), done);
}

/**
 * Returns a class that stands in for a native job.
 * @param {(words: any[], done: Callback) => void} perform receives the arguments of the constructor
 */
function jobClass(perform) {
  return class {
    /** @type {Callback} */
    ondone = () => {};

    /** @param {any[]} words */
    constructor(...words) {
      this.run = () => void perform(words, (...outcome) => this.ondone(...outcome));
    }
  };
}

/**
 * Lists a directory tree breadth first, in the format of the native walk.
 * @param {string} root
 * @param {BufferEncoding | 'buffer'} encoding
 * @param {boolean} hasTypes
 */
function listTree(root, encoding, hasTypes) {
  const directories = [''];
  const [names, types, counts] = [[], [], []].map(() => /** @type {unknown[]} */ ([]));
  for (const directory of directories) {
    const entries = fs.readdirSync(path.join(root, directory), { withFileTypes: true });
    counts.push(entries.length);
    for (const entry of entries) {
      const relative = path.join(directory, entry.name);
      const name = hasTypes ? entry.name : relative;
      names.push(encoding === 'buffer' ? Buffer.from(name) : name);
      types.push(DIRENT_TYPES[entry.isDirectory() ? 'directory' : entry.isSymbolicLink() ? 'link' : 'file']);
      if (entry.isDirectory()) directories.push(relative);
    }
  }
  return hasTypes ? [names, types, counts, directories] : names;
}

/**
 * Replaces the jobs that this version of Node.js has.
 * @param {Record<string, unknown>} binding the native part of the module fs
 * @param {(words: unknown[], result: () => unknown) => unknown} answer completes a native call in the style of its arguments
 */
exports.replace = (binding, answer) => {
  if (binding.ReadFileJob) {
    const noOpenDescriptor = -1;
    Object.assign(fs, { readFile: readInSteps });
    binding.ReadFileJob = jobClass(([file, flag], done) =>
      readInSteps(file, { flag }, /** @type {Callback} */ (error, content) => done(error, content, noOpenDescriptor)),
    );
  }
  if (binding.WriteFileJob) {
    Object.assign(fs, { writeFile: writeInSteps });
    binding.WriteFileJob = jobClass(([file, flag, mode, data], done) => writeInSteps(file, data, { flag, mode }, done));
  }
  if (binding.readdirRecursive) {
    /** @type {AnyFunction} */
    binding.readdirRecursive = (root, encoding, hasTypes, ...more) => answer(more, () => listTree(String(root), encoding, hasTypes));
  }
  if (binding.CpDirJob) {
    // With a filter, Node.js copies one file at a time.
    const filter = () => true;
    /** @type {AnyFunction} */
    const copy = (from, to, ...more) => {
      const [options, done] = optionsAndCallback(more);
      cp(from, to, { ...options, filter: options.filter ?? filter }, done);
    };
    Object.assign(fs, { cp: copy });
    fs.promises.cp = (from, to, options) => copyWithPromise(from, to, { ...options, filter: options?.filter ?? filter });
  }
};

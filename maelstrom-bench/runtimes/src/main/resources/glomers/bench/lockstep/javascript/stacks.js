// Finds the calls of the program's own code.
'use strict';
const { findSourceMap } = require('module');
const { fileURLToPath } = require('url');
const { workerData } = require('worker_threads');

const MAIN_SCRIPT = String(workerData?.program);
const MAX_SEARCHED_CALLS = 40;
const MAX_CALLS = 8;
const TYPESCRIPT = /\.[mc]?ts$/;

/** @typedef {{ line: number, name: string, file: string }} Call */

/**
 * Returns the calls that are in progress, and those that await them, innermost first.
 * @returns {Call[]}
 */
exports.ownCalls = () => {
  const { prepareStackTrace, stackTraceLimit } = Error;
  /** @type {{ stack: NodeJS.CallSite[] }} */
  const holder = { stack: [] };
  Error.prepareStackTrace = (_, sites) => sites;
  Error.stackTraceLimit = MAX_SEARCHED_CALLS;
  Error.captureStackTrace(holder);
  const sites = holder.stack;
  Object.assign(Error, { prepareStackTrace, stackTraceLimit });
  // The calls beyond the module loader only start the program.
  const loader = sites.findIndex((site) => site.getFileName()?.startsWith('node:internal/modules/'));
  return (loader < 0 ? sites : sites.slice(0, loader)).flatMap(ownCall).slice(0, MAX_CALLS);
};

/** @param {string} name a path or a URL */
const toPath = (name) => (name.startsWith('file:') ? fileURLToPath(name) : name);

/**
 * Excludes the prelude, and every installed package that does not hold the main script.
 * @param {string} file
 */
function isOwn(file) {
  const installed = file.match(/.*\/node_modules\/([^/]+\/)?/)?.[0] ?? '';
  return file.startsWith('/') && !file.startsWith(__dirname) && MAIN_SCRIPT.startsWith(installed);
}

/**
 * Returns a call with its line in the source code, or nothing if the call is in a library or its line is unknown.
 * @param {NodeJS.CallSite} site
 * @returns {Call[]}
 */
function ownCall(site) {
  const script = site.getFileName() ?? '';
  const call = { line: site.getLineNumber() ?? 0, name: site.getFunctionName() ?? '', file: toPath(script) };
  if (!isOwn(call.file)) return [];
  const map = findSourceMap(script);
  // Only Node.js's own removal of types keeps the lines of TypeScript.
  if (!map) return TYPESCRIPT.test(call.file) && !Reflect.get(process.features, 'typescript') ? [] : [call];
  const entry = map.findEntry(call.line - 1, (site.getColumnNumber() ?? 1) - 1);
  if (!('originalLine' in entry) || !entry.originalSource) return [];
  const file = TYPESCRIPT.test(call.file) ? call.file : toPath(entry.originalSource);
  return isOwn(file) ? [{ ...call, file, line: entry.originalLine + 1 }] : [];
}

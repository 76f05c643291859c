// Loads the modules of --require, such as a TypeScript loader. Node.js 18 omits them in a worker that has its own environment.
// Later versions have loaded them already, so this file has no effect there.
'use strict';
const { createRequire } = require('module');

/** @type {(name: string) => unknown} */
const load = createRequire(`${process.cwd()}/`);

process.execArgv.forEach((option, index) => {
  if (option === '--require' || option === '-r') load(process.execArgv[index + 1]);
  else if (option.startsWith('--require=')) load(option.slice('--require='.length));
});

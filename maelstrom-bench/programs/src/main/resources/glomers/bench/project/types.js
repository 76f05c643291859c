// Runs TypeScript with the project's own compiler, or else with Node.js 22.18 or later: node --require ./types.js main.ts
// TYPESCRIPT_FILES lists the main file and the files that it imports, one per line.
'use strict';
const fs = require('fs');
const Module = require('module');
const vm = require('vm');

const files = process.env.TYPESCRIPT_FILES.split('\n').filter((file) => /\.[mc]?ts$/.test(file));
const compiler = projectCompiler();
const transpile = compiler?.transpileModule; // which newer versions lack
const compilerOptions = transpile && require('./tsconfig.js').compilerOptions(compiler, files[0]);
const compiled = new Map();

if (!process.features.typescript || (transpile && files.every(worksAsCommonJs))) {
  register();
}

function projectCompiler() {
  try {
    return Module.createRequire(files[0])('typescript');
  } catch {
    return undefined;
  }
}

function compile(file) {
  if (!compiled.has(file)) {
    compiled.set(file, transpile(fs.readFileSync(file, 'utf8'), { compilerOptions }).outputText);
  }
  return compiled.get(file);
}

/** Returns false for a file with top-level await or import.meta, which only Node.js itself can run. */
function worksAsCommonJs(file) {
  try {
    vm.compileFunction(compile(file));
    return !needsEsModule(file);
  } catch {
    return false;
  }
}

/** A function would accept the compiled "await (0, node.run)()" as a call, but a static block reserves that word. */
function needsEsModule(file) {
  const code = compile(file).replace(/^#!.*/, '');
  try {
    vm.compileFunction(`(class { static { ${code}\n} })`);
    return false;
  } catch (error) {
    return /^Unexpected reserved word|await|import\.meta/.test(error.message);
  }
}

function refuse(reason) {
  console.error(reason);
  process.exit(1);
}

function refuseEsModule(file) {
  if (needsEsModule(file)) refuse('TypeScript with top-level await or import.meta needs Node.js 22.18 or newer.');
}

/** The build loads this file without a program, so these refusals come before any node starts. */
function register() {
  if (!transpile) {
    refuse('TypeScript needs Node.js 22.18 or newer, or a compiler. In the project, run: npm install, or else: npm install tsx');
  }
  refuseEsModule(files[0]);
  const resolve = Module._resolveFilename;
  Module._resolveFilename = (name, ...more) => {
    try {
      return resolve(name, ...more);
    } catch (error) {
      if (!name.endsWith('js')) throw error;
      return resolve(name.replace(/js$/, 'ts'), ...more); // TypeScript imports a file by its name after compilation
    }
  };
  for (const extension of ['.ts', '.mts', '.cts']) {
    Module._extensions[extension] = (module, file) => {
      refuseEsModule(file);
      module._compile(compile(file), file);
    };
  }
  // The loader of ES modules would bypass these hooks. The prelude's main thread must not run the program.
  if (!process.env.LOCKSTEP) Module.runMain = (main = process.argv[1]) => void Module._load(main, null, true);
}

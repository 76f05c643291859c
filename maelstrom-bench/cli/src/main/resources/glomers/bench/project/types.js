// Runs TypeScript with the project's own compiler, or else with Node.js 22.18 or later: node --require ./types.js main.ts
'use strict';
const fs = require('fs');
const Module = require('module');

const TARGET = 'es2022';
const compile = compiler(Module.createRequire(process.env.TYPESCRIPT_MAIN));

if (compile) {
  const resolve = Module._resolveFilename;
  Module._resolveFilename = (name, ...more) => {
    try {
      return resolve(name, ...more);
    } catch (error) {
      if (!name.endsWith('.js')) throw error;
      return resolve(name.replace(/js$/, 'ts'), ...more); // TypeScript imports a file by the name that it will get
    }
  };
  for (const ending of ['.ts', '.mts', '.cts']) {
    Module._extensions[ending] = (module, file) => module._compile(compile(fs.readFileSync(file, 'utf8')), file);
  }
}

function compiler(require) {
  try {
    return withTypeScript(require);
  } catch {} // it is not there, or newer than this
  if (process.features.typescript) return;
  return () => {
    throw new Error('TypeScript needs Node.js 22.18 or newer, or in the project: npm install tsx');
  };
}

function withTypeScript(require) {
  const { transpileModule, version } = require('typescript');
  if (!transpileModule) throw new Error(version);
  return text => transpileModule(text, { compilerOptions: { module: 'commonjs', target: TARGET, esModuleInterop: true } }).outputText;
}

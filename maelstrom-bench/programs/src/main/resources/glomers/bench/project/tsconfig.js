// Asks the project's TypeScript compiler for the options that its tsconfig.json sets, including those that it inherits.
'use strict';
const path = require('path');

/**
 * The part of the compiler's API that this file uses.
 * @typedef {object} Compiler
 * @property {{ fileExists: (file: string) => boolean }} sys
 * @property {(directory: string, exists: (file: string) => boolean) => string | undefined} findConfigFile
 * @property {(file: string, overrides: object, host: object) => { options: Record<string, unknown> } | undefined} getParsedCommandLineOfConfigFile
 * @property {Record<number, string>} ModuleKind
 */

/**
 * Returns the options with which a file is compiled to a CommonJS module.
 * @param {Compiler} compiler
 * @param {string} file
 * @returns {Record<string, unknown>}
 */
exports.compilerOptions = (compiler, file) => {
  const defaults = { target: 'es2022', esModuleInterop: true };
  const sourceMap = { inlineSourceMap: true, sourceMap: false, mapRoot: undefined }; // lets a report name TypeScript's lines
  const required = { module: 'commonjs', moduleResolution: undefined, verbatimModuleSyntax: false, ...sourceMap };
  const configFile = compiler.findConfigFile(path.dirname(file), compiler.sys.fileExists);
  // Only the options are needed, so the compiler need not search for the project's files.
  const host = { ...compiler.sys, readDirectory: () => [], onUnRecoverableConfigFileDiagnostic: () => {} };
  const own = configFile && compiler.getParsedCommandLineOfConfigFile(configFile, {}, host)?.options;
  if (!own) return { ...defaults, ...required };
  // Without a target, tsc assigns class fields in the constructor, unless the modules are those of a recent Node.js.
  const assignsFields = own.target === undefined && !own.noEmit && !compiler.ModuleKind[Number(own.module)]?.startsWith('Node');
  return { ...defaults, ...(assignsFields && { useDefineForClassFields: false }), ...own, ...required };
};

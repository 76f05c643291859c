// Types that the site's scripts share. The scripts are concatenated, so they cannot import them.

/** What life.js provides to the emulated modules of Node.js. */
interface Runtime {
  /** The emulation's own promises, whose jobs run while the simulation waits. */
  Promise: PromiseConstructor;
  /** Ends the run without a verdict, and tells the reader what the page lacks. */
  refuse(what: string, remedy?: string): never;
  /** Wraps an object so that reading a missing property is refused. */
  partly<T extends object>(name: string, object: T): T;
  /** Returns the options of a call, after refusing any that is not listed. */
  allowOnly<T extends object>(what: string, options: T | undefined, allowed: string[]): T;
  codedError(type: ErrorConstructor, code: string, message: string): Error;
  requireFunction(name: string, value: unknown): void;
  isAsync(value: unknown): boolean;
  stateOf(value: object): { state: string; value: unknown } | undefined;
  /** Returns an error's name, message and the program's lines in its stack trace. */
  stackOf(error: Error): string;
}

interface InspectOptions {
  depth?: number | null;
  breakLength?: number;
  maxArrayLength?: number | null;
}

interface Inspector {
  /** Formats the arguments of `console.log`. Only a log may approximate a value instead of refusing it. */
  format(values: unknown[], isLog: boolean): string;
  inspect(value: unknown, options?: unknown): string;
  /** Formats a value on one line, for a message to the reader. */
  show(value: unknown): string;
}

/** A test, as the bench's command line describes it. */
interface Test {
  flags: string;
  limits?: string;
  /** Whether the run is a quick one, which may be too short for a verdict. */
  isExploratory?: boolean;
}

/** An entry of `CHALLENGES`. */
interface Challenge extends Test {
  /** The number of runs in the full test. */
  seeds: number;
  /** The flags and the seed of each quick run. */
  quickRuns: { flags: string; seed: number }[];
}

/** Why a program cannot be parsed. */
interface SyntaxProblem extends Error {
  line: number;
  /** The index in the text, if the JavaScript parser found the problem. */
  offset?: number;
}

/** Parses JavaScript (compile.js). Throws a `SyntaxProblem`. */
declare function parse(text: string): object;
/** Loads a script of the site, once (worker.js). */
declare function load(name: string): Promise<unknown>;

// The bundles of src/main/js provide these functions.
declare const mayHaveTypes: typeof import("../js/type-syntax.mjs").mayHaveTypes;
declare const hasTypeArguments: typeof import("../js/type-syntax.mjs").hasTypeArguments;
declare function withoutTypes(text: string): string;

/** A worker's reply. It has a `problem` if there is no verdict. */
interface Reply {
  problem?: string;
  /** Whether the browser ended the sandbox. */
  isCrash?: boolean;
  verdict?: string;
  /** Whether the run keeps the check from passing. */
  isFailure?: boolean;
  reason?: string;
  messagesPerOperation?: number;
  line?: number;
  advice?: { text: string; lines: number[]; word?: string; isFatal?: boolean; isMissingHandler?: boolean };
}

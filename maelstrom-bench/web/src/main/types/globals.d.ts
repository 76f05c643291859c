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

interface SeededRun extends Test {
  seed: number;
}

/** The course's test of a challenge, or the test of a chapter that goes beyond the course. */
interface FullTest extends Test {
  challenge?: string;
  seeds: number;
}

/** A screen, as `Tutorial.java` writes it. `ScreenFile.java` describes the file that it comes from. */
interface TutorialScreen {
  id: string;
  chapter: { id: string; title: string };
  title: string;
  /** `text`, `goal` and the values of `hints` are HTML. */
  text: string;
  goal: string;
  hints: Record<string, string>;
  messages: string[];
  /** The addresses of the lesson's section and of the Java source. */
  lesson: string;
  java: string;
  step?: string;
  /** Our programs, without the helpers. */
  start: string;
  solution: string;
  /** The changes that turn the previous screen's solution into `start`, if it continues that program. */
  patches?: [before: string, after: string][];
  /** The moves with which the cluster opens, and those that reach the goal of a played screen. */
  moves: string;
  solutionMoves?: string;
  /** The size of the live cluster, or 0 for the default. */
  nodeCount: number;
  test: FullTest;
  check?: (cluster: Scenario) => Promise<void>;
  /** The source text of the sections Cases and Probes. */
  cases?: string;
  probes?: string;
  runs: SeededRun[];
  /** The kinds of failure that reach the goal; empty if the runs must be valid. */
  expects: string[];
  /** The kinds of failure that only the full test reports. */
  ignores: string[];
}

declare const SCREENS: TutorialScreen[];

/** A section of a page, as `SearchIndex.java` writes it. */
interface SearchSection {
  id: number;
  address: string;
  page: string;
  heading: string;
  /** The terms that the section defines. */
  terms: string;
  text: string;
}

declare const SEARCH_SECTIONS: SearchSection[];

/** Why a program cannot be parsed. */
interface SyntaxProblem extends Error {
  line: number;
  /** The index in the text, if the JavaScript parser found the problem. */
  offset?: number;
}

interface AcornNode {
  type: string;
  loc: Record<"start" | "end", { line: number }>;
}

/** Parses JavaScript (compile.js). Throws a `SyntaxProblem`. */
declare function parse(text: string): AcornNode;
declare function childrenOf(node: AcornNode): Iterable<AcornNode>;
/** Loads a script of the site, once (worker.js). */
declare function load(name: string): Promise<unknown>;

/** The path from the page to the site's top folder (worker.js). */
declare const ROOT: string;

/** One incarnation of a node, inside a worker (life.js). */
declare class Life {
  constructor(wallOffsetNanos: string, seed: string, pid: number, isTraced: boolean);
  output: string;
  errors: string;
  callStacks: string;
  end: string;
  due: number;
  stopTracing(): void;
  hear(input: string): void;
  goOn(nanos: number): void;
  callGlobal(name: string, nanos: number): string;
}

type MessageBody = Record<string, any>;

interface HarnessMessage {
  src: string;
  dest: string;
  body: MessageBody;
}

// compile.js and join.js
declare function isModule(text: string): boolean;
declare function workerText(text: string, bench?: string): string;
declare const SOURCE: RegExp;
declare function mainsOf(files: Map<string, string>): string[];
declare function join(main: string, files: Map<string, string>, plain: (text: string) => Promise<string>): Promise<string>;
declare class MissingFile extends Error {
  place: string;
}

// `WorkerFiles.java` writes these functions.
declare function java(): unknown;
declare function javaWasm(bytes: Uint8Array): unknown;
declare function wasmBytes(): Uint8Array<ArrayBuffer>;

// The bundles of src/main/js provide these functions.
declare const CodeEditor: typeof import("../js/code-editor.mjs").CodeEditor;
declare const showDiff: typeof import("../js/solution-diff.mjs").showDiff;
declare const applySolution: typeof import("../js/apply-solution.mjs").applySolution;
declare const createSearch: typeof import("../js/search.mjs").createSearch;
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
  /** The sentences that best explain a failure, and the kinds of that failure, starting with the most specific. */
  cause?: string;
  kinds?: string[];
  isValidByOtherRules?: boolean;
  messagesPerOperation?: number;
  /** See `Metric.Row`. */
  metrics?: { name: string; value: string; limit: string; isKept: boolean }[];
  /** The size, the report and the recording of a shrunk run. */
  size?: string;
  report?: string;
  replay?: { nodeCount: number; recording: string };
  /** The call stack that keeps sending a message: line numbers, innermost first and separated by commas. */
  loop?: string;
  /** What the nodes received, sent and logged in a test case that failed. */
  transcript?: string;
  line?: number;
  advice?: { text: string; lines: number[]; word?: string; kind?: string; isFatal?: boolean; isMissingHandler?: boolean };
  /** The first request to a store that lacked a field. It may be harmless, so it only explains a failure. */
  missingField?: Reply["advice"];
  /** A `ReferenceError` (`isUndeclared`) or a `TypeError` that the program handled. It may be harmless. */
  caught?: NonNullable<Reply["advice"]> & { isUndeclared: boolean };
}

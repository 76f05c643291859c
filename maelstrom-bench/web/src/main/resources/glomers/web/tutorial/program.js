"use strict";

/* exported adviceOf, compileProgram, controls, inform, isTooLarge, lineOfAdvice, paragraph, remark, replaceProgram, showProgram, toggleSolution */

/* The pane with the reader's program: its editor, its notices, and the diff against the solution. */

const MAX_PROGRAM_BYTES = 250_000;

const editor = new CodeEditor(byId("text"));

/** @type {(...children: Child[]) => HTMLElement} */
const paragraph = (...children) => element("p", {}, ...children);
/** @type {(...children: Child[]) => HTMLElement} */
const remark = (...children) => element("p", { class: "quiet" }, ...children);
/** @type {(...children: Child[]) => HTMLElement} */
const controls = (...children) => element("div", { class: "controls" }, ...children);
/** @type {(bytes: number) => string} */
const sizeText = (bytes) => (bytes < 1e6 ? `${Math.ceil(bytes / 1e3)} kB` : `${Number((bytes / 1e6).toFixed(1))} MB`);

/**
 * Shows a notice above the editor; without arguments, removes it.
 * @param {...HTMLElement} children
 */
function notify(...children) {
  byId("notice").replaceChildren(...children);
  if (children.length > 0) {
    byId("notice").scrollIntoView({ block: "nearest" });
  }
}

/**
 * Shows a notice with a button that closes it.
 * @param {...HTMLElement} children
 */
const inform = (...children) => notify(...children, controls(button("Close", () => notify())));

/**
 * Returns whether a program of this size is too large, and says so if it is.
 * @param {string} what
 * @param {number} bytes
 */
function isTooLarge(what, bytes) {
  if (bytes > MAX_PROGRAM_BYTES) {
    inform(paragraph(`${what} has ${sizeText(bytes)}, but the editor accepts at most ${sizeText(MAX_PROGRAM_BYTES)}. Test a larger program on your own machine.`));
  }
  return bytes > MAX_PROGRAM_BYTES;
}

/**
 * Returns the program that the editor should show for a screen.
 * @param {TutorialScreen} screen
 */
const storedProgram = (screen) => (!isPlayed(screen) && workspace.open(screen.id)) || startOf(screen).text;

/**
 * Says whose program a screen starts with, unless the reader has already worked on it.
 * @param {TutorialScreen} screen
 */
function describeOrigin(screen) {
  if (isPlayed(screen)) {
    return "This is our program. You cannot edit it on this screen.";
  }
  if (workspace.program(screen.id) !== "") {
    return "";
  }
  return startOf(screen).isOwn ? "Continues your code." : "Starts from our code.";
}

/**
 * Opens a screen's program in the editor, at the first place that is marked as left to write.
 * @param {TutorialScreen} screen
 */
function showProgram(screen) {
  const text = storedProgram(screen);
  hideSolution();
  editor.open(text, screen.messages, isPlayed(screen));
  // The reader's own program may still have the TODO comments of earlier screens.
  const [todo] = /\/\/ TODO.*/.exec(screen.start) ?? [];
  editor.reveal(Math.max(1, text.split("\n").findIndex((line) => todo && line.includes(todo))));
  byId("origin").textContent = describeOrigin(screen);
}

/**
 * Replaces the program. Undo and "Earlier versions" both bring it back.
 * @param {string} text
 * @param {string} reason what replaces the program
 */
function replaceProgram(text, reason) {
  hideSolution();
  if (text !== editor.getValue()) {
    workspace.keepVersion(current.id, workspace.program(current.id), reason);
  }
  editor.setValue(text);
}

/**
 * Shows a problem below its line if it has one, and otherwise below the editor. Without arguments, removes the problem.
 * @param {string} [problem]
 * @param {number} [line]
 */
function complain(problem = "", line = undefined) {
  const text = Format.value(problem);
  const isMarked = editor.markProblem(text, line);
  byId("problem").classList.toggle("spoken", isMarked);
  byId("problem").textContent = isMarked ? `Line ${line}: ${text}` : text;
}

/**
 * Returns the line to which advice refers: the innermost caller that mentions its word, or else the innermost line. An
 * unhandled rejection, a wrong field or a missing receiver belongs to the caller of the helpers.
 * @param {NonNullable<Reply["advice"]>} advice
 * @param {string} text
 */
const lineOfAdvice = ({ lines, word, kind }, text) =>
  lines.find((line) => word && text.split("\n")[line - 1]?.includes(word)) || ((word || kind) && callerOutsideHelpers(lines.join(), text)) || lines[0];

/**
 * Returns whether a line is part of a loop that can run forever.
 * @param {AcornNode} node
 * @param {number} line
 * @returns {boolean}
 */
const isInLoop = (node, line) =>
  node.loc.start.line <= line && line <= node.loc.end.line && (/^(While|DoWhile|For)Statement$/.test(node.type) || [...childrenOf(node)].some((child) => isInLoop(child, line)));

/**
 * Returns the line that keeps sending a message: the innermost caller inside a loop, or else the innermost outside the helpers.
 * @param {string} stack line numbers, innermost first and separated by commas
 * @param {string} text the program
 */
function lineOfLoop(stack, text) {
  const sender = callerOutsideHelpers(stack, text);
  try {
    const root = parse(text);
    return stack.split(",").map(Number).find((line) => isInLoop(root, line)) ?? sender;
  } catch {
    return sender; // the program is TypeScript
  }
}

/**
 * Returns the advice of a reply, or else the line that keeps sending messages, and also a caught error. The most likely cause is first.
 * A request that lacks a field precedes them all, and replaces the line of a loop, which usually only retries that request.
 * @param {Pick<Reply, "advice" | "missingField" | "loop" | "caught">} reply
 * @param {string} text the program
 * @returns {NonNullable<Reply["advice"]>[]}
 */
function adviceOf({ advice, missingField, loop, caught }, text) {
  const line = loop && !missingField && lineOfLoop(loop, text);
  const finding = advice ?? (line ? { text: "This line keeps sending messages.", lines: [line] } : undefined);
  return [missingField, ...(caught?.isUndeclared && !advice ? [caught, finding] : [finding, caught])].filter((item) => item !== undefined);
}

/** Loads the compiled bench for `workerText`: as WebAssembly if the browser can run it, and otherwise as the slower JavaScript. */
async function loadCompiledBench() {
  await load("java-wasm.js");
  if (globalThis.WebAssembly?.validate(wasmBytes())) {
    return `(${javaWasm})((${wasmBytes})())`;
  }
  await load("java.js");
  return `(${java})()`;
}

/** @type {Promise<string> | undefined} */
let compiledBench;

/**
 * Returns the script of a worker that runs the editor's program. The result is undefined if the program has an error, which is
 * then shown, or if it has changed meanwhile.
 */
async function compileProgram() {
  const [text, screen] = [editor.getValue(), current];
  let script;
  let problem;
  try {
    const probes = screen.probes ? `\n;${screen.probes}` : "";
    script = workerText((await withoutAnyTypes(text)) + probes, await (compiledBench ??= loadCompiledBench()));
  } catch (error) {
    problem = /** @type {SyntaxProblem} */ (error);
  }
  if (text !== editor.getValue() || screen !== current) {
    return undefined;
  }
  complain(problem?.message, problem?.line);
  return script;
}

/** @type {(() => void) | undefined} Removes the diff, if it is shown. */
let removeDiff;

function hideSolution() {
  removeDiff?.();
  removeDiff = undefined;
  byId("solution").hidden = true;
  Object.assign(byId("solve"), { textContent: "Show solution", ariaExpanded: "false" });
}

/**
 * Shows a diff against the reader's program.
 * @param {string} solution
 * @param {string} scope says how much of the program the solution replaces
 */
function showSolution(solution, scope) {
  removeDiff?.();
  byId("solution").hidden = false;
  byId("solution-scope").textContent = scope;
  removeDiff = showDiff(byId("diff"), editor.getValue(), solution);
  Object.assign(byId("solve"), { textContent: "Hide solution", ariaExpanded: "true" });
  byId("use-solution").onclick = () => {
    replaceProgram(solution, "our solution");
    byId("check").focus();
  };
  byId("solution").scrollIntoView({ block: "nearest" });
}

/** Shows this screen's change to the reader's program, or returns to the editor. */
function toggleSolution() {
  if (removeDiff) {
    hideSolution();
    return;
  }
  const program = editor.getValue();
  const whole = `${current.solution}\n${helpersOf(program) ?? HELPERS}`;
  const changed = applySolution(current, startOf(current).text, program);
  const showWhole = (reason = "") => {
    byId("whole-solution").hidden = true;
    showSolution(whole, `${reason}This is our whole program.`);
  };
  if (whole === program) {
    inform(paragraph("Your program is the same as our solution."));
  } else if (changed === undefined || helpersOf(changed) === undefined) {
    showWhole("This screen's change does not fit your program. ");
  } else if (changed === program) {
    inform(paragraph("Your program already has this screen's change. ", button("Compare all code", () => (notify(), showWhole()))));
  } else {
    Object.assign(byId("whole-solution"), { hidden: changed === whole, onclick: () => (showWhole(), byId("use-solution").focus()) });
    showSolution(changed, "");
  }
}

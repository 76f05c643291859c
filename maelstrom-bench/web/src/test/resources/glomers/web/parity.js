"use strict";

/* NodeParityTest evaluates this script in the editor's page. */

/* global Bench, join, withoutAnyTypes, workerText */

/** Runs in a worker of the sandbox, in place of the compiled bench. */
function runProcess(request) {
  const { input, closesInput } = JSON.parse(request);
  const life = new globalThis.Life(`${Date.now()}000000`, "1", 100);
  life.hear(input);
  if (closesInput) {
    life.closeInput();
  }
  for (let now = 0; life.end === "" && now < 60e9; now = life.due) {
    life.bench.looks = 0;
    life.goOn(now);
  }
  return JSON.stringify({ stdout: life.output, stderr: life.errors, end: life.end });
}

/** Runs a snippet as the editor runs an opened file. Returns its output and its end, or why the page refuses it. */
globalThis.emulate = async (name, text, request) => {
  let script;
  try {
    const program = await join(name, new Map([[name, text]]), withoutAnyTypes);
    script = workerText(await withoutAnyTypes(program), `({ check: ${runProcess}, flawOfLine: () => "" })`);
  } catch ({ message, line }) {
    return { refusal: message, line };
  }
  const worker = new Bench(script, () => {});
  const { problem, line, stdout, stderr, end } = await worker.ask("check", request);
  worker.end();
  return problem ? { refusal: problem, line } : { stdout, stderr, end };
};

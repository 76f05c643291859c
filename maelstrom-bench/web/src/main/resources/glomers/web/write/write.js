"use strict";

/* The page on which a reader writes a node. Workers run it: one for the cluster beside the text, and some to judge seeds. */

/** A pause in typing after which the cluster plays what was typed. */
const PAUSE_MILLIS = 500;
const MAX_PROGRAM_BYTES = 250_000;
const MAX_EXPORT_BYTES = 10_000_000;
const LESSONS = JSON.parse(byId("lessons").textContent);

/** The chosen challenge, by its number. */
let number;
const challenge = () => CHALLENGES[number];
const numbers = Object.keys(CHALLENGES).sort();
const workspace = new Workspace(numbers);

const paragraph = (...children) => element("p", {}, ...children);
const remark = (...children) => element("p", { class: "quiet" }, ...children);
const controls = (...children) => element("div", { class: "controls" }, ...children);
const sizeText = (bytes) => (bytes < 1e6 ? `${Math.ceil(bytes / 1e3)} kB` : `${Number((bytes / 1e6).toFixed(1))} MB`);

/** Shows a notice above the editor; without arguments, removes it. */
function notify(...children) {
  byId("notice").replaceChildren(...children.filter(Boolean));
  children.length > 0 && byId("notice").scrollIntoView({ block: "nearest" });
}

/** Shows a notice with a button that closes it. */
const inform = (...children) => notify(...children, controls(button("Close", () => notify())));

// ------------------------------------------------------------------------------------------------------ the text

const editor = new CodeEditor(byId("text"));
editor.onCheck = judge;

/** Returns whether a program of this size is too large, and says so if it is. */
function isTooLarge(what, bytes) {
  if (bytes > MAX_PROGRAM_BYTES) {
    inform(paragraph(`${what} has ${sizeText(bytes)}, but the editor accepts at most ${sizeText(MAX_PROGRAM_BYTES)}. Test a larger program on your own machine.`));
  }
  return bytes > MAX_PROGRAM_BYTES;
}

// The check comes before the browser inserts the text, which is already slow for many megabytes.
editor.allowsPaste = (length) => !isTooLarge("With the pasted text, the program", length);

/** Replaces the program. Undo and "Earlier versions" both bring it back. */
function replaceProgram(text, reason) {
  text !== editor.getValue() && workspace.keepVersion(number, workspace.program(number), reason);
  editor.setValue(text);
}

/** Says what is wrong: under its line if it has one, else under the text. Nothing if nothing is. */
function complain(text = "", line = undefined) {
  const marked = editor.markProblem(text, line);
  byId("problem").classList.toggle("spoken", Boolean(marked));
  byId("problem").textContent = marked ? `Line ${line}: ${text}` : text;
}

/** Returns the line to which advice refers: the innermost caller that mentions its word, or else the innermost line. */
const lineOf = ({ lines, word }, text) => lines.find((line) => word && text.split("\n")[line - 1]?.includes(word)) ?? lines[0];

// --------------------------------------------------------------------------------------------------------- workers

/** The challenges whose programs do not run by themselves, because they may have exhausted the memory. */
const suspended = new Set();

const startBench = (script, one) => new Bench(script, (isBusy) => workspace.setRunning(one, isBusy));

/** Loads the compiled bench for `workerText`: as WebAssembly if the browser can run it, and otherwise as the slower JavaScript. */
async function loadCompiledBench() {
  await load("java-wasm.js");
  if (globalThis.WebAssembly?.validate(wasmBytes())) {
    return `(${javaWasm})((${wasmBytes})())`;
  }
  await load("java.js");
  return `(${java})()`;
}
let compiledBench;

/** How its file has to end, by which Node.js knows modules and types. */
let ending = "js";
/** The one that plays. */
let bench;
/** The program that `bench` runs. The editor's text may be newer, and its lines may have moved. */
let playedText;

/** Returns the script of a worker that runs the editor's program; nothing if it has an error, or has changed meanwhile. */
async function compileIt() {
  const [text, one] = [editor.getValue(), number];
  const isCurrent = () => text === editor.getValue() && one === number;
  try {
    const plain = await withoutAnyTypes(text);
    const script = workerText(plain, await (compiledBench ??= loadCompiledBench()));
    ending = (isModule(plain) ? "m" : "") + (plain === text ? "js" : "ts");
    isCurrent() && complain();
    return isCurrent() ? script : undefined;
  } catch ({ message, line }) {
    isCurrent() && complain(message, line);
    return undefined;
  }
}

/** Stops running a program automatically, until the reader asks for it. */
function suspend(one) {
  suspended.add(one);
  if (one === number) {
    const resume = button("Run it anyway", () => (suspended.delete(one), notify(), playIt()));
    notify(paragraph("The last run of this program did not finish; it may have exhausted the memory. The program is saved, but the cluster does not run it now."), controls(resume));
  }
}

/** What the cluster's drawing asks. */
async function answer(question) {
  const found = await bench.ask("play", JSON.stringify({ ...question, wish: byId("transcript").open ? "save" : "" }));
  byId("lines").textContent = found.kept?.transcript ?? "";
  byId("lines").scrollTop = byId("lines").scrollHeight;
  figure.removeAttribute("aria-busy");
  figure.classList.remove("stale");
  const { problem, advice, line, isCrash } = found;
  const end = problem ?? Object.values(found.ends)[0];
  isCrash && suspend(number);
  if (BROKEN.includes(found.verdict?.kind)) {
    found.verdict.reason = advice?.isMissingHandler && advice.isFatal ? advice.text : found.verdict.reason.split("\n")[0];
  }
  if (playedText !== editor.getValue() || advice?.isMissingHandler) {
    return found;
  }
  if (advice && !problem && (end || BROKEN.includes(found.verdict.kind))) {
    complain(advice.text, lineOf(advice, editor.getValue()));
  } else if (end && line) {
    complain(end.split("\n")[0], line);
  }
  return found;
}

const figure = byId("own");
figure.className = "cluster";
const cluster = new Cluster(figure);
const { run } = cluster;
cluster.more = () => [
  ...cluster.networkButtons(),
  button("Start over", () => playIt(true), { disabled: run.view.choices.length === 0 && run.future.length === 0 }),
];

/** What has happened when the cluster is first seen. */
let story;

/** Plays the program as it is now; the same run as before, unless it is to begin anew. */
async function playIt(isNew = false) {
  const one = number;
  (await workspace.wasInterrupted(one)) && suspend(one);
  const script = suspended.has(number) ? undefined : await compileIt();
  if (!script) {
    return;
  }
  const { choices } = isNew ? { choices: [] } : (run.view ?? { choices: story });
  bench?.end();
  bench = startBench(script, number);
  playedText = editor.getValue();
  figure.setAttribute("aria-busy", "true");
  bench.begin(challenge());
  run.isBusy = false;
  await run.go(choices, isNew ? [] : run.future, { program: challenge().lesson, ...(isNew && { nodeCount: 0, recording: null }) });
}

// ---------------------------------------------------------------------------------------------------------- judging

/** The checks in progress, by challenge. A check continues while the reader works on another challenge. */
const checks = new Map();
/** The latest verdict box of each challenge. */
const verdicts = new Map();

function drawVerdict() {
  const { look = "", children = [] } = verdicts.get(number) ?? {};
  const box = byId("judged");
  box.hidden = children.length === 0;
  box.className = look;
  redraw(box, children);
  drawChallenges();
}

function tell(one, look, ...children) {
  verdicts.set(one, { look, children: children.filter(Boolean) });
  one === number ? drawVerdict() : drawChallenges();
}

function stopCheck(one) {
  checks.get(one)?.stop();
  checks.delete(one);
}

const heading = (text) => element("h2", {}, text);
const nextOf = (one) => numbers[numbers.indexOf(one) + 1];

/** Shows a progress bar below some text, and returns the function that advances it. */
function showProgress(one, look, children, ...buttons) {
  const bar = element("progress", { value: 0, "aria-label": "Progress of the check" });
  tell(one, look, ...children, bar, controls(...buttons, button("Stop", () => (stopCheck(one), tell(one, "")))));
  return (share) => (bar.value = share);
}

async function judge() {
  const [one, text] = [number, editor.getValue()];
  suspended.delete(one) && notify();
  const script = await compileIt();
  if (one !== number || text !== editor.getValue()) {
    return;
  }
  stopCheck(one);
  if (!script) {
    tell(one, "bad", heading("Not checked"), paragraph(byId("problem").textContent));
    byId("judged").scrollIntoView({ block: "nearest" });
    return;
  }
  const check = new Check(challenge(), () => startBench(script, one));
  checks.set(one, check);
  const quickProgress = showProgress(one, "", [paragraph("Running a quick check with a light load…")]);
  byId("judged").scrollIntoView({ block: "nearest" });
  const quickFailure = await check.runQuick(quickProgress);
  if (quickFailure) {
    return showFailure(one, text, quickFailure, "Failed the quick check");
  }
  const next = nextOf(one);
  const passed = [heading("Passed the quick check"), paragraph("The full test is now running in the background. You can start the next challenge meanwhile.")];
  const { failure, messagesPerOperation } = await check.runFull(showProgress(one, "good", passed, next ? button(`Go to ${next}`, () => choose(next)) : null));
  return failure ? showFailure(one, text, failure, "Failed the full test") : pass(one, text, messagesPerOperation);
}

function pass(one, text, messages) {
  stopCheck(one);
  workspace.program(one) === "" && workspace.save(one, text);
  workspace.markPassed([one]);
  const { seeds, lesson } = CHALLENGES[one];
  const next = nextOf(one);
  // A new lesson starts on its own page, unless leaving this one would lose work or stop a check.
  const stay = (event) => (CHALLENGES[next].lesson === lesson || !workspace.isSaved || checks.size > 0) && (event.preventDefault(), choose(next));
  const href = next && (CHALLENGES[next].lesson === lesson ? `#${next}` : LESSONS[CHALLENGES[next].lesson].page);
  tell(
    one,
    "good",
    heading(`Challenge ${one} passed`),
    paragraph(seeds > 1 ? `All ${seeds} runs of the full test are valid.` : "The full test is valid.", messages > 0 ? ` The nodes sent up to ${Number(messages.toPrecision(2))} messages per client operation.` : null),
    controls(
      next ? element("a", { class: "button main", href, onclick: stay }, `Next: ${next}. ${CHALLENGES[next].title}`) : null,
      element("a", { href: `${LESSONS[lesson].page}#solutions`, target: "_blank" }, "Compare with our solutions"),
    ),
  );
}

/** Says why a run fails, shrinks it, and opens the smallest failing run in the cluster. */
async function showFailure(one, text, outcome, title) {
  const { seed, verdict, isValidByOtherRules, reason, cause: why, problem, isCrash, advice, bench: worker } = outcome;
  const line = advice && !problem ? lineOf(advice, text) : outcome.line;
  const atLine = (words) => paragraph(line ? `Line ${line}: ${words}` : words);
  const mark = (words) => line && one === number && complain(words, line);
  const finish = (...children) => (stopCheck(one), tell(one, "bad", ...children));
  if (problem) {
    isCrash && suspend(one);
    mark(problem);
    return finish(heading("Not checked"), atLine(problem));
  }
  const hintButton = button("Hint", hint);
  if (verdict === "VALID") {
    return finish(heading("Correct, but over the limits"), element("pre", {}, reason), controls(hintButton));
  }
  const report = (lines, open = false) => element("details", { open }, element("summary", {}, "Full report"), element("pre", {}, lines));
  mark(advice?.text ?? why);
  if (advice?.isFatal) {
    return finish(heading(title), atLine(advice.text), report(reason), advice.isMissingHandler && controls(hintButton));
  }
  const opening = (cause) => [
    heading(title),
    advice ? atLine(advice.text) : null,
    ...withoutAnomalyNames(cause).split("\n").map((sentence) => paragraph(sentence)),
    isValidByOtherRules ? remark("Maelstrom, the original test tool, does not check this property, so it would accept the run.") : null,
  ];
  const finishUnshrunk = () => finish(...opening(why), reason.endsWith(why) ? null : report(reason), controls(hintButton));
  // The browser has optimized this worker's code by now, so it shrinks several times faster than a new one.
  checks.get(one).stop(worker);
  tell(one, "bad", ...opening(why), remark("Looking for the smallest run that fails…"), controls(hintButton, button("Stop", finishUnshrunk)));
  const smallest = await worker.ask("shrink", seed);
  if (!smallest.cause) {
    return finishUnshrunk();
  }
  const isShown = one === number && Boolean(smallest.replay);
  isShown && checks.get(one).release(worker);
  finish(
    ...opening(smallest.cause),
    remark(smallest.size ? `${smallest.size}. ` : "", isShown ? "Select Next in the cluster to replay the run." : "The cluster cannot replay this run, so read the report below."),
    report(smallest.report, !isShown),
    controls(isShown ? button("Go to the cluster", () => figure.scrollIntoView({ block: "nearest" }), { class: "to-cluster" }) : null, hintButton),
  );
  if (isShown) {
    clearTimeout(typing);
    bench?.end();
    bench = worker;
    playedText = text;
    run.isBusy = false;
    await run.go([], [], { program: challenge().lesson, ...smallest.replay });
  }
}

// ------------------------------------------------------------------------------------------------------ the challenge

function drawChallenges() {
  const { passed } = workspace;
  const statusOf = (one) =>
    checks.has(one) ? [" …", ", being checked"] : passed.includes(one) ? [" ✓", ", passed"] : verdicts.get(one)?.look === "bad" ? [" ✗", ", failed"] : ["", ""];
  redraw(
    byId("challenges"),
    numbers.map((one) =>
      button(one + statusOf(one)[0], () => choose(one), {
        "data-key": one,
        "aria-current": one === number && "true",
        "aria-label": `${one} ${CHALLENGES[one].title}${statusOf(one)[1]}`,
        title: CHALLENGES[one].title,
      }),
    ),
  );
}

/** The challenges of the same lesson, up to one. */
const leadingTo = (one) => numbers.filter((other) => CHALLENGES[other].lesson === CHALLENGES[one].lesson && other <= one);

/** What one begins with: one's own last program for the lesson's earlier challenges, or a starter with one's latest helpers. */
function beginning(one) {
  const programs = (some) => some.filter((other) => other < one).map((other) => workspace.program(other));
  const helpers = programs(numbers).map((text) => HELPERS_PATTERN.exec(text)?.[0]).findLast(Boolean);
  return programs(leadingTo(one)).findLast(Boolean) ?? (CHALLENGES[one].program ?? BEGINNING) + (helpers ?? HELPERS);
}

/** Describes a challenge's test in words. */
function describeTest({ seeds, flags }) {
  const { "--node-count": nodes, "--time-limit": seconds, "--rate": rate = 5, "--nemesis": faults } = parseFlags(flags);
  const load = `${Format.count(Number(rate))} requests per second${faults ? " and network partitions" : ""}`;
  return `The full test simulates ${Format.plural(seeds, "run")} of ${seconds} s on ${Format.plural(Number(nodes), "node")}, with ${load}.${seeds > 1 ? " Each run has different random timing." : ""}`;
}

const storedProgram = () => workspace.open(number) || beginning(number);
const loadProgram = () => (editor.load(storedProgram()), playSoon());

function choose(one) {
  number = one;
  history.replaceState(null, "", `#${one}`);
  const { title, task, lesson, program } = challenge();
  const { talk } = CHALLENGES[leadingTo(one).findLast((other) => CHALLENGES[other].talk)];
  byId("task").replaceChildren(
    element("h1", {}, `${one}. ${title}`),
    paragraph(...withInlineCode(task)),
    ...messageExamples(talk),
    remark(describeTest(challenge())),
    element(
      "details",
      {},
      element("summary", {}, "Solve it in Go or Rust"),
      paragraph(element("a", { href: "languages.html", target: "_blank" }, "Install the test bench"), ", then run this command in your repository:"),
      element("pre", {}, `maelstrom-bench ${one}`),
    ),
    paragraph(element("a", { href: LESSONS[lesson].page, target: "_blank" }, "The lesson and our solutions")),
  );
  notify();
  complain();
  byId("hints").replaceChildren();
  waiting = new Map();
  drawVerdict();
  byId("challenges").querySelector("[aria-current]").scrollIntoView({ block: "nearest", inline: "nearest" });
  bench?.end();
  run.view = undefined;
  run.future = [];
  figure.setAttribute("aria-busy", "true");
  figure.classList.add("stale");
  editor.open(storedProgram(), talk);
  story = program && editor.getValue().startsWith(program) ? challenge().story.split("/").map(Address.readChoice) : [];
  suspended.has(one) && suspend(one);
  playSoon();
}

/** Where one of the lesson's steps plays the cluster's run. Its nodes count from n0 there, whichever a smallest run has kept. */
function sameRunIn(step) {
  const { nodes = [], choices = [], replay } = run.view ?? {};
  const address = Address.of({ program: challenge().lesson, step, nodeCount: nodes.length, choices, replay }, run.future);
  return `play.html#${address.replace(/\bn\d+\b/g, (name) => `n${nodes.indexOf(name)}`)}`;
}

/** Shows the next hint below the verdict. The last one links to the solution that it describes. */
function hint() {
  const { step, hints } = challenge();
  const shown = byId("hints").childElementCount;
  const isLast = shown >= hints.length - 1;
  // The run may go on before the link is followed.
  const renew = ({ target }) => (target.href = sameRunIn(step));
  const link = isLast && step ? element("a", { href: sameRunIn(step), target: "_blank", onclick: renew, onpointerdown: renew }, "Watch our solution in this run") : null;
  if (shown < hints.length) {
    byId("hints").append(paragraph(element("b", {}, `Hint ${shown + 1} of ${hints.length}. `), ...withInlineCode(hints[shown]), " ", link));
  }
  byId("hints").lastChild.scrollIntoView({ block: "nearest" });
}

function saveFile(name, type, text) {
  const link = element("a", { href: URL.createObjectURL(new Blob([text], { type })), download: name });
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 10_000);
}

async function download() {
  await compileIt();
  const text = editor.getValue();
  const name = `${challenge().lesson}.${ending}`;
  saveFile(name, "text/javascript", text.startsWith("#!") ? text : `#!/usr/bin/env node\n${text}`);
  const { flags, limits, seeds } = challenge();
  const benchLink = element("a", { href: "languages.html", target: "_blank" }, "the test bench");
  inform(
    element("p", {}, `The file needs Node.js${ending.endsWith("ts") ? " 22.18 or newer" : ""}. To repeat the full test on `, benchLink, ":"),
    element("pre", {}, `maelstrom-bench test ${flags} --bin ${name} --simulate --runs ${seeds} --seed 1`),
    element("p", {}, `To test it on Maelstrom${limits ? " and check the limits" : ""}:`),
    element("pre", {}, `chmod +x ${name}\n./maelstrom test ${flags} --bin ${name}${limits ? `\nmaelstrom-bench limits store/latest ${limits}` : ""}`),
  );
}

// ------------------------------------------------------------------------------------------------------ the reader's files

/** The files of a program that lacks another one, by their paths. The next files that are opened join them. */
let waiting = new Map();

const cannotOpen = (why) => inform(paragraph(why));

/** Puts an opened program into the editor. Asks first if it would replace the reader's own. */
function offer(text, name) {
  if (isTooLarge(name, text.length)) {
    return;
  }
  const replace = () => (notify(), replaceProgram(text, `opening ${name}`));
  if (workspace.program(number) === "" || text === editor.getValue()) {
    replace();
    return;
  }
  notify(
    paragraph(`Replace your program for challenge ${number} with ${name}? Your program stays available under File, Earlier versions.`),
    controls(button("Replace", replace), button("Cancel", () => notify())),
  );
  byId("notice").querySelector("button:last-child").focus();
}

function showVersions() {
  const items = workspace.versions(number).map(({ text, reason, millis }) =>
    element(
      "details",
      {},
      element("summary", {}, `${new Date(millis).toLocaleString()}: replaced by ${reason}`),
      controls(button("Restore", () => (notify(), replaceProgram(text, "restoring an earlier version")))),
      element("pre", {}, text),
    ),
  );
  inform(...(items.length > 0 ? items : [paragraph("This program has no earlier versions. One is kept whenever a file, an import, a reset or another tab replaces it.")]));
}

async function importWork(file) {
  if (file.size > MAX_EXPORT_BYTES) {
    return cannotOpen(`${file.name} has ${sizeText(file.size)}, but an import may have at most ${sizeText(MAX_EXPORT_BYTES)}.`);
  }
  try {
    const json = await file.text();
    const before = numbers.map((one) => workspace.program(one));
    const count = workspace.import(json);
    numbers.filter((one, i) => workspace.program(one) !== before[i]).forEach(outdate);
    loadProgram();
    inform(paragraph(`Imported ${Format.plural(count, "program")} and your progress. Any program that was replaced is under File, Earlier versions.`));
  } catch ({ message }) {
    cannotOpen(message);
  }
}

/** The files in a folder that was dropped, each with its path. */
async function filesIn(entry) {
  if (entry.isFile) {
    return [[entry.fullPath.slice(1), await new Promise((resolve, reject) => entry.file(resolve, reject))]];
  }
  const [reader, entries] = [entry.createReader(), []];
  for (let some; (some = await new Promise((resolve, reject) => reader.readEntries(resolve, reject))).length > 0; ) {
    entries.push(...some.filter(({ name, isFile }) => (isFile ? SOURCE.test(name) : name !== "node_modules") && !name.startsWith(".")));
  }
  return (await Promise.all(entries.map(filesIn))).flat();
}

/** Opens files, each with its path. If several may be the node, the reader says which. */
async function open(opened) {
  const sources = opened.filter(([path]) => (SOURCE.test(path) || !path.includes(".")) && !path.endsWith("package-lock.json"));
  const bytes = sources.reduce((sum, [, file]) => sum + file.size, 0);
  if (isTooLarge(sources.length === 1 ? sources[0][0] : "The selection", bytes)) {
    return;
  }
  const files = new Map([...waiting, ...(await Promise.all(sources.map(async ([path, file]) => [path, await file.text()])))]);
  const mains = mainsOf(files).sort();
  const take = async (main) => {
    waiting = new Map();
    try {
      offer(await join(main, files, withoutAnyTypes), main);
    } catch (problem) {
      if (problem instanceof MissingFile) {
        waiting = files;
      } else if (files.size === 1) {
        return offer(files.get(main), main); // the editor shows what is wrong with it
      }
      cannotOpen(`${problem.place}: ${problem.message}`);
    }
  };
  if (mains.length === 0) {
    cannotOpen("These files contain no JavaScript or TypeScript program. For another language, see “Solve it in Go or Rust” below the task.");
  } else if (mains.length === 1) {
    await take(mains[0]);
  } else {
    notify(element("p", {}, "Which file is the node?"), element("div", { class: "controls" }, ...mains.map((one) => button(one, () => take(one)))));
  }
}

let typing;
function playSoon() {
  clearTimeout(typing);
  typing = setTimeout(playIt, run.view ? PAUSE_MILLIS : 0);
}

/** Marks a challenge's verdict as that of an earlier program, and stops its check. */
function outdate(one) {
  const { look = "", children = [] } = verdicts.get(one) ?? {};
  if (checks.has(one)) {
    stopCheck(one);
    tell(one, "", paragraph("The program changed, so the check was stopped. Check it again."));
  } else if (children.length > 0 && !look.includes("earlier")) {
    tell(one, `${look} earlier`, ...children);
  }
}

editor.onEdit = () => {
  const text = editor.getValue();
  workspace.save(number, text === beginning(number) ? "" : text);
  outdate(number);
  playSoon();
};
workspace.onStatus = () => {
  byId("unsaved").hidden = workspace.isSaved;
  drawChallenges();
};
workspace.onExternalChange = (one, wasKept) => {
  outdate(one);
  if (one === number) {
    loadProgram();
    wasKept && inform(paragraph("Another tab changed this program. What you typed in this tab is under File, Earlier versions."));
  }
};
addEventListener("dragover", (event) => event.preventDefault());
addEventListener("drop", async (event) => {
  event.preventDefault();
  const dropped = [...event.dataTransfer.items]
    .filter(({ kind }) => kind === "file")
    .map((item) => (item.webkitGetAsEntry()?.isDirectory ? filesIn(item.webkitGetAsEntry()) : [[item.getAsFile().name, item.getAsFile()]]));
  try {
    dropped.length > 0 && (await open((await Promise.all(dropped)).flat()));
  } catch {
    cannotOpen("The browser did not let the page read that. A page opened from disk cannot read folders; drop the files instead.");
  }
});
byId("file").onchange = async ({ target }) => {
  await open([...target.files].map((file) => [file.name, file]));
  target.value = ""; // so that the same file can be opened again
};
byId("transcript").ontoggle = () => run.view && run.goTo(run.view.choices.length);
byId("judge").onclick = judge;
byId("hint").onclick = hint;
byId("download").onclick = download;
byId("anew").onclick = () => replaceProgram(beginning(number), "a reset");
byId("versions").onclick = showVersions;
byId("export").onclick = byId("rescue").onclick = () => saveFile("gossip-glomers-work.json", "application/json", workspace.export());
byId("import").onchange = async ({ target }) => {
  target.files.length > 0 && (await importWork(target.files[0]));
  target.value = "";
};
addEventListener("click", ({ target }) => target.closest("#more > summary, #more label") || (byId("more").open = false));
byId("more").onchange = () => (byId("more").open = false);

/** Opens the challenge that the address names, or else the first one that is not passed. */
function chooseFromAddress() {
  const named = location.hash.slice(1);
  const one = numbers.find((other) => other === named || other === `${named}a`);
  choose(one ?? numbers.find((other) => !workspace.passed.includes(other)) ?? "1");
  named && !one && !suspended.has(number) && inform(paragraph(`There is no challenge “${named}”. This is challenge ${number}.`));
}
addEventListener("hashchange", chooseFromAddress);
chooseFromAddress();

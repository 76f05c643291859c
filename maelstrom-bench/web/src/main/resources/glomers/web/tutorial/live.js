"use strict";

/* exported adoptBench, answer, playSoon, restartCluster, showFailedCase, showSolutionMoves, suspended */

/* The cluster beside the editor, which runs the program while the reader types. */

/** The cluster runs the new program after the reader has stopped typing for this long. */
const TYPING_PAUSE_MILLIS = 500;

/** The diagram of the run so far shows this many of the latest lines. */
const MAX_HISTORY_LINES = 40;

/** The live cluster has at most this many nodes, unless a screen asks for more. */
const DEFAULT_NODES = 3;

/**
 * The causes that the cluster shows for a run that consists of moves. Moves hold each message back by a fraction of a
 * millisecond, so a cause about timing would only list those delays.
 */
const CAUSES_OF_MOVES = ["protocol", "loss", "duplication", "restart", "no-replication", "no-reply", "storm", "growth"];

/** @type {Set<string>} The screens whose programs do not run by themselves, because they may have exhausted the memory. */
const suspended = new Set();

/** A cluster whose program counts as running until its view is painted, so that a tab that freezes meanwhile does not start it again. */
class GuardedCluster extends Cluster {
  /** @param {View} view */
  async changed(view) {
    const { id } = current;
    workspace.setRunning(id, true);
    try {
      await super.changed(view);
    } finally {
      const release = () => workspace.setRunning(id, false);
      if (document.hidden) {
        release(); // a hidden tab paints no frames, and the browser may discard it
      } else {
        // A new size makes the cluster place its messages again, one frame later.
        requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(release)));
      }
    }
  }
}

const figure = byId("own");
const cluster = new GuardedCluster(figure, { drawn: onClusterDrawn });
const { run } = cluster;
const historyDiagram = new SequenceDiagram();
const historyOmission = element("p", { class: "quiet" });
byId("so-far").append(historyOmission, historyDiagram.box);

/** @type {Bench | undefined} The worker that runs the cluster. */
let bench;
/** The program that `bench` runs. The editor's text may be newer, and its lines may have moved. */
let playedText = "";
let typingTimer = 0;

/** @type {(script: string, screen: TutorialScreen) => Bench} */
const startBench = (script, { id }) => new Bench(script, (isBusy) => workspace.setRunning(id, isBusy));

/**
 * Returns the settings of a screen's cluster, as part of a request to the bench.
 * @param {TutorialScreen} screen
 */
function clusterSettings({ test, nodeCount }) {
  const flags = parseFlags(test.flags);
  return { program: flags["--workload"], nodeCount: nodeCount || Math.min(DEFAULT_NODES, Number(flags["--node-count"])), recording: null };
}

/**
 * Asks a worker for the state after some moves. A failure of a kind that the screen ignores is not reported.
 * @param {Bench} worker
 * @param {TutorialScreen} screen
 * @param {object} request
 * @returns {Promise<View & Omit<Reply, "verdict">>}
 */
async function askCluster(worker, screen, request) {
  const defaults = { step: "", hasDisk: false, chosenIn: "", wish: "", tried: 0 };
  const view = /** @type {View & Omit<Reply, "verdict">} */ (/** @type {unknown} */ (await worker.ask("play", JSON.stringify({ ...defaults, ...request }))));
  if (view.problem) {
    return view;
  }
  const { verdict } = view;
  verdict.reason = verdict.reason.split(/[\n␊]/)[0];
  if (!view.replay && verdict.kinds.some((kind) => screen.ignores.includes(kind))) {
    verdict.kind = "valid";
  }
  if (!view.replay && !CAUSES_OF_MOVES.includes(verdict.kinds[0])) {
    verdict.cause = "";
  }
  view.loop = view.kept.loop;
  return view;
}

/**
 * Stops running a screen's program automatically, until the reader asks for it.
 * @param {TutorialScreen} screen
 */
function suspend(screen) {
  suspended.add(screen.id);
  if (screen === current) {
    const resume = () => {
      suspended.delete(screen.id);
      notify();
      playProgram();
    };
    notify(
      paragraph("The last run of this program did not finish; it may have exhausted the memory. The program is saved, but the cluster does not run it now."),
      controls(button("Run it anyway", resume)),
    );
  }
}

/**
 * Replies to the requests of the cluster's `Run`, and marks the line that crashed a node.
 * @param {object} request
 */
async function answer(request) {
  const view = await askCluster(/** @type {Bench} */ (bench), current, { ...request, wish: "save" });
  figure.removeAttribute("aria-busy");
  figure.classList.remove("stale");
  const { problem, line, isCrash } = view;
  // Programs often catch a TypeError on purpose, and a missing field may be harmless, so only a failed check mentions them.
  const [advice] = adviceOf({ ...view, missingField: undefined, caught: view.caught?.isUndeclared ? view.caught : undefined }, playedText);
  if (isCrash) {
    suspend(current);
  }
  if (!problem && view.verdict.kind === "valid" && view.kept.retry) {
    Object.assign(view.verdict, { kind: "calm", reason: view.kept.retry, isForecast: true });
  }
  const isBroken = !problem && BROKEN.includes(view.verdict.kind);
  if (isBroken && advice?.isMissingHandler && advice.isFatal) {
    Object.assign(view.verdict, { reason: advice.text, isForecast: false });
  }
  if (playedText === editor.getValue() && !advice?.isMissingHandler) {
    const end = problem ?? Object.values(view.ends)[0]?.text;
    if (advice && !problem && (end || isBroken)) {
      complain(advice.text, lineOfAdvice(advice, playedText));
    } else if (end && line) {
      complain(end.split("\n")[0], line);
    }
  }
  return view;
}

/**
 * Highlights the line of the program that sent a message, or that replied to an operation. That is the innermost caller outside
 * the helpers.
 * @param {TimelineLine} [event]
 */
function markSender(event) {
  const { messages = {}, operations = {} } = JSON.parse(run.view.kept.senders ?? "{}");
  /** @type {string | undefined} */
  const stack = event?.operation === undefined ? event?.messages?.map((id) => messages[id]).find(Boolean) : operations[event.operation];
  if (!event || !stack || playedText !== editor.getValue()) {
    editor.markSender();
    return;
  }
  const line = callerOutsideHelpers(stack, playedText);
  editor.markSender(line, event.operation === undefined ? `sent ${event.what.split(" ")[0]}` : "sent the reply");
  if (line && !document.activeElement?.closest(".CodeMirror")) {
    editor.reveal(line);
  }
}

/** Whether the reader has chosen what the cluster shows. Until then, the editor stays at the code that is left to write. */
let isFollowingRun = false;
figure.addEventListener("click", () => (isFollowingRun = true), { capture: true });

/** @param {number} [selected] the line to mark; the latest message by default */
function drawHistory(selected) {
  const all = historyLines(run);
  const lines = all.slice(-MAX_HISTORY_LINES);
  historyOmission.textContent = describeOmitted(run.view, all.length - lines.length);
  historyOmission.hidden = historyOmission.textContent === "";
  const index = selected ?? lines.findLastIndex(({ arrow }) => arrow !== "none");
  byId("so-far").hidden = lines.length === 0;
  historyDiagram.draw(lines, index, drawHistory);
  markSender(isFollowingRun || selected !== undefined ? lines[index] : undefined);
}

/** @type {{ program: string, transcript: string } | undefined} The test case that has failed, which the cluster cannot replay. */
let shownCase;
figure.addEventListener("click", () => (shownCase = undefined), { capture: true });

/** Shows the messages and logs of the failed test case until the reader changes the program or uses the cluster, and otherwise the cluster's. */
function drawTranscript() {
  byId("lines").textContent = shownCase?.program === editor.getValue() ? shownCase.transcript : (run.view?.kept.transcript ?? "");
  byId("lines").scrollTop = byId("lines").scrollHeight;
}
// A closed fold cannot scroll.
byId("transcript").ontoggle = drawTranscript;

/** @type {(program: string, transcript: string) => void} */
function showFailedCase(program, transcript) {
  shownCase = { program, transcript: `The test case that failed:\n${transcript}` };
  drawTranscript();
}

function onClusterDrawn() {
  const { replay, choices } = run.view;
  drawTranscript();
  byId("how").hidden = Boolean(replay);
  if (replay) {
    byId("so-far").hidden = true;
    markSender(replay.diagram.lines[choices.length - 1]);
  } else {
    drawHistory();
  }
  if (isPlayed(current)) {
    checkMoves(current, run.view);
  }
}

/**
 * Runs the editor's program in the cluster.
 * @param {boolean} [startsOver] whether to return to the screen's opening moves, instead of repeating the reader's
 */
async function playProgram(startsOver = false) {
  const screen = current;
  if (await workspace.wasInterrupted(screen.id)) {
    suspend(screen);
  }
  const script = suspended.has(screen.id) || screen !== current ? undefined : await compileProgram();
  if (!script) {
    return;
  }
  useBench(startBench(script, screen), editor.getValue());
  figure.setAttribute("aria-busy", "true");
  await (startsOver || !run.view ? run.go(readMoves(screen.moves), [], clusterSettings(screen)) : run.go(run.view.choices, run.future));
}

/**
 * Lets a worker run the cluster from now on.
 * @param {Bench} worker
 * @param {string} text the worker's program
 */
function useBench(worker, text) {
  clearTimeout(typingTimer);
  if (worker !== bench) {
    bench?.end();
  }
  [bench, playedText] = [worker, text];
  worker.begin(current.test);
  run.interrupt();
}

/**
 * Shows the run of a check in the cluster, on the worker that simulated it.
 * @param {Bench} worker
 * @param {string} text the worker's program
 * @param {Choice[] | { nodeCount: number, recording: string }} shown moves, or a recording, which opens at its cause
 */
async function adoptBench(worker, text, shown) {
  useBench(worker, text);
  shownCase = undefined;
  // The last message of a script's moves is rarely the cause, so the editor stays at the reader's code.
  isFollowingRun = !Array.isArray(shown);
  if (Array.isArray(shown)) {
    await run.go(shown, [], clusterSettings(current));
  } else if (await run.go([], [], { ...clusterSettings(current), ...shown })) {
    const { lines = [], causes = [] } = run.view.replay?.diagram ?? {};
    const lastOperation = lines.findLastIndex(({ operation }) => operation !== undefined);
    await run.goTo(1 + (causes.find((index) => lines[index].amiss) ?? causes.at(-1) ?? Math.max(0, lastOperation)));
  }
}

function playSoon() {
  clearTimeout(typingTimer);
  typingTimer = setTimeout(playProgram, run.view ? TYPING_PAUSE_MILLIS : 0);
}

/** Empties the cluster, and starts the open screen's program in it. */
function restartCluster() {
  bench?.end();
  run.reset();
  isFollowingRun = isPlayed(current);
  figure.setAttribute("aria-busy", "true");
  figure.classList.add("stale");
  byId("so-far").hidden = true;
  shownCase = undefined;
  drawTranscript();
  if (suspended.has(current.id)) {
    suspend(current);
  }
  playSoon();
}

/** Returns to the opening moves of a played screen, and lets Next make the moves of its solution. */
async function showSolutionMoves() {
  const screen = current;
  while (screen === current && (run.isBusy || !run.view)) {
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
  if (screen === current) {
    const opening = readMoves(screen.moves);
    await run.go(opening, readMoves(screen.solutionMoves ?? ""), clusterSettings(screen));
    const moves = run.future.map((_, index) => element("li", {}, describeMove(run, opening.length + index)));
    setFeedback(screen, "", element("h2", {}, "Solution"), paragraph("Select Next in the cluster to make these moves:"), element("ol", {}, ...moves));
    figure.querySelector("button.next")?.scrollIntoView({ block: "nearest" });
  }
}

cluster.reservations = () => {
  const { kind, cause, isForecast } = run.view.verdict;
  return run.view.replay || kind === "crashed" || cause || isForecast ? [] : ["The run ends this way even if nothing else goes wrong."];
};
cluster.more = () => [...cluster.networkButtons(), button("Start over", () => playProgram(true), { class: "restart" })];

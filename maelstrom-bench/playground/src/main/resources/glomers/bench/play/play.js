"use strict";

/* The page on which a person plays the network: a large cluster, and beside it what was done, what became of it, and
   how the program's other steps fare. */

const MAX_SEARCHED = 1000;
const AUTOPLAY_PAUSE_MILLIS = 700;
/** Each move replays the whole run, so autoplay stops before a run without an end gets slow. */
const MAX_AUTOPLAY_MOVES = 40;

/** What can happen to a cluster, and the name of that in the table of steps. */
const HARMS = { ALL: "no faults", LOSE: "lost messages", TWICE: "duplicates", CUT: "partitions", KILL: "crashes" };

/** By workload what the course says of it: its title, and of each step the idea, what breaks it, and a run that shows it. */
const LESSONS = JSON.parse(byId("lessons").textContent);

/** What a program does not promise, or Maelstrom does not ask for. */
const RESERVATIONS = {
  unpromised: ({ untolerated }) => `This solution does not claim to tolerate ${untolerated.join(" or ")}.`,
  limited: ({ limitsOfKills }) => `This solution gives a weaker guarantee when nodes crash: ${limitsOfKills}.`,
};

/** How many of the latest lines are drawn, besides what clients asked. */
let maxDrawn = 20;
/** The view from which a way to break the program is looked for. */
let searched;
/** Identifies the autoplay in progress, if any. */
let autoplaying;
/** What is known of each step of a program. */
const reports = new Map();

const cluster = new Cluster(byId("cluster"), { drawn: draw });
const { run } = cluster;

/** Requests an action of `PlayApp` for a view's settings and moves, unless `more` replaces them. */
const query = (wish, { program, step, nodeCount, hasDisk, choices }, more) => answer({ program, step, nodeCount, hasDisk, choices, chosenIn: "", wish, tried: 0, ...more });

/** The lesson's run, which a step that nobody has touched yet offers. The back end adapts it to the cluster. */
run.preparedMoves = async (view) => {
  const { example } = LESSONS[view.program]?.steps[view.step] ?? {};
  const address = example?.[`runWith${view.nodes.length}`] ?? example?.run;
  if (!address) {
    return [];
  }
  const { question, future } = Address.read(address);
  return (await query("adapt", view, { choices: [...question.choices, ...future] })).choices ?? [];
};

cluster.more = () => {
  const { view } = run;
  return [
    button(autoplaying ? "Pause" : "Autoplay", toggleAutoplay, { class: "autoplay", "data-key": "autoplay", disabled: !autoplaying && !run.upcoming }),
    ...cluster.networkButtons(),
    BROKEN.includes(view.verdict.kind) || view.replay
      ? null
      : button(searched === view ? "Stop" : "Search for a failure", search, { class: "search", "data-key": "search", title: "Continues this run with random faults" }),
  ].filter(Boolean);
};

cluster.reservations = () => {
  const { view } = run;
  const { kind, isPassed } = view.verdict;
  return [
    RESERVATIONS[kind]?.(view),
    isPassed ? "Maelstrom does not check this property, so it would accept the run." : undefined,
  ];
};

/** Starts or pauses autoplay, which makes the next move until the run ends or the player makes a move. */
async function toggleAutoplay() {
  const own = (autoplaying = autoplaying ? undefined : {});
  cluster.drawVerdict();
  for (let moves = 0; own && autoplaying === own && moves < MAX_AUTOPLAY_MOVES && (await run.forward()); moves++) {
    const { view } = run;
    await new Promise((resolve) => setTimeout(resolve, run.upcoming ? AUTOPLAY_PAUSE_MILLIS : 0));
    if (run.view !== view || run.isBusy) {
      break;
    }
  }
  if (own && autoplaying === own) {
    autoplaying = undefined;
    cluster.drawVerdict();
  }
}

/** Looks for a way to break it from here, until something else is done. */
async function search() {
  const from = run.view;
  searched = searched === from ? undefined : from;
  for (let tried = 0; searched === from && run.view === from && tried < MAX_SEARCHED; ) {
    document.querySelector(".search").textContent = `Stop: ${tried} runs`;
    const found = await query("search", from, { tried });
    tried += found.runs ?? MAX_SEARCHED;
    if (searched === from && run.view === from && found.choices?.length > 0) {
      const moves = found.choices.slice(from.choices.length);
      if (await run.go(from.choices, moves)) {
        cluster.verdict.append(element("p", {}, `The search found a failure. Next leads there in ${Format.plural(moves.length, "move")}.`));
      }
      return;
    }
  }
  if (run.view === from) {
    document.querySelector(".search").textContent = searched === from ? `No failure in ${MAX_SEARCHED} runs` : "Search for a failure";
    searched = undefined;
  }
}

/** Looks at each step in simulations, one after the other. */
async function report() {
  const { program, steps } = run.view;
  if (reports.has(program) || steps.length < 2) {
    return;
  }
  const known = new Map();
  reports.set(program, known);
  for (const step of steps) {
    known.set(step, LESSONS[program]?.steps[step]?.report ?? (await query("report", { program, step, nodeCount: 0, hasDisk: false, choices: [] })));
    drawTable();
  }
}

// --------------------------------------------------------------------------------------------- beside the cluster

function fill(id, ...children) {
  redraw(byId(id), children.filter((child) => child !== null));
}

function draw() {
  const { view } = run;
  byId("notice").hidden = true;
  // Without an address, the page opens the recorded run again.
  const address = view.replay ? "" : `#${Address.of(view, run.future)}`;
  if (location.hash !== address) {
    history.replaceState(null, "", address || location.pathname);
  }
  document.body.classList.toggle("started", view.choices.length > 0 || document.body.matches(".started"));
  drawSettings(view, titleOf, { restart: (settings) => run.restart(settings), chooseStep: (step) => run.goToStep(step), setDisk: (hasDisk) => run.setDisk(hasDisk) });
  drawSteps();
  drawDone();
  drawPast();
  drawTable();
  drawOwn();
  report();
  document.documentElement.dataset.drawnMillis ??= performance.now().toFixed(0);
}

const titleOf = (program) => LESSONS[program]?.title ?? program;

function drawSteps() {
  const { view } = run;
  const lesson = LESSONS[view.program];
  const { idea, breaksOn, source, example } = lesson?.steps[view.step] ?? {};
  fill(
    "steps",
    idea ? element("p", {}, element("b", {}, `${view.step}: `), idea, breaksOn ? `. It breaks on ${breaksOn}.` : ".") : null,
    view.nodes.length < example?.minNodes ? element("p", {}, `The prepared run needs at least ${example.minNodes} nodes, because ${example.reason}.`) : null,
    lesson?.page
      ? element("p", {}, element("a", { href: lesson.page }, "The lesson"), source ? " · " : null, source ? element("a", { href: source }, "Source code") : null)
      : null,
  );
}

function drawDone() {
  const { view, future } = run;
  const now = view.choices.length;
  const item = (words, i) =>
    element(
      "li",
      { class: [i === now && "now", view.done[i]?.isBroken && "broken"].filter(Boolean).join(" ") },
      button(words, () => run.goTo(i), { "data-key": `move ${i}` }),
    );
  const moves = [...view.choices, ...future].map((_, i) => item(describeMove(run, i), i + 1));
  const wasUpcomingFocused = byId("upcoming").contains(document.activeElement);
  fill("done", item("start", 0), ...moves.slice(0, now));
  fill("upcoming", ...(future.length === 0 ? [] : [element("h2", {}, "Next in this run"), element("ol", { class: "moves" }, ...moves.slice(now))]));
  if (wasUpcomingFocused) {
    byId("done").querySelector(".now button").focus({ preventScroll: true });
  }
  byId("done").scrollTop = byId("done").scrollHeight;
  byId("restart").disabled = byId("save").disabled = now === 0;
  fill(
    "kept",
    ...Object.entries(view.kept).flatMap(([what, text]) => [
      element("dt", {}, what),
      text.startsWith("/") ? element("a", { href: text, target: "_blank" }, text) : element("pre", {}, text),
    ]),
  );
}

/** What each step promises to survive, whether that is true, and what it costs. */
function drawTable() {
  const { view } = run;
  byId("compare").hidden = view.steps.length < 2;
  if (view.steps.length < 2) {
    fill("table");
    return;
  }
  const known = reports.get(view.program) ?? new Map();
  const figures = [...known.values()].find((one) => one.figures)?.figures ?? [];
  const names = figures.map(({ name }) => name).filter((name) => /^(messages|.*median)/i.test(name));
  names.splice(1, names.length - 2); // a broadcast's answers tell less than when all nodes have its value
  const rows = view.steps.map((step) => {
    const { survives, limitsOfKills, figures: costs } = known.get(step) ?? {};
    const marks = { true: "✓", false: "✗", undefined: "–" };
    const mark = (harm) => marks[survives[harm]] + (harm === "KILL" && limitsOfKills ? "*" : "");
    return [
      button(step, () => run.goToStep(step), { class: "small", "aria-current": step === view.step && "true" }),
      ...Object.keys(HARMS).map((harm) => (survives ? mark(harm) : "…")),
      ...names.map((name) => costs?.find((cost) => cost.name === name)?.value ?? "…"),
    ];
  });
  const limited = Map.groupBy(
    view.steps.filter((step) => known.get(step)?.limitsOfKills),
    (step) => known.get(step).limitsOfKills,
  );
  fill(
    "table",
    table(["solution", ...Object.values(HARMS), ...names.map((name) => name.toLowerCase())], rows),
    element(
      "p",
      { class: "quiet" },
      "✓ tolerated, ✗ fails, – not claimed. Costs are simulated with a message latency of 100 ms.",
    ),
    ...[...limited].map(([limits, steps]) =>
      element("p", { class: "quiet" }, `* A weaker guarantee when nodes crash (${steps.join(", ")}): ${limits}.`),
    ),
  );
}

/** What has happened: the latest, and on demand all. */
function drawPast() {
  const lines = run.view.replay ? [] : historyLines(run); // a replay is a timeline already
  const drawn = lines.filter(({ who }, i) => who.startsWith("c") || i >= lines.length - maxDrawn);
  const all = button(`Show ${Format.plural(lines.length - drawn.length, "more line")}`, () => {
    maxDrawn = Infinity;
    drawPast();
  });
  fill(
    "past",
    lines.length > 0 ? element("h2", {}, "Timeline") : null,
    lines.length > 0 && run.view.omittedCount > 0 ? element("p", { class: "quiet" }, describeOmitted(run.view)) : null,
    drawn.length < lines.length ? all : null,
    lines.length > 0 ? new Timeline(drawn).box : null,
  );
}

/** How to play one's own program: the command, a node to begin with, and this run on it. */
function drawOwn() {
  const { view } = run;
  const summary = byId("own").querySelector("summary");
  const command = LESSONS.command ?? "maelstrom-bench/target/maelstrom-bench.jar play";
  fill(
    "own",
    summary,
    element("p", {}, "This is a node for ", element("code", {}, view.program), " that does not replicate anything. Save it as ", element("code", {}, "mine.py"), ":"),
    element("pre", {}, ownNode(view.program)),
    element("p", {}, "Then start the page with it:"),
    element("pre", {}, `${command} -w ${view.program} --bin mine.py`),
    element("p", {}, "To replay this run on your node, append the part of this page's address from ", element("code", {}, "#"), " onward to that page's address."),
  );
}

byId("save").hidden = byId("reload").hidden = !HAS_COMMAND;
byId("link").onclick = async ({ target }) => {
  await navigator.clipboard.writeText(new URL(`#${Address.of(run.view, run.future)}`, location.href).href);
  target.textContent = "Copied";
  setTimeout(() => (target.textContent = "Copy link"), 1500);
};
byId("restart").onclick = async () => {
  await run.restart();
  byId("cluster").querySelector(".next").focus({ preventScroll: true }); // "Start over" is now disabled
};
byId("reload").onclick = () => {
  reports.delete(run.view.program);
  run.repeat({ wish: "reload" });
};
byId("save").onclick = () => run.repeat({ wish: "save" });

listenForShortcuts(run, toggleAutoplay);

/** Plays the run of a link. Returns a notice if the page shows anything other than that run, or else an empty string. */
async function openLink(address) {
  let link;
  let isOpen;
  try {
    link = Address.read(address);
    isOpen = await run.open(address); // drawing fails for a request whose input has the wrong shape
  } catch {
    await openDefault();
    return "This link is damaged; part of it may be missing. The page shows a new run instead.";
  }
  const { question, future } = link;
  const { step } = question;
  if (run.isUnavailable) {
    return ""; // the status line has the reason, and the address stays so that a reload tries again
  }
  if (!isOpen) {
    const reason = cluster.verdict.textContent;
    await openDefault();
    return `This link cannot be opened. ${reason} The page shows a new run instead.`;
  }
  const { view } = run;
  // A learner's own program has no steps, and plays a link that was made for any solution.
  if (step !== "" && view.steps.length > 0 && view.step !== step) {
    return `This link names the solution “${step}”, which does not exist. The page shows “${view.step}” instead.`;
  }
  const stranger = [...question.choices, ...future].find(({ node }) => node !== "" && !view.nodes.includes(node));
  if (stranger) {
    await run.restart();
    return `This link names the node “${stranger.node}”, which is not in this cluster. The page shows a new run instead.`;
  }
  const isSent = ({ subject, number }) => view.sent.some(({ name }) => name.subject === subject && name.number === number);
  const unsent = view.omittedCount === 0 && question.choices.find(({ message }) => message && !isSent(message));
  return unsent ? `This link names a message from ${unsent.message.subject.replace(">", " to ")} that the program did not send, so that move has no effect.` : "";
}

/** Plays the run that the command was started with, from its beginning. */
async function openDefault() {
  await run.restart({ program: "", step: "", nodeCount: 0, hasDisk: false });
}

async function open() {
  autoplaying = undefined;
  const address = location.hash.slice(1);
  const notice = address === "" ? await openDefault() : await openLink(address);
  byId("notice").hidden = !notice;
  byId("notice").textContent = notice ?? "";
}
addEventListener("hashchange", open);
open();

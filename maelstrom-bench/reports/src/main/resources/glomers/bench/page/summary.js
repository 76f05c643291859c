"use strict";

/* What surrounds the drawings: the verdict, the figures beside their limits, how to have the run again, the nodes. */

const VERDICT_MARKS = { valid: "✓", invalid: "✗", unknown: "?", crashed: "✗" };

function showSummary(run) {
  const { results, figures } = run;
  const isBeyondLimit = results.verdict === "valid" && figures.some(({ isKept }) => !isKept);
  const mood = isBeyondLimit ? "invalid" : results.verdict;
  byId("verdict").className = mood;
  byId("badge").textContent = VERDICT_MARKS[mood];
  const verdict = byId("sentence").textContent;
  showReasons(results.remarks.map(({ sentence }) => sentence).filter((sentence) => !verdict.includes(sentence)));
  if (results.shrunkFrom) {
    showOrigin(results);
  }
  if (results.evidence?.length > 0) {
    byId("evidence").append(element("pre", { tabindex: "0" }, results.evidence.join("\n")));
  } else {
    byId("evidence").remove();
  }
  byId("figures").append(figuresTable(figures), ...linkToResults(run.files));
  showRepetition(run);
  showNodes(run);
  byId("files").append(
    ...run.files.flatMap(([name, meaning]) => [
      element("dt", {}, element("a", { href: name }, name)),
      element("dd", {}, meaning),
    ]),
  );
}

function showReasons(reasons) {
  const SHOWN_AT_ONCE = 3;
  const items = reasons.map((reason) => element("li", {}, reason));
  byId("reasons").append(...items.slice(0, SHOWN_AT_ONCE));
  if (items.length > SHOWN_AT_ONCE) {
    const rest = items.slice(SHOWN_AT_ONCE);
    const title = element("summary", {}, Format.plural(rest.length, "more reason"));
    byId("reasons").after(element("details", {}, title, element("ul", {}, ...rest)));
  }
}

/** Names the run that was shrunk, and describes what remains of it. */
function showOrigin({ shrunkFrom, takenAway }) {
  // Only what is a path within the store, and no address of anything else, becomes a link.
  const isPath = /^[\w./-]+$/.test(shrunkFrom);
  const whole = "the original run";
  byId("origin").append(
    element(
      "p",
      {},
      "The smallest run that was found, reduced from ",
      isPath ? element("a", { href: `${shrunkFrom.replace(/\/+$/, "")}/index.html` }, whole) : whole,
      ". It shows the same anomaly.",
    ),
    element("details", {}, element("summary", {}, "What remains after shrinking"), element("ul", {}, ...takenAway.map((sentence) => element("li", {}, sentence)))),
  );
}

function figuresTable(figures) {
  const hasLimits = figures.some(({ limit }) => limit !== "");
  const rows = figures.map(({ name, value, limit, isKept, meaning }) => {
    const kept = element("span", { class: isKept ? "kept" : "missed" }, isKept ? "✓ kept" : "✗ missed");
    const title = element("span", {}, name, element("small", { class: "quiet" }, meaning));
    const cells = [title, element("strong", {}, value)];
    return hasLimits ? [...cells, limit === "" ? "" : element("span", {}, limit, kept)] : cells;
  });
  return table(["metric", "measured", ...(hasLimits ? ["limit"] : [])], rows);
}

function showRepetition({ results }) {
  const { command, seed, simulated } = results;
  const isMaelstroms = "valid?" in results;
  const remark = isMaelstroms
    ? "Maelstrom has no seeds, so requests and faults will differ."
    : simulated
      ? "With the same program, this command reproduces the run exactly."
      : "This command repeats the same requests and faults. Timing varies slightly, because the nodes are real processes.";
  if (!command) {
    byId("repeat").append(element("p", {}, isMaelstroms ? "Maelstrom's log has no command line." : "Run the same test again."));
    return;
  }
  const text = element("code", {}, command);
  const copy = button("Copy", async () => {
    copy.textContent = (await copyText(text)) ? "Copied" : "Selected";
    setTimeout(() => (copy.textContent = "Copy"), 2000);
  });
  byId("repeat").append(
    element("div", { class: "command" }, element("pre", { tabindex: "0" }, text), copy),
    element("p", { class: "quiet" }, seed === undefined || results.shrunkFrom ? remark : `Seed ${seed}. ${remark}`),
  );
  if (simulated && results.shrunkFrom && command.includes(" test --bin ")) {
    byId("repeat").append(element("p", {}, "To step through the run in the playground, replace “test” with “play”."));
  }
}

/** Copies, or selects where a page out of a file may not copy. */
async function copyText(node) {
  try {
    await navigator.clipboard.writeText(node.textContent);
    return true;
  } catch {
    getSelection().selectAllChildren(node);
    return false;
  }
}

/** Each node: how many messages it sent and received, and the end of its log. */
function showNodes({ logs, messages }) {
  const counts = new Map(logs.map(({ node }) => [node, [0, 0, 0]]));
  for (const { src, dest, fate, isCopy } of messages) {
    const [sender, receiver] = [counts.get(src), counts.get(dest)];
    if (sender && !isCopy) {
      sender[0]++;
    }
    if (receiver) {
      receiver[1] += fate === "delivered" ? 1 : 0;
      receiver[2] += fate === "lost" || fate === "cut" ? 1 : 0;
    }
  }
  byId("nodes").append(
    element("p", {}, "The counts include messages to and from clients. The log is what the node wrote to STDERR."),
    table(
      ["node", "sent", "received", "not received", "log lines"],
      logs.map(({ node, count }) => [node, ...[...counts.get(node), count].map(Format.count)]),
    ),
    ...logs
      .filter(({ count }) => count > 0)
      .map(({ node, count, lines }) => {
        const part = lines.length < count ? `the last ${lines.length} of ` : "";
        const title = element("summary", {}, `Log of ${node}: ${part}${Format.plural(count, "line")}`);
        return element("details", { class: "log" }, title, element("pre", { tabindex: "0" }, lines.join("\n")));
      }),
  );
}

"use strict";

/* A run that a person decides, and a drawing of its cluster. What comes of a choice is the answer to a question: `answer`
   gives it, and nobody here knows whether a server or compiled Java beside the page does. */

const BROKEN = ["calm", "broken", "limited", "unpromised", "crashed"];
/** A request without a definite reply may have taken effect, so it has not failed. */
const OUTCOMES = { ok: "✓", fail: "failed", info: "unknown" };
const DEFAULT_NODE_NAMES = ["n0", "n1", "n2"];
const isCalm = matchMedia("(prefers-reduced-motion: reduce)");

const keyOf = (one) => one.dataset.key ?? one.textContent;

/**
 * Replaces a box's children without losing the keyboard focus. The focus goes to the element with the same `data-key` or text,
 * or else to the first element that matches one of the fallback selectors.
 */
function redraw(box, children, fallbacks = ["button:enabled"]) {
  const focused = box.contains(document.activeElement) ? document.activeElement : undefined;
  box.replaceChildren(...children);
  if (focused) {
    const same = [...box.querySelectorAll("button:enabled, a, summary")].find((one) => keyOf(one) === keyOf(focused));
    const scope = box.closest(".cluster") ?? box;
    (same ?? fallbacks.map((selector) => scope.querySelector(selector)).find(Boolean))?.focus({ preventScroll: true });
  }
}

/** A run as the end of a page's address: program/step/choice/choice. After `|` come choices that are still to be made. */
const Address = {
  of({ program, step, nodeCount, nodes = DEFAULT_NODE_NAMES, hasDisk, choices, replay }, future = []) {
    // A recorded run is too long for an address, so a link has moves that resemble it.
    const [made, upcoming] = replay ? [[], replay.moves] : [choices, future];
    // Another playground may have another default size, and counts its nodes from n0, whichever nodes a shrunk run has kept.
    const count = nodes.join() === DEFAULT_NODE_NAMES.join() ? nodeCount : nodes.length;
    const part = (choice) => Address.ofChoice(choice).replace(/(?<=[~:])n\d+\b/g, (name) => (nodes.includes(name) ? `n${nodes.indexOf(name)}` : name));
    const setting = [program + (count ? `~${count}` : ""), step + (hasDisk ? "~disk" : "")];
    return [...setting, ...made.map(part), ...(upcoming.length > 0 ? ["|"] : []), ...upcoming.map(part)].join("/");
  },

  ofChoice({ act, node, message, ask }) {
    const way = message && `${message.subject.replace(">", ":")}.${message.number}${message.copy > 0 ? ".copy" : ""}`;
    const parts = [act.toLowerCase(), node, way, ask?.function, ask && JSON.stringify(ask.input)].filter(Boolean);
    // The signs that an address may show as they are.
    return parts.map((one) => encodeURIComponent(one).replace(/%(3A|2C|5B|5D|7B|7D)/g, decodeURIComponent)).join("~");
  },

  read(text) {
    const [program, step = "", ...rest] = text.split("/").map((part) => (part === "%7C" ? "|" : part));
    const choices = rest.filter(Boolean);
    const [[name, nodeCount = "0"], [stepName, disk]] = [program.split("~"), step.split("~")];
    if (name === "" || !/^\d+$/.test(nodeCount) || ![undefined, "disk"].includes(disk)) {
      throw new Error(`invalid settings: ${program}/${step}`);
    }
    const now = choices.includes("|") ? choices.indexOf("|") : choices.length;
    return {
      question: {
        program: name,
        step: stepName,
        nodeCount: Number(nodeCount),
        hasDisk: disk === "disk",
        choices: choices.slice(0, now).map(Address.readChoice),
      },
      future: choices.slice(now + 1).map(Address.readChoice),
    };
  },

  readChoice(text) {
    const [act, first = "", verb, ...input] = text.split("~").map(decodeURIComponent);
    const isAboutMessage = ["arrive", "lose", "twice"].includes(act);
    const [, from, to, number, copy] = /^(.+):(.+?)\.(\d+)(\.copy)?$/.exec(first) ?? [];
    const message = from === undefined ? null : { kind: "HOLD", subject: `${from}>${to}`, number: Number(number), copy: copy ? 1 : 0 };
    const isWellFormed = isAboutMessage === (message !== null) && ["all", "wait"].includes(act) === (first === "") && (act === "ask") === (verb !== undefined);
    if (!isWellFormed || !/^(arrive|lose|twice|all|wait|ask|kill|cut)$/.test(act)) {
      throw new Error(`no choice: ${text}`);
    }
    const ask = verb === undefined ? null : { function: verb, input: JSON.parse(input.join("~")) };
    return { act: act.toUpperCase(), node: message ? "" : first, message, ask };
  },
};

/** Where nodes stand, in hundredths of the drawing, by how many there are. */
const PLACES = [
  [[50, 42]],
  [[20, 42], [80, 42]],
  [[15, 46], [83, 19], [83, 70]],
  [[18, 22], [82, 22], [18, 76], [82, 76]],
  [[14, 38], [50, 15], [86, 38], [28, 78], [72, 78]],
];

/** Draws a cluster: nodes, the links in use, and what is under way. Messages and nodes can be clicked. */
class Board {
  constructor(run, raft) {
    this.run = run;
    this.raft = raft;
    this.box = element("div", { class: "board" });
    // Placing the messages may resize the drawing, which an observer must not do in the same frame.
    new ResizeObserver(() => requestAnimationFrame(() => placeMessages(this.box))).observe(this.box);
  }

  placeOf(name) {
    const { nodes } = this.run.view;
    const { services } = this.run.scene;
    return starPosition(this.run.view, services, name) ?? PLACES[nodes.length - 1][nodes.indexOf(name)] ?? [55, nodes.length < 4 ? 87 - 24 * services.indexOf(name) : 47 + 14 * services.indexOf(name)];
  }

  /** Draws how things stand. `call` are words for the one thing to click, if there is one. */
  draw(call) {
    const { view, scene } = this.run;
    const parts = [
      svgElement("svg", { "aria-hidden": true }, ...this.lines()),
      ...view.nodes.map((name) => this.node(name)),
      ...scene.services.map((name) =>
        element("div", { class: "service", style: Board.at(this.placeOf(name)) }, name, ...scene.entriesOf(name).map((entry) => element("small", {}, entry))),
      ),
      ...scene.messages.map((sent) => this.message(sent, call)),
      this.firstQuestion(),
    ];
    redraw(this.box, parts, [".arrive", ".next:enabled", ".node"]);
    placeMessages(this.box);
  }

  static at([x, y]) {
    return `left: ${x}%; top: ${y}%`;
  }

  // ------------------------------------------------------------------------------------------------ between nodes

  lines() {
    const { scene } = this.run;
    const line = (from, to, look) => {
      const [[x1, y1], [x2, y2]] = [this.placeOf(from), this.placeOf(to)];
      return svgElement("line", { class: look, "data-ends": [from, to].sort().join(), x1: `${x1}%`, y1: `${y1}%`, x2: `${x2}%`, y2: `${y2}%` });
    };
    return [
      ...scene.links.map(({ ends, isCut }) => line(...ends, isCut ? "cut" : "way")),
      ...this.missed().map(({ message }) => line(message.src, message.dest, "missed")),
      ...scene.messages.map(({ message }) => line(message.src, message.dest, "flying")),
    ];
  }

  /** Of each way the last message, if it never arrived and nothing is in flight there. */
  missed() {
    const { view, scene } = this.run;
    const ways = Map.groupBy(scene.sent, ({ message }) => [message.src, message.dest].sort().join());
    const quiet = [...ways.values()].filter((all) => !all.some((sent) => Run.isFlying(sent, view)));
    return quiet.map((all) => all.at(-1)).filter(({ message }) => message.sentNanos >= 0 && ["LOST", "CUT"].includes(message.fate));
  }

  message(sent, call) {
    const { name, message } = sent;
    const [from, to] = [this.placeOf(message.src), this.placeOf(message.dest)];
    const { text, isReply: isAnswer } = messageLabel(sent);
    const id = Address.ofChoice({ act: "", message: name });
    const style = Board.at(from.map((one, axis) => (one + to[axis]) / 2));
    const decide = (act) => () => this.run.choose(act, "", { message: name });
    const turn = Math.atan2((to[1] - from[1]) * this.box.clientHeight, (to[0] - from[0]) * this.box.clientWidth);
    const arrow = element("span", { class: "arrow", style: `rotate: ${turn}rad` });
    const look = { class: `message${isAnswer ? " answer" : ""}${call ? " call" : ""}`, style, "data-message": id, "data-ends": [message.src, message.dest].sort().join() };
    if (call) {
      return element("button", { type: "button", ...look, "data-key": id, onclick: () => this.run.forward() }, call);
    }
    const way = `from ${message.src} to ${message.dest}`;
    const label = element("span", {}, element("small", {}, `${message.src} → ${message.dest} `), text);
    return element(
      "div",
      look,
      element("button", { type: "button", class: "arrive", "data-key": id, title: `“${sent.words}” ${way}: deliver it`, onclick: decide("ARRIVE") }, arrow, label),
      button("2×", decide("TWICE"), { class: "twice", "data-key": `2 ${id}`, "aria-label": `2× duplicate “${text}” ${way}`, title: "Deliver it, and send a duplicate" }),
      button("drop", decide("LOSE"), { class: "lose", "data-key": `lose ${id}`, "aria-label": `drop “${text}” ${way}`, title: "Drop it" }),
    );
  }

  /** What a client wants to ask while nobody has asked yet; an empty text if that is not next. */
  firstQuestion() {
    const { view, upcoming } = this.run;
    const { act, node, ask } = upcoming ?? {};
    if (view.asked.length > 0 || act !== "ASK" || view.verdict.kind === "crashed") {
      return "";
    }
    const [x, y] = this.placeOf(node);
    return button(this.run.kind.asked(ask), () => this.run.forward(), { class: "message call", style: Board.at([x, y + 3]), "data-key": "ask" });
  }

  /** Messages that arrived go to their node, those that were lost fall. */
  move() {
    const { view, scene, hasBacklog } = this.run;
    const byName = new Map(scene.sent.map((sent) => [Address.ofChoice({ act: "", message: sent.name }), sent]));
    const moves = [...this.box.querySelectorAll("[data-message]")].map((box) => {
      const sent = byName.get(box.dataset.message);
      if (!sent || Run.isFlying(sent, view) || isCalm.matches || hasBacklog) {
        return undefined;
      }
      const [x, y] = this.placeOf(sent.message.dest);
      const isLost = ["LOST", "CUT"].includes(sent.message.fate);
      const end = isLost
        ? { transform: "translateY(2rem) rotate(8deg)", opacity: 0 }
        : { left: `${x}%`, top: `${y}%`, translate: "-50% -50%", scale: 0.4, opacity: 0.3 };
      return box.animate(end, { duration: isLost ? 260 : 340, easing: "ease-in", fill: "forwards" }).finished;
    });
    return Promise.all(moves);
  }

  // ------------------------------------------------------------------------------------------------------ nodes

  node(name) {
    const { view } = this.run;
    const isDown = view.down.includes(name);
    // The table below the drawing shows a Raft node's log.
    const raft = RaftDrawing.stateOf(view, name);
    const { isDone, number, text, title, cells = [] } = raft ? { title: raft.role } : this.run.kind.holds(view, name);
    const isLacking = view.verdict.story.some(({ fate, whom }) => fate.startsWith("still lacks") && whom === name);
    const has = !isDown && (cells.some((one) => one.isFirm) || isDone);
    const look = ["node", isDown && "down", view.cut.includes(name) && "cut", isLacking && "lacks", has && "has", ["leader", "candidate", "follower"].find((role) => role === title && !isDown)].filter(Boolean).join(" ");
    const asked = view.asked.findLast((one) => one.node === name);
    const cell = ({ value, under, isFirm }) =>
      element("b", { class: isFirm ? "firm" : null }, Format.value(value, 8), under === undefined ? null : element("small", {}, String(under)));
    return element(
      "button",
      { type: "button", class: look, style: Board.at(this.placeOf(name)), "data-key": name, "data-node": name, title: "Send a request, crash or partition", onclick: ({ currentTarget }) => this.menu(name, currentTarget) },
      raft ? this.raft.timer(name, raft) : null,
      element("span", { class: "name" }, name),
      isDown || title ? element("span", { class: "title" }, isDown ? "down" : title) : null,
      raft ? element("span", { class: "title" }, `term ${raft.term}`) : null,
      number === undefined || isDown ? null : element("strong", {}, String(number)),
      text && !isDown ? element("span", { class: "text" }, text) : null,
      cells.length === 0 ? null : element("span", { class: "cells" }, cells.length > 5 ? "…" : null, ...cells.slice(-5).map(cell)),
      asked ? element("span", { class: "client" }, `${this.run.kind.asked(asked)} ${isComplete(view, asked) ? OUTCOMES[asked.outcome] : "…"}`) : null,
    );
  }

  /** What can be done to a node. */
  menu(name, node) {
    const { view } = this.run;
    const item = (words, act, move = () => this.run.choose(act, name)) => button(words, () => (box.hidePopover(), node.focus({ preventScroll: true }), move()), { class: act.toLowerCase() });
    const box = element(
      "div",
      { class: "menu", popover: "auto", ontoggle: ({ newState }) => newState === "closed" && box.remove() },
      element("p", {}, `Send ${name} a request:`),
      ...view.asks.map((ask, index) => item(this.run.kind.asked(ask), "ASK", () => this.run.ask(name, index))),
      element("hr"),
      item(view.down.includes(name) ? "Restart it" : "Crash it", "KILL"),
      view.nodes.length > 1 ? item(view.cut.includes(name) ? "Reconnect it" : "Partition it", "CUT") : null,
    );
    document.body.append(box);
    box.showPopover();
    const { left, right, top } = node.getBoundingClientRect();
    const x = right + 8 + box.offsetWidth < innerWidth ? right + 8 : left - 8 - box.offsetWidth;
    box.style.left = `${Math.max(8, Math.min(x, innerWidth - box.offsetWidth - 8))}px`;
    box.style.top = `${Math.max(8, Math.min(top, innerHeight - box.offsetHeight - 8))}px`;
    box.querySelector("button").focus({ preventScroll: true });
  }
}

/** A cluster with what is to be said of it, and the way on. */
class Cluster {
  /**
   * Makes one in a figure.
   * - call: words for the one thing to click first, and
   * - again: for doing the same in the next step
   * - drawn: called after each change
   */
  constructor(figure, { call, again, drawn = () => {} } = {}) {
    Object.assign(this, { figure, call, again, drawn });
    this.run = new Run((answered) => this.changed(answered));
    this.raft = new RaftDrawing();
    this.board = new Board(this.run, this.raft);
    this.diagram = new SequenceDiagram();
    this.diagram.box.hidden = true;
    this.omission = element("p", { class: "omission quiet" });
    this.verdict = element("div", { class: "verdict", role: "status" }, element("p", {}, "Starting the cluster…"));
    this.controls = element("div", { class: "controls" });
    figure.append(element("div", { class: "picture" }, this.board.box, this.omission, this.diagram.box, this.raft.box), this.verdict, this.controls);
  }

  async changed(answered) {
    if (answered.problem) {
      this.say("open", answered.problem);
      return;
    }
    // First what it means, then how the messages fare.
    this.drawVerdict();
    const { replay, choices } = answered;
    this.board.box.hidden = Boolean(replay);
    this.diagram.box.hidden = !replay;
    if (replay) {
      this.board.box.replaceChildren();
      this.diagram.draw(replayLines(replay.diagram, choices.length), choices.length - 1, (index) => this.run.goTo(index + 1));
    } else {
      this.diagram.box.replaceChildren();
      await this.board.move();
      if (this.run.view !== answered) {
        return; // another program has taken over during the animation
      }
      this.board.draw(this.call);
    }
    this.omission.textContent = replay ? "" : this.run.scene.omission;
    this.raft.drawTable(answered);
    this.call = undefined;
    this.drawn();
  }

  say(look, ...texts) {
    this.figure.dataset.look = look;
    this.verdict.replaceChildren(...texts.filter(Boolean).map((text, i) => element("p", { class: i > 0 ? "quiet" : null }, typeof text === "string" ? Format.value(text) : text)));
  }

  drawVerdict() {
    const { run } = this;
    const { view } = run;
    const { kind, reason, cause, isForecast } = view.verdict;
    const isBroken = BROKEN.includes(kind);
    if (isBroken) {
      this.say(["limited", "unpromised"].includes(kind) ? "limit" : "bad", Outlook.worded(Cluster.plain(view.replay ? reason : run.kind.reason(reason)), isForecast), cause, ...this.reservations());
    } else if (view.replay) {
      const { captions } = view.replay;
      const count = view.choices.length;
      // The diagram marks the event, which only a screen reader needs in words.
      const position = element("span", {}, `Event ${count} of ${captions.length - 1}`, element("span", { class: "unseen" }, `: ${captions[count - 1]}`));
      kind === "replayed" ? this.say("good", "The recorded run passes with this program.") : this.say("open", count === 0 ? "Select Next to step through the recorded run." : position);
    } else {
      const outlook = new Outlook(run);
      // Who leads is neither good nor bad.
      this.say(kind === "open" || outlook.isEndless ? "open" : run.kind.odd?.(view) ? "limit" : "good", outlook.status);
    }
    const other = view.steps[view.steps.indexOf(view.step) + 1];
    const isOver = isBroken && other !== undefined && run.future.length === 0;
    const controls = [
      button("←", () => run.back(), { class: "back", "aria-label": "Back", disabled: view.choices.length === 0 }),
      isOver
        ? button(this.again ?? `Try “${other}”`, () => ((this.again = undefined), run.goToStep(other)), { class: "next" })
        : button("Next →", () => run.forward(), { class: "next", disabled: run.upcoming === undefined }),
      ...this.more(),
    ];
    redrawControls(this.controls, controls, [".next:enabled", ".controls button:enabled", ".node"]);
  }

  /** Returns the buttons that deliver all messages and that advance the clock, or the button that leaves a replay. */
  networkButtons() {
    const { run } = this;
    if (run.view.replay) {
      return [button("Play it by hand", () => run.leaveReplay(), { class: "leave", title: "Shows the nodes, and lets you control the network. Next makes moves that resemble this run." })];
    }
    const length = run.view.flyingCount;
    return [
      button(length > 1 ? `Deliver all ${Format.count(length)}` : "Deliver", () => run.choose("ALL"), { class: "all", "data-key": "all", disabled: length === 0 }),
      button("Advance time", () => run.choose("WAIT"), { class: "wait", title: "Runs the clock until a connected node sends a message. Messages in flight stay in flight, but a partitioned node can complete new calls to a service." }),
    ];
  }

  /** Other ways on. */
  more() {
    return [];
  }

  /** What else is to be said of a broken run. */
  reservations() {
    return [];
  }

  /** A reason as a sentence about what is seen, without its times. */
  static plain(reason) {
    return `${reason.split(". ")[0].replace(/,? at [\d.]+ s( and [\d.]+ s)?/g, "").replace(/\.$/, "")}.`.replace(/^[a-z](?=[a-z]* )/, (letter) => letter.toUpperCase());
  }
}

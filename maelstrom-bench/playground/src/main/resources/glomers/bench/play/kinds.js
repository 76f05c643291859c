"use strict";

/* What the clusters of each challenge hold, in a learner's words. A kind has:
   - open, well: how things stand before anybody asked, and while all can still be well
   - odd: what the program allows, and a reader should see all the same
   - asked, reason: a client's question, and why a run is broken
   - holds: what is seen at a node. `cells` are what it has, `isFirm` if clients can read it; `isDone` if nothing is missing */

const listed = (names) => names.join(", ").replace(/, ([^,]*)$/, " and $1");
const bodyOf = (sent) => JSON.parse(sent.message.json).body;
const nowOf = (view) => view.done.at(-1).nanos;
const isComplete = (view, one) => one.completedNanos <= nowOf(view);
const isAnswered = (view, one) => one.outcome === "ok" && isComplete(view, one);
const answeredOf = (view, verb) => view.asked.filter((one) => one.function === verb && isAnswered(view, one));
/** What a client would read at a node now; nothing if it would get no answer. */
const readAt = (view, name) => (view.down.includes(name) ? undefined : view.sight.reads[name]?.output);
const verb = (count) => (count > 1 ? "have" : "has");

/** Since when a node has its memory. */
const bornAt = (view, name) =>
  view.choices.reduce((born, { act, node }, i) => (act === "KILL" && node === name ? view.done[i].nanos : born), -Infinity);

/** For programs that nobody has written words for. */
const ANY = {
  asked: (one) => Words.asked(one),
  reason: (text) => text,
  open: () => "Select a node to send it a request.",
  holds: (view, name) => {
    const { [name]: reads } = view.sight.reads;
    return { text: reads && !view.down.includes(name) ? Format.value(Words.answered(reads), 200) : "", isDone: true };
  },
  well: () => "No guarantee is violated so far.",
};

/** A set of values that every node must have in the end. */
const VALUES = {
  ...ANY,
  open: () => "A client has a value for the cluster.",
  given: (view) => view.asked.filter((one) => ["broadcast", "add"].includes(one.function)).map(({ input }) => input),
  holds(view, name) {
    const values = readAt(view, name) ?? [];
    const has = (one) => values.some((other) => JSON.stringify(one) === JSON.stringify(other));
    return { cells: values.map((value) => ({ value, isFirm: true })), isDone: VALUES.given(view).every(has) };
  },
  well(view, lacking) {
    const given = listed(VALUES.given(view).map((one) => Format.value(one, 12)));
    const arrives = (value) => view.finalReads.every((read) => read.some((one) => JSON.stringify(one) === JSON.stringify(value)));
    if (given === "" || !VALUES.given(view).every(arrives)) {
      return ANY.well();
    }
    return lacking.length === 0 ? `Every node has ${given}.` : `${listed(lacking)} will receive ${given} if nothing else goes wrong.`;
  },
};

/** A sum that every node must come to. */
const SUM = {
  ...ANY,
  open: () => "The counter is 0 at every node.",
  /** The sum that the nodes return at the end of the simulated run, if they agree. */
  of: (view) => (new Set(view.finalReads).size === 1 ? view.finalReads[0] : undefined),
  holds(view, name) {
    const sum = readAt(view, name);
    return { number: sum ?? "–", isDone: view.asked.length > 0 && sum !== undefined && sum === SUM.of(view) };
  },
  well(view, lacking) {
    const sum = SUM.of(view);
    if (sum === undefined) {
      return ANY.well();
    }
    return lacking.length === 0 ? `Every node returns ${sum}.` : `${listed(lacking)} will converge to ${sum} if nothing else goes wrong.`;
  },
};

/** A log that all nodes show alike. */
const LOG = {
  ...ANY,
  open: (view) => RaftDrawing.describe(view) ?? (LOG.leader(view) ? `${LOG.leader(view)} is the leader.` : "A client has a message for the log."),
  /** The one that leads, among those that others can reach. */
  leader: (view) => view.nodes.find((name) => view.sight.fields[name]?.leader === name && !view.down.includes(name) && !view.cut.includes(name)),
  /** Returns the timestamps and commands of an update. */
  stamped: (body) => body.messages?.map(({ time, key, message }) => [time, ["send", key, message]]) ?? [],
  /** What lies in a node's log: what clients can read there, and what they cannot read yet. */
  holds(view, name) {
    const shown = new Map(readAt(view, name)?.msgs?.[view.logKey] ?? []);
    const stored = new Map();
    if (!view.down.includes(name)) {
      view.sight.logs[name]?.filter(({ key }) => key === view.logKey).forEach(({ offset, message }) => stored.set(offset, message));
      const born = bornAt(view, name);
      for (const one of view.sight.logs[name] ? [] : answeredOf(view, "send").filter(({ node, input }) => node === name && input.key === view.logKey)) {
        one.completedNanos > born && stored.set(one.output.offset, one.input.msg);
      }
      for (const { message } of view.sight.logs[name] ? [] : view.sent.filter((sent) => sent.message.dest === name && bodyOf(sent).type === "update")) {
        const hasCome = message.fate === "DELIVERED" && message.endNanos <= nowOf(view) && message.endNanos > born;
        hasCome && LOG.stamped(JSON.parse(message.json).body).forEach(([time, command]) => command[0] === "send" && command[1] === view.logKey && stored.set(time, command[2]));
      }
    }
    const cells = [...new Map([...stored, ...shown])].sort(([a], [b]) => a - b);
    const sent = view.asked.filter((one) => one.function === "send" && one.input.key === view.logKey).map((one) => one.input.msg);
    const { role, leader } = view.sight.fields[name] ?? {};
    return {
      cells: cells.map(([under, value]) => ({ under, value, isFirm: shown.has(under) })),
      isDone: sent.every((value) => [...shown.values()].includes(value)),
      title: role?.replace("_", "-") ?? (leader === name ? "leader" : ""),
    };
  },
  odd(view) {
    const cells = view.nodes.flatMap((name) => LOG.holds(view, name).cells);
    const twice = [...Map.groupBy(cells, ({ value }) => value).values()].find((equal) => equal.some(({ under }) => under !== equal[0].under))?.[0];
    return twice && `${twice.value} is in the log twice.`;
  },
  well(view, lacking) {
    const send = view.asked.findLast((one) => one.function === "send");
    const message = send?.input.msg;
    const election = RaftDrawing.hasConnectedLeader(view) ? undefined : RaftDrawing.describe(view);
    if (election || message === undefined) {
      return election ?? "The log is empty.";
    }
    const having = view.nodes.filter((name) => LOG.holds(view, name).cells.some(({ value }) => value === message));
    const showing = view.nodes.filter((name) => LOG.holds(view, name).cells.some(({ value, isFirm }) => isFirm && value === message));
    if (showing.length > 0) {
      return showing.length === view.nodes.length ? `Clients read ${message} at every node.` : `Clients read ${message} at ${listed(showing)}.`;
    }
    if (having.length === 0) {
      const ends = { ok: ANY.well(), fail: `The request to send ${message} has failed.`, info: `The client that sent ${message} got no offset, so the outcome is unknown.` };
      return isComplete(view, send) ? ends[send.outcome] : `The client that sent ${message} is waiting for its offset.`;
    }
    const areAllRead = view.nodes.every((name) => view.down.includes(name) || readAt(view, name));
    return `${listed(having)} ${verb(having.length)} ${message}${areAllRead ? ", and no client can read it yet" : ""}.`;
  },
};

/** Registers that transactions read and write. Maelstrom numbers them; the page has two, and calls them x and y. */
const REGISTERS = {
  ...ANY,
  named: (text) => text.replace(/\b([12])(?==| →)|(?<=(?:read|key|,) )([12])\b/g, (_, one, other) => ({ 1: "x", 2: "y" })[one ?? other]),
  open: () => "All registers are empty. A client has a transaction.",
  asked: (one) => REGISTERS.named(Words.asked(one)),
  reason: (text) => REGISTERS.named(text),
  at: (view, name) => new Map((readAt(view, name) ?? []).filter(([, , value]) => value !== null).map(([, key, value]) => [key, value])),
  holds(view, name) {
    const registers = REGISTERS.at(view, name);
    const newest = new Map(answeredOf(view, "txn").flatMap(({ input }) => input.filter(([what]) => what === "w").map(([, key, value]) => [key, value])));
    return {
      cells: [...registers].map(([key, value]) => ({ under: ["", "x", "y"][key] || key, value, isFirm: true })),
      isDone: [...newest].every(([key, value]) => registers.get(key) === value),
    };
  },
  odd(view) {
    const at = new Map(view.nodes.map((name) => [name, REGISTERS.at(view, name)]));
    const seer = (sees) => view.nodes.find((name) => sees(at.get(name)));
    for (const { input, output } of answeredOf(view, "txn")) {
      // It wrote twice: to see the first value is to see half of it.
      const half = input.find(([what, key], i) => what === "w" && input.slice(i + 1).some((later) => later[0] === "w" && later[1] === key));
      const early = half && seer((registers) => registers.get(half[1]) === half[2]);
      if (early) {
        return REGISTERS.named(`${early} shows key ${half[1]}=${half[2]}, which is half of a transaction.`).replace("key ", "");
      }
      // It saw a value in one register, and wrote the other: to see only the second is an effect without its cause.
      const [cause, effect] = [output.find(([what, , value]) => what === "r" && value !== null)?.[1], input.find(([what]) => what === "w")?.[1]];
      const late = cause && effect && seer((registers) => registers.has(effect) && !registers.has(cause));
      if (late) {
        return REGISTERS.named(`${late} shows an effect without its cause: it has key ${effect}, and not key ${cause}, which led to it.`).replaceAll("key ", "");
      }
    }
    return undefined;
  },
  well: (view, lacking) =>
    lacking.length === 0 ? "Every node has the same registers." : `${listed(lacking)} will receive the newest values if nothing else goes wrong.`,
};

/** Identifiers, each for one request alone. */
const IDS = {
  ...ANY,
  open: () => "A client needs a unique ID.",
  holds: (view, name) => ({
    cells: answeredOf(view, "generate").filter(({ node }) => node === name).map(({ output }) => ({ value: Format.value(output).replace(/.+(?=.{4})/, (more) => (more.length > 4 ? "…" : more)), isFirm: true })),
    isDone: true,
  }),
  well: (view) => ["No ID has been issued.", "One ID has been issued."][answeredOf(view, "generate").length] ?? "All IDs are distinct.",
};

const KINDS = {
  broadcast: VALUES,
  "g-set": VALUES,
  "g-counter": SUM,
  "pn-counter": SUM,
  kafka: LOG,
  "txn-rw-register": REGISTERS,
  "unique-ids": IDS,
  "lin-kv": { ...ANY, open: (view) => RaftDrawing.describe(view) ?? ANY.open(), well: (view) => RaftDrawing.describe(view) ?? ANY.well() },
  echo: { ...ANY, open: () => "A client has a value to echo.", well: () => "Every reply matches its request." },
};

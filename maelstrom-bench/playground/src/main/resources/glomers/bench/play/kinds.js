"use strict";

/* What the clusters of each challenge hold, in a learner's words. A kind has:
   - open, well: how things stand before anybody asked, and while all can still be well
   - odd: what the program allows, and a reader should see all the same
   - asked, reason: a client's question, and why a run is broken
   - cells, label: the values in the output of a read, and the name of such a value
   - coming, everywhere: the sentences for values that some nodes will return, and that every node returns
   - holds: what is drawn at a node. A cell `isFirm` if clients can read it; a sum `isDone` if all nodes end with it */

const listed = (names) => names.join(", ").replace(/, ([^,]*)$/, " and $1");
const bodyOf = (sent) => JSON.parse(sent.message.json).body;
const nowOf = (view) => view.done.at(-1).nanos;
const isComplete = (view, one) => one.completedNanos <= nowOf(view);
const answeredOf = (view, verb) => view.asked.filter((one) => one.function === verb && one.outcome === "ok" && isComplete(view, one));
/** What a client would read at a node now; nothing if it would get no answer. */
const readAt = (view, name) => (view.down.includes(name) ? undefined : view.sight.reads[name]?.output);

/** For programs that nobody has written words for. */
const ANY = {
  asked: (one) => Words.asked(one),
  reason: (text) => text,
  open: () => "Select a node to send it a request.",
  holds: ({ sight }, name) => ({ text: sight.reads[name] && Format.value(Words.answered(sight.reads[name]), 200) }),
  cells: () => [],
  label: ({ value }) => Format.value(value, 12),
  coming: (names, values) => `${names} will receive ${values}`,
  everywhere: (values) => `Every node has ${values}.`,
  well: () => "No guarantee is violated so far.",
};

/** A set of values that every node must have in the end. */
const VALUES = {
  ...ANY,
  open: () => "A client has a value for the cluster.",
  cells: (view, output = []) => output.map((value) => ({ value, isFirm: true })),
  holds: (view, name) => ({ cells: VALUES.cells(view, readAt(view, name)) }),
};

/** A sum that every node must come to. */
const SUM = {
  ...ANY,
  open: () => "The counter is 0 at every node.",
  cells: (view, output) => (output === undefined ? [] : [{ value: output }]),
  coming: (names, sum) => `${names} will converge to ${sum}`,
  everywhere: (sum) => `Every node returns ${sum}.`,
  holds(view, name) {
    const sum = readAt(view, name);
    return { number: sum ?? "–", isDone: view.asked.length > 0 && sum !== undefined && view.nodes.every((other) => view.finalReads[other] === sum) };
  },
};

/** A log that all nodes show alike. */
const LOG = {
  ...ANY,
  open: (view) => (LOG.leader(view) ? `${LOG.leader(view)} is the leader.` : "A client has a message for the log."),
  /** The one that leads, among those that others can reach. */
  leader: (view) => view.nodes.find((name) => view.sight.fields[name]?.leader === name && !view.down.includes(name) && !view.cut.includes(name)),
  cells: (view, output) => [output?.msgs?.[view.logKey]].flat().filter(Array.isArray).map(([under, value]) => ({ under, value })),
  coming: (names, messages) => `Clients will read ${messages} at ${names}`,
  everywhere: (messages) => `Clients read ${messages} at every node.`,
  /** Returns the entries that a node has stored. A node that does not expose its log is judged by its messages since its last crash. */
  stored(view, name) {
    const restart = view.done[view.choices.findLastIndex(({ act, node }) => act === "KILL" && node === name)];
    const isRecent = (nanos) => nanos > (restart?.nanos ?? -Infinity) && nanos <= nowOf(view);
    const acknowledged = answeredOf(view, "send").filter(({ node, completedNanos }) => node === name && isRecent(completedNanos));
    const received = view.sent.filter(({ message }) => message.dest === name && message.fate === "DELIVERED" && isRecent(message.endNanos));
    const updates = received.map(bodyOf).filter(({ type }) => type === "update").flatMap(({ messages }) => messages ?? []);
    return view.sight.logs[name] ?? [
      ...acknowledged.map(({ input, output }) => ({ offset: output.offset, key: input.key, message: input.msg })),
      ...updates.map(({ time, key, message }) => ({ offset: time, key, message })),
    ];
  },
  holds(view, name) {
    const shown = new Map(LOG.cells(view, readAt(view, name)).map(({ under, value }) => [under, value]));
    const stored = view.down.includes(name) ? [] : LOG.stored(view, name).filter(({ key }) => key === view.logKey);
    const cells = [...new Map([...stored.map(({ offset, message }) => [offset, message]), ...shown])].sort(([a], [b]) => a - b);
    const { role, leader } = view.sight.fields[name] ?? {};
    return {
      cells: cells.map(([under, value]) => ({ under, value, isFirm: shown.has(under) })),
      title: role?.replace("_", "-") ?? (leader === name ? "leader" : ""),
    };
  },
  odd(view) {
    const cells = view.nodes.flatMap((name) => LOG.holds(view, name).cells);
    const twice = [...Map.groupBy(cells, ({ value }) => value).values()].find((equal) => equal.some(({ under }) => under !== equal[0].under))?.[0];
    return twice && `${twice.value} is in the log twice.`;
  },
};

/** Registers that transactions read and write. Maelstrom numbers them; the page has two, and calls them x and y. */
const REGISTERS = {
  ...ANY,
  named: (text) => text.replace(/\b([12])(?==| →)|(?<=(?:read|key|,) )([12])\b/g, (_, one, other) => ({ 1: "x", 2: "y" })[one ?? other]),
  open: () => "All registers are empty. A client has a transaction.",
  asked: (one) => REGISTERS.named(Words.asked(one)),
  reason: (text) => REGISTERS.named(text),
  nameOf: (key) => ["", "x", "y"][key] || key,
  cells: (view, output = []) =>
    output
      .filter(([, key, value]) => value !== null && view.asks.at(-1).input.some(([, shown]) => shown === key))
      .map(([, key, value]) => ({ under: REGISTERS.nameOf(key), value, isFirm: true })),
  label: ({ under, value }) => `${under}=${Format.value(value, 12)}`,
  holds: (view, name) => ({ cells: REGISTERS.cells(view, readAt(view, name)) }),
  odd(view) {
    const { nameOf } = REGISTERS;
    const valueAt = (name, key) => readAt(view, name)?.find(([, other]) => other === key)?.[2] ?? null;
    for (const { input, output } of answeredOf(view, "txn")) {
      // It wrote twice: to see the first value is to see half of it.
      const half = input.find(([what, key], i) => what === "w" && input.slice(i + 1).some((later) => later[0] === "w" && later[1] === key));
      const early = half && view.nodes.find((name) => valueAt(name, half[1]) === half[2]);
      if (early) {
        return `${early} shows ${nameOf(half[1])}=${half[2]}, which is half of a transaction.`;
      }
      // It saw a value in one register, and wrote the other: to see only the second is an effect without its cause.
      const [cause, effect] = [output.find(([what, , value]) => what === "r" && value !== null)?.[1], input.find(([what]) => what === "w")?.[1]];
      const late = cause && effect && view.nodes.find((name) => valueAt(name, effect) !== null && valueAt(name, cause) === null);
      if (late) {
        return `${late} shows an effect without its cause: it has ${nameOf(effect)}, and not ${nameOf(cause)}, which led to it.`;
      }
    }
    return undefined;
  },
};

/** Identifiers, each for one request alone. */
const IDS = {
  ...ANY,
  open: () => "A client needs a unique ID.",
  holds: (view, name) => ({
    cells: answeredOf(view, "generate").filter(({ node }) => node === name).map(({ output }) => ({ value: Format.value(output).replace(/.+(?=.{4})/, (more) => (more.length > 4 ? "…" : more)), isFirm: true })),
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
  echo: { ...ANY, open: () => "A client has a value to echo.", well: () => "Every reply matches its request." },
};

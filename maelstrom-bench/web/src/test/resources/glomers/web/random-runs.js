"use strict";

/* global KINDS, Outlook, Address, Run, BROKEN, isComplete, readAt */

/**
 * Makes random moves, and then those of Next. Returns how many moves Next made, the run's link, and each way in which a status was false.
 * @param {(request: object) => Promise<View>} simulate
 * @param {{ program: string, step: string, nodeCount: number, seed: number, maxMoves: number }} settings
 */
globalThis.playRandomRun = async (simulate, { program, step, nodeCount, seed, maxMoves }) => {
  let state = seed;
  /** @type {<T>(items: T[]) => T} */
  const any = (items) => items[Math.floor(((state = (state * 48271) % 0x7fffffff) / 0x7fffffff) * items.length)];
  const request = { program, step, nodeCount, hasDisk: any([false, true]), chosenIn: "", wish: "", tried: 0 };
  const kind = KINDS[program];
  let view = await simulate({ ...request, choices: [] });

  /** @returns {Choice} */
  const randomMove = () => {
    const flying = view.sent.filter((sent) => Run.isFlying(sent, view));
    const act = any(["ASK", "ASK", "ASK", "KILL", "CUT", "WAIT", ...(flying.length > 0 ? ["ALL", "ALL", "ARRIVE", "LOSE", "TWICE"] : [])]);
    const node = ["ASK", "KILL", "CUT"].includes(act) ? any(view.nodes) : "";
    const message = ["ARRIVE", "LOSE", "TWICE"].includes(act) ? any(flying).name : null;
    return { act, node, message, ask: act === "ASK" ? any([view.asks[0], ...view.asks]) : null };
  };
  for (let count = any([2, 4, 6, 8]); count > 0; count--) {
    view = await simulate({ ...request, choices: [...view.choices, randomMove()] });
  }
  const link = Address.of(view);

  const statuses = [];
  let moveCount = 0;
  for (; ; moveCount++) {
    const outlook = new Outlook({ view, kind });
    statuses.push(view.verdict.kind === "valid" ? outlook.status : "");
    if (!outlook.nextMove || moveCount > maxMoves) {
      break;
    }
    view = await simulate({ ...request, choices: [...view.choices, outlook.nextMove] });
  }

  /** @type {(name: string) => string[]} */
  const returnedAt = (name) => kind.cells(view, readAt(view, name)).map(kind.label);
  /** @type {(status: string) => boolean} */
  const comesTrue = (status) => {
    const names = (/([^.]+) will (?:receive|converge)/.exec(status) ?? / at ([^.]+) if /.exec(status))[1];
    const [, list, anyOrder] = / will (?:receive|converge to|read) (.+?)(, in some order,)? (?:at|if) /.exec(status);
    const values = list.split(/, | and /);
    const isOrdered = program === "kafka" && !anyOrder;
    return names.trim().split(/, | and /).every((name) => {
      const returned = [...new Set(returnedAt(name))].filter((value) => values.includes(value));
      return isOrdered ? returned.join() === values.join() : returned.length === values.length;
    });
  };
  const promises = statuses.filter((status) => status.includes(" will "));
  const problems = promises.filter((status) => !comesTrue(status));
  if (!BROKEN.includes(view.verdict.kind)) {
    const isFaulty = view.down.length + view.cut.length > 0;
    const isServing = view.asked.some((operation) => operation.outcome === "ok" && !isComplete(view, operation));
    if (isFaulty || isServing || / will |still open/.test(statuses.at(-1))) {
      problems.push(`The run ends early: ${statuses.at(-1)}`);
    }
  }
  return { link, moveCount, promiseCount: promises.length, problems };
};

"use strict";

/* exported checkGoal, checkMoves, outdate, runFullTest */

/* Checks a screen's goal, or runs the course's full test. A check continues while the reader is on another screen. */

/** @type {Map<TutorialScreen, Attempt>} The checks in progress. */
const attempts = new Map();

/** A report quotes the program's output, which may be of any length. */
const MAX_REPORT_CHARS = 50_000;

/** One check of one version of a program. */
class Attempt {
  #script;
  #check;

  /**
   * @param {TutorialScreen} screen
   * @param {string} text the program
   * @param {string} script its worker's script
   */
  constructor(screen, text, script) {
    this.screen = screen;
    this.text = text;
    this.#script = script;
    this.#check = new Check(() => startBench(this.#script, screen));
    attempts.get(screen)?.stop();
    attempts.set(screen, this);
  }

  /** Starts a check of the editor's program, unless it has an error. */
  static async start() {
    const [screen, text] = [current, editor.getValue()];
    hideSolution();
    if (suspended.delete(screen.id)) {
      notify();
    }
    const script = await compileProgram();
    if (screen !== current || text !== editor.getValue()) {
      return undefined;
    }
    if (!script) {
      attempts.get(screen)?.stop();
      setFeedback(screen, "bad", element("h2", {}, "Not checked"), paragraph(byId("problem").textContent));
      byId("feedback").scrollIntoView({ block: "nearest" });
    }
    return script ? new Attempt(screen, text, script) : undefined;
  }

  stop() {
    this.#check.stop();
    attempts.delete(this.screen);
  }

  /** Ends the check, and keeps the program that passed it, even if it is the screen's starting code. */
  succeed() {
    this.stop();
    if (workspace.program(this.screen.id) === "") {
      workspace.save(this.screen.id, this.text);
    }
  }

  /** @param {string} text */
  #showProgress(text) {
    const advance = showProgress(this.screen, text, () => {
      this.stop();
      setFeedback(this.screen, "");
    });
    if (this.screen === current) {
      byId("feedback").scrollIntoView({ block: "nearest" });
    }
    return advance;
  }

  /**
   * @param {string} title
   * @param {...Child} children
   */
  fail(title, ...children) {
    this.stop();
    setFeedback(this.screen, "bad", element("h2", {}, title), ...children);
  }

  /**
   * Shows a run in the cluster if its screen is still open, and returns whether it is.
   * @param {Bench} worker
   * @param {Parameters<typeof adoptBench>[2]} shown
   */
  #show(worker, shown) {
    if (this.screen === current) {
      this.#check.release(worker);
      adoptBench(worker, this.text, shown);
    }
    return this.screen === current;
  }

  /**
   * Returns a paragraph about a bug in the program, and marks its line in the editor.
   * @param {string} text
   * @param {number} [line]
   * @param {boolean} [isMarked] false leaves the editor unchanged
   */
  #atLine(text, line, isMarked = true) {
    if (line && isMarked && this.screen === current) {
      complain(text, line);
    }
    return paragraph(Format.value(line ? `Line ${line}: ${text}` : text));
  }

  /**
   * Returns paragraphs with a reply's advice, the cause of its failure and a hint, and marks the line of the first advice.
   * @param {Pick<Reply, "advice" | "missingField" | "loop" | "caught">} reply
   * @param {string} cause
   * @param {string[]} kinds
   */
  #describe(reply, cause, kinds) {
    return [
      ...adviceOf(reply, this.text).map((advice, index) => this.#atLine(advice.text, lineOfAdvice(advice, this.text), index === 0)),
      ...describeFailure(this.screen, cause, reply.missingField ? ["missing-field"] : kinds),
    ];
  }

  /**
   * Reports that the page could not run the program, or a bug that makes the rest of a result irrelevant. Returns whether the
   * reply had either.
   * @param {string} title
   * @param {Omit<Reply, "verdict">} reply
   */
  #failEarly(title, { problem, isCrash, line, advice, missingField, reason }) {
    if (isCrash) {
      suspend(this.screen);
    }
    if (problem) {
      this.fail("Not checked", this.#atLine(problem, line));
    } else if (advice?.isFatal) {
      this.fail(title, ...this.#describe({ advice, missingField }, "", advice.kind ? [advice.kind] : []), reason ? Attempt.#report(reason) : null);
    }
    return Boolean(problem || advice?.isFatal);
  }

  /** @type {(text: string, isOpen?: boolean) => HTMLElement} */
  static #report = (text, isOpen = false) => element("details", { open: isOpen }, element("summary", {}, "Full report"), element("pre", {}, Format.value(text, MAX_REPORT_CHARS)));

  /**
   * Runs the screen's script on the program, and returns whether the program meets it. The cluster then shows the script's moves.
   * @param {NonNullable<TutorialScreen["check"]>} script
   */
  async runScript(script) {
    const { screen } = this;
    this.#showProgress("Playing this screen's scenario on your program…");
    const worker = this.#check.firstBench();
    worker.begin(screen.test);
    /** @type {Choice[]} */
    let moves = [];
    /** @type {(choices: Choice[]) => Promise<View>} */
    const play = async (choices) => {
      moves = choices;
      const view = await askCluster(worker, screen, { ...clusterSettings(screen), choices });
      if (view.problem || view.verdict.kind === "crashed" || Object.keys(view.ends).length > 0) {
        const { reason = "", cause = "", kinds = [], isForecast = false } = view.verdict ?? {};
        throw new MissedGoal(Outlook.worded(kinds.includes("storm") ? cause : reason, isForecast), [...kinds, "aborted"]);
      }
      return view;
    };
    const missed = await missedGoal(async () => script(new Scenario(await play([]), play)));
    // Only a request for a transcript gets advice about exactly this run.
    /** @type {Omit<Reply, "verdict">} */
    const last = missed ? await askCluster(worker, screen, { ...clusterSettings(screen), choices: moves, wish: "save" }) : {};
    if (missed && this.#failEarly("Goal not reached", last)) {
      return false;
    }
    // The runs that follow a successful script need the worker.
    const isShown = (missed || screen.runs.length === 0) && this.#show(worker, moves);
    if (missed) {
      this.fail("Goal not reached", ...this.#describe(last, missed.message, missed.kinds), isShown && moves.length > 0 ? Attempt.#pointToCluster("The cluster shows this moment. Select ← to go back.") : null);
    }
    return !missed;
  }

  /**
   * Runs the screen's cases, and returns the first failure, if there is one.
   * @param {string} cases
   */
  async runCases(cases) {
    this.#showProgress("Testing your program…");
    const reply = await this.#check.firstBench().ask("cases", cases);
    // A case may allow a node to crash after a timeout. That crash is then not the reason why the case fails.
    const isCrashAllowed = reply.advice?.kind === "rejection" && !reply.kinds?.includes("crash");
    return Check.fails(reply) ? { ...reply, advice: isCrashAllowed ? undefined : reply.advice } : undefined;
  }

  /** @param {Reply} failure the result of `runCases` */
  explainCase(failure) {
    if (failure.transcript && this.screen === current) {
      showFailedCase(this.text, failure.transcript);
    }
    if (!this.#failEarly("Goal not reached", failure)) {
      this.fail("Goal not reached", ...this.#describe(failure, failure.cause ?? "", failure.kinds ?? []));
    }
  }

  /** @type {(text: string) => HTMLElement} */
  static #pointToCluster = (text) => remark(`${text} `, button("Go to the cluster", () => figure.scrollIntoView({ block: "start" }), { class: "to-cluster" }));

  /**
   * Simulates runs until one fails.
   * @param {SeededRun[]} runs
   * @param {string} text describes the runs
   * @param {string[]} ignored the kinds of failure that do not count
   */
  simulate(runs, text, ignored) {
    return this.#check.sweep(runs, ignored, this.#showProgress(text));
  }

  /**
   * Says why a run fails, shrinks it, and replays the smallest failing run in the cluster.
   * @param {string} title
   * @param {Outcome} outcome
   * @param {(...children: Child[]) => void} [finish] ends the check with an explanation
   */
  async explain(title, outcome, finish = (...children) => this.fail(title, ...children)) {
    const { screen } = this;
    const { seed, verdict, isValidByOtherRules, reason = "", cause = "", kinds = [], missingField, caught, bench: worker } = outcome;
    if (this.#failEarly(title, outcome)) {
      return;
    }
    if (verdict === "VALID") {
      const request = missingField ? this.#atLine(missingField.text, lineOfAdvice(missingField, this.text)) : null;
      this.fail("Passes the checkers, but exceeds the limits", request, listMetrics(outcome), ...describeFailure(screen, "", kinds), caught ? this.#atLine(caught.text, caught.lines[0], false) : null);
      return;
    }
    const leniency = isValidByOtherRules ? remark("Maelstrom, the original test tool, does not check this property, so it would accept the run.") : null;
    // Only shrinking finds the cause, so a hint for the symptom could mislead.
    const unshrunk = this.#describe(outcome, cause, []);
    const finishUnshrunk = () => finish(...unshrunk, leniency, reason.endsWith(cause) ? null : Attempt.#report(reason));

    // The browser has optimized this worker's code by now, so it shrinks several times faster than a new one.
    this.#check.stop(worker);
    showProgress(screen, "A run failed. Looking for the smallest run that fails, and for its cause…", finishUnshrunk);
    const smallest = await worker.ask("shrink", seed);
    if (!smallest.cause) {
      finishUnshrunk();
      return;
    }
    const isShown = smallest.replay !== undefined && this.#show(worker, smallest.replay);
    const size = smallest.size ? `${smallest.size.replace(/; see --[\w-]+/, "")}. ` : "";
    finish(
      ...this.#describe({ ...outcome, loop: outcome.loop ?? smallest.loop }, smallest.cause, smallest.kinds ?? []),
      leniency,
      isShown ? Attempt.#pointToCluster(`${size}The cluster replays it: select ← or Next.`) : remark(`${size}The cluster cannot replay this run, so read the report below.`),
      Attempt.#report(smallest.report ?? "", !isShown),
    );
  }
}

/**
 * Runs a script, and returns how it missed its goal, if it did.
 * @param {() => Promise<void>} script
 */
async function missedGoal(script) {
  try {
    await script();
    return undefined;
  } catch (error) {
    // A script also fails if the reader's program lacks something that the script looks at.
    return error instanceof MissedGoal ? error : new MissedGoal(`The scenario could not continue (${error}).`, ["scenario"]);
  }
}

/**
 * Lists the metrics of the valid run that needed the most messages, if any run needed messages.
 * @param {Outcome[]} outcomes
 */
function describeCost(outcomes) {
  const [costliest] = outcomes.toSorted((a, b) => (b.messagesPerOperation ?? 0) - (a.messagesPerOperation ?? 0));
  return costliest?.messagesPerOperation ? [outcomes.length > 1 ? remark("In the run with the most messages:") : null, listMetrics(costliest)] : [];
}

/**
 * Lists a run's metrics beside their limits.
 * @param {Outcome} outcome
 */
function listMetrics({ metrics = [] }) {
  const items = metrics.map(({ name, value, limit, isKept }) =>
    element("li", {}, `${name}: `, element("b", {}, value), limit === "" ? null : isKept ? ` ✓ ${limit}` : ` ✗ not ${limit}`),
  );
  return element("ul", {}, ...items);
}

/** Checks the open screen's goal with its cases, its script and its runs. */
async function checkGoal() {
  const attempt = isPlayed(current) ? undefined : await Attempt.start();
  if (!attempt) {
    return;
  }
  const { screen } = attempt;
  const { cases, check, expects, test } = screen;
  const failedCase = cases ? await attempt.runCases(cases) : undefined;
  // A failure of the script or of a quick run is reported before a failed case, because the cluster can show it. Nodes that have
  // exhausted one budget of work would only exhaust the next, and only a case knows which line created a rejected promise.
  // An unknown receiver would only abort a run, which then has no hint. A silent node would crash the peer that waits for it.
  if (failedCase?.kinds?.some((kind) => ["storm", "envelope", "silent-node"].includes(kind)) || (failedCase?.kinds?.includes("crash") && failedCase.advice?.kind === "rejection")) {
    attempt.explainCase(failedCase);
    return;
  }
  const runs = screen.runs.filter(({ isExploratory }) => isExploratory || !failedCase);
  if (check && !(await attempt.runScript(check))) {
    return;
  }
  /** @type {(...children: Child[]) => void} */
  const reach = (...children) => {
    attempt.succeed();
    workspace.markReached([screen.id]);
    showSuccess(screen, "Goal reached", ...children);
  };

  const outcomes = runs.length > 0 ? await attempt.simulate(runs, `Simulating ${Format.plural(runs.length, "run")}…`, screen.ignores) : [];
  const failure = outcomes.find(Check.fails);
  if (failure) {
    const isExpected = failure.kinds?.some((kind) => expects.includes(kind));
    // A caught error only explains a missed goal.
    await attempt.explain("Goal not reached", isExpected ? { ...failure, caught: undefined } : failure, isExpected ? reach : undefined);
  } else if (failedCase) {
    attempt.explainCase(failedCase);
  } else if (expects.length > 0) {
    attempt.fail("Goal not reached", ...describeFailure(screen, `None of the ${runs.length} runs has a wrong result.`, ["no-failure"]));
  } else {
    const result = runs.length > 0 ? `The checker found no violation in ${Format.plural(runs.length, "run")}.` : "Your program passes the scenario. The cluster shows how it ends.";
    const offer = screen.id === test.challenge && !workspace.passed.includes(screen.id) ? ` To pass challenge ${screen.id} of the course, select Full test.` : "";
    reach(paragraph(result, offer), ...describeCost(outcomes.filter((_, index) => runs[index].limits)));
  }
}

/** Runs the course's own test of the open screen's challenge. A valid run fails if it exceeds the challenge's limits. */
async function runFullTest() {
  const attempt = await Attempt.start();
  if (!attempt) {
    return;
  }
  const { screen } = attempt;
  const { challenge, flags, limits, seeds } = screen.test;
  const runs = Array.from({ length: seeds }, (_, index) => ({ flags, limits, seed: index + 1 }));
  const outcomes = await attempt.simulate(runs, `${describeTest(screen.test)} It continues if you go to another screen.`, []);
  const failure = outcomes.find(Check.fails);
  if (failure) {
    await attempt.explain("Failed the full test", failure);
    return;
  }
  attempt.succeed();
  workspace.markPassed(challenge ? [challenge] : []);
  const result = seeds > 1 ? `All ${seeds} runs of the full test are valid.` : "The full test is valid.";
  const offer = isReached(screen) ? "" : " To reach this screen's goal, select Check.";
  showSuccess(screen, challenge ? `Challenge ${challenge} passed` : "Passed the full test", paragraph(result, offer), ...describeCost(outcomes));
}

/**
 * Checks whether the reader's moves on a played screen have reached its goal.
 * @param {TutorialScreen} screen
 * @param {View} view
 */
async function checkMoves(screen, view) {
  const scenario = new Scenario(view, () => Promise.reject(new Error("the Check of a played screen cannot make moves")));
  const missed = await missedGoal(async () => screen.check?.(scenario));
  const look = feedbacks.get(screen)?.look;
  if (!missed && look !== "good") {
    workspace.markReached([screen.id]);
    showSuccess(screen, "Goal reached");
    byId("feedback").scrollIntoView({ block: "nearest" });
  } else if (missed && look !== "good" && run.future.length === 0) {
    setFeedback(screen, "waiting", paragraph(element("b", {}, "Not reached yet. "), missed.message));
  }
}

/**
 * Marks a screen's result as that of an earlier program, and stops its check.
 * @param {TutorialScreen} screen
 */
function outdate(screen) {
  const { look = "", children = [] } = feedbacks.get(screen) ?? {};
  const attempt = attempts.get(screen);
  if (attempt) {
    attempt.stop();
    setFeedback(screen, "", paragraph("The program changed, so the check was stopped. Check it again."));
  } else if (children.length > 0 && !look.includes("earlier")) {
    setFeedback(screen, `${look} earlier`, remark("This result is for an earlier version of your program."), ...children);
  }
}

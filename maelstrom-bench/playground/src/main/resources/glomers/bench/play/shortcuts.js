"use strict";

/* exported listenForShortcuts */

/** @type {Record<string, string | undefined>} The moves whose key is followed by a node's number. */
const NODE_KEYS = { a: "ASK", k: "KILL", c: "CUT" };

/**
 * Makes the playground's keyboard shortcuts work.
 * @param {Run} run
 * @param {() => unknown} toggleAutoplay
 */
function listenForShortcuts(run, toggleAutoplay) {
  /** @type {string | undefined} The move that waits for a node's number. */
  let pendingAct;
  addEventListener("keydown", (event) => {
    const target = /** @type {Element} */ (event.target);
    const key = event.key.toLowerCase();
    const digit = /^Digit(\d)$/.exec(event.code)?.[1];
    // The toolbar's menus keep the focus after a choice, and need only the vertical arrows.
    const ownElements = ["arrowleft", "arrowright"].includes(key) ? ".menu *" : "summary, select, input, .menu *";
    const isForElement = target.matches(ownElements) || ([" ", "enter"].includes(key) && target.matches("button, a"));
    if (!run.view || isForElement || event.ctrlKey || event.metaKey || (event.altKey && digit === undefined)) {
      return;
    }
    if (event.repeat && run.isBusy && /^(arrowleft|arrowright|[ t\d])$/.test(key)) {
      // A key that is held down would queue moves faster than they are made.
    } else if (digit !== undefined && pendingAct) {
      const name = run.view.nodes.find((node) => node.endsWith(digit));
      if (name && pendingAct === "ASK") {
        run.ask(name, 0);
      } else if (name) {
        run.choose(pendingAct, name);
      }
    } else if (digit !== undefined) {
      const act = event.shiftKey ? "LOSE" : event.altKey ? "TWICE" : "ARRIVE";
      run.choose(act, "", () => ({ message: run.scene?.messages[Number(digit) - 1]?.name }));
    } else if (key === " ") {
      run.choose("ALL");
    } else if (key === "p") {
      toggleAutoplay();
    } else if (key === "t") {
      run.choose("WAIT");
    } else if (key === "arrowleft") {
      run.back();
    } else if (key === "arrowright") {
      run.forward();
    } else if (!(key in NODE_KEYS)) {
      return;
    }
    pendingAct = NODE_KEYS[key];
    event.preventDefault();
  });
}

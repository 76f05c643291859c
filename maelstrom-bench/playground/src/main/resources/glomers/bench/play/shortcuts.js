"use strict";

/* exported listenForShortcuts */

/** @type {Record<string, string | undefined>} The moves whose key is followed by a node's number. */
const NODE_KEYS = { a: "ASK", k: "KILL", c: "CUT" };

/**
 * Returns whether the focused element needs a key that may be a shortcut. The other keys that operate a control, such as Enter
 * and the vertical arrows, are no shortcuts.
 * @param {Element} focused
 * @param {string} key
 */
function needsKey(focused, key) {
  return focused.matches("textarea, input:not([type=checkbox])") || (key === " " && focused.matches("button, input, select, summary"));
}

/**
 * Makes the playground's keyboard shortcuts work, wherever the focus is.
 * @param {Run} run
 * @param {() => unknown} toggleAutoplay
 */
function listenForShortcuts(run, toggleAutoplay) {
  /** @type {string | undefined} The move that waits for a node's number. */
  let pendingAct;
  addEventListener("keydown", (event) => {
    const focused = /** @type {Element} */ (event.target);
    const key = event.key.toLowerCase();
    // Shift and Alt change the character of a key in the top row, but not its code.
    const digit = /^Digit(\d)$/.exec(event.code)?.[1] ?? /^\d$/.exec(key)?.[0];
    if (!run.view || needsKey(focused, key) || event.ctrlKey || event.metaKey || (event.altKey && digit === undefined)) {
      return;
    }
    if (key === "escape") {
      pendingAct = undefined;
      return;
    }
    // A toolbar's menu keeps the focus after a choice. These keys would choose another option, and so replace the run.
    if (focused.matches("select") && /^(.|pageup|pagedown)$/.test(key)) {
      event.preventDefault();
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
    // A node's menu lists the moves of the state in which it was opened.
    /** @type {HTMLElement | null} */ (document.querySelector(".menu:popover-open"))?.hidePopover();
  });
}

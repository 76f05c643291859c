"use strict";

/* exported drawContents, lastOwnProgram, ourProgram, readMoves, screenAt, startOf */

/* The screens as a sequence: which one is open, which goals are reached, and with which code each screen starts. */

const workspace = new Workspace(SCREENS.map(({ id }) => id));

/** The open screen. */
let current = SCREENS[0];

/**
 * Returns whether the reader reaches the screen's goal by controlling the network, rather than by writing code.
 * @param {TutorialScreen} screen
 */
const isPlayed = (screen) => screen.solutionMoves !== undefined;

/**
 * Returns whether a screen's goal is reached. A goal may ask for more than the challenge of the same number.
 * @param {TutorialScreen} screen
 */
const isReached = ({ id }) => workspace.reached.includes(id);

/** @type {(screen: TutorialScreen, offset: number) => TutorialScreen | undefined} */
const neighborOf = (screen, offset) => SCREENS[SCREENS.indexOf(screen) + offset];

/** @type {(screen: TutorialScreen) => TutorialScreen[]} */
const screensBefore = (screen) => SCREENS.slice(0, SCREENS.indexOf(screen));

/**
 * Parses moves in the syntax of a playground link.
 * @param {string} moves
 */
const readMoves = (moves) => moves.split("/").filter(Boolean).map(Address.readChoice);

/**
 * Returns the screen that an address's fragment names: by its ID, by its chapter, or as `3` names `3a`.
 * @param {string} name
 */
function screenAt(name) {
  return SCREENS.find(({ id }) => id === name) ?? SCREENS.find(({ id, chapter }) => chapter.id === name || id === `${name}a`);
}

/**
 * Returns code of ours for a screen, followed by the helpers as the reader last changed them.
 * @param {TutorialScreen} screen
 * @param {string} code
 */
function ourProgram(screen, code) {
  const helpers = isPlayed(screen) ? undefined : screensBefore(screen).map(({ id }) => helpersOf(workspace.program(id))).findLast(Boolean);
  return `${code}\n${helpers ?? HELPERS}`;
}

/**
 * Returns the reader's program of the previous screen with the additions of this screen. There is none unless the reader has
 * reached that screen's goal or passed its challenge, and the program still has the lines that the additions refer to.
 * @param {TutorialScreen} screen
 * @returns {string | undefined}
 */
function continuedProgram(screen) {
  const previous = neighborOf(screen, -1);
  if (!screen.patches || !previous || !(isPlayed(previous) || isReached(previous) || workspace.passed.includes(previous.id))) {
    return undefined;
  }
  let program = (!isPlayed(previous) && workspace.program(previous.id)) || continuedProgram(previous);
  for (const [before, after] of screen.patches) {
    const parts = program?.split(before);
    program = parts?.length === 2 ? parts.join(after) : undefined;
  }
  return program;
}

/**
 * Returns the program with which a screen starts. A played screen always runs our program, because the reader's may lack the bug
 * that the screen is about.
 * @param {TutorialScreen} screen
 */
function startOf(screen) {
  const own = isPlayed(screen) ? undefined : continuedProgram(screen);
  return { text: own ?? ourProgram(screen, screen.start), isOwn: own !== undefined };
}

/**
 * Returns the last program that the reader wrote on an earlier screen of the chapter.
 * @param {TutorialScreen} screen
 */
function lastOwnProgram(screen) {
  return screensBefore(screen)
    .filter(({ chapter }) => chapter.id === screen.chapter.id)
    .map(({ id }) => workspace.program(id))
    .findLast(Boolean);
}

/** Draws the list of screens, the links to the neighboring screens, and the progress. */
function drawContents() {
  const groups = [...Map.groupBy(SCREENS, ({ chapter }) => chapter.title)].map(([label, screens]) =>
    element(
      "optgroup",
      { label },
      ...screens.map((screen) => new Option(`${SCREENS.indexOf(screen) + 1}. ${screen.title}${isReached(screen) ? " ✓" : ""}`, screen.id, false, screen === current)),
    ),
  );
  // Replacing the options would close the list, if the reader has opened it.
  const list = /** @type {HTMLSelectElement} */ (byId("screen-choice"));
  if (list.textContent !== groups.map(({ textContent }) => textContent).join("")) {
    list.replaceChildren(...groups);
  }
  list.value = current.id;

  for (const [id, offset] of /** @type {const} */ ([["previous", -1], ["following", 1]])) {
    const neighbor = neighborOf(current, offset);
    byId(id).setAttribute("href", `#${(neighbor ?? current).id}`);
    byId(id).ariaDisabled = neighbor ? null : "true";
  }
  const count = SCREENS.filter(isReached).length;
  Object.assign(byId("reached"), { max: SCREENS.length, value: count, title: `${count} of ${SCREENS.length} goals reached` });
}

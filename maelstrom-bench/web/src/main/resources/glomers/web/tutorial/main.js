"use strict";

/* exported reloadProgram */

/* Opens the screen that the address names, and connects the page's controls. */

/** @param {TutorialScreen} screen */
function openScreen(screen) {
  current = screen;
  history.replaceState(null, "", `#${screen.id}`);
  document.title = `${screen.title} · Tutorial · Gossip Glomers`;
  document.body.classList.toggle("played", isPlayed(screen));
  // Outside the course's challenges, a screen without runs has a program that is too incomplete for the full test.
  Object.assign(byId("full-test"), { title: describeTest(screen.test), hidden: !screen.test.challenge && screen.runs.length === 0 });
  notify();
  waitingFiles.clear();
  drawTask(screen);
  showProgram(screen);
  complain();
  drawProgress();
  drawFeedback();
  restartCluster();
}

/** Draws everything that depends on the reached goals, or on the programs of other screens. */
function drawProgress() {
  drawContents();
  drawGoal();
  byId("continue-own").toggleAttribute("disabled", lastOwnProgram(current) === undefined);
}

/** Opens the screen that the address names, or else the first whose goal is not reached. */
function openFromAddress() {
  const name = location.hash.slice(1);
  const named = screenAt(name);
  // A reader who has passed challenges with an earlier release continues after the last of them.
  const next = SCREENS[SCREENS.findLastIndex(isReached) + 1] ?? SCREENS.find((screen) => !isReached(screen));
  openScreen(named ?? next ?? SCREENS[0]);
  if (name && !named && !suspended.has(current.id)) {
    inform(paragraph(`There is no screen “${name}”. This is “${current.title}”.`));
  }
}

/** Shows the stored program after an import or another tab has changed it. */
function reloadProgram() {
  hideSolution();
  editor.load(storedProgram(current));
  byId("origin").textContent = describeOrigin(current);
  playSoon();
}

/**
 * Passes the files that the reader chooses in a file input to a function.
 * @param {string} id
 * @param {(files: File[]) => Promise<void>} use
 */
function onFilesChosen(id, use) {
  const input = /** @type {HTMLInputElement} */ (byId(id));
  input.onchange = async () => {
    if (input.files?.length) {
      await use([...input.files]);
    }
    input.value = ""; // so that the same file can be opened again
  };
}

editor.onCheck = checkGoal;
// The size is checked before the browser inserts the text, which is already slow for many megabytes.
editor.allowsPaste = (/** @type {number} */ length) => !isTooLarge("With the pasted text, the program", length);
editor.onEdit = () => {
  const text = editor.getValue();
  workspace.save(current.id, text === startOf(current).text ? "" : text);
  byId("origin").textContent = "";
  outdate(current);
  playSoon();
};

workspace.onStatus = () => {
  byId("unsaved").hidden = workspace.isSaved;
  drawProgress();
};
workspace.onExternalChange = (/** @type {string} */ id, /** @type {boolean} */ wasKept) => {
  SCREENS.filter((screen) => screen.id === id).forEach(outdate);
  if (id === current.id) {
    reloadProgram();
    if (wasKept) {
      inform(paragraph("Another tab changed this program. This tab's version is under File, Earlier versions."));
    }
  }
};

byId("screen-choice").onchange = ({ target }) => (location.hash = /** @type {HTMLSelectElement} */ (target).value);
byId("check").onclick = checkGoal;
byId("full-test").onclick = runFullTest;
byId("solve").onclick = () => (isPlayed(current) ? showSolutionMoves() : toggleSolution());
byId("reset").onclick = () => replaceProgram(ourProgram(current, current.start), "a reset");
byId("continue-own").onclick = () => replaceProgram(lastOwnProgram(current) ?? editor.getValue(), "your program of an earlier screen");
byId("versions").onclick = showVersions;
byId("download").onclick = downloadProgram;
byId("export").onclick = byId("rescue").onclick = exportWork;
onFilesChosen("file", (files) => openFiles(files.map((file) => [file.name, file])));
onFilesChosen("import", ([file]) => importWork(file));

addEventListener("dragover", (event) => event.preventDefault());
addEventListener("drop", (event) => {
  event.preventDefault();
  openDropped([...(event.dataTransfer?.items ?? [])]);
});

const closeMenu = () => byId("more").removeAttribute("open");
byId("more").onchange = closeMenu;
addEventListener("keydown", ({ key }) => key === "Escape" && closeMenu());
addEventListener("click", ({ target }) => /** @type {Element} */ (target).closest("#more > summary, #more label") || closeMenu());

addEventListener("hashchange", () => {
  const isNavigating = byId("screens").contains(document.activeElement);
  openFromAddress();
  // The link that led here has disappeared with the previous screen's result.
  if (!isNavigating) {
    byId("task").focus({ preventScroll: true });
  }
  scrollTo(0, 0);
});
openFromAddress();

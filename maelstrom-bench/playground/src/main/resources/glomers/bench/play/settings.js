"use strict";

/* exported drawSettings */

/**
 * @typedef {object} Settings the part of a run that the playground's toolbar shows
 * @property {string[]} programs
 * @property {string} program
 * @property {string[]} steps
 * @property {string} step
 * @property {string[]} nodes
 * @property {boolean} canStore whether the program supports a disk
 * @property {boolean} hasDisk
 */

/**
 * @typedef {object} SettingsActions
 * @property {(changes: object) => unknown} restart starts a new run with other settings
 * @property {(step: string) => unknown} chooseStep replays the run on another solution
 * @property {(hasDisk: boolean) => unknown} setDisk
 */

/**
 * Shows a run's settings in the playground's toolbar. A setting without alternatives is hidden.
 * @param {Settings} settings
 * @param {(program: string) => string} titleOf
 * @param {SettingsActions} actions
 */
function drawSettings(settings, titleOf, { restart, chooseStep, setDisk }) {
  /** @type {(id: string, options: HTMLOptionElement[], value: string, choose: (value: string) => unknown) => void} */
  const drawSelect = (id, options, value, choose) => {
    const select = /** @type {HTMLSelectElement} */ (document.getElementById(id));
    select.replaceChildren(...options);
    select.value = value;
    select.onchange = () => choose(select.value);
    select.closest("label")?.toggleAttribute("hidden", options.length < 2);
  };
  /** @type {(values: string[]) => HTMLOptionElement[]} */
  const optionsOf = (values) => values.map((value) => new Option(value));

  const programs = settings.programs.map((name) => new Option(titleOf(name), name)).sort((a, b) => a.text.localeCompare(b.text));
  drawSelect("program-choice", programs, settings.program, (program) => restart({ program, step: "" }));
  drawSelect("step-choice", optionsOf(settings.steps), settings.step, chooseStep);
  drawSelect("node-count", optionsOf(["1", "2", "3", "4", "5"]), String(settings.nodes.length), (count) => restart({ nodeCount: Number(count) }));

  const disk = /** @type {HTMLInputElement} */ (document.getElementById("disk"));
  disk.checked = settings.hasDisk;
  disk.onchange = () => setDisk(disk.checked);
  disk.closest("label")?.toggleAttribute("hidden", !settings.canStore);
}

"use strict";

/* exported redrawControls */

/**
 * Redraws a row of controls. If the row has the same controls as before, their elements stay, because the browser discards a click
 * on an element that is replaced while the mouse button is down. A control's handler must therefore not depend on when it was drawn.
 * @param {HTMLElement} row
 * @param {HTMLElement[]} controls
 * @param {string[]} fallbacks select the element that gets the focus if the focused control is removed or disabled
 */
function redrawControls(row, controls, fallbacks) {
  const drawn = /** @type {HTMLElement[]} */ ([...row.children]);
  /** @type {(control: HTMLElement, index: number) => boolean} */
  const canStay = (control, index) => keyOf(control) === keyOf(controls[index]) && !(control === document.activeElement && controls[index].matches(":disabled"));
  if (drawn.length !== controls.length || !drawn.every(canStay)) {
    redraw(row, controls, fallbacks);
    return;
  }
  drawn.forEach((control, index) => {
    const update = controls[index];
    control.getAttributeNames().filter((name) => !update.hasAttribute(name)).forEach((name) => control.removeAttribute(name));
    [...update.attributes].forEach(({ name, value }) => control.setAttribute(name, value));
    if (control.textContent !== update.textContent) {
      control.textContent = update.textContent;
    }
  });
}

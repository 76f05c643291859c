"use strict";

/* exported placeMessages */

/** @typedef {{ x: number, y: number, width: number, height: number }} Box a rectangle, given by its center */

/** The distance in pixels between the positions that are tried, and the least distance between two labels. */
const PLACEMENT_STEP = 6;

/**
 * Returns the area that two boxes share, counting a margin around them.
 * @type {(a: Box, b: Box) => number}
 */
const sharedArea = (a, b) =>
  Math.max(0, (a.width + b.width + PLACEMENT_STEP) / 2 - Math.abs(a.x - b.x)) * Math.max(0, (a.height + b.height + PLACEMENT_STEP) / 2 - Math.abs(a.y - b.y));

/**
 * Returns the position nearest to a label's own at which the label covers nothing, or else covers least.
 * @param {Box} label
 * @param {Box[]} obstacles
 * @param {DOMRect} board
 */
function freePosition(label, obstacles, board) {
  let best = label;
  let leastCost = Infinity;
  for (let y = label.height / 2 + 2; y <= board.height - label.height / 2 - 2; y += PLACEMENT_STEP) {
    for (let x = label.width / 2 + 2; x <= Math.max(label.width / 2 + 2, board.width - label.width / 2 - 2); x += PLACEMENT_STEP) {
      const candidate = { ...label, x, y };
      const distance = Math.hypot(x - label.x, y - label.y);
      const cost = distance < leastCost ? obstacles.reduce((sum, other) => sum + 20 * sharedArea(candidate, other), distance) : Infinity;
      if (cost < leastCost) {
        [best, leastCost] = [candidate, cost];
      }
    }
  }
  return best;
}

/**
 * Moves each message of a cluster's drawing off the nodes, their labels, the services and the other messages. If they cannot
 * all fit, the drawing grows.
 * @param {HTMLElement} board
 */
function placeMessages(board) {
  const messages = /** @type {HTMLElement[]} */ ([...board.querySelectorAll(".message")]);
  const area = messages.reduce((sum, { offsetWidth, offsetHeight }) => sum + (offsetWidth + PLACEMENT_STEP) * (offsetHeight + PLACEMENT_STEP), 0);
  board.style.minHeight = `${Math.min(640, Math.round((1.7 * area + 30_000) / Math.max(280, board.clientWidth)))}px`;

  const frame = board.getBoundingClientRect();
  const obstacles = [...board.querySelectorAll(".node, .node > *, .node small, .service")].map((part) => {
    const { x, y, width, height } = part.getBoundingClientRect();
    return { x: x + width / 2 - frame.x, y: y + height / 2 - frame.y, width, height };
  });
  for (const message of messages) {
    // The style sheet centers a message on its offset.
    const own = { x: message.offsetLeft, y: message.offsetTop, width: message.offsetWidth, height: message.offsetHeight };
    const placed = freePosition(own, obstacles, frame);
    message.style.translate = `calc(-50% + ${placed.x - own.x}px) calc(-50% + ${placed.y - own.y}px)`;
    obstacles.push(placed);
  }
}

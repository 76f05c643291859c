"use strict";

/* exported placeMessages, starPosition */

/** @typedef {{ x: number, y: number, width: number, height: number }} Box a rectangle, given by its center */

/** The distance in pixels between the positions that are tried, and the least distance between two labels. */
const PLACEMENT_STEP = 6;

/** A label moves by up to these distances to lie on its own link, and to uncover another link. */
const OWN_LINK_PIXELS = 80;
const OTHER_LINK_PIXELS = 40;

const GROWTH_PIXELS = 40;
const MAX_BOARD_PIXELS = 720;

/** @typedef {{ ends: string | undefined, x1: number, y1: number, x2: number, y2: number }} Link */

/**
 * Returns whether the nodes have exchanged messages with services, but none with each other.
 * @param {View} view
 */
const usesOnlyServices = ({ nodes, sent }) => sent.length > 0 && sent.every(({ message }) => !nodes.includes(message.src) || !nodes.includes(message.dest));

/**
 * Returns a position, in percent, for a small cluster that uses only services. Its nodes form a row above the services, so that
 * no links cross. A larger cluster already surrounds its services, and gets no position.
 * @param {View} view
 * @param {string[]} services
 * @param {string} name
 */
function starPosition(view, services, name) {
  if (view.nodes.length > 3 || !usesOnlyServices(view)) {
    return undefined;
  }
  const row = services.includes(name) ? services : view.nodes;
  return [(100 * (row.indexOf(name) + 0.5)) / row.length, row === services ? 90 : 15];
}

/**
 * Returns whether a link passes through a box.
 * @type {(link: Link, box: Box) => boolean}
 */
function crosses({ x1, y1, x2, y2 }, { x, y, width, height }) {
  // The separating axis test, for the box's two axes and the link's normal.
  const [dx, dy, offsetX, offsetY] = [x2 - x1, y2 - y1, (x1 + x2) / 2 - x, (y1 + y2) / 2 - y];
  return (
    2 * Math.abs(offsetX) <= width + Math.abs(dx) &&
    2 * Math.abs(offsetY) <= height + Math.abs(dy) &&
    2 * Math.abs(offsetX * dy - offsetY * dx) <= width * Math.abs(dy) + height * Math.abs(dx)
  );
}

/**
 * Returns how misleading a message's position is: 0 if it lies on its own link, and on no other.
 * @param {Box} label
 * @param {string | undefined} ends its link; a client's request has none
 * @param {Link[]} links
 */
function ambiguity(label, ends, links) {
  const middle = { ...label, width: label.width / 2, height: label.height / 2 };
  const isOnOwnLink = links.some((link) => link.ends === ends && crosses(link, middle));
  const isOnOtherLink = links.some((link) => link.ends !== ends && crosses(link, label));
  return (isOnOwnLink || ends === undefined ? 0 : OWN_LINK_PIXELS) + (isOnOtherLink ? OTHER_LINK_PIXELS : 0);
}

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
 * @param {(position: Box) => number} penalty counts as additional distance
 */
function freePosition(label, obstacles, board, penalty) {
  let best = label;
  let leastCost = Infinity;
  for (let y = label.height / 2 + 2; y <= board.height - label.height / 2 - 2; y += PLACEMENT_STEP) {
    for (let x = label.width / 2 + 2; x <= Math.max(label.width / 2 + 2, board.width - label.width / 2 - 2); x += PLACEMENT_STEP) {
      const candidate = { ...label, x, y };
      const distance = Math.hypot(x - label.x, y - label.y);
      const cost = distance < leastCost ? obstacles.reduce((sum, other) => sum + 20 * sharedArea(candidate, other), distance + penalty(candidate)) : Infinity;
      if (cost < leastCost) {
        [best, leastCost] = [candidate, cost];
      }
    }
  }
  return best;
}

/**
 * Moves each message off the nodes, their labels, the services and the other messages, and returns whether everything fits.
 * A message whose position does not identify its link names its sender and its receiver.
 * @param {HTMLElement} board
 * @param {HTMLElement[]} messages
 */
function arrange(board, messages) {
  const frame = board.getBoundingClientRect();
  const links = [...board.querySelectorAll("line")].map((line) => {
    const [x1, y1, x2, y2] = [line.x1, line.y1, line.x2, line.y2].map(({ baseVal }) => baseVal.valueInSpecifiedUnits / 100);
    return { ends: line.dataset.ends, x1: x1 * frame.width, y1: y1 * frame.height, x2: x2 * frame.width, y2: y2 * frame.height };
  });
  for (const row of /** @type {NodeListOf<HTMLElement>} */ (board.querySelectorAll(".cells"))) {
    // A long row of values would leave the drawing if it were centered on its node.
    row.style.marginLeft = "0";
    const { left, right } = row.getBoundingClientRect();
    row.style.marginLeft = `${Math.max(0, frame.left + 2 - left) - Math.max(0, right + 2 - frame.right)}px`;
  }
  /** @type {(Box & { owner: Element | null })[]} */
  const obstacles = [...board.querySelectorAll(".node, .node > *, .node small, .service")].map((part) => {
    const { x, y, width, height } = part.getBoundingClientRect();
    return { x: x + width / 2 - frame.x, y: y + height / 2 - frame.y, width, height, owner: part.closest(".node, .service") };
  });

  for (const message of messages) {
    /** @type {(position: Box) => number} */
    const penalty = (position) => ambiguity(position, message.dataset.ends, links);
    /** @type {(isAddressed: boolean) => Box} */
    const place = (isAddressed) => {
      message.classList.toggle("addressed", isAddressed);
      // The style sheet centers a message on its offset.
      const own = { x: message.offsetLeft, y: message.offsetTop, width: message.offsetWidth, height: message.offsetHeight };
      const placed = freePosition(own, obstacles, frame, penalty);
      message.style.translate = `calc(-50% + ${placed.x - own.x}px) calc(-50% + ${placed.y - own.y}px)`;
      return placed;
    };
    const plain = messages.length > 2 ? undefined : place(false);
    obstacles.push({ ...(plain && penalty(plain) === 0 ? plain : place(true)), owner: message });
  }

  return obstacles.every((box) => {
    const withoutMargin = { ...box, width: box.width - PLACEMENT_STEP, height: box.height - PLACEMENT_STEP };
    const isInside = box.y >= box.height / 2 && box.y + box.height / 2 <= frame.height;
    return isInside && obstacles.every((other) => other.owner === box.owner || sharedArea(withoutMargin, other) === 0);
  });
}

/**
 * Places the messages of a cluster's drawing. The drawing grows until no two labels overlap.
 * @param {HTMLElement} board
 */
function placeMessages(board) {
  const messages = /** @type {HTMLElement[]} */ ([...board.querySelectorAll(".message")]);
  messages.forEach((message) => message.classList.add("addressed"));
  const area = messages.reduce((sum, { offsetWidth, offsetHeight }) => sum + (offsetWidth + PLACEMENT_STEP) * (offsetHeight + PLACEMENT_STEP), 0);
  board.style.minHeight = `${Math.min(MAX_BOARD_PIXELS, Math.round((1.7 * area + 30_000) / Math.max(280, board.clientWidth)))}px`;
  for (let height = board.clientHeight; !arrange(board, messages) && height < MAX_BOARD_PIXELS; height += GROWTH_PIXELS) {
    board.style.minHeight = `${height + GROWTH_PIXELS}px`;
  }
}

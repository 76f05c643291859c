"use strict";

/* exported Scene */

/** The part of a view that a cluster's drawing shows. Its size is bounded, whatever the program sends. */
class Scene {
  /** Five nodes have 20 directed links. */
  static #MAX_MESSAGES = 24;
  /** Maelstrom has four services, but a program can send to any name. */
  static #MAX_SERVICES = 4;
  static #MAX_SERVICE_KEYS = 8;

  /** @param {View} view */
  constructor(view) {
    this.view = view;
    const names = new Set(view.sent.flatMap(({ message }) => [message.src, message.dest]));
    this.services = [...names].filter((name) => !view.nodes.includes(name)).slice(0, Scene.#MAX_SERVICES);

    const drawn = [...view.nodes, ...this.services];
    /** The messages whose sender and receiver are both drawn. */
    this.sent = view.sent.filter(({ message }) => drawn.includes(message.src) && drawn.includes(message.dest));

    const flying = this.sent.filter((sent) => Run.isFlying(sent, view));
    const firstOfEachLink = [...Map.groupBy(flying, ({ name }) => name.subject).values()].map(([first]) => first);
    /** The messages in flight that are drawn. If there are too many, each link has only one. */
    this.messages = flying.length <= Scene.#MAX_MESSAGES ? flying : firstOfEachLink.slice(0, Scene.#MAX_MESSAGES);
  }

  /** The links of a broadcast step's overlay, and those on which a message has been sent. Maelstrom's topology is not drawn, because a program may ignore it. */
  get links() {
    const { nodes, cut, overlay = [] } = this.view;
    const pairs = [...overlay, ...this.sent.map(({ message }) => [message.src, message.dest].sort())];
    return [...new Map(pairs.map((ends) => [ends.join(), ends])).values()].map((ends) => ({
      ends,
      // A partition does not cut off services.
      isCut: ends.every((name) => nodes.includes(name)) && ends.some((name) => cut.includes(name)),
    }));
  }

  /** A sentence about the messages in flight that are not drawn; empty if there are none. */
  get omission() {
    const count = this.view.flyingCount - this.messages.length;
    return count > 0 ? `${Format.plural(count, "more message")} in flight ${count === 1 ? "is" : "are"} not drawn.` : "";
  }

  /**
   * Returns the lines of text below a service's name.
   * @param {string} service
   */
  entriesOf(service) {
    const entries = this.view.services[service] ?? [];
    const hidden = entries.length - Scene.#MAX_SERVICE_KEYS;
    return hidden > 0 ? [...entries.slice(0, Scene.#MAX_SERVICE_KEYS), `and ${Format.plural(hidden, "more key")}`] : entries;
  }
}

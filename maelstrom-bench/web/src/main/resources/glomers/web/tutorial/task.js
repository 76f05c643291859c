"use strict";

/* exported describeTest, drawTask */

/* The pane with a screen's text, its example messages, its links and its goal. */

/**
 * Returns an element with HTML that the site's build has rendered from a screen's Markdown.
 * @param {string} className
 * @param {string} html
 */
function rendered(className, html) {
  return Object.assign(element("div", { class: className }), { innerHTML: html });
}

/**
 * Returns a list item for an example message.
 * @param {string} line a message body, after `> ` if the node receives it and after `< ` if the node sends it
 */
function messageExample(line) {
  // The odd parts are the message types.
  const parts = line.slice(2).replaceAll(',"', ', "').split(/(?<="type":)("\w+")/);
  const body = element("code", {}, ...parts.map((part, index) => (index % 2 === 1 ? element("b", { class: "function" }, part) : part)));
  return element("li", { class: line.includes('"in_reply_to"') ? "reply" : "request" }, line.startsWith(">") ? "→ " : "← ", body);
}

/**
 * Describes a full test in words.
 * @param {FullTest} test
 */
function describeTest({ challenge, seeds, flags }) {
  const { "--node-count": nodes, "--time-limit": seconds, "--rate": rate = 5, "--nemesis": faults } = parseFlags(flags);
  const load = `${Format.count(Number(rate))} requests per second${faults ? " and network partitions" : ""}`;
  const name = challenge ? `The full test of challenge ${challenge}` : "The full test";
  return `${name} simulates ${Format.plural(seeds, "run")} of ${seconds} s on ${Format.plural(Number(nodes), "node")}, with ${load}.`;
}

/**
 * Returns a link to the playground that plays the cluster's run on one of our Java steps.
 * @param {string} step
 */
function sameRunLink(step) {
  const link = element("a", { id: "same-run", href: "play.html", target: "_blank" }, "Play this run on the Java solution");
  // The run goes on until the link is followed.
  const update = () => {
    const { program, nodes, choices, replay } = run.view;
    link.setAttribute("href", `play.html#${Address.of({ program, step, nodes, choices, replay }, run.future)}`);
  };
  ["click", "pointerdown"].forEach((type) => link.addEventListener(type, () => run.view && update()));
  return link;
}

/** @param {TutorialScreen} screen */
function taskLinks({ lesson, java, step, test }) {
  /** @type {(href: string, text: string) => HTMLElement} */
  const item = (href, text) => element("li", {}, element("a", { href, target: "_blank" }, text));
  return element(
    "ul",
    { class: "links" },
    item(lesson, "Read this section of the lesson"),
    item(java, step ? `See it in Java: ${step}` : "See it in Java"),
    step && test.challenge ? element("li", {}, sameRunLink(step)) : null,
    test.challenge ? item("languages.html", `Solve challenge ${test.challenge} in Go or Rust`) : null,
  );
}

/** @param {TutorialScreen} screen */
function drawTask(screen) {
  const { chapter, title, text, goal, messages } = screen;
  const chapterScreens = SCREENS.filter((other) => other.chapter.id === chapter.id);
  const examples = element(
    "details",
    { open: messages.length <= 2 && !isPlayed(screen) },
    element("summary", {}, "Messages: received (→) and sent (←)"),
    element("ul", { class: "messages" }, ...messages.map(messageExample)),
  );
  byId("task").replaceChildren(
    element("p", { class: "eyebrow" }, `${chapter.title} · ${chapterScreens.indexOf(screen) + 1} of ${chapterScreens.length}`),
    element("h1", {}, title),
    rendered("text", text),
    messages.length > 0 ? examples : "",
    taskLinks(screen),
    element("div", { id: "goal" }, element("h2", {}, "Goal"), rendered("", goal)),
  );
  byId("task").scrollTop = 0;
}

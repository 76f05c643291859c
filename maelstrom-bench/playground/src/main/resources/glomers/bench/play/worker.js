"use strict";

/* Compiled Java answers the page's questions, in a worker: there is no server. */

const HAS_COMMAND = false;
const ROOT = document.body.dataset.root ?? "";
const MAX_WAIT_MILLIS = 15_000;

/** Answers that are in the page: they need no Java. */
const KNOWN = JSON.parse(byId("known")?.textContent ?? "{}");

/** One for searches, so that they hold nothing up. Each answers one question after the other. */
const workers = { play: { last: Promise.resolve() }, search: { last: Promise.resolve() } };

/** Loads a script of the site, once. `java.js` defines `java`, whose body is the worker. */
const loaded = {};
const load = (name) =>
  (loaded[name] ??= new Promise((resolve, reject) => {
    const onerror = () => reject(new Error(`${name} is missing from this page's folder.`));
    document.head.append(element("script", { src: ROOT + name, onload: resolve, onerror }));
  }));

async function answer(question) {
  const known = KNOWN[Address.of(question)];
  const worker = workers[question.wish === "search" ? "search" : "play"];
  const asked = worker.last.then(() => (known && question.wish === "" ? known : ask(worker, question)));
  worker.last = asked;
  return asked;
}

async function ask(worker, question) {
  try {
    await load("java.js");
  } catch ({ message }) {
    return { problem: message };
  }
  worker.thread ??= new Worker(URL.createObjectURL(new Blob([`(${java})()`], { type: "text/javascript" })));
  return new Promise((resolve) => {
    // Nothing else stops a node that never returns.
    const timer = setTimeout(() => {
      worker.thread.terminate();
      worker.thread = undefined;
      resolve({ problem: `A node did not respond for ${MAX_WAIT_MILLIS / 1000} s and was stopped. Go back or start over.` });
    }, MAX_WAIT_MILLIS);
    worker.thread.onmessage = ({ data: [, text] }) => {
      clearTimeout(timer);
      resolve(JSON.parse(text));
    };
    worker.thread.onerror = ({ message }) => {
      clearTimeout(timer);
      worker.thread.terminate();
      worker.thread = undefined;
      resolve({ problem: `The simulator crashed: ${message ?? "it could not start"}. Reload the page.` });
    };
    worker.thread.postMessage([0, JSON.stringify(question)]);
  });
}

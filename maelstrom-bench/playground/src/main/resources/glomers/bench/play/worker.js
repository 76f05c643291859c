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

function answer(question) {
  const known = KNOWN[Address.of(question)];
  const worker = workers[question.wish === "search" ? "search" : "play"];
  worker.last = worker.last.then(() => (known && question.wish === "" ? known : ask(worker, question)));
  return worker.last;
}

async function ask(worker, question) {
  try {
    await load("java.js");
  } catch ({ message }) {
    return { problem: message, isUnavailable: true };
  }
  worker.thread ??= new Worker(URL.createObjectURL(new Blob([`(${java})()`], { type: "text/javascript" })));
  return new Promise((resolve) => {
    const stop = (problem) => {
      clearTimeout(timer);
      worker.thread.terminate();
      worker.thread = undefined;
      resolve({ problem, isUnavailable: true });
    };
    // Nothing else stops a node that never returns.
    const timer = setTimeout(stop, MAX_WAIT_MILLIS, `The simulator did not respond for ${MAX_WAIT_MILLIS / 1000} s and was stopped. Reload the page to try again.`);
    worker.thread.onmessage = ({ data: [, text] }) => {
      clearTimeout(timer);
      resolve(JSON.parse(text));
    };
    worker.thread.onerror = ({ message }) => stop(`The simulator crashed: ${message ?? "it could not start"}. Reload the page.`);
    worker.thread.postMessage([0, JSON.stringify(question)]);
  });
}

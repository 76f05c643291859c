"use strict";

/* The script of sandbox.html. It starts a worker for each request of the editor, and relays messages between the two. */

addEventListener("message", ({ source, data: script, ports: [port] }) => {
  // Without the sandbox attribute, a foreign page could run code with this site's origin.
  if (source !== parent || origin !== "null") {
    return;
  }
  const url = URL.createObjectURL(new Blob([script], { type: "text/javascript" }));
  const worker = new Worker(url);
  worker.onmessage = ({ data }) => port.postMessage(data);
  worker.onerror = (event) => {
    event.preventDefault();
    port.postMessage({ error: event.message ?? "the worker could not start" });
  };
  port.postMessage({ isPong: true });
  port.onmessage = ({ data }) => {
    if (data === "ping") {
      port.postMessage({ isPong: true });
    } else if (data === "end") {
      worker.terminate();
      URL.revokeObjectURL(url);
      port.close();
    } else {
      worker.postMessage(data);
    }
  };
});

"use strict";

/* The server that sent this page answers its questions. */

/** Whether a command runs beside the page, which can load a program anew and save runs. */
const HAS_COMMAND = true;

const answer = (question) =>
  fetch("", { method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(question) })
    .then((response) => response.json())
    .catch(() => ({ problem: "The server did not reply. Check that the play command is still running.", isUnavailable: true }));

"use strict";

/* Puts the page together. */

(async () => {
  const run = await readRun();
  revealSections();
  if (run.results.verdict === "valid") {
    leadWithMetrics();
  }
  showSummary(run);
  const messages = new Messages(run);
  showAnomalies(run, messages);
  const redrawPlots = showPlots(run, messages);
  for (const section of document.querySelectorAll("main > section")) {
    byId("contents").append(element("a", { href: `#${section.id}` }, section.querySelector("h2").textContent));
  }
  if (run.results.verdict === "invalid" && run.results.anomalies.length > 0) {
    leadWithDiagram();
  }
  showCode(run.results.source ?? []);
  foldSmallFailure(run.results.verdict, run.operations.length);
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", redrawPlots);
  // For who measures: when all was drawn, in milliseconds since the page was asked for.
  requestAnimationFrame(() => {
    document.documentElement.dataset.drawnMillis = performance.now().toFixed(0);
  });
})();

"use strict";

/* Small clusters beside a lesson's examples, and the one on the first page. Each opens at the moment that the text speaks of,
   when the reader comes near. */

const near = new IntersectionObserver(
  (entries) =>
    entries
      .filter((entry) => entry.isIntersecting)
      .forEach(({ target }) => {
        near.unobserve(target);
        const { run, call, again } = target.dataset;
        const cluster = new Cluster(target, { call, again });
        cluster.more = () => [
          again && target.dataset.look === "bad"
            ? element("a", { href: `${ROOT}tutorial.html#3c` }, "Fix it yourself")
            : element("a", { href: `${ROOT}play.html#${Address.of(cluster.run.view, cluster.run.future)}` }, "Open in the playground"),
        ];
        cluster.run.open(run);
      }),
  { rootMargin: "800px" },
);
document.querySelectorAll(".cluster[data-run]").forEach((figure) => near.observe(figure));
document.documentElement.dataset.drawnMillis = performance.now().toFixed(0);

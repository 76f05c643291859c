"use strict";

/* Navigation within a page: the skip link, and the outline of a lesson or of the manual. */

// The tutorial and the playground keep their state in the URL's fragment, so the skip link must not change it.
document.querySelector(".skip")?.addEventListener("click", (event) => {
  event.preventDefault();
  const { hash } = /** @type {HTMLAnchorElement} */ (event.currentTarget);
  const target = document.getElementById(hash.slice(1));
  if (target?.matches("main")) {
    target.tabIndex = -1;
  }
  target?.focus();
});

/** Marks the outline's link to the last section that starts in or above the upper third of the window. */
function markCurrentSection() {
  const links = [...document.querySelectorAll(".outline ul a")];
  const current = links.findLast((link) => {
    const heading = document.getElementById(link.getAttribute("href")?.slice(1) ?? "");
    return heading !== null && heading.getBoundingClientRect().top < innerHeight / 3;
  });
  links.forEach((link) => (link.ariaCurrent = link === current ? "location" : null));
}

if (document.querySelector(".outline")) {
  addEventListener("scroll", markCurrentSection, { passive: true });
  markCurrentSection();
}

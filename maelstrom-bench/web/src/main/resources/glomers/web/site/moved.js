"use strict";

/* Follows the address of a section that has moved. The generator leaves a hidden link with the section's former ID. */

function followMovedSection() {
  const link = document.getElementById(location.hash.slice(1));
  if (link instanceof HTMLAnchorElement && link.matches(".moved")) {
    location.replace(link.href);
  }
}

addEventListener("hashchange", followMovedSection);
followMovedSection();

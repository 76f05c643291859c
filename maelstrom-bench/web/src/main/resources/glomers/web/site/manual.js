"use strict";

/* The sidebar of the manual and the lessons: the search, and the manual's table of contents, which starts collapsed on a phone. */

/** @type {Promise<ReturnType<typeof createSearch>> | undefined} The index is loaded when the reader first needs it. */
let manualSearch;

const loadSearch = () => (manualSearch ??= Promise.all([load("search.js"), load("search-index.js")]).then(() => createSearch(SEARCH_SECTIONS)));

/** @param {HTMLInputElement} input */
async function showSearchResults(input) {
  let search;
  try {
    search = await loadSearch();
  } catch (error) {
    byId("search-status").textContent = `The search is not available: ${/** @type {Error} */ (error).message}`;
    return;
  }
  const query = input.value.trim();
  const results = query === "" ? [] : search(query);
  byId("search-status").textContent = query === "" ? "" : results.length === 0 ? `No section matches “${query}”.` : `Best matches: ${results.length}`;
  byId("search-results").replaceChildren(
    ...results.map(({ address, page, heading, excerpt }) =>
      element("li", {}, element("a", { href: ROOT + address }, element("b", {}, heading || page), heading ? element("small", {}, page) : null, element("span", {}, excerpt))),
    ),
  );
  input.closest(".sidebar")?.scrollTo(0, 0);
}

/** @param {HTMLInputElement} input */
function connectSidebar(input) {
  input.addEventListener("focus", () => loadSearch().catch(() => {}));
  input.addEventListener("input", () => showSearchResults(input));
  input.addEventListener("keydown", async ({ key }) => {
    if (key === "Enter") {
      await showSearchResults(input);
      byId("search-results").querySelector("a")?.click();
    }
  });
  addEventListener("keydown", (event) => {
    if (event.key === "/" && !(event.target instanceof HTMLInputElement) && !event.ctrlKey && !event.metaKey) {
      event.preventDefault();
      input.focus();
    }
  });

  const isWide = matchMedia("(min-width: 68rem)");
  const fitContents = () => document.getElementById("manual-contents")?.toggleAttribute("open", isWide.matches);
  isWide.addEventListener("change", fitContents);
  fitContents();
  const sidebar = /** @type {HTMLElement} */ (input.closest(".sidebar"));
  const link = /** @type {HTMLElement | null} */ (sidebar.querySelector("[aria-current=page]"));
  sidebar.scrollTop = (link?.offsetTop ?? 0) - sidebar.clientHeight / 2;
}

if (byId("search") instanceof HTMLInputElement && document.body.matches(".manual, .lesson")) {
  connectSidebar(/** @type {HTMLInputElement} */ (byId("search")));
}

// Searches the manual and the lessons in the reader's browser.

import MiniSearch from "minisearch";

const MAX_RESULTS = 12;
const EXCERPT_CHARS = 130;

/** How many characters of an excerpt precede the first match. */
const LEADING_CHARS = 30;

/**
 * Returns the part of a text around the first term that it contains.
 * @param {string} text
 * @param {string[]} terms in lower case
 */
function excerpt(text, terms) {
  const lowerCase = text.toLowerCase();
  const first = terms.map((term) => lowerCase.indexOf(term)).find((index) => index >= 0) ?? 0;
  const start = first < LEADING_CHARS ? 0 : text.indexOf(" ", first - LEADING_CHARS) + 1;
  const end = Math.min(start, first) + EXCERPT_CHARS;
  return `${start > 0 ? "…" : ""}${text.slice(Math.min(start, first), end)}${end < text.length ? "…" : ""}`;
}

/**
 * Indexes the site's sections, and returns the function that searches them. A result has every word of the query, or a word
 * that starts with it or is spelled almost like it.
 * @param {SearchSection[]} sections
 * @returns {(query: string) => (SearchSection & { excerpt: string })[]}
 */
export function createSearch(sections) {
  const index = new MiniSearch({
    fields: ["page", "heading", "terms", "text"],
    searchOptions: { boost: { heading: 4, terms: 3, page: 2 }, combineWith: "AND", prefix: true, fuzzy: (term) => term.length > 5 && 1 },
  });
  index.addAll(sections);
  return (query) =>
    index
      .search(query)
      .slice(0, MAX_RESULTS)
      .map(({ id, terms }) => ({ ...sections[id], excerpt: excerpt(sections[id].text, terms) }));
}

Object.assign(globalThis, { createSearch });

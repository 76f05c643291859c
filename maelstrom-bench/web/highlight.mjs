// Highlights the code blocks of the generated pages with Prism, so that readers download no highlighter.
// Usage: node highlight.mjs SITE

import { readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import Prism from "prismjs";
import loadLanguages from "prismjs/components/index.js";

loadLanguages(["bash", "go", "groovy", "java", "json", "properties", "python", "rust", "toml", "yaml"]);

Prism.languages.mjs = Prism.languages.javascript;
// Commands that start with "$ ", and the bench's output.
Prism.languages.console = {
  "command-line": { pattern: /^\$ (?:.*\\\n)*.*/m, inside: { "shell-symbol": /^\$/, ...Prism.languages.bash } },
  "verdict-invalid": /^INVALID(?: by .*?)?(?= {2})/m,
  "verdict-valid": /^VALID(?= {2})/m,
};

/** Matches a block that is not highlighted yet. `Markdown.java` writes these blocks. */
const CODE_BLOCK = /(<code class="language-(\w+)">)([^<]*)(?=<\/code>)/g;

/** @type {Record<string, string>} */
const ENTITIES = { "&amp;": "&", "&lt;": "<", "&gt;": ">", "&quot;": '"', "&#39;": "'" };

/**
 * Renders tokens as spans that are neither nested nor longer than a line. The innermost token's type becomes the class.
 * @param {Prism.TokenStream} tokens
 * @param {string} [type]
 * @returns {string}
 */
function render(tokens, type) {
  if (Array.isArray(tokens)) {
    return tokens.map((token) => render(token, type)).join("");
  }
  if (typeof tokens !== "string") {
    return render(tokens.content, ["punctuation", "operator"].includes(tokens.type) ? undefined : tokens.type);
  }
  const text = tokens.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
  return type ? text.replace(/\S.*/g, `<span class="${type}">$&</span>`) : text;
}

/**
 * Returns highlighted HTML. Each line records its indentation, so that the style sheet can indent the rest of a wrapped line.
 * @param {string} code
 * @param {string} language
 */
function highlight(code, language) {
  return render(Prism.tokenize(code, Prism.languages[language] ?? {})).replace(/[^\n]*\n|[^\n]+/g, (line) => {
    const indent = line.search(/[^ ]|$/);
    return `<span class="line"${indent > 0 ? ` style="--indent:${indent}"` : ""}>${line}</span>`;
  });
}

const [site] = process.argv.slice(2);
for (const name of readdirSync(site, { recursive: true, encoding: "utf8" }).filter((file) => file.endsWith(".html"))) {
  const page = readFileSync(join(site, name), "utf8");
  const highlighted = page.replace(CODE_BLOCK, (_, tag, language, /** @type {string} */ html) => {
    const code = html.replace(/&#?\w+;/g, (entity) => ENTITIES[entity] ?? entity);
    return tag + highlight(code, language);
  });
  writeFileSync(join(site, name), highlighted);
}

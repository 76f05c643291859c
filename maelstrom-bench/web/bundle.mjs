// Bundles the editor's modules with their npm libraries, copies the site's fonts, and collects the licences of all bundled packages.
// The results are classic scripts, because a page that was opened from disk cannot load modules.
// Usage: node bundle.mjs FOLDER

import { readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";

const [outdir] = process.argv.slice(2);
const root = fileURLToPath(new URL(".", import.meta.url));

const scripts = ["parser", "editor", "types", "search"].map((name) => ({ in: `src/main/js/${name}.mjs`, out: name }));
const fonts = ["inter", "jetbrains-mono", "source-serif-4"].map((name) => ({
  in: `node_modules/@fontsource-variable/${name}/files/${name}-latin-wght-normal.woff2`,
  out: name,
}));

const { metafile } = await build({
  absWorkingDir: root,
  entryPoints: [...scripts, ...fonts],
  loader: { ".woff2": "copy" },
  outdir,
  bundle: true,
  minify: true,
  format: "iife",
  legalComments: "none",
  metafile: true,
});

/**
 * Returns the licence and notice texts of an installed package.
 * @param {string} name
 */
function legalTexts(name) {
  const folder = join(root, "node_modules", name);
  const files = readdirSync(folder).filter((file) => /licen[cs]e|notice/i.test(file));
  if (files.length === 0) {
    throw new Error(`The package ${name} has no licence file, so the site cannot include it.`);
  }
  return files.map((file) => readFileSync(join(folder, file), "utf8"));
}

const bundled = Object.values(metafile.outputs).flatMap(({ inputs }) => Object.keys(inputs));
const packages = new Set(bundled.flatMap((path) => /^node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(path)?.[1] ?? []));
writeFileSync(join(outdir, "licences.json"), JSON.stringify(Object.fromEntries([...packages].sort().map((name) => [name, legalTexts(name)]))));

"use strict";

/* exported downloadProgram, exportWork, importWork, openDropped, showVersions */

/* The File menu: opening, downloading, importing and exporting programs. */

const MAX_EXPORT_BYTES = 10_000_000;

/** @type {Map<string, string>} The files of a program that lacks another file, by path. The next files that are opened join them. */
const waitingFiles = new Map();

/** @type {(name: string, type: string, text: string) => void} */
function saveFile(name, type, text) {
  const href = URL.createObjectURL(new Blob([text], { type }));
  element("a", { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 10_000);
}

const exportWork = () => saveFile("gossip-glomers-work.json", "application/json", workspace.export());

/**
 * Returns the extension by which Node.js recognizes a program's modules and types.
 * @param {string} text
 */
async function extensionOf(text) {
  try {
    const plain = await withoutAnyTypes(text);
    return (isModule(plain) ? "m" : "") + (plain === text ? "js" : "ts");
  } catch {
    return "js";
  }
}

/** Saves the program, and shows the commands that test it on the reader's machine. */
async function downloadProgram() {
  const text = editor.getValue();
  const { flags, limits, seeds } = current.test;
  const name = `${parseFlags(flags)["--workload"]}.${await extensionOf(text)}`;
  saveFile(name, "text/javascript", text.startsWith("#!") ? text : `#!/usr/bin/env node\n${text}`);
  const benchLink = element("a", { href: "languages.html", target: "_blank" }, "the test bench");
  inform(
    paragraph(`The file needs Node.js${name.endsWith("ts") ? " 22.18 or newer" : ""}. To repeat the full test on `, benchLink, ":"),
    element("pre", {}, `maelstrom-bench test ${flags} --bin ${name} --simulate --runs ${seeds} --seed 1`),
    paragraph(`To test it on Maelstrom${limits ? " and check the limits" : ""}:`),
    element("pre", {}, `chmod +x ${name}\n./maelstrom test ${flags} --bin ${name}${limits ? `\nmaelstrom-bench limits store/latest ${limits}` : ""}`),
  );
}

function showVersions() {
  const items = workspace.versions(current.id).map(({ text, reason, millis }) => {
    const restore = () => {
      notify();
      replaceProgram(text, "restoring an earlier version");
    };
    return element(
      "details",
      {},
      element("summary", {}, `${new Date(millis).toLocaleString()}: replaced by ${reason}`),
      controls(button("Restore", restore)),
      element("pre", {}, text),
    );
  });
  const none = "This program has no earlier versions. One is kept whenever a file, an import, a reset, our solution or another tab replaces it.";
  inform(...(items.length > 0 ? items : [paragraph(none)]));
}

/** @param {File} file */
async function importWork(file) {
  if (file.size > MAX_EXPORT_BYTES) {
    inform(paragraph(`${file.name} has ${sizeText(file.size)}, but an import may have at most ${sizeText(MAX_EXPORT_BYTES)}.`));
    return;
  }
  try {
    const json = await file.text();
    const before = SCREENS.map(({ id }) => workspace.program(id));
    const count = workspace.import(json);
    SCREENS.filter(({ id }, index) => workspace.program(id) !== before[index]).forEach(outdate);
    reloadProgram();
    inform(paragraph(`Imported ${Format.plural(count, "program")} and your progress. Any program that was replaced is under File, Earlier versions.`));
  } catch (error) {
    inform(paragraph(/** @type {Error} */ (error).message));
  }
}

/**
 * Puts an opened program into the editor. Asks first if it would replace the reader's own.
 * @param {string} text
 * @param {string} name
 */
function offerProgram(text, name) {
  if (isTooLarge(name, text.length)) {
    return;
  }
  const replace = () => {
    notify();
    replaceProgram(text, `opening ${name}`);
  };
  if (workspace.program(current.id) === "" || text === editor.getValue()) {
    replace();
    return;
  }
  const cancel = button("Cancel", () => notify());
  notify(paragraph(`Replace your program on this screen with ${name}? Your program stays available under File, Earlier versions.`), controls(button("Replace", replace), cancel));
  cancel.focus();
}

/**
 * Bundles a node with the files that it imports, and offers the result.
 * @param {string} main
 * @param {Map<string, string>} files
 */
async function openBundle(main, files) {
  waitingFiles.clear();
  try {
    offerProgram(await join(main, files, withoutAnyTypes), main);
  } catch (error) {
    if (error instanceof MissingFile) {
      files.forEach((text, path) => waitingFiles.set(path, text));
    } else if (files.size === 1) {
      offerProgram(files.get(main) ?? "", main); // the editor shows what is wrong with it
      return;
    }
    const { place, message } = /** @type {MissingFile} */ (error);
    inform(paragraph(`${place}: ${message}`));
  }
}

/** @type {(file: File) => Promise<boolean>} */
const isExport = async (file) => /\.json$/i.test(file.name) && file.size <= MAX_EXPORT_BYTES && Workspace.parseExport(await file.text()) !== undefined;

/**
 * Opens files. If several may be the node, the reader chooses.
 * @param {[path: string, file: File][]} opened
 */
async function openFiles(opened) {
  if ((await Promise.all(opened.map(([, file]) => isExport(file)))).every(Boolean) && opened.length > 0) {
    inform(paragraph(`${opened[0][0]} is an export of your work, not a program. Open it with File, “Import work…”.`));
    return;
  }
  if (isPlayed(current)) {
    inform(paragraph("This screen runs our program. Open your files on a screen on which you write code."));
    return;
  }
  const sources = opened.filter(([path]) => (SOURCE.test(path) || !path.includes(".")) && !path.endsWith("package-lock.json"));
  if (isTooLarge(sources.length === 1 ? sources[0][0] : "The selection", sources.reduce((sum, [, file]) => sum + file.size, 0))) {
    return;
  }
  const files = new Map(waitingFiles);
  for (const [path, file] of sources) {
    files.set(path, await file.text());
  }
  const mains = mainsOf(files).sort();
  if (mains.length === 0) {
    inform(paragraph("These files contain no JavaScript or TypeScript program. For another language, see “Go and Rust” at the top of the page."));
  } else if (mains.length === 1) {
    await openBundle(mains[0], files);
  } else {
    notify(paragraph("Which file is the node?"), controls(...mains.map((main) => button(main, () => openBundle(main, files)))));
  }
}

/**
 * Returns the source files in a dropped folder.
 * @param {FileSystemEntry} entry
 * @returns {Promise<[path: string, file: File][]>}
 */
async function filesIn(entry) {
  if (entry.isFile) {
    return [[entry.fullPath.slice(1), await new Promise((resolve, reject) => /** @type {FileSystemFileEntry} */ (entry).file(resolve, reject))]];
  }
  const reader = /** @type {FileSystemDirectoryEntry} */ (entry).createReader();
  /** @type {() => Promise<FileSystemEntry[]>} */
  const nextBatch = () => new Promise((resolve, reject) => reader.readEntries(resolve, reject));
  const entries = [];
  for (let batch = await nextBatch(); batch.length > 0; batch = await nextBatch()) {
    entries.push(...batch.filter(({ name, isFile }) => (isFile ? SOURCE.test(name) : name !== "node_modules") && !name.startsWith(".")));
  }
  return (await Promise.all(entries.map(filesIn))).flat();
}

/** @param {DataTransferItem[]} items the files and folders that were dropped on the page */
async function openDropped(items) {
  /** @type {(item: DataTransferItem) => Promise<[string, File][]>} */
  const read = async (item) => {
    const [entry, file] = [item.webkitGetAsEntry(), item.getAsFile()];
    return entry?.isDirectory ? filesIn(entry) : file ? [[file.name, file]] : [];
  };
  try {
    const files = items.filter(({ kind }) => kind === "file");
    if (files.length > 0) {
      await openFiles((await Promise.all(files.map(read))).flat());
    }
  } catch {
    inform(paragraph("The browser did not let the page read that. A page opened from disk cannot read folders; drop the files instead."));
  }
}

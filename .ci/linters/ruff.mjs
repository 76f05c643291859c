// Lints the given Python files with Ruff's WebAssembly build, which npm can install on any machine.
import { readFileSync } from "node:fs";
import { PositionEncoding, Workspace } from "@astral-sh/ruff-wasm-nodejs";

const ruff = new Workspace({ lint: { select: ["E4", "E7", "E9", "F", "B", "I", "UP"] } }, PositionEncoding.Utf16);

for (const file of process.argv.slice(2)) {
  /** @type {import("@astral-sh/ruff-wasm-nodejs").Diagnostic[]} */
  const diagnostics = ruff.check(readFileSync(file, "utf8"));
  for (const { start_location: start, code, message } of diagnostics) {
    console.error(`${file}:${start.row}:${start.column}: ${code} ${message}`);
    process.exitCode = 1;
  }
}

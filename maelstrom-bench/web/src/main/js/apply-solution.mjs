// Applies a screen's solution to the reader's program, and keeps the reader's work of earlier screens. Programs are compared by their
// parts: the top-level statements and comments, and the members of `handlers`.

import { typescriptLanguage } from "@codemirror/lang-javascript";

/** @typedef {{ from: number, to: number, text: string }} Part */
/** @typedef {ReturnType<typeof typescriptLanguage.parser.parse>["topNode"]} SyntaxNode */

const HANDLERS = "handlers";

/**
 * Returns the texts of all syntax nodes of some types.
 * @param {string} program
 * @param {...string} types
 */
function textsOf(program, ...types) {
  /** @type {Set<string>} */
  const texts = new Set();
  typescriptLanguage.parser.parse(program).iterate({
    enter({ name, from, to }) {
      if (types.includes(name)) {
        texts.add(program.slice(from, to));
      }
    },
  });
  return texts;
}

/** @type {(program: string) => boolean} */
const hasSyntaxError = (program) => textsOf(program, "⚠").size > 0;

/**
 * Returns the parts of a program by name. A statement that declares nothing is named after the function that it calls.
 * @param {string} program
 */
function partsOf(program) {
  /** @type {Map<string, Part>} */
  const parts = new Map();
  /** @type {(node: SyntaxNode) => string} */
  const textOf = ({ from, to }) => program.slice(from, to);
  /** @type {(name: string, node: SyntaxNode) => void} */
  const add = (name, node) => void (parts.has(name) || parts.set(name, { from: node.from, to: node.to, text: textOf(node) }));

  for (let node = typescriptLanguage.parser.parse(program).topNode.firstChild; node; node = node.nextSibling) {
    const callee = node.getChild("CallExpression")?.firstChild;
    const definition = node.getChild("VariableDefinition");
    const name = !definition && callee ? `${textOf(callee)}()` : textOf(definition ?? node);
    add(name, node);
    for (const member of name === HANDLERS ? (node.getChild("ObjectExpression")?.getChildren("Property") ?? []) : []) {
      add(`${HANDLERS}.${textOf(member.getChild("PropertyDefinition") ?? member)}`, member);
    }
  }
  return parts;
}

/**
 * Makes the change between two versions of our part in the reader's version. The result is our new version unless the reader's has
 * the changed lines exactly once. For an insertion, it needs the preceding line.
 * @param {string} before
 * @param {string} after
 * @param {string} own
 */
function changeLines(before, after, own) {
  const [removed, added] = [before.split("\n"), after.split("\n")];
  while (removed.length > 1 && added.length > 1 && removed.at(-1) === added.at(-1)) {
    removed.pop();
    added.pop();
  }
  while (removed.length > 1 && added.length > 1 && removed[0] === added[0]) {
    removed.shift();
    added.shift();
  }
  const rest = own.split(removed.join("\n"));
  return rest.length === 2 ? rest.join(added.join("\n")) : after;
}

/**
 * Removes a part, with its indentation, its comma and its line break.
 * @param {string} program
 * @param {Part} part
 */
function remove(program, { from, to }) {
  const head = program.slice(0, from).replace(/[ \t]*$/, "");
  return head + program.slice(to).replace(head.endsWith("\n\n") ? /^,?\n*/ : /^,?\n?/, "");
}

/**
 * Inserts a top-level part before the part that follows it in the solution. The result is undefined if there is no such place.
 * @param {string} program
 * @param {string} solution
 * @param {Part} part
 */
function insert(program, solution, { from, to }) {
  const [name, following] = [...partsOf(solution)].find(([, other]) => other.from >= to) ?? [];
  const index = partsOf(program).get(name ?? "")?.from;
  const start = solution.slice(0, from).trimEnd().length;
  return index === undefined ? undefined : program.slice(0, index).trimEnd() + solution.slice(start, following?.from) + program.slice(index);
}

/**
 * Returns whether a program uses a variable that one of some other programs declares, but that it lacks.
 * @param {string} program
 * @param {string[]} others
 */
function lacksVariable(program, others) {
  // A destructuring pattern declares the names of its properties.
  const declared = textsOf(program, "VariableDefinition", "PatternProperty");
  const used = textsOf(program, "VariableName", "Property");
  return others.some((other) => [...textsOf(other, "VariableDefinition")].some((name) => used.has(name) && !declared.has(name)));
}

/**
 * Returns the reader's program with the parts that the solution changes, or undefined if those parts do not fit the program.
 * @param {{ start: string, solution: string }} screen our code before and after the screen
 * @param {string} opening the reader's program when the screen began
 * @param {string} program the reader's program now
 */
export function applySolution({ start, solution }, opening, program) {
  const [before, after, own] = [start, solution, opening].map(partsOf);
  const changed = [...new Set([...before.keys(), ...after.keys()])].filter((name) => name !== HANDLERS && before.get(name)?.text !== after.get(name)?.text);
  /** @type {string | undefined} */
  let result = hasSyntaxError(program) ? opening : program;
  // In reverse, so that the part after an inserted part is already there.
  for (const name of changed.reverse()) {
    const [old, wanted] = [before.get(name), after.get(name)];
    /** @type {Part | undefined} */
    const found = partsOf(result).get(name);
    if (found && wanted) {
      /** @type {string} */
      const text = old ? changeLines(old.text, wanted.text, own.get(name)?.text ?? "") : wanted.text;
      result = result.slice(0, found.from) + text + result.slice(found.to);
    } else if (found) {
      result = remove(result, found);
    } else if (wanted) {
      // If the reader has renamed one of our parts, a copy with our name would never be called.
      result = old ? undefined : insert(result, solution, wanted);
    }
    if (result === undefined) {
      return undefined;
    }
  }
  return hasSyntaxError(result) || lacksVariable(result, [solution, program]) ? undefined : result;
}

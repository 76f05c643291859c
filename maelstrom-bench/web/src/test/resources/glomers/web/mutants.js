"use strict";

/* Runs in the tutorial's page, and generates the mutants of each screen's solution for MutationTest. */

/* global SCREENS, childrenOf, isPlayed, parse */

/** @typedef {{ type: string, start: number, end: number, [field: string]: any }} SyntaxNode */
/** @typedef {[operator: string, subject: SyntaxNode, program: string]} Mutation */

/**
 * Returns the numbers of the solution's lines that are not in its longest common subsequence with the starting code.
 * @param {{ start: string, solution: string }} screen
 */
function addedLines({ start, solution }) {
  const [before, after] = [start.split("\n"), solution.split("\n")];
  /** @type {number[][]} The common lines, for each prefix of the solution. */
  let common = Array(after.length + 1).fill([]);
  for (const line of before) {
    const previous = common;
    common = [[]];
    after.forEach((other, index) => {
      const longer = common[index].length >= previous[index + 1].length ? common[index] : previous[index + 1];
      common.push(line === other ? [...previous[index], index + 1] : longer);
    });
  }
  return after.map((_, index) => index + 1).filter((line) => !common[after.length].includes(line));
}

/**
 * Returns the mutations of a syntax node and its descendants.
 * @param {string} text the program
 * @param {SyntaxNode} node
 * @param {SyntaxNode} [loop] the innermost loop around the node, within its function
 * @returns {Generator<Mutation>}
 */
function* mutationsOf(text, node, loop) {
  /** @type {(part: SyntaxNode) => string} */
  const source = ({ start, end }) => text.slice(start, end);
  /** @type {(part: { start: number, end: number }, replacement: string) => string} */
  const replace = ({ start, end }, replacement) => text.slice(0, start) + replacement + text.slice(end);
  const isLoop = /^(For|While|DoWhile)/.test(node.type);

  for (const statement of ["Program", "BlockStatement"].includes(node.type) ? node.body : []) {
    yield ["delete", statement, replace(statement, "")];
    if (loop) {
      const rest = text.slice(loop.start, statement.start) + text.slice(statement.end, loop.end);
      yield ["move before its loop", statement, replace(loop, `${source(statement)}\n${rest}`)];
      yield ["move after its loop", statement, replace(loop, `${rest}\n${source(statement)}`)];
    }
  }
  for (const property of node.type === "ObjectExpression" ? node.properties : []) {
    yield ["delete", property, replace({ start: property.start, end: property.end + Number(text[property.end] === ",") }, "")];
  }
  if (node.type === "CallExpression" && node.callee.property?.loc.start.line > node.loc.start.line) {
    yield ["delete the call of", node.callee.property, replace(node, `(${source(node.callee.object)})`)];
  }
  if (node.test) {
    yield ["negate", node.test, replace(node.test, `!(${source(node.test)})`)];
  }
  if (node.type === "IfStatement" || node.type === "WhileStatement") {
    yield [isLoop ? "run once" : "drop the condition of", node, replace(node, source(node.consequent ?? node.body))];
  }
  if (node.type === "LogicalExpression") {
    yield ["drop the operand", node.left, replace(node, source(node.right))];
    yield ["drop the operand", node.right, replace(node, source(node.left))];
  }
  if (node.type === "BinaryExpression" && /^[<>]=?$/.test(node.operator)) {
    const operator = node.operator.length === 1 ? `${node.operator}=` : node.operator[0];
    yield ["shift the boundary of", node, replace(node, `${source(node.left)} ${operator} ${source(node.right)}`)];
  }
  if (node.type === "AwaitExpression") {
    yield ["drop", node, replace(node, source(node.argument))];
  }
  const outerLoop = node.type.includes("Function") ? undefined : loop;
  for (const child of childrenOf(node)) {
    yield* mutationsOf(text, child, isLoop ? node : outerLoop);
  }
}

/** Returns the mutants of the lines that each solution adds. A mutant's name starts with its screen. */
globalThis.allMutants = () =>
  SCREENS.filter((screen) => !isPlayed(screen)).flatMap((screen) => {
    const { id, solution } = screen;
    const added = addedLines(screen);
    return [...mutationsOf(solution, parse(solution))]
      .filter(([, subject]) => added.includes(subject.loc.start.line))
      .map(([operator, { start, end }, program]) => ({ name: `${id} ${operator} ${solution.slice(start, end).split("\n")[0]}`, program }));
  });

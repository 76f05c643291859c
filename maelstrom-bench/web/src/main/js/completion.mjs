// Completes what a node's program needs: the challenge's handlers, message types and fields, the program's names, and built-ins.

import { autocompletion, completeFromList, ifNotIn, snippetCompletion } from "@codemirror/autocomplete";
import { completionPath, localCompletionSource, scopeCompletionSource, snippets } from "@codemirror/lang-javascript";
import { syntaxTree } from "@codemirror/language";

/** @typedef {import("@codemirror/autocomplete").Completion} Completion */
/** @typedef {import("@codemirror/autocomplete").CompletionContext} Context */
/** @typedef {import("@codemirror/autocomplete").CompletionResult} Result */

/**
 * @typedef {object} MessageType
 * @property {string} type
 * @property {string[]} fields
 * @property {string} example a body, as JSON
 * @property {boolean} needsHandler whether it is a request that the node receives
 */

const WORD = /^[\w$]*$/;
const INIT = ['> {"type":"init","msg_id":1,"node_id":"n0","node_ids":["n0","n1"]}', '< {"type":"init_ok","in_reply_to":1}'];
const KEYWORDS = "async await break case catch const continue default delete else false finally let new null return switch this throw true typeof undefined";

/** Syntax in which a name is not a reference to a variable. */
const NO_REFERENCE = ["String", "TemplateString", "RegExp", "LineComment", "BlockComment", "Hashbang", "VariableDefinition", "PropertyName", ".", "?."];

/** @type {Map<string, Partial<Completion>>} The names that the starter's helpers define. */
const HELPERS = new Map([
  ["send", { detail: "(dest, body)", info: "Sends a message, and expects no reply." }],
  ["reply", { detail: "(request, body)", info: "Replies to a request, and fills in in_reply_to." }],
  ["rpc", { detail: "(dest, body, timeoutMillis)", info: "Sends a request, and returns a promise of the reply's body. An error or a timeout rejects it." }],
  ["nodeId", { info: "This node's name, such as 'n0'." }],
  ["nodeIds", { info: "The names of all nodes, including this one." }],
]);

const BUILT_INS = {
  ...{ Array, BigInt, Boolean, Date, Error, JSON, Map, Math, Number, Object, Promise, Set, String },
  ...{ clearInterval, clearTimeout, parseInt, setInterval, setTimeout, structuredClone },
  console: { error() {}, log() {} },
};

/**
 * Reads the message types from a challenge's example lines, in which `>` marks a received body and `<` a sent one.
 * @param {string[]} lines
 * @returns {MessageType[]}
 */
export function readMessageTypes(lines) {
  return [...INIT, ...lines].map((line) => {
    const example = line.slice(line.indexOf("{")).split(";")[0];
    const fields = [...example.slice(1, -1).replace(/\{.*\}/, "").matchAll(/"(\w+)":/g)].map(([, field]) => field);
    return { type: /"type":"(\w+)"/.exec(example)?.[1] ?? "", fields, example, needsHandler: line.startsWith(">") && !fields.includes("in_reply_to") };
  });
}

/** @type {(labels: string[]) => Completion[]} */
const toOptions = (labels) => [...new Set(labels)].map((label) => ({ label }));

/**
 * Finds the cursor's position relative to the object `handlers`.
 * @param {Context} context
 * @returns {{ handler?: string, isBetweenHandlers?: boolean }} the name of the enclosing handler, if any
 */
function locate({ state, pos }) {
  /** @type {import("@lezer/common").SyntaxNode | null} */
  let node = syntaxTree(state).resolveInner(pos, -1);
  for (let property; node; property = node, node = node.parent) {
    if (node.name === "ObjectExpression" && /\bhandlers\s*=\s*$/.test(state.sliceDoc(Math.max(0, node.from - 40), node.from))) {
      const before = property?.name === "Property" ? state.sliceDoc(property.from, pos) : "";
      const handler = /^(?:async\s+)?(\w+)\s*[(:]/.exec(before)?.[1];
      return { handler, isBetweenHandlers: !handler && !property?.name.endsWith("Comment") };
    }
  }
  return {};
}

/**
 * Offers an empty handler for each request that the program does not handle yet.
 * @type {(context: Context, messages: MessageType[]) => Result | null}
 */
function completeHandler(context, messages) {
  const word = context.matchBefore(/\w*/);
  const program = context.state.doc.toString();
  const options = messages
    .filter(({ type, needsHandler }) => needsHandler && !new RegExp(`^\\s*(async\\s+)?${type}\\s*(:|\\(.*\\)\\s*\\{)`, "m").test(program))
    .map(({ type, example }) => snippetCompletion(`${type}(request) {\n\t\${}\n},`, { label: type, detail: "handler", info: `Receives ${example}` }));
  return word && (word.text || context.explicit) ? { from: word.from, options, validFor: WORD } : null;
}

/**
 * Offers the message types inside the string after `type:`. The reply to the enclosing handler's request comes first.
 * @type {(context: Context, messages: MessageType[], handler?: string) => Result | null}
 */
function completeType(context, messages, handler) {
  const word = context.matchBefore(/\btype\s*(:|===?|!==?)\s*['"]\w*/) && context.matchBefore(/\w*/);
  const examples = new Map(messages.map(({ type, example }) => [type, example]));
  const options = [...examples].map(([label, info]) => ({ label, info, boost: label === `${handler}_ok` ? 1 : 0 }));
  return word && { from: word.from, options, validFor: WORD };
}

/**
 * Returns the names of a variable's properties, judging by its initial value.
 * @type {(program: string, variable: string) => string[]}
 */
function membersOf(program, variable) {
  const [, kind] = new RegExp(`\\b${variable.replaceAll("$", "\\$")}\\s*=\\s*(?:new )?(Set\\b|Map\\b|\\[)`).exec(program) ?? [];
  const type = { Set, Map, "[": Array }[kind];
  return type ? Object.getOwnPropertyNames(type.prototype).filter((name) => name !== "constructor") : [];
}

/**
 * Offers the properties of a message, of its body, and of the program's collections.
 * @type {(context: Context, messages: MessageType[], handler?: string) => Result | null}
 */
function completeProperty(context, messages, handler) {
  const { path = [], name = "" } = completionPath(context) ?? {};
  const object = path.at(-1);
  /** @type {string[]} */
  let labels = [];
  if (object === "body") {
    const request = messages.find(({ type, needsHandler }) => needsHandler && type === handler);
    labels = (request ? [request] : messages).flatMap(({ fields }) => fields);
  } else if (object && path.length === 1) {
    labels = ["request", "req", "message"].includes(object) ? ["body", "src", "dest"] : membersOf(context.state.doc.toString(), object);
  }
  return labels.length > 0 ? { from: context.pos - name.length, options: toOptions(labels), validFor: WORD } : null;
}

/** @param {Context} context */
function completeLocal(context) {
  const result = localCompletionSource(context);
  return result && { ...result, options: result.options.map((option) => ({ ...option, ...HELPERS.get(option.label), boost: 1 })) };
}

const builtIns = scopeCompletionSource(BUILT_INS);

/** @param {Context} context */
async function completeBuiltIn(context) {
  const result = await builtIns(context);
  return result && { ...result, options: result.options.filter(({ label }) => !(label in Function.prototype)) };
}

const completeKeyword = ifNotIn(NO_REFERENCE, completeFromList([...snippets, ...toOptions(KEYWORDS.split(" "))]));

/**
 * Creates the editor's completion.
 * @param {() => MessageType[]} messageTypes returns those of the current screen
 */
export function completion(messageTypes) {
  /** @param {Context} context */
  const completeProtocol = (context) => {
    const { handler, isBetweenHandlers } = locate(context);
    const messages = messageTypes();
    return isBetweenHandlers ? completeHandler(context, messages) : (completeType(context, messages, handler) ?? completeProperty(context, messages, handler));
  };
  const general = [completeLocal, completeBuiltIn, completeKeyword].map(
    (source) => (/** @type {Context} */ context) => (locate(context).isBetweenHandlers ? null : source(context)),
  );
  return autocompletion({ override: [completeProtocol, ...general], icons: false });
}

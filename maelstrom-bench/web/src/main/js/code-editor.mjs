import { acceptCompletion, closeBrackets, closeBracketsKeymap, completionStatus } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap, indentWithTab, isolateHistory } from "@codemirror/commands";
import { typescriptLanguage } from "@codemirror/lang-javascript";
import { bracketMatching, foldGutter, foldKeymap, indentOnInput } from "@codemirror/language";
import { highlightSelectionMatches, searchKeymap } from "@codemirror/search";
import { EditorState } from "@codemirror/state";
import { EditorView, drawSelection, highlightActiveLine, highlightActiveLineGutter, highlightSpecialChars, keymap, lineNumbers } from "@codemirror/view";
import { completion, readMessageTypes } from "./completion.mjs";
import { problemMark, setProblem } from "./problem-mark.mjs";
import { senderMark, setSender } from "./sender-mark.mjs";
import { theme } from "./theme.mjs";

const EDITING = [
  typescriptLanguage,
  lineNumbers(),
  foldGutter(),
  history(),
  drawSelection(),
  indentOnInput(),
  bracketMatching(),
  closeBrackets(),
  highlightActiveLine(),
  highlightActiveLineGutter(),
  highlightSelectionMatches(),
  highlightSpecialChars(),
  EditorView.lineWrapping,
  EditorState.tabSize.of(2),
  EditorState.allowMultipleSelections.of(true),
  keymap.of([
    { key: "Tab", run: acceptCompletion },
    indentWithTab,
    ...closeBracketsKeymap,
    ...defaultKeymap,
    ...searchKeymap,
    ...historyKeymap,
    ...foldKeymap,
  ]),
];

/** The room below a revealed line. No other scroll request has this margin. */
const REVEAL_MARGIN_PIXELS = 61;

/** Handles the scroll requests of `reveal`. CodeMirror's own handler would scroll the page as well. */
const revealing = EditorView.scrollHandler.of((view, { head }, { yMargin }) => {
  if (yMargin !== REVEAL_MARGIN_PIXELS) {
    return false;
  }
  const { top, bottom } = view.lineBlockAt(head);
  const { scrollTop, clientHeight } = view.scrollDOM;
  if (top < scrollTop || bottom + yMargin > scrollTop + clientHeight) {
    view.scrollDOM.scrollTop = top - clientHeight / 4;
  }
  return true;
});

/** The text area in which the reader writes a program. */
export class CodeEditor {
  /** Is called after the reader or `setValue` has changed the text. */
  onEdit = () => {};
  /** Is called for Ctrl+Enter and Cmd+Enter. */
  onCheck = () => {};
  /** @type {(length: number) => boolean} Decides whether a paste may give the text this length. */
  allowsPaste = () => true;

  #view;
  #extensions;
  /** @type {import("./completion.mjs").MessageType[]} */
  #messageTypes = [];
  #isLoading = false;

  /** @param {HTMLElement} placeholder the element that the editor replaces, whose label it keeps */
  constructor(placeholder) {
    this.#extensions = [
      keymap.of(["Ctrl-Enter", "Meta-Enter"].map((key) => ({ key, run: () => (this.onCheck(), true) }))),
      EDITING,
      theme,
      problemMark,
      senderMark,
      revealing,
      completion(() => this.#messageTypes),
      EditorView.contentAttributes.of({ id: "code", tabindex: "0", "aria-label": placeholder.getAttribute("aria-label") ?? "", "aria-describedby": "keys" }),
      EditorView.updateListener.of(({ docChanged }) => docChanged && !this.#isLoading && this.onEdit()),
      // A handler that returns true keeps the event from CodeMirror. The page itself opens dropped files.
      EditorView.domEventHandlers({
        drop: ({ dataTransfer }) => Boolean(dataTransfer?.files.length),
        paste: ({ clipboardData }, { state: { doc, selection } }) =>
          !this.allowsPaste(doc.length - (selection.main.to - selection.main.from) + (clipboardData?.getData("text").length ?? 0)),
      }),
    ];
    // Scripts and browser extensions find an editor by this class and this property.
    const parent = Object.assign(document.createElement("div"), { className: "CodeMirror", CodeMirror: this });
    placeholder.replaceWith(parent);
    this.#view = new EditorView({ parent, extensions: this.#extensions });
  }

  getValue() {
    return this.#view.state.doc.toString();
  }

  /**
   * Replaces the text, in one step that Undo reverts. The cursor stays at its offset.
   * @param {string} text
   */
  setValue(text) {
    const { state } = this.#view;
    const insert = state.toText(text);
    this.#view.dispatch({
      changes: { from: 0, to: state.doc.length, insert },
      selection: { anchor: Math.min(state.selection.main.head, insert.length) },
      effects: setProblem.of(null),
      annotations: isolateHistory.of("full"),
    });
  }

  /**
   * Shows a stored version of the current program, without calling `onEdit`.
   * @param {string} text
   */
  load(text) {
    if (text !== this.getValue()) {
      this.#isLoading = true;
      this.setValue(text);
      this.#isLoading = false;
    }
  }

  /**
   * Shows the program of another screen, with an empty undo history.
   * @param {string} text
   * @param {string[]} examples the screen's example messages, from which completion learns the types and fields
   * @param {boolean} isReadOnly
   */
  open(text, examples, isReadOnly) {
    this.#messageTypes = readMessageTypes(examples);
    this.#view.setState(EditorState.create({ doc: text, extensions: [this.#extensions, EditorState.readOnly.of(isReadOnly)] }));
    this.#view.scrollDOM.scrollTo(0, 0);
  }

  focus() {
    this.#view.focus();
  }

  /**
   * Scrolls the editor, but not the page, so that a line is in view.
   * @param {number} line counts from 1
   */
  reveal(line) {
    const { doc } = this.#view.state;
    this.#view.dispatch({ effects: EditorView.scrollIntoView(doc.line(Math.min(line, doc.lines)).from, { yMargin: REVEAL_MARGIN_PIXELS }) });
  }

  /**
   * Highlights the line that sent a message, in place of the previous one.
   * @param {number} [line] counts from 1; without it, the highlight is removed
   * @param {string} [label] names the message
   */
  markSender(line = 0, label = "") {
    const exists = line >= 1 && line <= this.#view.state.doc.lines;
    this.#view.dispatch({ effects: setSender.of(exists ? { line, label } : null) });
  }

  /**
   * Shows a problem below its line, in place of the previous one. Scrolls to the line unless the reader is typing.
   * While the completion list is open, the code is unfinished, and nothing is marked.
   * @param {string} text
   * @param {number} [line] counts from 1
   * @returns {boolean} whether the line exists
   */
  markProblem(text, line = 0) {
    const { state, hasFocus } = this.#view;
    const exists = line >= 1 && line <= state.doc.lines;
    const isUnfinished = completionStatus(state) === "active";
    const scroll = exists && !hasFocus ? [EditorView.scrollIntoView(state.doc.line(line).from, { yMargin: 80 })] : [];
    this.#view.dispatch({ effects: [setProblem.of(exists && !isUnfinished ? { line, text } : null), ...scroll] });
    return exists;
  }
}

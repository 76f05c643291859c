import { typescriptLanguage } from "@codemirror/lang-javascript";
import { unifiedMergeView } from "@codemirror/merge";
import { EditorState } from "@codemirror/state";
import { EditorView, lineNumbers } from "@codemirror/view";
import { theme } from "./theme.mjs";

/**
 * Shows a solution as the changes that turn the reader's program into it. Long unchanged parts are collapsed.
 * @param {HTMLElement} parent
 * @param {string} program
 * @param {string} solution
 * @returns {() => void} removes the diff
 */
export function showDiff(parent, program, solution) {
  const view = new EditorView({
    parent,
    doc: solution,
    extensions: [
      typescriptLanguage,
      lineNumbers(),
      theme,
      EditorView.lineWrapping,
      EditorState.readOnly.of(true),
      EditorView.contentAttributes.of({ tabindex: "0", "aria-label": "The solution, as a diff against your program" }),
      unifiedMergeView({ original: program, mergeControls: false, highlightChanges: false, gutter: false, collapseUnchanged: { margin: 4, minSize: 6 } }),
    ],
  });
  return () => view.destroy();
}

// The look of the code editor. All colours are variables of site.css, so they follow the light or dark scheme.

import { HighlightStyle, syntaxHighlighting } from "@codemirror/language";
import { EditorView } from "@codemirror/view";
import { tags } from "@lezer/highlight";

const MONOSPACE = "var(--mono)";
const SANS_SERIF = "var(--sans)";

/** @type {(variable: string, percent: number) => string} */
const tint = (variable, percent) => `color-mix(in srgb, var(--${variable}) ${percent}%, transparent)`;

const layout = EditorView.theme({
  "&": { height: "100%" },
  "&.cm-focused": { outline: "none" },
  // iOS zooms into smaller text when it gets the focus.
  "@supports (-webkit-touch-callout: none)": { "&": { fontSize: "16px" } },
  ".cm-scroller": { fontFamily: MONOSPACE, lineHeight: "1.55" },
  ".cm-content": { padding: "0.5rem 0" },
  // A wrapped line continues to the right of the usual indentation.
  ".cm-line": { paddingLeft: "calc(4px + 6ch)", textIndent: "-6ch" },
  ".cm-line *": { textIndent: "0" },
  ".cm-gutters": { border: "none", backgroundColor: "transparent", color: "var(--quiet)" },
  ".cm-activeLine, .cm-activeLineGutter": { backgroundColor: "transparent" },
  "&.cm-focused .cm-activeLine:not(.wrong), &.cm-focused .cm-activeLineGutter": { backgroundColor: tint("text", 4) },
  ".cm-foldGutter span": { padding: "0 3px" },
  ".cm-gutters:not(:hover) [title='Fold line']": { opacity: "0" },
  ".cm-cursor": { borderLeft: "2px solid var(--text)" },
  ".cm-selectionBackground, &.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground": { background: tint("accent", 24) },
  "&.cm-focused .cm-matchingBracket, .cm-selectionMatch, .cm-snippetField": { backgroundColor: tint("accent", 14) },
  ".cm-searchMatch": { backgroundColor: tint("unknown", 22) },
  ".cm-searchMatch-selected": { outline: "1px solid var(--unknown)" },
  ".cm-foldPlaceholder": { padding: "0 0.4em", border: "1px solid var(--border)", backgroundColor: "var(--raised)", color: "var(--text)" },

  ".wrong": { backgroundColor: tint("failed", 7), boxShadow: "inset 3px 0 var(--failed)" },
  ".wrong::after": {
    content: "attr(data-problem)",
    display: "block",
    margin: "0 0 0 -6ch",
    padding: "0.1rem 0.5rem 0.4rem",
    color: "var(--failed)",
    fontFamily: SANS_SERIF,
    textIndent: "0",
    whiteSpace: "normal",
  },

  ".cm-line.sender": { backgroundColor: tint("unknown", 14), boxShadow: "inset 3px 0 var(--unknown)" },
  ".sender:not(.wrong)::after": {
    content: "attr(data-sent)",
    display: "inline-block",
    marginLeft: "1em",
    color: "var(--unknown)",
    fontFamily: SANS_SERIF,
    fontSize: "0.9em",
    textIndent: "0",
  },

  // The diff of a solution marks its lines with signs as well as with colours.
  "&.cm-merge-b .cm-changedLine": { backgroundColor: tint("ok", 13) },
  "&.cm-merge-b .cm-deletedChunk": { padding: "0", backgroundColor: tint("failed", 11) },
  "&.cm-merge-b :is(.cm-line, .cm-deletedLine)": { position: "relative", paddingLeft: "calc(4px + 8ch)", textIndent: "-6ch" },
  ".cm-changedLine::before, .cm-deletedLine::before": { position: "absolute", left: "4px", textIndent: "0" },
  ".cm-changedLine::before": { content: '"+"', color: "var(--ok)" },
  ".cm-deletedLine::before": { content: '"−"', color: "var(--failed)" },
  "&.cm-merge-b .cm-collapsedLines": { background: "var(--raised)", color: "var(--quiet)", fontFamily: SANS_SERIF },
  // Few fonts have the library's own ornament.
  "&.cm-merge-b .cm-collapsedLines::before, &.cm-merge-b .cm-collapsedLines::after": { content: "none" },

  ".cm-tooltip": {
    border: "1px solid var(--border)",
    borderRadius: "6px",
    backgroundColor: "var(--surface)",
    boxShadow: "0 6px 20px rgb(0 0 0 / 0.15)",
  },
  ".cm-tooltip.cm-tooltip-autocomplete > ul": { borderRadius: "5px", fontFamily: MONOSPACE },
  ".cm-tooltip.cm-tooltip-autocomplete > ul > li": { padding: "0.2rem 0.6rem" },
  ".cm-tooltip-autocomplete ul li[aria-selected]": { background: "var(--accent)", color: "var(--surface)" },
  ".cm-completionMatchedText": { fontWeight: "700", textDecoration: "none" },
  ".cm-completionDetail": { marginLeft: "1em", fontSize: "0.9em", fontStyle: "normal" },
  ".cm-tooltip.cm-completionInfo": { padding: "0.4rem 0.6rem", fontFamily: SANS_SERIF },

  ".cm-panels": { backgroundColor: "var(--raised)", color: "var(--text)", fontFamily: SANS_SERIF },
  ".cm-panels-bottom": { borderTop: "1px solid var(--border)" },
  ".cm-panel.cm-search label, .cm-button, .cm-textfield": { fontSize: "0.8rem" },
  ".cm-button, .cm-button:active, .cm-textfield": {
    minHeight: "0",
    border: "1px solid var(--border)",
    borderRadius: "4px",
    background: "var(--surface)",
    color: "var(--text)",
  },
  ".cm-panel.cm-search [type=checkbox]": { minHeight: "0", verticalAlign: "middle" },
  ".cm-panel.cm-search [name=close]": { minHeight: "0", color: "var(--text)" },
});

const colours = HighlightStyle.define([
  { tag: [tags.keyword, tags.bool, tags.null], color: "var(--series-1)" },
  { tag: [tags.string, tags.regexp], color: "var(--ok)" },
  { tag: tags.number, color: "var(--series-3)" },
  { tag: [tags.comment, tags.meta], color: "var(--quiet)" },
  { tag: [tags.typeName, tags.className], color: "var(--series-2)" },
  { tag: [tags.function(tags.variableName), tags.function(tags.propertyName), tags.function(tags.definition(tags.variableName))], color: "var(--series-0)" },
]);

export const theme = [layout, syntaxHighlighting(colours)];

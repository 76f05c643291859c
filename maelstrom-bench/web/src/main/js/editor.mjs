// Provides the parts that use CodeMirror to the tutorial's scripts.

import { applySolution } from "./apply-solution.mjs";
import { CodeEditor } from "./code-editor.mjs";
import { showDiff } from "./solution-diff.mjs";
import { hasTypeArguments, mayHaveTypes } from "./type-syntax.mjs";

Object.assign(globalThis, { applySolution, CodeEditor, hasTypeArguments, mayHaveTypes, showDiff });

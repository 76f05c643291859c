// Provides the parts that use CodeMirror to the tutorial's scripts.

import { CodeEditor } from "./code-editor.mjs";
import { showDiff } from "./solution-diff.mjs";
import { hasTypeArguments, mayHaveTypes } from "./type-syntax.mjs";

Object.assign(globalThis, { CodeEditor, hasTypeArguments, mayHaveTypes, showDiff });

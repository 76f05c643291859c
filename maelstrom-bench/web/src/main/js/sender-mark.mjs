// Highlights the line that sent the message which the cluster has selected.

import { StateEffect, StateField } from "@codemirror/state";
import { Decoration, EditorView } from "@codemirror/view";

/**
 * Replaces the mark, or removes it if the value is null. The theme draws the label at the end of the line.
 * @type {import("@codemirror/state").StateEffectType<{ line: number, label: string } | null>}
 */
export const setSender = StateEffect.define();

export const senderMark = StateField.define({
  create: () => Decoration.none,
  update(marks, { docChanged, effects, newDoc }) {
    const effect = effects.findLast((candidate) => candidate.is(setSender));
    if (effect) {
      const sender = effect.value;
      return Decoration.set(sender ? Decoration.line({ class: "sender", attributes: { "data-sent": sender.label } }).range(newDoc.line(sender.line).from) : []);
    }
    // The cluster runs the edited program, and then sets the mark again.
    return docChanged ? Decoration.none : marks;
  },
  provide: (field) => EditorView.decorations.from(field),
});

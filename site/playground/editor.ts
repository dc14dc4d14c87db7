import { yaml } from '@codemirror/lang-yaml'
import { type Diagnostic, setDiagnostics } from '@codemirror/lint'
import { StateEffect, StateField } from '@codemirror/state'
import { Decoration, type DecorationSet } from '@codemirror/view'
import { basicSetup, EditorView } from 'codemirror'
import type { LineRange, Marks } from '../../client/src/explain/marks.ts'
import type { Position, Problem, Range } from '../../server/src/index.ts'

const setMarks = StateEffect.define<DecorationSet>()

/** Decorations for the deciding rules and the notes. They follow edits until a new answer replaces them. */
const marks = StateField.define({
  create: () => Decoration.none,
  update: (old, { effects, changes }) => effects.find(one => one.is(setMarks))?.value ?? old.map(changes),
  provide: field => EditorView.decorations.from(field),
})

/** An editor that takes the ranges of the library. */
export function openEditor(parent: HTMLElement, onChange: () => void) {
  const view = new EditorView({
    parent,
    extensions: [
      basicSetup,
      yaml(),
      marks,
      EditorView.lineWrapping,
      EditorView.contentAttributes.of({ 'aria-label': 'Manifests' }),
      EditorView.updateListener.of(({ docChanged }) => docChanged && onChange()),
    ],
  })
  const offsetOf = ({ line, character }: Position): number => {
    const { from, to } = view.state.doc.line(Math.min(line + 1, view.state.doc.lines))
    return Math.min(from + character, to)
  }
  const spanOf = ({ start, end }: Range) => ({ from: offsetOf(start), to: offsetOf(end) })
  const highlight = ({ first, last }: LineRange, tone: string) =>
    Decoration.mark({ class: `deciding ${tone}` }).range(
      view.state.doc.line(first + 1).from,
      view.state.doc.line(last + 1).to,
    )

  function toDiagnostic({ range, severity, message, rule, fixes }: Problem): Diagnostic {
    const { doc } = view.state
    const actions = fixes.map(({ title, edits }) => ({
      name: title,
      apply() {
        if (doc === view.state.doc)
          view.dispatch({ changes: edits.map(edit => ({ ...spanOf(edit.range), insert: edit.newText })) })
      },
    }))
    return {
      ...spanOf(range),
      severity: severity === 'information' ? 'info' : severity,
      message,
      source: rule,
      actions,
    }
  }

  return {
    text: () => view.state.doc.toString(),
    replace: (insert: string) => view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert } }),
    reveal({ start }: Range) {
      view.dispatch({ selection: { anchor: offsetOf(start) }, scrollIntoView: true })
      view.focus()
    },
    show(problems: readonly Problem[], { matching = [], denying = [], neutral = [], notes = [] }: Partial<Marks> = {}) {
      const marked = [
        ...matching.map(lines => highlight(lines, 'match')),
        ...denying.map(lines => highlight(lines, 'denied')),
        ...neutral.map(lines => highlight(lines, 'neutral')),
        ...notes.map(({ line, text, tone }) =>
          Decoration.line({ class: tone, attributes: { 'data-note': text } }).range(offsetOf({ line, character: 0 })),
        ),
      ]
      view.dispatch(setDiagnostics(view.state, problems.map(toDiagnostic)), {
        effects: setMarks.of(Decoration.set(marked, true)),
      })
    },
  }
}

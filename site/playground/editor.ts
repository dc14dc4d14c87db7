import { yaml } from '@codemirror/lang-yaml'
import { type Diagnostic, setDiagnostics } from '@codemirror/lint'
import { StateEffect, StateField } from '@codemirror/state'
import { Decoration, type DecorationSet } from '@codemirror/view'
import { basicSetup, EditorView } from 'codemirror'
import type { Position, Problem, Range } from '../../server/src/index.ts'

const setMarks = StateEffect.define<DecorationSet>()

/** The rules that decide. They move with the text until there is a new answer. */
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
    show(problems: readonly Problem[], deciding: readonly { range: Range; result: string }[]) {
      const spans = deciding
        .map(({ range, result }) => ({ ...spanOf(range), result }))
        .filter(({ from, to }) => from < to)
      const marked = Decoration.set(
        spans.map(({ from, to, result }) => Decoration.mark({ class: `deciding ${result}` }).range(from, to)),
        true,
      )
      view.dispatch(setDiagnostics(view.state, problems.map(toDiagnostic)), {
        effects: setMarks.of(marked),
      })
    },
  }
}

import { fileURLToPath } from 'node:url'
import { inject, test } from 'vitest'
import { findEditor, runInHost } from '../editor/vscode/index.ts'
import { root } from '../editor/vscode/paths.ts'

const inEditorTests = (path: string): string => fileURLToPath(new URL(`../editor/${path}`, import.meta.url))

test('each kind of file gets problems, hovers, fixes, answers and snippets', async context =>
  runInHost({
    editor: await findEditor(inject('vscodeVersion'), context),
    extension: root,
    suite: inEditorTests('suites/kinds.ts'),
    folder: inEditorTests('kinds'),
  }))

import { fileURLToPath } from 'node:url'
import { inject, test } from 'vitest'
import { findEditor, runInHost } from './vscode/index.ts'
import { root } from './vscode/paths.ts'

const here = (path: string): string => fileURLToPath(new URL(path, import.meta.url))

test('each kind of file gets problems, hovers, fixes, answers and snippets', async context =>
  runInHost({
    editor: await findEditor(inject('vscodeVersion'), context),
    extension: root,
    suite: here('suites/kinds.ts'),
    folder: here('kinds'),
  }))

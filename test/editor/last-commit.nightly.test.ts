import { fileURLToPath } from 'node:url'
import { inject, test } from 'vitest'
import { findEditor, runInHost } from './vscode/index.ts'
import { root } from './vscode/paths.ts'

const here = (path: string): string => fileURLToPath(new URL(path, import.meta.url))

test('a text is compared with the last commit', async context =>
  runInHost({
    editor: await findEditor(inject('vscodeVersion'), context),
    extension: root,
    suite: here('suites/last-commit.ts'),
    folder: here('last-commit'),
  }))

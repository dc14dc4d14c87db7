import { fileURLToPath } from 'node:url'
import { inject, test } from 'vitest'
import { findEditor, runInHost } from './vscode/index.ts'
import { root } from './vscode/paths.ts'

const here = (path: string): string => fileURLToPath(new URL(path, import.meta.url))

test('the extension does its work', async context =>
  runInHost({
    editor: await findEditor(inject('vscodeVersion'), context),
    extension: root,
    suite: here('suites/features.ts'),
    folder: here('workspace'),
  }))

import { fileURLToPath } from 'node:url'
import { inject, test } from 'vitest'
import { runInHost } from './vscode/index.ts'
import { root } from './vscode/paths.ts'

const here = (path: string): string => fileURLToPath(new URL(path, import.meta.url))

test('a text is compared with the last commit', () =>
  runInHost({
    version: inject('vscodeVersion'),
    extension: root,
    suite: here('suites/last-commit.ts'),
    folder: here('last-commit'),
  }))

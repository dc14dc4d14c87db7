import { fileURLToPath } from 'node:url'
import { inject, test } from 'vitest'
import { runInHost } from './vscode/index.ts'
import { root } from './vscode/paths.ts'

const here = (path: string): string => fileURLToPath(new URL(path, import.meta.url))
const common = { version: inject('vscodeVersion'), extension: root }

test('the extension does its work', () =>
  runInHost({ ...common, suite: here('suites/features.ts'), folder: here('workspace') }))

test('a text is compared with the last commit', () =>
  runInHost({ ...common, suite: here('suites/last-commit.ts'), folder: here('last-commit') }))

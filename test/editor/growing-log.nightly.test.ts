import { join } from 'node:path'
import { inject, test } from 'vitest'
import { runInWebHost } from './vscode/index.ts'
import { root } from './vscode/paths.ts'

test('a steady writer holds back no file event', () =>
  runInWebHost({
    version: inject('vscodeVersion'),
    extension: root,
    suite: join(root, 'test/editor/suites/growing-log.ts'),
    folder: join(root, 'test/editor/workspace'),
  }))

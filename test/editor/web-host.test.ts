import { fileURLToPath } from 'node:url'
import { inject, test } from 'vitest'
import { runInWebHost } from './vscode/index.ts'
import { root } from './vscode/paths.ts'

const here = (path: string): string => fileURLToPath(new URL(path, import.meta.url))

test('the extension does the same work in VS Code for the Web, without a server', async () => {
  const version = inject('vscodeVersion')
  await runInWebHost({ version, extension: root, suite: here('suites/features.ts'), folder: here('workspace') })
})

test('charts are rendered in VS Code for the Web', async () => {
  const version = inject('vscodeVersion')
  await runInWebHost({ version, extension: root, suite: here('suites/chart.ts'), folder: here('chart') })
})

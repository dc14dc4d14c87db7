import { fileURLToPath } from 'node:url'
import { inject, test } from 'vitest'
import { runInHost } from './vscode/index.ts'
import { root } from './vscode/paths.ts'

const here = (path: string): string => fileURLToPath(new URL(path, import.meta.url))

test('folders have their own settings, together with another YAML extension', { retry: 1 }, async () => {
  const [suite, folder] = [here('suites/two-folders.ts'), here('two-folders/two-folders.code-workspace')]
  await runInHost({ version: inject('vscodeVersion'), extension: root, others: [here('other-yaml')], suite, folder })
})

import { fileURLToPath } from 'node:url'
import { inject, test } from 'vitest'
import { findEditor, runInHost } from './vscode/index.ts'
import { root } from './vscode/paths.ts'

const here = (path: string): string => fileURLToPath(new URL(path, import.meta.url))

test('folders have their own settings, together with another YAML extension', async context => {
  const [suite, folder] = [here('suites/two-folders.ts'), here('two-folders/two-folders.code-workspace')]
  const editor = await findEditor(inject('vscodeVersion'), context)
  await runInHost({ editor, extension: root, others: [here('other-yaml')], suite, folder })
})

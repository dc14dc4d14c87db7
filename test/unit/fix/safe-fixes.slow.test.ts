/** The fixes that are applied without asking keep their promises in all examples, fixtures and cases about fixes. */
import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'vitest'
import { root } from '../../../scripts/paths.ts'
import type { SourceText } from '../../../server/src/index.ts'
import { rulePages } from '../../../server/src/rules/index.ts'
import { listCases, readCase } from '../../support/cli/case-file.ts'
import { withoutDrawings } from '../../support/fixture.ts'
import { applySafeFixes, findForbiddenEffects } from '../../support/safe-fixes.ts'

type Input = [name: string, files: SourceText[]]

const readFolder = (folder: string): SourceText[] =>
  readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
    .filter(path => /\.(?:ya?ml|json|tpl|j2)$/.test(path))
    .map(path => ({ uri: path.replaceAll('\\', '/'), text: readFileSync(join(root, folder, path), 'utf8') }))

const asOnlyFile = (text: string): SourceText[] => [{ uri: 'file:///policy.yaml', text }]

const fixtures = readFolder('test/fixtures')
  .filter(({ uri }) => !uri.includes('.fixed.'))
  .map(({ uri, text }): Input => [uri, asOnlyFile(withoutDrawings(text))])

const ruleExamples = rulePages.flatMap(({ id, docs }): Input[] =>
  docs.bad === undefined ? [] : [[`the example of ${id}`, asOnlyFile(docs.bad)]],
)

const exampleProjects = readdirSync(join(root, 'examples')).map(
  (name): Input => [`examples/${name}`, readFolder(`examples/${name}`)],
)

const cases = listCases()
  .filter(id => id.startsWith('check/fix/'))
  .map((id): Input => [id, Array.from(readCase(id).files, ([uri, content]) => ({ uri, text: String(content) }))])

let fixedCount = 0
for (const [name, files] of [...fixtures, ...ruleExamples, ...exampleProjects, ...cases]) {
  const fixedFiles = applySafeFixes(files)
  if (!fixedFiles) continue
  fixedCount++
  test(`the safe fixes keep their promises in ${name}`, () =>
    assert.deepEqual(findForbiddenEffects(files, fixedFiles), []))
}

test('there are inputs with safe fixes', () => assert.ok(fixedCount > 30, `${fixedCount}`))

/** Our builder gives the same whole objects as the real kustomize for random layouts, or says that it does not know them. */
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { onTestFinished, test } from 'vitest'
import { parseAllDocuments } from 'yaml'
import { once } from '../../server/src/base/memoize.ts'
import { createReuse } from '../../server/src/base/reuse.ts'
import { runSync } from '../../server/src/base/task.ts'
import { fileOfText, wholeFile } from '../../server/src/workspace/files/source-file.ts'
import { createKustomizeBuilder } from '../../server/src/workspace/kustomize/build.ts'
import { createSnapshot } from '../../server/src/workspace/snapshot/snapshot.ts'
import { seed } from '../support/amount.ts'
import { randomFrom } from '../support/random.ts'
import { findProgram, kubernetesVersion } from './control-plane/programs.ts'
import { formatDifference } from './differences.ts'
import { type BuiltObject, compareObjects, listBuiltObjects } from './kustomize/compare.ts'
import { type Layout, randomLayout, TOP } from './kustomize/layouts.ts'
import type { Fields } from './kustomize/objects.ts'

const KUSTOMIZE = await findProgram('kustomize')
const LAYOUTS = 60
const MINIMUM_EXACT_SHARE = 0.9

const describeLayout = (layout: Layout): string =>
  Object.entries(layout)
    .map(([path, text]) => `# ${path}\n${text}`)
    .join('\n')

function buildWithKustomize(layout: Layout): Fields[] {
  const folder = mkdtempSync(join(tmpdir(), 'whichrule-layout-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const [path, text] of Object.entries(layout)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
  try {
    const output = execFileSync(KUSTOMIZE, ['build', TOP], { cwd: folder, encoding: 'utf8', stdio: 'pipe' })
    return parseAllDocuments(output).map(document => document.toJS())
  } catch (error) {
    assert.fail(`kustomize rejects the layout: ${error}\n${describeLayout(layout)}`)
  }
}

function buildWithWhichrule(layout: Layout): BuiltObject[] {
  const files = Object.entries(layout).map(([uri, text]) => wholeFile(fileOfText({ uri, text })))
  const project = createSnapshot(files).project()
  const top = project.kustomizationAt(TOP)
  assert.ok(top)
  return listBuiltObjects(runSync(createKustomizeBuilder(project, kubernetesVersion, createReuse())(top)))
}

const random = randomFrom(seed)

const cases = Array.from({ length: LAYOUTS }, () => {
  const layout = randomLayout(random)
  return { layout, compare: once(() => compareObjects(buildWithWhichrule(layout), buildWithKustomize(layout))) }
})

for (const [i, { layout, compare }] of cases.entries())
  test(`layout ${i + 1} of seed ${seed}`, () => {
    const { differences } = compare()
    if (differences.length > 0)
      assert.fail(`The objects differ:\n${differences.map(formatDifference).join('\n')}\n\n${describeLayout(layout)}`)
  })

test('most objects are compared exactly', () => {
  const comparisons = cases.map(({ compare }) => compare())
  const exact = comparisons.reduce((sum, comparison) => sum + comparison.exact, 0)
  const total = comparisons.reduce((sum, comparison) => sum + comparison.total, 0)
  assert.ok(exact > total * MINIMUM_EXACT_SHARE, `Only ${exact} of ${total} objects are compared exactly.`)
})

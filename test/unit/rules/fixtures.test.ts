import assert from 'node:assert/strict'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { describe, it } from 'vitest'
import { analyzers } from '../../../server/src/analyzers/index.ts'
import { once } from '../../../server/src/base/memoize.ts'
import { check, type Problem } from '../../../server/src/index.ts'
import { PRESETS } from '../../../server/src/rules/presets.ts'
import {
  applyFixes,
  drawingOf,
  drawn,
  drawnProblems,
  withExpectedLabel,
  withoutDrawings,
} from '../../support/fixture.ts'

const root = new URL('../../fixtures/', import.meta.url)

const fixtures: { findProblems(): readonly Problem[]; hasFixedFile: boolean }[] = []

for (const folder of readdirSync(root)) {
  describe(`fixtures of ${folder}`, () => {
    for (const file of readdirSync(new URL(`${folder}/`, root))) {
      if (!/\.(yaml|json)$/.test(file) || file.includes('.fixed.')) continue
      const url = new URL(`${folder}/${file}`, root)
      const text = readFileSync(url, 'utf8')
      const kubernetesVersion = /^# on Kubernetes (\S+)$/m.exec(text)?.[1]
      const options = { presets: PRESETS, ...(kubernetesVersion && { kubernetesVersion }) }
      const findProblems = once(() => check([{ uri: url.href, text }], options))

      it(`${file} shows exactly the problems drawn in it`, () => {
        const expected = drawnProblems(text)
        const found = findProblems().map(problem => withExpectedLabel(drawingOf(problem, text), expected))
        assert.deepEqual(sorted(found).map(drawn), sorted(expected).map(drawn))
      })

      const fixed = new URL(url.href.replace(/\.(\w+)$/, '.fixed.$1'))
      fixtures.push({ findProblems, hasFixedFile: existsSync(fixed) })
      if (!existsSync(fixed)) continue
      it(`${file} is fixed by its preferred fixes`, () => {
        const corrected = applyFixes(text, findProblems())
        assert.equal(withoutDrawings(corrected), withoutDrawings(readFileSync(fixed, 'utf8')))
      })
    }
  })
}

/** Without those that need an earlier version of the file. */
const ruleIds = analyzers.flatMap(({ rules }) => rules.filter(({ docs }) => !docs.before).map(({ id }) => id))

it('every rule has a fixture', () => {
  const shown = new Set(fixtures.flatMap(({ findProblems }) => findProblems()).map(({ rule }) => rule))
  assert.deepEqual(
    ruleIds.filter(id => !shown.has(id)),
    [],
  )
})

it('the automatic fixes of every rule are compared with a file (NAME.fixed.yaml)', () => {
  const fixing = findRulesWithFixes(fixtures)
  const compared = findRulesWithFixes(fixtures.filter(({ hasFixedFile }) => hasFixedFile))
  assert.deepEqual(
    ruleIds.filter(id => fixing.has(id) && !compared.has(id)),
    [],
  )
})

function findRulesWithFixes(someFixtures: typeof fixtures): Set<string> {
  const problems = someFixtures.flatMap(({ findProblems }) => findProblems())
  return new Set(problems.filter(({ fixes }) => fixes.some(({ preferred }) => preferred)).map(({ rule }) => rule))
}

const sorted = (all: ReturnType<typeof drawnProblems>) =>
  [...all].sort((a, b) => a.line - b.line || a.start - b.start || a.label.localeCompare(b.label))

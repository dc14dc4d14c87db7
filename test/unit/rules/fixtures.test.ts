import assert from 'node:assert/strict'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { describe, it } from 'vitest'
import { analyzers } from '../../../server/src/analyzers/index.ts'
import { check } from '../../../server/src/index.ts'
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

/** The rules that report something in a fixture, those with automatic fixes, and those whose fixes are compared with a file. */
const shown = new Set<string>()
const fixing = new Set<string>()
const compared = new Set<string>()

for (const folder of readdirSync(root)) {
  describe(`fixtures of ${folder}`, () => {
    for (const file of readdirSync(new URL(`${folder}/`, root))) {
      if (!/\.(yaml|json)$/.test(file) || file.includes('.fixed.')) continue
      const url = new URL(`${folder}/${file}`, root)
      const text = readFileSync(url, 'utf8')
      const kubernetesVersion = /^# on Kubernetes (\S+)$/m.exec(text)?.[1]
      const problems = check([{ uri: url.href, text }], {
        presets: PRESETS,
        ...(kubernetesVersion && { kubernetesVersion }),
      })

      it(`${file} shows exactly the problems drawn in it`, () => {
        const expected = drawnProblems(text)
        const found = problems.map(problem => withExpectedLabel(drawingOf(problem, text), expected))
        assert.deepEqual(sorted(found).map(drawn), sorted(expected).map(drawn))
      })

      const fixed = new URL(url.href.replace(/\.(\w+)$/, '.fixed.$1'))
      for (const { rule, fixes } of problems) {
        shown.add(rule)
        if (fixes.some(({ preferred }) => preferred)) (existsSync(fixed) ? compared : fixing).add(rule)
      }
      if (!existsSync(fixed)) continue
      it(`${file} is fixed by its preferred fixes`, () => {
        const corrected = applyFixes(text, problems)
        assert.equal(withoutDrawings(corrected), withoutDrawings(readFileSync(fixed, 'utf8')))
      })
    }
  })
}

/** Without those that need an earlier version of the file. */
const ruleIds = analyzers.flatMap(({ rules }) => rules.filter(({ docs }) => !docs.before).map(({ id }) => id))

it('every rule has a fixture', () => {
  assert.deepEqual(
    ruleIds.filter(id => !shown.has(id)),
    [],
  )
})

it('the automatic fixes of every rule are compared with a file (NAME.fixed.yaml)', () => {
  assert.deepEqual(
    ruleIds.filter(id => fixing.has(id) && !compared.has(id)),
    [],
  )
})

const sorted = (all: ReturnType<typeof drawnProblems>) =>
  [...all].sort((a, b) => a.line - b.line || a.start - b.start || a.label.localeCompare(b.label))

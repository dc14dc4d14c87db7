import assert from 'node:assert/strict'
import { afterAll, describe, it } from 'vitest'
import { rulePages } from '../../server/src/rules/index.ts'
import { closeEditor } from '../fuzz/editor.ts'
import { inEditor } from './editor.ts'
import { type Growth, longer, moreOf } from './grow.ts'
import { checkText, edited, forms, many, POLICY, rulesFound } from './texts.ts'
import { cpuTime, faultOf, faultsOf, type Measure } from './time.ts'

const timeOf =
  (name: string, use: (text: string) => unknown): Measure =>
  async text =>
    new Map([[name, await cpuTime(() => use(text))]])

const timeInEditor: Measure = text => inEditor(text, cpuTime)

async function growsWell(growths: readonly Growth[], measure: Measure): Promise<void> {
  const faults: string[] = []
  for (const growth of growths) faults.push(...(await faultsOf(growth, measure)))
  assert.deepEqual(faults, [])
}

/**
 * Compares a text with a larger one in the same run. This finds what counting cannot: a slow regular expression or a slow
 * function of the language runs only once.
 */
describe('the CPU time does not grow much faster than the text', () => {
  afterAll(closeEditor)

  for (const { id, docs } of rulePages) {
    const { bad } = docs
    if (bad) it(`when ${id} is checked`, () => growsWell(moreOf(bad, rulesFound), timeOf('checking', checkText)))
  }

  for (const [kind, text] of Object.entries(edited))
    it(`when ${kind} is edited`, () => growsWell(moreOf(text, rulesFound), timeInEditor))
  it('when a text with something long is edited', () => growsWell(longer(POLICY), timeInEditor))

  for (const [name, { text, use }] of Object.entries(forms)) {
    it(`when ${name} is read`, () => growsWell([...moreOf(text, rulesFound), ...longer(text)], timeOf('reading', use)))
  }

  for (const [name, text] of Object.entries(many)) {
    it(`when a file of almost 1 MB has many ${name}`, async () => {
      const copies = Math.floor(900_000 / (text(1_000).length / 1_000))
      assert.deepEqual(await faultOf(text(copies / 4), text(copies), timeOf('checking', checkText)), undefined)
    })
  }
})

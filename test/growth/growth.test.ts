import assert from 'node:assert/strict'
import { afterAll, describe, it } from 'vitest'
import { rulePages } from '../../server/src/rules/index.ts'
import { closeEditor } from '../fuzz/editor.ts'
import { inEditor } from './editor.ts'
import { type Growth, longer, moreOf } from './grow.ts'
import { faultsOf } from './measure.ts'
import { checkText, edited, forms, POLICY, rulesFound } from './texts.ts'

const askAll = (text: string) => inEditor(text, ask => ask())

async function growsWell(growths: readonly Growth[], use: (text: string) => unknown): Promise<void> {
  assert.deepEqual(await faultsOf(growths, use), [])
}

/**
 * Counts how often each piece of code runs for a text and for a larger one, which is the same on every machine. The example of
 * each rule grows in every way that its text allows, so a new rule is covered as soon as it has its documentation.
 */
describe('the work does not grow much faster than the text', () => {
  afterAll(closeEditor)

  for (const { id, docs } of rulePages) {
    const { bad } = docs
    if (bad) it(`when ${id} is checked`, () => growsWell(moreOf(bad, rulesFound), checkText))
  }

  for (const [kind, text] of Object.entries(edited))
    it(`when ${kind} is edited`, () => growsWell(moreOf(text, rulesFound), askAll))
  it('when a text with something long is edited', () => growsWell(longer(POLICY), askAll))

  for (const [name, { text, use }] of Object.entries(forms)) {
    it(`when ${name} is read`, () => growsWell([...moreOf(text, rulesFound), ...longer(text)], use))
  }
})

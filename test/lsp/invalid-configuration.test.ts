import assert from 'node:assert/strict'
import { test } from 'vitest'
import { askAgain, openFolder, type Page } from './click-lens.ts'
import { role } from './history/manifests.ts'

async function clickWith(configuration: string): Promise<Page> {
  const openFile = await openFolder({ '.whichrule.yaml': configuration, 'role.yaml': role('reader', 'pods') })
  const [lens] = await openFile('role.yaml')
  return (await lens?.click()) ?? assert.fail('no sample')
}

test('Explain Match names an error in the configuration, also for everyone who can', async () => {
  const page = await clickWith('targets:\n  shop:\n    chart: charts/shop\n')
  const note = /\.whichrule\.yaml has 2 errors, so a part of it is ignored\. Line 3: .*valid keys are kustomize, helm/
  assert.match(page.sentences.join('\n'), note)
  assert.match((await askAgain(page, { request: 'who can get pods -n shop' })).html, note)
})

test('A valid configuration gets no such note', async () => {
  assert.doesNotMatch((await clickWith('namespace: shop\n')).html, /is ignored/)
})

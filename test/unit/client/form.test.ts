import assert from 'node:assert/strict'
import { test } from 'vitest'
import { formHtml } from '../../../client/src/explain/form.ts'
import type { FormField } from '../../../server/src/lsp/protocol.ts'

const WHO: FormField = { id: 'who', label: 'Who', value: 'any user', isDefault: true, prompt: '' }
const VERB: FormField = { id: 'verb', label: 'Verb', value: 'get', isDefault: false, prompt: '' }

const readAttributes = (html: string, name: string): string[] =>
  Array.from(html.matchAll(new RegExp(`<button[^>]* ${name}="([^"]*)"`, 'g')), ([, value = '']) =>
    value.replaceAll('&quot;', '"'),
  )

const readActions = (html: string): unknown[] => readAttributes(html, 'data-action').map(json => JSON.parse(json))

const PASTE = { command: 'whichrule.explainAgain', parameters: [''] }

test('each field is a labeled button that changes it, and the last button opens an empty text box', () => {
  const html = formHtml('get pods', [WHO, VERB])
  assert.deepEqual(readAttributes(html, 'aria-label'), ['Who: any user', 'Verb: get'])
  assert.deepEqual(readActions(html), [
    { command: 'whichrule.changeField', parameters: ['who'] },
    { command: 'whichrule.changeField', parameters: ['verb'] },
    PASTE,
  ])
  assert.match(html, />Paste an error or command\.\.\.<\/button><\/div>$/)
})

test('a default value is marked', () =>
  assert.deepEqual(formHtml('get pods', [WHO, VERB]).match(/class="value[^<]*/g), [
    'class="value none">any user',
    'class="value">get',
  ]))

test('a request without fields is one button that edits its text', () => {
  const html = formHtml('kubectl logs web', undefined)
  assert.deepEqual(readAttributes(html, 'aria-label'), ['Request: kubectl logs web'])
  assert.deepEqual(readActions(html), [{ command: 'whichrule.explainAgain' }, PASTE])
})

test('values and requests are escaped in the text and in the attributes', () => {
  const value = '"><img src=x>&'
  for (const html of [formHtml('', [{ ...WHO, value }]), formHtml(value, undefined)]) {
    assert.doesNotMatch(html, /<img/)
    assert.equal(html.split('&quot;&gt;&lt;img src=x&gt;&amp;').length - 1, 3)
  }
})

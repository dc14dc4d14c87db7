import assert from 'node:assert/strict'
import { test } from 'vitest'
import { folderWith } from '../support/cli/in-process.ts'
import { inWindow } from './in-window.ts'
import { eventually } from './vscode/index.ts'

const CHART = {
  'Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
  'values.yaml': 'ranges: []\n',
  'values-prod.yaml': 'ranges: [10.0.0.0/8]\n',
  'templates/policy.yaml': `{{- if not .Values.ranges }}{{ fail "list the ranges" }}{{ end }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: closed, namespace: shop}
spec: {podSelector: {}}
`,
}

test('Select Values... makes the answer of a chart with required values definite', async () => {
  await inWindow({ folder: folderWith(CHART), file: 'templates/policy.yaml' }, async code => {
    const seeHeadline = (headline: string) =>
      eventually(async () => assert.equal((await code.answer())[0]?.label, headline))
    await code.explainText('internet -> shop/(app=db) 5432')
    await seeHeadline('Denied by these files')
    await code.form.whenFocused('From')
    await code.answerButton('Select Values...').click()
    const picker = code.page.locator('.quick-input-widget')
    await picker.locator('.monaco-list-row', { hasText: 'values-prod.yaml' }).click()
    await picker.getByRole('button', { name: 'OK' }).click()
    await seeHeadline('Denied')
  })
})

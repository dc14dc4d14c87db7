/** Tours through a script, Terraform, a cloud's admin and an exported log. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'vitest'
import { root } from '../../scripts/paths.ts'
import { folderWith } from '../support/cli/in-process.ts'
import { inWindow } from './in-window.ts'
import { eventually, type VsCode } from './vscode/index.ts'

const TEMPLATE = 'shop/templates/policy.yaml'

const CHART = {
  'shop/Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
  'shop/values.yaml': 'policy:\n  enabled: true\n',
  'shop/templates/pods.yaml': ['web', 'db']
    .map(name => `apiVersion: v1\nkind: Pod\nmetadata: {name: ${name}, labels: {app: ${name}}}\n`)
    .join('---\n'),
  [TEMPLATE]: `{{- if .Values.policy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: db}
spec:
  podSelector: {matchLabels: {app: db}}
  ingress:
    - from: [{podSelector: {matchLabels: {app: web}}}]
      ports: [{port: 5432}]
{{- end }}
`,
}

const INSTALLERS = [
  {
    file: 'deploy.sh',
    text: '#!/bin/sh\nhelm upgrade --install shop ./shop \\\n  --namespace shop \\\n  --set policy.enabled=false\n',
    line: 4,
  },
  {
    file: 'main.tf',
    text: 'resource "helm_release" "shop" {\n  name      = "shop"\n  chart     = "./shop"\n  namespace = "shop"\n  set {\n    name  = "policy.enabled"\n    value = "false"\n  }\n}\n',
    line: 6,
  },
]

const waitForLens = (code: VsCode) => eventually(async () => assert.ok((await code.lenses()).includes('Explain match')))

test.each(INSTALLERS)('an answer links to the line of $file that disables a policy', ({ file, text, line }) =>
  inWindow({ folder: folderWith({ ...CHART, [file]: text }), file: TEMPLATE }, async code => {
    await waitForLens(code)
    await code.clickLens('Explain match')
    const sentence = code.answerPage.locator('.block', { hasText: `${file}:${line} sets policy.enabled` })
    await sentence.waitFor()
    await code.screenshot(`disabled-by-${file}`)
    await sentence.getByRole('link', { name: `${file}:${line}` }).click()
    await code.page.locator('.tab.active', { hasText: file }).waitFor()
    await code.whenCursorAt(`Ln ${line}, Col 1`)
    await code.run('Whichrule: Select Target...')
    await eventually(async () => assert.ok(JSON.stringify(await code.input.read()).includes(file)))
  }),
)

test('an arrow of the diagram opens its answer', () =>
  inWindow({ folder: folderWith(CHART), file: TEMPLATE }, async code => {
    await waitForLens(code)
    await code.run('Whichrule: Show Allowed Connections')
    await code.editorPage.locator('.edge', { hasText: 'TCP 5432' }).first().click()
    await code.answerPage.getByRole('heading', { name: /Allowed on TCP 5432/ }).waitFor()
    await code.screenshot('diagram-answer')
  }))

test("a cloud's admin is a danger, with a link to the grant", () =>
  inWindow({ folder: join(root, 'examples/eks/after') }, async code => {
    await code.run('Whichrule: Explain Error or Command...')
    await code.input.answer('who can become cluster-admin')
    const link = code.answerPage.getByRole('link', { name: 'AccessEntry ci' }).first()
    await link.waitFor()
    await code.screenshot('cloud-admins')
    await link.click()
    await code.page.locator('.tab.active', { hasText: '.tf' }).waitFor()
  }))

test("a user selects a cloud's audit policy for an exported log, with the keyboard", () => {
  const readExample = (name: string) => readFileSync(join(root, 'examples/unused-permissions', name), 'utf8')
  const events = readExample('audit.log')
    .trim()
    .split('\n')
    .map(message => ({ message }))
  const folder = folderWith({ 'access.yaml': readExample('access.yaml'), 'export.json': JSON.stringify({ events }) })
  return inWindow({ folder, file: 'access.yaml' }, async code => {
    const page = code.editorPage
    await waitForLens(code)
    await code.run('Whichrule: Show User Permissions...')
    await code.input.pick('shop/web')
    await page.getByRole('button', { name: 'Find Unused in Audit Logs...' }).press('Enter')
    await code.selectFile(join(code.folder, 'export.json'))
    await code.input.pick('EKS')
    await page.getByRole('heading', { name: /Audit log: 5 events.*EKS/ }).waitFor()
    await page.getByRole('button', { name: 'Remove Unused' }).press('Enter')
    await eventually(async () => assert.equal(await page.locator(':focus').textContent({ timeout: 1_000 }), 'Apply'))
    await code.screenshot('exported-log')
    await code.page.keyboard.press('Enter')
    await page.getByText(/None of \d+ permissions is known to be unused/).waitFor()
  })
})

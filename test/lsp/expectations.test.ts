import assert from 'node:assert/strict'
import { test } from 'vitest'
import type { CodeAction, CompletionList, Diagnostic } from 'vscode-languageserver'
import { openChart } from './chart.ts'

const CONFIG = '.whichrule.yaml'
const ROLE = 'people/role.yaml'
const AUDIT = 'audit.yaml'

const FILES = {
  [CONFIG]: `expect:
  - get pods -n lab --as ada => allowed
  - "get secrets db -n lab --as ada => Metadata"
`,
  [ROLE]: `apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: reader, namespace: lab}
rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: reader, namespace: lab}
roleRef: {kind: Role, name: reader}
subjects: [{kind: User, name: ada}]
`,
  [AUDIT]: 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n  - level: Metadata\n',
}

async function open(configuration = FILES[CONFIG]) {
  const project = await openChart({ ...FILES, [CONFIG]: configuration })
  const { client, uriOf, ask, current } = project
  async function firstDiagnostic(): Promise<Diagnostic> {
    await current(CONFIG)
    const report = await client.pull(undefined, uriOf(CONFIG))
    return (report.kind === 'full' && report.items[0]) || assert.fail('no diagnostic')
  }
  async function showWhyArguments(): Promise<unknown> {
    const diagnostic = await firstDiagnostic()
    const params = { range: diagnostic.range, context: { diagnostics: [diagnostic] } }
    const actions = await ask<CodeAction[]>('textDocument/codeAction', CONFIG, params)
    return actions.find(({ title }) => title === 'Show why')?.command?.arguments
  }
  return { ...project, firstDiagnostic, showWhyArguments }
}

test('An unsaved edit in another file breaks an expectation on its line, which links to the rule', async () => {
  const { problems, edit, firstDiagnostic, showWhyArguments, placeOf, uriOf } = await open()
  assert.deepEqual(await problems(CONFIG), [])
  edit(ROLE, '[get]', '[list]')
  assert.deepEqual(await problems(CONFIG), ['2 expect/unmet'])
  const links = (await firstDiagnostic()).relatedInformation?.map(({ location }) => placeOf(location))
  assert.deepEqual(links, [`${ROLE}:4`])
  assert.deepEqual(await showWhyArguments(), [uriOf(CONFIG), 'get pods -n lab --as ada', 0])
})

test('"Show why" asks about an audit level in the file of the policy', async () => {
  const { edit, showWhyArguments, uriOf } = await open()
  edit(AUDIT, 'Metadata', 'None')
  assert.deepEqual(await showWhyArguments(), [uriOf(AUDIT), 'get secrets db -n lab --as ada', null])
})

test('"Show why" names the target of an expectation', async () => {
  const request = 'shop-web -> shop-db 1'
  const { showWhyArguments, uriOf } = await open(
    `targets:\n  store:\n    helm: shop\n    expect:\n      - ${request} => depends\n`,
  )
  assert.deepEqual(await showWhyArguments(), [uriOf(CONFIG), request, 0, 'store'])
})

test.each([
  ['expect: all good\n', '1 config/invalid-value'],
  ['expect:\n  - get pods: allowed\n', '2 config/invalid-value'],
  ['expect:\n  - get pods -n lab --as ada\n', '2 expect/invalid'],
  ['expect:\n  - get pods -n lab --as ada => alowed\n', '2 expect/invalid'],
  ['expect:\n  - fetch pods => allowed\n', '2 expect/invalid'],
  ['expect:\n  - >-\n    get pods -n lab\n    --as ada => denied\n', '4 expect/unmet'],
])('%j has the problem %s', async (configuration, problem) => {
  assert.deepEqual(await (await open(configuration)).problems(CONFIG), [problem])
})

test.each([
  ['exp', 'expect'],
  ['targets:\n  store:\n    helm: shop\n    e', 'expect'],
  ['expect:\n  - ', 'get pods -n lab --as ada'],
  ['expect:\n- web -> db 80 => ', 'denied'],
  ['targets:\n  store:\n    expect:\n      - get pods => M', 'Metadata'],
])('After %j, "%s" is offered', async (typed, label) => {
  const { ask, edit, problems } = await open('')
  edit(CONFIG, '', typed)
  await problems(CONFIG)
  const lines = typed.split('\n')
  const position = { line: lines.length - 1, character: lines.at(-1)?.length }
  const { items } = await ask<CompletionList>('textDocument/completion', CONFIG, { position })
  assert.ok(
    items.some(item => item.label === label),
    items.map(item => item.label).join(),
  )
})

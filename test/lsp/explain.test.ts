import assert from 'node:assert/strict'
import { test } from 'vitest'
import type { Answers, DocumentInfo, ExplainResult } from '../../server/src/lsp/protocol.ts'
import { parseRequest } from '../../server/src/request/parse-request.ts'
import { startClient, type TestClient, URI, VSCODE } from '../support/lsp/client.ts'

const POLICY = `apiVersion: audit.k8s.io/v1
kind: Policy
rules:
- level: None
  users: ["ä😀"]
- {users: ["ä😀"], verbs: [get], level: Request}
- level: Metadata
`

const ask = (client: TestClient, params: object) =>
  client.connection.sendRequest<ExplainResult>('whichrule/explain', { textDocument: { uri: URI }, ...params })

async function answered(client: TestClient, params: object): Promise<Answers> {
  const result = await ask(client, params)
  assert.ok(result && 'answers' in result, JSON.stringify(result))
  return result
}

test('A request is answered from what the editor shows', async () => {
  const client = await startClient()
  client.open(POLICY)
  const { answers } = await answered(client, { request: 'get pods web-0 -n shop --as alice' })
  assert.deepEqual(
    answers.map(({ title }) => title),
    ['get pods web-0 in shop · alice'],
  )
  const [explanation] = answers[0]?.explanations ?? []
  assert.equal(explanation?.uri, URI)
  assert.deepEqual(
    explanation?.trace.map(({ result }) => result),
    ['no-match', 'no-match', 'match'],
  )
  client.change(2, [{ text: POLICY.replace('["ä😀"], verbs', '[alice], verbs') }])
  const [after] = (await answered(client, { request: 'get pods web-0 -n shop --as alice' })).answers
  assert.deepEqual(
    after?.explanations[0]?.trace.map(({ result }) => result),
    ['no-match', 'match', 'not-reached'],
  )
})

test('A line of kubectl has one answer for each request that it sends', async () => {
  const client = await startClient()
  client.open(POLICY)
  const { request, answers } = await answered(client, { request: 'kubectl scale deploy/web -n shop --replicas 3' })
  assert.ok(answers.length > 1)
  assert.equal(answers.length, request.length)
})

test('An invalid request is answered with the place of its error', async () => {
  const client = await startClient()
  client.open(POLICY)
  const result = await ask(client, { request: 'get pods --az alice' })
  assert.ok(result && 'problem' in result)
  assert.equal(result.problem.offset, 9)
})

test('Only the policy that is asked for answers', async () => {
  const client = await startClient()
  client.open(`${POLICY}---\nkind: ConfigMap\n---\n${POLICY}`)
  const request = 'get pods -n shop --as alice'
  const documents = async (params: object) =>
    (await answered(client, { request, ...params })).answers.flatMap(({ explanations }) =>
      explanations.map(({ document }) => document),
    )
  assert.deepEqual(await documents({}), [0, 2])
  assert.deepEqual(await documents({ document: 2 }), [2])
  assert.deepEqual(await documents({ document: 1 }), [])
  assert.deepEqual(await documents({ document: 9 }), [])
  assert.deepEqual(await documents({ kind: 'audit-policy' }), [0, 2])
  assert.deepEqual(await documents({ kind: 'rbac' }), [])
})

test('The trace is in the characters that the client counts', async () => {
  for (const [encoding, character] of [
    ['utf-16', 17],
    ['utf-8', 20],
  ] as const) {
    const client = await startClient({ capabilities: { ...VSCODE, general: { positionEncodings: [encoding] } } })
    client.open(POLICY)
    const { answers } = await answered(client, { request: 'get pods a -n shop --as alice' })
    const ranges = JSON.stringify(answers)
    assert.ok(ranges.includes(`"line":5,"character":${character}`), `${encoding}: ${ranges}`)
  }
})

test('The version of the settings counts', async () => {
  const client = await startClient({ configuration: () => ({ kubernetesVersion: '1.33-1.35' }) })
  client.open(POLICY)
  const info = await client.connection.sendRequest<DocumentInfo>('whichrule/document', { textDocument: { uri: URI } })
  assert.deepEqual(info, {
    kubernetesVersion: '1.33-1.35',
    objects: [{ kind: 'audit-policy', title: 'Audit policy' }],
  })
})

test('The version that the cluster around a policy names counts, unless the settings have one', async () => {
  const policy = POLICY.replaceAll(/^(?=.)/gm, '    ')
  const text = `kind: KubeadmControlPlane\nspec:\n  version: v1.34.2\n  policy: |\n${policy}`
  const versionWith = async (kubernetesVersion?: string) => {
    const client = await startClient({ configuration: () => ({ kubernetesVersion }) })
    client.open(text)
    const params = { textDocument: { uri: URI } }
    return (await client.connection.sendRequest<DocumentInfo>('whichrule/document', params)).kubernetesVersion
  }
  assert.equal(await versionWith(), '1.34')
  assert.equal(await versionWith('1.36'), '1.36')
})

test('Examples for a policy are requests, those that its rules decide about', async () => {
  const client = await startClient()
  client.open(POLICY)
  const examples = await client.connection.sendRequest<string[]>('whichrule/requestExamples', {
    textDocument: { uri: URI },
  })
  assert.ok(examples.length > 0)
  for (const example of examples) assert.ok('requests' in parseRequest(example), example)
})

const DEFINITION = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.shop.example}
spec: {group: shop.example, scope: Namespaced, names: {kind: Widget, plural: widgets, shortNames: [wd]}}
`

test('A custom resource has the API group that a file defines', async () => {
  const client = await startClient()
  client.open(`${DEFINITION}---\n${POLICY}`)
  const { answers } = await answered(client, { request: 'kubectl get wd -n shop --user alice' })
  assert.deepEqual(
    answers.map(({ title }) => title),
    ['list widgets.shop.example in shop · alice'],
  )
  client.change(2, [{ text: POLICY }])
  const result = await ask(client, { request: 'kubectl get wd -n shop --user alice' })
  assert.ok(result && 'problem' in result)
})

test('Examples for an audit policy use the users and namespaces of other files, unless a rule names its own', async () => {
  const client = await startClient()
  client.open(
    'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n- {level: None, namespaces: [ci]}\n- level: Metadata\n',
  )
  const binding = `apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: view, namespace: web-store}
roleRef: {kind: ClusterRole, name: view}
subjects: [{kind: Group, name: dev}, {kind: User, name: "system:kube-proxy"}, {kind: User, name: jun}]
`
  client.open(binding, 'file:///work/binding.yaml')
  const examples = await client.connection.sendRequest<string[]>('whichrule/requestExamples', {
    textDocument: { uri: URI },
  })
  assert.deepEqual(examples.slice(0, 2), ['get pods web-0 -n web-store --as jun', 'get pods web-0 -n ci --as jun'])
})

test('A question from an audit policy gets no verdict of RBAC', async () => {
  const client = await startClient()
  client.open(POLICY)
  client.open(
    'apiVersion: rbac.authorization.k8s.io/v1\nkind: Role\nmetadata: {name: a, namespace: shop}\n',
    'file:///work/role.yaml',
  )
  for (const params of [{}, { kind: 'audit-policy', document: 0 }]) {
    const { answers } = await answered(client, { request: 'get pods -n shop --as shop/web', ...params })
    assert.deepEqual(
      answers.flatMap(({ explanations }) => explanations.map(({ kind }) => kind)),
      ['audit-policy'],
    )
    assert.doesNotMatch(JSON.stringify(answers), /Denied/)
  }
})

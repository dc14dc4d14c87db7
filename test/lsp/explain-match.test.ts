/** The form asks what the user means, and its answers are worded for the editor. */
import assert from 'node:assert/strict'
import { pathToFileURL } from 'node:url'
import { test } from 'vitest'
import { buildAnswerContent } from '../../client/src/explain/content.ts'
import { toExplainedState } from '../../client/src/explain/explained.ts'
import { filterChoices } from '../../client/src/explain/filter-choices.ts'
import { answerHtml } from '../../client/src/explain/page.ts'
import { createNodeEnvironment } from '../../server/src/lsp/node/node-host.ts'
import {
  ExplainRequest,
  FieldChoicesRequest,
  type FormField,
  ProposeExpectationRequest,
  SampleRequest,
} from '../../server/src/lsp/protocol.ts'
import { folderWith } from '../support/cli/in-process.ts'
import { startClient } from '../support/lsp/client.ts'

async function openFile(files: Record<string, string>, path: string) {
  const folder = pathToFileURL(folderWith(files)).href
  const client = await startClient({ workspaceFolders: [folder], host: createNodeEnvironment(undefined) })
  const { connection } = client
  const textDocument = { uri: `${folder}/${path}` }
  client.open(files[path] ?? '', textDocument.uri)
  return {
    connection,
    textDocument,
    sample: async (line = 0) =>
      (await connection.sendRequest(SampleRequest, { textDocument, position: { line, character: 0 } }))?.request,
    /** Types a text into a field, and presses Enter. */
    async enter(form: { request: string; untouched: string[] }, field: FormField['id'], value: string) {
      const params = { textDocument, document: 0, ...form, field }
      const [listed] = filterChoices(await connection.sendRequest(FieldChoicesRequest, params), value)
      return listed ?? (await connection.sendRequest(FieldChoicesRequest, { ...params, value }))[0] ?? assert.fail()
    },
    async explain(request: string) {
      const response = await connection.sendRequest(ExplainRequest, { textDocument, request })
      const state = toExplainedState({ ...textDocument, request }, response)
      const content = buildAnswerContent(state)
      assert('verdicts' in content && content.verdicts[0] && response && 'answers' in response)
      return {
        ...content.verdicts[0],
        html: answerHtml(state, false),
        shown: response.answers[0]?.explanations[0] ?? assert.fail(),
      }
    },
  }
}

const pod = (name: string, ...ports: number[]) =>
  `apiVersion: v1\nkind: Pod\nmetadata: {name: ${name}, namespace: shop, labels: {app: ${name}}}\nspec: {containers: [{name: main, image: x, ports: [${ports.map(port => `{containerPort: ${port}}`)}]}]}\n`

const policy = (name: string, spec: string) =>
  `apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: ${name}, namespace: shop}\nspec: {${spec}}\n`

const PODS = [pod('api', 8000), pod('redis', 6379), pod('db', 9187, 5432)].join('---\n')
const CLOSED = policy('closed', 'podSelector: {}')

const OVERLAYS = {
  'base/kustomization.yaml': 'resources: [pods.yaml, policies.yaml]\n',
  'base/pods.yaml': PODS,
  'base/policies.yaml': `${CLOSED}---\n${policy('api', 'podSelector: {matchLabels: {app: api}}, ingress: [{}]')}`,
  'dev/kustomization.yaml': 'namespace: dev\nresources: [../base]\n',
  'production/kustomization.yaml': 'resources: [../base]\n',
}

type Change = [field: FormField['id'], typed: string]

const CHANGES: [title: string, changes: Change[], request: string][] = [
  ['becomes the only port of the destination', [['to', 'redis']], 'shop/redis TCP 6379'],
  ['is cleared for a destination with two ports', [['to', 'db']], 'shop/db'],
  ['is cleared for a typed host', [['to', 'example.com']], 'example.com'],
  [
    'stays if the user chose it',
    [
      ['port', '80'],
      ['to', 'redis'],
    ],
    'shop/redis TCP 80',
  ],
  [
    'follows again after DNS has set it',
    [
      ['port', '80'],
      ['to', 'dns'],
      ['to', 'redis'],
    ],
    'shop/redis TCP 6379',
  ],
  [
    'is replaced by that of a typed destination',
    [
      ['port', '80'],
      ['to', 'books:5432'],
    ],
    'books:5432',
  ],
  [
    'is replaced by that of kube-apiserver',
    [
      ['port', '80'],
      ['to', 'kube-apiserver'],
    ],
    'kube-apiserver',
  ],
  ['does not follow From', [['from', 'api']], 'shop/api TCP 8000'],
]

for (const [title, changes, destination] of CHANGES)
  test(`Port ${title}`, async () => {
    const { enter } = await openFile(OVERLAYS, 'base/policies.yaml')
    let form = { request: 'shop/api -> shop/api TCP 8000', untouched: ['port'] }
    for (const [field, typed] of changes) form = await enter(form, field, typed)
    assert.equal(form.request, `shop/api -> ${destination}`)
  })

const auditPolicy = (version: string) =>
  `apiVersion: audit.k8s.io/${version}\nkind: Policy\nrules: [{level: Metadata}]\n`

test('Only an untouched Name is cleared with Resource', async () => {
  const { enter } = await openFile({ 'audit.yaml': auditPolicy('v1') }, 'audit.yaml')
  const request = 'get pods web-0 -n shop'
  assert.equal((await enter({ request, untouched: ['name'] }, 'resource', 'secrets')).request, 'get secrets -n shop')
  assert.equal((await enter({ request, untouched: [] }, 'resource', 'secrets')).request, 'get secrets web-0 -n shop')
})

test('An untouched Name is cleared with a verb for all objects', async () => {
  const { enter } = await openFile({ 'audit.yaml': auditPolicy('v1') }, 'audit.yaml')
  const change = async (verb: string, untouched: string[]) =>
    (await enter({ request: 'get pods web-0 -n shop', untouched }, 'verb', verb)).request
  assert.equal(await change('list', ['name']), 'list pods -n shop')
  assert.equal(await change('delete', ['name']), 'delete pods web-0 -n shop')
  assert.equal(await change('list', []), 'list pods web-0 -n shop')
})

test("Enter takes the copy in the request's overlay, although another overlay has a shorter prefix", async () => {
  const files = {
    ...OVERLAYS,
    'dev/kustomization.yaml': 'namePrefix: dev-\nresources: [../base]\n',
    'production/kustomization.yaml': 'namePrefix: prod-\nresources: [../base]\n',
  }
  const { enter } = await openFile(files, 'base/policies.yaml')
  const choose = async (request: string) => (await enter({ request, untouched: [] }, 'to', 'redis')).label
  assert.equal(await choose('shop/prod-api -> shop/dev-db'), 'shop/prod-redis')
  assert.equal(await choose('internet -> shop/prod-db'), 'shop/prod-redis')
  assert.equal(await choose('shop/dev-api -> dns'), 'shop/dev-redis')
})

test("An untouched Namespace follows Who, if it was the account's own", async () => {
  const { enter } = await openFile({ 'audit.yaml': auditPolicy('v1') }, 'audit.yaml')
  const change = async (namespace: string, untouched: string[]) =>
    (await enter({ request: `list pods -n ${namespace} --as prod/web`, untouched }, 'who', 'dev/web')).request
  assert.equal(await change('prod', ['namespace']), 'list pods -n dev --as dev/web')
  assert.equal(await change('data', ['namespace']), 'list pods -n data --as dev/web')
  assert.equal(await change('prod', []), 'list pods -n prod --as dev/web')
})

test('A peer with the typed name label ranks before a workload with a longer name', async () => {
  const peer = '{podSelector: {matchLabels: {app.kubernetes.io/name: cache, tier: data}}}'
  const text = `${policy('out', `podSelector: {}, egress: [{to: [${peer}]}]`)}---\n${pod('cache-backup')}`
  const { enter } = await openFile({ 'all.yaml': text }, 'all.yaml')
  assert.match((await enter({ request: 'shop/api -> dns', untouched: [] }, 'to', 'cache')).label, /name=cache/)
})

test("If a rule opens none of the pod's ports, the sample has the port behind its Service", async () => {
  const service =
    'apiVersion: v1\nkind: Service\nmetadata: {name: api, namespace: shop}\nspec: {selector: {app: api}, ports: [{port: 80, targetPort: 8000}]}\n'
  const text = [
    policy('in', 'podSelector: {matchLabels: {app: api}}, ingress: [{ports: [{port: 80}]}]'),
    PODS,
    service,
  ].join('---\n')
  const { sample } = await openFile({ 'all.yaml': text }, 'all.yaml')
  assert.match((await sample()) ?? '', /shop\/api TCP 8000$/)
})

test("The sample of a default deny is a connection that it denies, in the file's namespace", async () => {
  const { sample } = await openFile(OVERLAYS, 'base/policies.yaml')
  assert.match((await sample()) ?? '', /^shop\/\w+ → shop\/(redis|db) TCP/)
})

test("From a workload, Enter takes the copy in the file's namespace", async () => {
  const { enter } = await openFile(OVERLAYS, 'base/pods.yaml')
  assert.equal((await enter({ request: 'shop/api -> dns', untouched: ['port'] }, 'to', 'redis')).label, 'shop/redis')
})

const PATCHED = {
  ...OVERLAYS,
  'staging/kustomization.yaml':
    'namespace: staging\nnamePrefix: s-\nresources: [../base]\npatches: [{path: patch.yaml}]\n',
  'staging/patch.yaml': `${pod('redis', 9121)}---\n${policy('api', 'ingress: [{ports: [{port: 8000}]}]')}`,
}

test('In a patch, the sample is about the object that its overlay builds', async () => {
  const { sample } = await openFile(PATCHED, 'staging/patch.yaml')
  assert.equal(await sample(0), 'staging/s-redis -> dns')
  assert.equal(await sample(3), 'internet -> staging/s-redis TCP 9121')
  assert.match((await sample(5)) ?? '', /→ staging\/s-api TCP 8000$/)
})

test("In a patch, Enter takes the copy in the overlay's namespace", async () => {
  const { enter } = await openFile(
    { ...PATCHED, 'other/pod.yaml': pod('s-db').replace('shop', 'mail') },
    'staging/patch.yaml',
  )
  assert.equal(
    (await enter({ request: 'staging/s-api -> dns', untouched: ['port'] }, 'to', 's-db')).label,
    'staging/s-db',
  )
})

test("A chart's message about a required value is folded, and a button replaces the options", async () => {
  const files = {
    'Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
    'templates/pods.yaml': PODS,
    'templates/policy.yaml': `{{ if not .Values.ranges }}{{ fail "list the ranges" }}{{ end }}\n${CLOSED}`,
  }
  const { explain } = await openFile(files, 'templates/policy.yaml')
  const { html, reasonNotes, details } = await explain('shop/api -> shop/redis 6379')
  assert.deepEqual(reasonNotes, ["Not read: the chart's required values, which are not set."])
  assert.match(details.join(), /list the ranges/)
  assert.equal(html.match(/list the ranges/g)?.length, 1)
  assert.match(html, /Select Values\.\.\./)
  assert.doesNotMatch(html, /--values|--set|values are set/)
})

test('The advice on another target names no option', async () => {
  const files = { ...OVERLAYS, '.whichrule.yaml': 'targets: {live: {kustomize: production}}\n' }
  const { explain } = await openFile(files, 'base/policies.yaml')
  const { html } = await explain('dev/api -> dev/redis 6379')
  assert.match(html, /but dev does\. To ask about it, select it in the status bar/)
})

test('A link tells its file from another with the same name', async () => {
  const files = {
    'apps/shop/policy.yaml': `${CLOSED}---\n${PODS}`,
    'apps/mail/policy.yaml': CLOSED.replace('shop', 'mail'),
  }
  const { explain } = await openFile(files, 'apps/mail/policy.yaml')
  assert.equal((await explain('shop/api -> shop/redis 6379')).causes[0]?.place?.name, 'shop/policy.yaml:4')
})

test('Next to an invalid audit policy, Add as Test proposes a comment in the valid one', async () => {
  const files = { 'audit.yaml': `# The policy\n${auditPolicy('v1')}`, 'old.yaml': auditPolicy('v1beta1') }
  const { explain, connection, textDocument } = await openFile(files, 'audit.yaml')
  const request = 'get pods -n shop'
  const { shown } = await explain(request)
  const proposal = await connection.sendRequest(ProposeExpectationRequest, { textDocument, request, shown })
  assert(proposal && 'expectation' in proposal, JSON.stringify(proposal))
  assert.equal(proposal.expectation, `${request} => Metadata`)
  assert.deepEqual(proposal.comment, { ...textDocument, line: 1 })
})

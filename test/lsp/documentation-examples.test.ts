/** Each kind of NetworkPolicy on Kubernetes' page about them can be tried with the form alone, in an empty folder. */
import assert from 'node:assert/strict'
import { pathToFileURL } from 'node:url'
import { test } from 'vitest'
import { createNodeEnvironment } from '../../server/src/lsp/node/node-host.ts'
import {
  ExplainRequest,
  FieldChoicesRequest,
  ProposeExpectationRequest,
  SampleRequest,
} from '../../server/src/lsp/protocol.ts'
import { folderWith } from '../support/cli/in-process.ts'
import { startClient } from '../support/lsp/client.ts'

async function openFolder(text: string) {
  const folder = pathToFileURL(folderWith({ 'policy.yaml': text })).href
  const client = await startClient({ workspaceFolders: [folder], host: createNodeEnvironment(undefined) })
  const textDocument = { uri: `${folder}/policy.yaml` }
  client.open(text, textDocument.uri)
  return { connection: client.connection, textDocument }
}

const policy = (spec: string, namespace = '') =>
  `apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: example${namespace && `, namespace: ${namespace}`}}\nspec: {${spec}}\n`

const DB = 'podSelector: {matchLabels: {role: db}}'
const ALICE = 'namespaceSelector: {matchLabels: {user: alice}}'
const CLIENT = 'podSelector: {matchLabels: {role: client}}'

/** `allowed` has one choice for each peer, and `denied` a choice that no rule allows. */
const EXAMPLES: { name: string; text: string; field: 'from' | 'to'; allowed: string[]; denied?: string }[] = [
  {
    name: 'three sources',
    text: policy(
      `${DB}, policyTypes: [Ingress, Egress], ingress: [{ports: [{port: 6379}], from: [{ipBlock: {cidr: 172.17.0.0/16, except: [172.17.1.0/24]}}, {namespaceSelector: {matchLabels: {project: myproject}}}, {podSelector: {matchLabels: {role: frontend}}}]}], egress: [{to: [{ipBlock: {cidr: 10.0.0.0/24}}], ports: [{port: 5978}]}]`,
      'default',
    ),
    field: 'from',
    allowed: ['172.17.0.1', '(project=myproject)/*', 'default/(role=frontend)', "The pod's node"],
    denied: 'The internet',
  },
  ...['default', ''].flatMap(namespace => [
    {
      name: `a namespace and a pod in "${namespace}"`,
      text: policy(`${DB}, ingress: [{from: [{${ALICE}, ${CLIENT}}]}]`, namespace),
      field: 'from' as const,
      allowed: ['(user=alice)/(role=client)'],
      denied: 'The internet',
    },
    {
      name: `a namespace or a pod in "${namespace}"`,
      text: policy(`${DB}, ingress: [{from: [{${ALICE}}, {${CLIENT}}]}]`, namespace),
      field: 'from' as const,
      allowed: ['(user=alice)/*', 'default/(role=client)'],
      denied: 'The internet',
    },
  ]),
  {
    name: 'several namespaces by label',
    text: policy(
      'podSelector: {matchLabels: {app: myapp}}, policyTypes: [Egress], egress: [{to: [{namespaceSelector: {matchExpressions: [{key: namespace, operator: In, values: [frontend, backend]}]}}]}]',
    ),
    field: 'to',
    allowed: ['(namespace=frontend)/*', '(namespace=backend)/*'],
    denied: 'The internet',
  },
  {
    name: 'a range of ports',
    text: policy(
      `${DB}, policyTypes: [Egress], egress: [{to: [{ipBlock: {cidr: 10.0.0.0/24}}], ports: [{port: 32000, endPort: 32768}]}]`,
      'default',
    ),
    field: 'to',
    allowed: ['10.0.0.1'],
    denied: 'The internet',
  },
  {
    name: 'allow all ingress',
    text: policy('podSelector: {}, ingress: [{}]'),
    field: 'from',
    allowed: ['The internet'],
  },
  {
    name: 'allow all egress',
    text: policy('podSelector: {}, policyTypes: [Egress], egress: [{}]'),
    field: 'to',
    allowed: ['The internet'],
  },
  {
    name: 'deny all ingress',
    text: policy('podSelector: {}, policyTypes: [Ingress]'),
    field: 'from',
    allowed: [],
    denied: 'The internet',
  },
  {
    name: 'deny all egress',
    text: policy('podSelector: {}, policyTypes: [Egress]'),
    field: 'to',
    allowed: [],
    denied: 'The internet',
  },
]

test.each(EXAMPLES)('The form has a choice for each peer of $name', async ({ text, field, allowed, denied }) => {
  const { connection, textDocument } = await openFolder(text)
  const sample = await connection.sendRequest(SampleRequest, { textDocument, position: { line: 1, character: 0 } })
  assert.ok(sample?.request)
  const params = { textDocument, ...sample, request: sample.request }
  const choices = await connection.sendRequest(FieldChoicesRequest, { ...params, field })
  async function addAsTest(request: string) {
    const result = await connection.sendRequest(ExplainRequest, { ...params, request })
    const shown = result && 'answers' in result ? result.answers[0]?.explanations[0] : undefined
    assert.ok(shown, request)
    const proposal = await connection.sendRequest(ProposeExpectationRequest, { textDocument, request, shown })
    return proposal && 'expectation' in proposal ? proposal.expectation : `no test for ${request}: ${shown.verdict}`
  }
  const choose = (label: string) =>
    choices.find(choice => choice.label === label)?.request ?? assert.fail(choices.map(choice => choice.label).join())
  assert.match(await addAsTest(sample.request), allowed.length > 0 ? / -> .* => allowed$/ : / -> .* => denied$/)
  for (const label of allowed) assert.match(await addAsTest(choose(label)), /=> allowed$/)
  if (denied) assert.match(await addAsTest(choose(denied)), /=> denied$/)
})

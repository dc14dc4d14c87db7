import assert from 'node:assert/strict'
import { test } from 'vitest'
import { listRequestChoices, type TextBoxState } from '../../../client/src/explain/choices.ts'
import { filterChoices } from '../../../client/src/explain/filter-choices.ts'
import { explain, whoMay } from '../../../server/src/index.ts'

const list = (state: Partial<TextBoxState>) => listRequestChoices({ typed: '', recent: [], examples: [], ...state })

const rows = (state: Partial<TextBoxState>): string[] => list(state).map(({ kind, label }) => `${kind}: ${label}`)

const POLICY = 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: Metadata}]\n'
const answersTo = (request: string) => ({
  request: [],
  deciding: 0,
  answers: [
    {
      title: request,
      explanations: explain([{ uri: 'policy.yaml', text: POLICY }], request).map(one => ({ ...one, engine: 'Audit' })),
    },
  ],
})

test('an empty box lists the clipboard, recent requests and examples, each request once', () =>
  assert.deepEqual(rows({ clipboard: 'GET /a', recent: ['GET /livez'], examples: ['GET /healthz', 'GET /livez'] }), [
    'clipboard: GET /a',
    'recent: GET /livez',
    'example: GET /healthz',
  ]))

test("the typed text is the first choice, with the policy's answer", () => {
  const typed = 'GET /healthz as alice'
  assert.deepEqual(list({ typed, response: answersTo(typed), recent: [typed] }), [
    { kind: 'typed', label: typed, request: typed, detail: '✓ Logged at level Metadata · The only rule matches' },
  ])
})

test('the preview of "who can" names who has access', () => {
  const text = `apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: admins}
roleRef: {kind: ClusterRole, name: cluster-admin}
subjects: [{kind: User, name: jun}]
`
  const preview = (files: { uri: string; text: string }[]) => {
    const holders = { ...whoMay(files, 'get pods'), title: '', request: { user: null, verb: 'get' } }
    return list({ typed: 'who can get pods', response: { request: [], answers: [], deciding: 0, holders } })[0]?.detail
  }
  assert.equal(preview([{ uri: 'admins.yaml', text }]), 'User jun')
  assert.equal(preview([]), 'no one in these files')
})

test('an invalid request shows the reason and the place of the error', () =>
  assert.deepEqual(list({ typed: 'get pods --frm x', response: { problem: { message: 'No flag.', offset: 9 } } }), [
    { kind: 'problem', label: 'No flag.', request: 'get pods --frm x', detail: 'get pods ▸--frm x' },
  ]))

test('typing filters recent requests and examples', () =>
  assert.deepEqual(rows({ typed: 'HEAL', recent: ['GET /healthz', 'GET /livez'], examples: ['get pods'] }), [
    'typed: HEAL',
    'recent: GET /healthz',
  ]))

test('a request in the clipboard is offered literally, on one line', () => {
  const clipboard = 'kind: Event\nverb: get'
  assert.deepEqual(list({ clipboard }), [
    { kind: 'clipboard', label: 'kind: Event verb: get', request: clipboard, description: 'clipboard' },
  ])
})

const CHOICES = [
  { label: 'podtemplates', name: 'podtemplates' },
  { label: 'pods/exec', name: 'pods/exec', detail: 'kubectl exec' },
  { label: 'pods', name: 'pods', detail: 'po' },
  { label: 'services', name: 'services', detail: 'svc' },
  { label: 'TCP 8080', name: 'TCP 8080', detail: 'rule 80' },
  { label: 'TCP 80', name: 'TCP 80' },
  { label: 'web-team/db', name: 'db' },
  { label: 'shop/old-web', name: 'old-web' },
  { label: 'shop/web-s3', name: 'web-s3' },
  { label: 'shop/web', name: 'web' },
]

test.each([
  ['', CHOICES.map(({ label }) => label)],
  ['pods', ['pods', 'pods/exec']],
  ['pod', ['pods', 'pods/exec', 'podtemplates']],
  ['EXEC', ['pods/exec']],
  ['web', ['shop/web', 'shop/web-s3', 'shop/old-web', 'web-team/db']],
  ['s3', ['shop/web-s3']],
  ['svc', ['services']],
  ['sv', []],
  ['80', ['TCP 80']],
  ['tcp 80', ['TCP 80']],
  ['808', []],
  ['*', []],
  ['/', ['pods/exec', 'web-team/db', 'shop/old-web', 'shop/web-s3', 'shop/web']],
])('typing "%s" into a field leaves %j', (typed, labels) =>
  assert.deepEqual(
    filterChoices(CHOICES, typed).map(({ label }) => label),
    labels,
  ),
)

test('the start of a workload name comes before a set of labels that has the word', () => {
  const choices = [
    { label: 'shop/(app=cryostat,component=reports)' },
    { label: 'shop/cryostat-v4', name: 'cryostat-v4' },
  ]
  assert.deepEqual(filterChoices(choices, 'cryostat'), choices.toReversed())
})

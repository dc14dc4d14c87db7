import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { checkDocument } from '../../../server/src/features/check/diagnostics.ts'
import { type CheckOptions, check } from '../../../server/src/index.ts'
import { parseStream } from '../../../server/src/yaml/parse/stream.ts'
import { admin, cilium, podsWith } from '../../support/allow-manifests.ts'
import { textIn, withEdits } from '../../support/ranges.ts'

const URI = 'file:///own.yaml'

const AUDIT = `apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
- level: None
  resources: [{group: "", resources: [events]}]
- level: Metadata
`

const NETWORK = `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: db, namespace: shop}
spec:
  podSelector: {matchLabels: {app: db}}
  policyTypes: [Ingress]
  ingress:
  - from: [{podSelector: {matchLabels: {app: web}}}]
    ports: [{port: 5432}]
`

const pod = (name: string): string => `apiVersion: v1
kind: Pod
metadata: {name: ${name}, namespace: shop, labels: {app: ${name}}}
spec: {containers: [{name: a, image: a}]}
`

const ROLE = `apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: reader, namespace: shop}
rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]
`

const BINDING = `apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: readers, namespace: shop}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: bob}]
`

const setIn = (text: string): string => text.replaceAll(/^(?=.)/gm, '    ')

/** The words with a problem about expectations, and its message. */
function unmet(text: string, others: readonly string[] = [], options: CheckOptions = {}): string[] {
  const texts = [{ uri: URI, text }, ...others.map((other, i) => ({ uri: `file:///${i}.yaml`, text: other }))]
  return check(texts, options)
    .filter(({ rule }) => rule.startsWith('expect/'))
    .map(({ range, message }) => `${textIn(text, range)}: ${message}`)
}

interface Case {
  it: string
  text: string
  others?: string[]
  options?: CheckOptions
  unmet: string[]
}

const OTHER_KINDS = {
  ClusterNetworkPolicy: admin('Admin', 1, `{ action: Deny, from: [${podsWith('web')}] }`),
  CiliumNetworkPolicy: cilium('db', 'ingressDeny', 'fromEndpoints: [{}]'),
}

const NOT_NONE = 'None: Expected "None", but the answer is "Logged at level Metadata". Rule 2 is the first match.'

const cases: Case[] = [
  ...Object.entries(OTHER_KINDS).map(([kind, text]) => ({
    it: `a connection in a ${kind}`,
    text: `${text}# expect: shop/web -> shop/db TCP 80 => denied\n# expect: shop/web -> shop/db TCP 81 => allowed\n`,
    others: [pod('web'), pod('db')],
    unmet: ['allowed: Expected "allowed", but the answer is "Denied". Ingress ...'],
  })),
  { it: 'the level of a request', text: `# expect: get pods -n shop => Metadata\n${AUDIT}`, unmet: [] },
  {
    it: 'another level',
    text: `# expect: create events -n shop => Metadata\n${AUDIT}`,
    unmet: [
      'Metadata: Expected "Metadata", but the answer is "Not logged". Rule 1 is the first match, and it has level None.',
    ],
  },
  {
    it: 'nothing if its comment lacks "expect:", and prose is no expectation',
    text: `# Expected : get pods -n shop => None\n# except get pods=>None\n#   list pods => None\n# Expect: nothing else\n${AUDIT}# expect: get pods => Metadata\n`,
    unmet: ['get pods -n shop', 'get pods', 'list pods'].map(
      request => `${request}: This expectation is never checked, ...`,
    ),
  },
  {
    it: 'nothing if a comment has an arrow, and no file has an expectation',
    text: `# list pods => None\n${AUDIT}`,
    unmet: [],
  },
  { it: 'nothing if it is commented out', text: `# # expect: get pods => None\n${AUDIT}`, unmet: [] },
  {
    it: 'a policy in a string',
    text: `kind: ConfigMap\ndata:\n  policy: |\n${setIn(`# expect: get pods => None\n${AUDIT}`)}`,
    unmet: [NOT_NONE],
  },
  {
    it: 'pods and roles in other files',
    text: `# expect: shop/web -> shop/db 5432 => allowed\n# expect: shop/web -> shop/db 80 => allowed\n${NETWORK}`,
    others: [pod('web'), pod('db')],
    unmet: [
      'allowed: Expected "allowed", but the answer is "Denied". Ingress rule 1 of shop/db allows TCP 5432, not TCP 80.',
    ],
  },
  {
    it: 'a connection that depends on something unknown',
    text: `# expect: shop/* -> shop/db 5432 => allowed\n# expect: shop/* -> shop/db 5432 => depends\n${NETWORK}`,
    others: [pod('db')],
    unmet: [
      'allowed: Expected "allowed", but the answer is "Depends". It is allowed if shop/* has app=web. Ingress rule 1 of shop/db allows it, from pods with app=web in shop.',
    ],
  },
  {
    it: 'an audit policy that depends on a template',
    text: `# expect: get pods => Metadata\n${AUDIT.replace('resources: [{', 'users: ["{{ .Values.user }}"]\n  #')}`,
    unmet: [
      'Metadata: Expected "Metadata", but the answer is "Depends". Rule 1 may match, depending on template values.',
    ],
  },
  {
    it: 'what a user can do',
    text: `# expect: get pods web -n shop --as bob => allowed\n# expect: list pods -n shop --as bob => allowed\n${ROLE}`,
    others: [BINDING],
    unmet: [
      'allowed: Expected "allowed", but the answer is "Denied". Rule 1 of Role shop/reader allows get, not list.',
    ],
  },
  {
    it: 'the request of a command that fails first',
    text: `# expect: kubectl exec web -n shop --user bob => allowed\n${ROLE}`,
    others: [BINDING],
    unmet: [
      'allowed: Expected "allowed", but the answer to "get pods/exec web in shop · bob" is "Denied". No rule of Role shop/reader allows it.',
    ],
  },
  {
    it: 'the namespace that files are applied to',
    text: `# expect: get pods web -n shop --as bob => allowed\n${ROLE.replace(', namespace: shop', '')}`,
    others: [BINDING.replace(', namespace: shop', '')],
    options: { namespace: 'ops' },
    unmet: [
      'allowed: Expected "allowed", but the answer is "Denied". RoleBinding ops/readers applies only in namespace ops, not in shop.',
    ],
  },
  {
    it: 'a request that cannot be read',
    text: `# expect: get pods -x shop => Metadata\n${AUDIT}`,
    unmet: ['-x shop: ...'],
  },
  {
    it: 'a connection above a policy that knows none',
    text: `# expect: shop/web -> shop/db 5432 => allowed\n${AUDIT}`,
    unmet: ['shop/web -> shop/db 5432: No policy here answers such requests.'],
  },
  {
    it: 'the answer of another kind of policy',
    text: `# expect: get pods => allowed\n${AUDIT}`,
    unmet: ['allowed: "allowed" is not a possible answer. Use None, Metadata, Request, RequestResponse or depends.'],
  },
  {
    it: 'the document after a comment at the start of a file',
    text: `# expect: get pods => None\n---\n${AUDIT}`,
    unmet: [NOT_NONE],
  },
  {
    it: 'another document',
    text: `# expect: get pods => None\nkind: ConfigMap\napiVersion: v1\n---\n${AUDIT}`,
    unmet: [NOT_NONE],
  },
  {
    it: 'a file without a policy',
    text: 'kind: ConfigMap\napiVersion: v1\n# expect: get pods => Metadata\n',
    unmet: ['get pods: This is not checked, because the file has no policy. Move the comment to that of the policy.'],
  },
  { it: 'words in other files', text: '# expect: a list => of words\nkind: ConfigMap\napiVersion: v1\n', unmet: [] },
  {
    it: 'settings, which cannot turn it off',
    text: `# expect: get pods => None\n${AUDIT}`,
    options: { rules: { 'expect/unmet': 'off' } },
    unmet: [NOT_NONE],
  },
]

describe('an expectation is about', () => {
  for (const { it: title, text, others, options, unmet: expected } of cases)
    it(title, () => {
      const found = unmet(text, others, options)
      assert.deepEqual(
        found.map((one, i) =>
          expected[i]?.endsWith('...') && one.startsWith(expected[i].slice(0, -3)) ? expected[i] : one,
        ),
        expected,
      )
    })
})

const fixes = [
  ['get pods => None', 'Expect "Metadata" (only if the change is intended)', 'get pods => Metadata'],
  ['get pods => metadata', 'Change to "Metadata"', 'get pods => Metadata'],
  ['get pods', 'Add "=> Metadata"', 'get pods => Metadata'],
  ['get pods =>', 'Add "=> Metadata"', 'get pods => Metadata'],
] as const

for (const [before, title, after] of fixes)
  it(`"${title}" makes "${before}" right, but not automatically`, () => {
    const text = `# expect: ${before}\n${AUDIT}`
    const [problem] = check([{ uri: URI, text }])
    const fix = problem?.fixes.find(fix => fix.title === title)
    assert.equal(fix?.safe, false)
    assert.equal(withEdits(text, fix?.edits ?? []), `# expect: ${after}\n${AUDIT}`)
  })

it('nothing is said about connections while the other files are unknown', () => {
  const stream = parseStream(`# expect: shop/web -> shop/db 80 => allowed\n${NETWORK}`)
  assert.deepEqual(
    stream.documents.flatMap(document => checkDocument(URI, document, {})),
    [],
  )
})

it('The last of many policies can decide about a pod that is in no file', () => {
  const others = Array.from({ length: 30 }, (_, i) => NETWORK.replaceAll('db', `db${i}`))
  const last = NETWORK.replace('{matchLabels: {app: db}}', '{}').replace('5432', '80')
  others.push(NETWORK.replaceAll('db', 'cache').replace('5432', '82'))
  const comments = ['82 => depends', '80 => allowed', '81 => denied', '5432 => depends'].map(
    end => `# expect: shop/web -> shop/* ${end}\n`,
  )
  const text = comments.join('') + [...others, last, pod('web')].join('---\n')
  assert.deepEqual(
    check([{ uri: URI, text }]).filter(({ rule }) => rule.startsWith('expect/')),
    [],
  )
})

import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { type ClusterContext, typed } from './typing.ts'

interface Row extends ClusterContext {
  it: string
  before: string
  /** "⇥" accepts the first suggestion, a line break is Enter. */
  keys: string
  after: string
}

const audit = (rules: string): string => `apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n${rules}`
const netpol = (spec: string): string => `apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nspec:\n${spec}`
const role = (rules: string): string => `apiVersion: rbac.authorization.k8s.io/v1\nkind: Role\n${rules}`
const binding = (rest: string): string => `apiVersion: rbac.authorization.k8s.io/v1\nkind: RoleBinding\n${rest}`

const goesOn: Row[] = [
  {
    it: 'a rule of an audit policy',
    before: audit('  - level: Metadata|'),
    keys: '\nver⇥',
    after: audit('  - level: Metadata\n    verbs: [|]'),
  },
  {
    it: 'a rule whose dashes are in the column of the key',
    before: audit('- level: Metadata|'),
    keys: '\nver⇥',
    after: audit('- level: Metadata\n  verbs: [|]'),
  },
  {
    it: 'a rule between others',
    before: audit('  - level: None\n    users: [a]\n  - level: Metadata|\n  - level: Request'),
    keys: '\nver⇥',
    after: audit('  - level: None\n    users: [a]\n  - level: Metadata\n    verbs: [|]\n  - level: Request'),
  },
  {
    it: 'an entry of resources',
    before: audit('  - level: None\n    resources:\n      - group: ""|'),
    keys: '\n⇥',
    after: audit('  - level: None\n    resources:\n      - group: ""\n        resources: [|]'),
  },
  {
    it: 'a port',
    before: netpol('  ingress:\n    - ports:\n        - port: 80|'),
    keys: '\n⇥⇥',
    after: netpol('  ingress:\n    - ports:\n        - port: 80\n          protocol: TCP|'),
  },
  {
    it: 'a peer',
    before: netpol('  ingress:\n    - from:\n        - podSelector: {}|'),
    keys: '\n⇥',
    after: netpol('  ingress:\n    - from:\n        - podSelector: {}\n          namespaceSelector:\n            |'),
  },
  {
    it: 'a rule of a role',
    before: role('rules:\n  - apiGroups: [""]|'),
    keys: '\n⇥',
    after: role('rules:\n  - apiGroups: [""]\n    resources: [|]'),
  },
  {
    it: 'a subject',
    before: binding('subjects:\n  - kind: User|'),
    keys: '\n⇥ada',
    after: binding('subjects:\n  - kind: User\n    name: ada|'),
  },
]

const begins: Row[] = [
  {
    it: 'another rule, for a key that the one above has',
    before: audit('  - level: None|'),
    keys: '\nle⇥',
    after: audit('  - level: None\n  - level: None|'),
  },
  {
    it: 'another rule below one of several lines',
    before: audit('  - level: None\n    verbs: [get]\n  |'),
    keys: 'le⇥Met⇥',
    after: audit('  - level: None\n    verbs: [get]\n  - level: Metadata|'),
  },
  {
    it: 'another rule, below the entries of one',
    before: audit('  - level: None\n    resources:\n      - group: ""\n        resources: [pods]|'),
    keys: '\nle⇥',
    after: audit('  - level: None\n    resources:\n      - group: ""\n        resources: [pods]\n  - level: None|'),
  },
  {
    it: 'another rule, with a dash in the column of a list in the one above',
    before: audit('  - level: None\n    verbs:\n      - get|'),
    keys: '\n- le⇥',
    after: audit('  - level: None\n    verbs:\n      - get\n  - level: None|'),
  },
  {
    it: 'another rule, with a dash in the column of its entries',
    before: audit('  - level: None\n    resources:\n      - group: apps|\n  - level: Metadata'),
    keys: '\n⇤- le⇥',
    after: audit('  - level: None\n    resources:\n      - group: apps\n  - level: None|\n  - level: Metadata'),
  },
  {
    it: 'the next key of a rule, below its entries',
    before: audit('  - level: None\n    resources:\n      - group: apps|'),
    keys: '\nver⇥',
    after: audit('  - level: None\n    resources:\n      - group: apps\n    verbs: [|]'),
  },
  {
    it: 'another list of rules, below a port',
    before: netpol('  ingress:\n    - ports:\n        - port: 80|'),
    keys: '\neg⇥',
    after: netpol('  ingress:\n    - ports:\n        - port: 80\n  egress:\n    - to:\n        - |'),
  },
  { it: 'the first rule', before: audit('|').replace(/\n\|$/, '|'), keys: '\n⇥⇥', after: audit('  - level: None|') },
  {
    it: 'the first rule in an editor that leaves the cursor below the key',
    before: audit('|').replace(/\n\|$/, '|'),
    keys: '\n⇥⇥',
    indentation: 'keep',
    after: audit('  - level: None|'),
  },
  {
    it: 'the value of a key behind a dash',
    before: netpol('  ingress:\n    - from:\n        - podSelector:|'),
    keys: '\n⇥',
    after: netpol('  ingress:\n    - from:\n        - podSelector:\n            matchLabels:\n              |'),
  },
  {
    it: 'the first entry of a list behind a dash',
    before: netpol('  ingress:\n    - ports:|'),
    keys: '\n⇥53',
    after: netpol('  ingress:\n    - ports:\n        - port: 53|'),
  },
]

const words: Row[] = [
  {
    it: 'a word with its dash and the quotes of the others',
    before: audit('  - level: None\n    verbs:\n      - "get"|'),
    keys: '\nli⇥',
    after: audit('  - level: None\n    verbs:\n      - "get"\n      - "list"|'),
  },
  {
    it: 'the first word below its key',
    before: role('rules:\n  - verbs:|'),
    keys: '\n⇥',
    after: role('rules:\n  - verbs:\n      - get|'),
  },
  {
    it: 'the first word behind its key, in brackets as the others are',
    before: audit('  - level: None\n    users: ["ada"]\n    verbs|'),
    keys: ':⇥',
    after: audit('  - level: None\n    users: ["ada"]\n    verbs: ["get"]|'),
  },
  {
    it: 'the first word behind its key, with a dash as the others are, and no blank stays behind the key',
    before: audit('  - level: None\n    users:\n      - ada\n    verbs|'),
    keys: ': li⇥',
    after: audit('  - level: None\n    users:\n      - ada\n    verbs:\n      - list|'),
  },
  {
    it: 'another word in brackets',
    before: audit('  - level: None\n    verbs: [get|]'),
    keys: ', ⇥',
    after: audit('  - level: None\n    verbs: [get, list|]'),
  },
]

const byHand: Row[] = [
  {
    it: 'the next key of a rule, below a list in it',
    before: audit('  - level: None\n    resources:\n      - group: apps|'),
    keys: '\nverbs: [get]',
    after: audit('  - level: None\n    resources:\n      - group: apps\n    verbs: [get]|'),
  },
  {
    it: 'another rule, with a dash in the column of its entries',
    before: audit('  - level: None\n    resources:\n      - group: apps|'),
    keys: '\n⇤- level: None',
    after: audit('  - level: None\n    resources:\n      - group: apps\n  - level: None|'),
  },
  {
    it: 'a key of a rule in an editor that puts the cursor below its dash',
    before: audit('  - level: None|'),
    keys: '\nverbs: [get]',
    indentation: 'keep',
    after: audit('  - level: None\n    verbs: [get]|'),
  },
  {
    it: 'the first key of the next part, below labels',
    before: 'apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata:\n  labels:\n    app: web|',
    keys: '\nspec:',
    after: 'apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata:\n  labels:\n    app: web\nspec:|',
  },
  {
    it: 'a label, which can have any name',
    before: netpol('  podSelector:\n    matchLabels:\n      app: web|'),
    keys: '\nteam: a',
    after: netpol('  podSelector:\n    matchLabels:\n      app: web\n      team: a|'),
  },
  {
    it: 'a key that the rule already has, where it was typed',
    before: audit('  - level: None|'),
    keys: '\nlevel: None',
    after: audit('  - level: None\n    level: None|'),
  },
]

const headers: Row[] = [
  { it: 'apiVersion before any template', before: '|', keys: 'apiV⇥netw⇥', after: 'apiVersion: networking.k8s.io/v1|' },
  {
    it: 'the kinds of the apiVersion',
    before: 'apiVersion: networking.k8s.io/v1|',
    keys: '\nk⇥⇥\n⇥⇥web',
    after: 'apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata:\n  name: web|',
  },
  {
    it: 'the kind after other fields',
    before: 'apiVersion: networking.k8s.io/v1\nmetadata:\n  name: web|',
    keys: '\nk⇥⇥',
    after: 'apiVersion: networking.k8s.io/v1\nmetadata:\n  name: web\nkind: NetworkPolicy|',
  },
  {
    it: 'the apiVersion of the kind',
    before: '|\nkind: CSIDriver',
    keys: 'ap⇥⇥',
    after: 'apiVersion: storage.k8s.io/v1|\nkind: CSIDriver',
  },
]

const DRIVER_IN_USE = `apiVersion: v1
kind: Pod
metadata: { name: web }
spec:
  volumes: [{ name: data, csi: { driver: files.csi.example.com } }]
`

const metadata: Row[] = [
  {
    it: 'name, namespace, labels, annotations',
    before: role('metadata:|'),
    keys: '\n⇥web\n⇥shop\n⇥a: b\n',
    after: role('metadata:\n  name: web\n  namespace: shop\n  labels:\n    a: b\n    |'),
  },
  {
    it: 'no namespace for what has none',
    before: 'apiVersion: storage.k8s.io/v1\nkind: CSIDriver\nmetadata:\n  name: a|',
    keys: '\n⇥',
    after: 'apiVersion: storage.k8s.io/v1\nkind: CSIDriver\nmetadata:\n  name: a\n  labels:\n    |',
  },
  {
    it: 'the driver that a pod uses',
    before: 'apiVersion: storage.k8s.io/v1\nkind: CSIDriver\nmetadata:|',
    keys: '\n⇥⇥',
    beside: DRIVER_IN_USE,
    after: 'apiVersion: storage.k8s.io/v1\nkind: CSIDriver\nmetadata:\n  name: files.csi.example.com|',
  },
]

const documents: Row[] = [
  {
    it: 'an audit policy',
    before: '|',
    keys: 'ap⇥aud⇥\n⇥⇥\n⇥Non⇥\nus⇥ada⇲\nver⇥⇥⇲\n⇤le⇥Met⇥\nreso⇥apps⇲',
    after: `${audit(`  - level: None
    users: [ada]
    verbs: [get]
  - level: Metadata
    resources:
      - group: apps|`)}`,
  },
  {
    it: 'a NetworkPolicy',
    before: '|',
    keys: 'ap⇥net⇥\n⇥⇥\n⇥⇥web\n⇥shop\n⇤⇥⇥⇥app: web\n⇤⇤⇥⇥⇲\n⇥⇥⇥app: shop\n⇤⇤⇤⇤⇥80',
    after: `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: web
  namespace: shop
spec:
  podSelector:
    matchLabels:
      app: web
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app: shop
      ports:
        - port: 80|`,
  },
  {
    it: 'a Role',
    before: '|',
    keys: 'ap⇥rb⇥\n⇥Ro⇥\n⇥⇥web\n⇥shop\n⇤⇥',
    after: `apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: web
  namespace: shop
rules:
  - apiGroups: [|]
    resources: [pods]
    verbs: [get, list, watch]`,
  },
]

const tables: Record<string, Row[]> = {
  'below an item its next key is offered:': goesOn,
  'where something begins there is its dash and indentation:': begins,
  'words of a list are written as the others are:': words,
  'a key that is typed in full moves to its column:': byHand,
  'the first lines are offered:': headers,
  'metadata begins with what people write:': metadata,
  'a whole document is written by its first suggestions:': documents,
}

for (const [name, rows] of Object.entries(tables))
  describe(name, () => {
    for (const { it: title, before, keys, after, ...clusterContext } of rows)
      it(title, async () => assert.equal(await typed(before, keys, clusterContext), after))
  })

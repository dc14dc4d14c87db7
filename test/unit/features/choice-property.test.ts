/** The three properties of the choice of deployments, on random repositories with all four sources. */
import assert from 'node:assert/strict'
import fc from 'fast-check'
import { test } from 'vitest'
import { check, diff, explain, reach, type SourceText } from '../../../server/src/index.ts'
import { runsOf } from '../../amount.ts'

const RBAC = 'apiVersion: rbac.authorization.k8s.io/v1'
const metadata = (name: string, namespace: string) => `metadata: {name: ${name}, namespace: ${namespace}}`

const pod = (name: string, namespace: string, app: string) =>
  `apiVersion: v1\nkind: Pod\nmetadata: {name: ${name}, namespace: ${namespace}, labels: {app: ${app}}}\nspec: {containers: [{name: a, image: a}]}`

const account = (name: string, namespace: string) =>
  `apiVersion: v1\nkind: ServiceAccount\n${metadata(name, namespace)}`

const policy = (name: string, namespace: string, spec: string) =>
  `apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\n${metadata(name, namespace)}\nspec: ${spec}`

const role = (name: string, namespace: string, verb: string) =>
  `${RBAC}\nkind: Role\n${metadata(name, namespace)}\nrules: [{apiGroups: [""], resources: [pods], verbs: [${verb}]}]`

const binding = (name: string, namespace: string, roleName: string) =>
  `${RBAC}\nkind: RoleBinding\n${metadata(name, namespace)}\nroleRef: {kind: Role, name: ${roleName}}\nsubjects: [{kind: ServiceAccount, name: web}]`

const DENY_ALL = '{podSelector: {}}'
const ADMIT_WEB =
  '{podSelector: {matchLabels: {app: db}}, ingress: [{from: [{podSelector: {matchLabels: {app: web}}}]}]}'
const SPECS = [DENY_ALL, ADMIT_WEB, '{podSelector: {matchLabels: {app: other}}}']

/** Objects in one namespace, with so few names that folders often repeat each other. */
function objectsIn(namespace: string) {
  const name = fc.constantFrom('a', 'b')
  const anyObject = fc.oneof(
    fc
      .tuple(fc.constantFrom('web', 'db', 'tool'), fc.constantFrom('web', 'db', 'other'))
      .map(([name, app]) => pod(name, namespace, app)),
    fc.constantFrom('web', 'tool').map(name => account(name, namespace)),
    fc.tuple(name, fc.constantFrom(...SPECS)).map(([name, spec]) => policy(name, namespace, spec)),
    fc.tuple(name, fc.constantFrom('get', 'list')).map(([name, verb]) => role(name, namespace, verb)),
    fc.tuple(name, name).map(([name, roleName]) => binding(name, namespace, roleName)),
  )
  return fc.uniqueArray(anyObject, { minLength: 1, maxLength: 4, selector: identityOf })
}

const identityOf = (text: string) => /kind: (\w+)\nmetadata: \{name: (\w+)/.exec(text)?.slice(1).join()

const SOURCES = {
  files: (folder: string, text: string): SourceText[] => [{ uri: `${folder}/all.yaml`, text }],
  kustomization: (folder: string, text: string): SourceText[] => [
    { uri: `${folder}/all.yaml`, text },
    { uri: `${folder}/kustomization.yaml`, text: 'resources: [all.yaml]' },
  ],
  chart: (folder: string, text: string): SourceText[] => [
    { uri: `${folder}/Chart.yaml`, text: `apiVersion: v2\nname: chart-${folder}\nversion: 1.0.0` },
    { uri: `${folder}/templates/all.yaml`, text },
  ],
  flux: (folder: string, text: string): SourceText[] => [
    { uri: `${folder}/apps/all.yaml`, text },
    {
      uri: `${folder}/cluster/sync.yaml`,
      text: `apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\n${metadata('apps', 'flux-system')}\nspec: {path: ${folder}/apps, sourceRef: {kind: GitRepository, name: flux-system}}`,
    },
  ],
}

type Source = keyof typeof SOURCES

const anySource = fc.constantFrom<Source>('files', 'kustomization', 'chart', 'flux')

const toFolder = (source: Source, folder: string, texts: readonly string[]) =>
  SOURCES[source](folder, texts.join('\n---\n'))

const repositoryIn = (namespace: string, maxLength: number) =>
  fc
    .array(fc.tuple(anySource, objectsIn(namespace)), { minLength: 1, maxLength })
    .map(folders => folders.flatMap(([source, texts], i) => toFolder(source, `${namespace}${i}`, texts)))

/** A single file would count as a selection. */
const FURTHER_FILE = { uri: 'values.yaml', text: 'a: 1' }
const CONNECTION = 'shop/web -> shop/db 80'
const API_REQUEST = 'get pods -n shop --as system:serviceaccount:shop:web'

const answerOf = (files: readonly SourceText[], request: string) => explain([...files, FURTHER_FILE], request)[0]

function verdictOf(files: readonly SourceText[], request: string) {
  const outcome = answerOf(files, request)?.outcome
  return outcome && 'allowed' in outcome ? outcome.allowed : 'depends'
}

test('files that a question does not concern never change its verdict', () => {
  fc.assert(
    fc.property(repositoryIn('shop', 5), repositoryIn('blog', 8), (files, others) => {
      for (const request of [CONNECTION, API_REQUEST])
        assert.equal(verdictOf([...files, ...others], request), verdictOf(files, request), request)
    }),
    { numRuns: runsOf(300) },
  )
})

/** Objects that turn a verdict in any cluster: no random policy has rules for egress, and no binding takes a permission away. */
const TURNING = [
  { request: CONNECTION, from: true, texts: [policy('z', 'shop', '{podSelector: {}, policyTypes: [Egress]}')] },
  { request: API_REQUEST, from: false, texts: [role('z', 'shop', 'get'), binding('z', 'shop', 'z')] },
]

test.each(TURNING)(
  'if a folder would change the verdict of $request, the answer names it',
  ({ request, from, texts }) => {
    const subjects = fc.tuple(anySource, objectsIn('shop')).map(([source, objects]) => {
      const all = [pod('web', 'shop', 'web'), pod('db', 'shop', 'db'), account('web', 'shop'), ...objects]
      return toFolder(source, 'apps', [...new Map(all.map(text => [identityOf(text), text])).values()])
    })
    const turning = fc
      .tuple(anySource, objectsIn('shop'))
      .map(([source, objects]) => toFolder(source, 'turning', [...objects, ...texts]))
    fc.assert(
      fc.property(subjects, repositoryIn('shop', 2), turning, (...parts) => {
        const files = parts.flat()
        if (verdictOf(files, request) !== from) return
        assert.match(answerOf(files, request)?.notes.join('\n') ?? '', /With .*turning.* (?:too|instead): /)
      }),
      { numRuns: runsOf(1000) },
    )
  },
)

test('more combinations than are tried are a gap', () => {
  const choices = Array.from({ length: 9 }, (_, i) =>
    ['a', 'b'].flatMap(side => SOURCES.files(`${side}${i}`, policy(`p${i}`, 'shop', DENY_ALL))),
  ).flat()
  const [answer] = explain([...choices, ...SOURCES.files('pods', pod('db', 'shop', 'db'))], '10.0.0.1 -> shop/db 80')
  assert.match(answer?.verdict ?? '', /^Depends: .*too many to try/)
})

/** Puts each object into one of three folders, so that no two conflict. At most the first folder is an entry point. */
const anyLayout = fc
  .tuple(
    anySource,
    fc.array(fc.constantFrom<Source>('files', 'kustomization', 'chart'), { minLength: 2, maxLength: 2 }),
    fc.infiniteStream(fc.nat(2)).map(stream => [...stream.take(8)]),
  )
  .map(
    ([first, others, places]) =>
      (texts: readonly string[]) =>
        [first, ...others].flatMap((source, folder) => {
          const inFolder = texts.filter((_, i) => places[i] === folder)
          return inFolder.length > 0 ? toFolder(source, `part${folder}`, inFolder) : []
        }),
  )

const CHANGES = [
  {
    request: API_REQUEST,
    list: 'permissions',
    objects: (isAllowed: boolean) => [
      account('web', 'shop'),
      binding('a', 'shop', 'a'),
      role('a', 'shop', isAllowed ? 'get' : 'list'),
    ],
  },
  {
    request: CONNECTION,
    list: 'connections',
    objects: (isAllowed: boolean) => [
      pod('web', 'shop', isAllowed ? 'web' : 'other'),
      pod('db', 'shop', 'db'),
      policy('a', 'shop', ADMIT_WEB),
    ],
  },
] as const

test.each(CHANGES)('if a change turns the verdict of $request, diff lists it', ({ request, list, objects }) => {
  fc.assert(
    fc.property(anyLayout, layOut => {
      const [before, after] = [layOut(objects(false)), layOut(objects(true))]
      if (verdictOf(before, request) !== false || verdictOf(after, request) !== true) return
      assert.notDeepEqual(diff([...before, FURTHER_FILE], [...after, FURTHER_FILE])[list], [], JSON.stringify(after))
    }),
    { numRuns: runsOf(600) },
  )
})

test('a cell of reach is the answer of explain, unless the list names what it does not show', () => {
  fc.assert(
    fc.property(anyLayout, fc.subarray(SPECS), (layOut, specs) => {
      const policies = specs.map((spec, i) => policy(`p${i}`, 'shop', spec))
      const files = layOut([pod('web', 'shop', 'web'), pod('db', 'shop', 'db'), ...policies])
      const { ends, matrix, verdicts, notes } = reach([...files, FURTHER_FILE])
      if (notes.some(note => note.includes('Not shown: '))) return
      const [from, to] = ['web', 'db'].map(name => ends.findIndex(end => 'name' in end && end.name === name))
      const cell = verdicts[matrix[from ?? -1]?.[to ?? -1] ?? -1]
      assert.equal(cell && cell.ports.length > 0, verdictOf(files, CONNECTION), JSON.stringify(files))
    }),
    { numRuns: runsOf(300) },
  )
})

const EGRESS = {
  closed: '{podSelector: {}, policyTypes: [Egress], egress: [{ports: [{port: 80}]}]}',
  open: '{podSelector: {}, policyTypes: [Egress], egress: [{}]}',
  rejected: '{podSelector: {}, policyTypes: [Egress], egress: [{ports: [{port: 70000}]}, {}]}',
}

test('check, explain and diff agree about the same cluster', () => {
  const policies = fc.array(fc.tuple(fc.constantFrom('a', 'b'), fc.constantFrom(...Object.values(EGRESS))), {
    maxLength: 4,
  })
  fc.assert(
    fc.property(anySource, policies, (source, anySpecs) => {
      // Only kubectl applies an object twice.
      const specs = source === 'files' ? anySpecs : [...new Map(anySpecs)]
      const toFiles = (texts: readonly string[]) => toFolder(source, 'shop', [pod('web', 'shop', 'web'), ...texts])
      const files = toFiles(specs.map(([name, spec]) => policy(name, 'shop', spec)))
      const isBlocked = verdictOf(files, 'shop/web -> kube-system/kube-dns UDP 53') === false
      assert.equal(
        check(files).some(({ rule }) => rule === 'netpol/dns-blocked'),
        isBlocked,
        'check',
      )
      const closed = diff(files, toFiles([])).connections.filter(({ before }) =>
        before.some(({ protocol }) => protocol === 'UDP'),
      )
      assert.equal(closed.length > 0, isBlocked, 'diff')
    }),
    { numRuns: runsOf(300) },
  )
})

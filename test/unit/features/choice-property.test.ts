/** The two properties of the choice of deployments, on random repositories. */
import assert from 'node:assert/strict'
import fc from 'fast-check'
import { test } from 'vitest'
import { check, diff, explain, type SourceText } from '../../../server/src/index.ts'
import { runsOf } from '../../amount.ts'

const RBAC = 'apiVersion: rbac.authorization.k8s.io/v1'
const metadata = (name: string, namespace: string) => `metadata: {name: ${name}, namespace: ${namespace}}`

const pod = (name: string, namespace: string, app: string) =>
  `apiVersion: v1\nkind: Pod\nmetadata: {name: ${name}, namespace: ${namespace}, labels: {app: ${app}}}\nspec: {containers: [{name: a, image: a}]}`

const policy = (name: string, namespace: string, spec: string) =>
  `apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\n${metadata(name, namespace)}\nspec: ${spec}`

const role = (name: string, namespace: string, verb: string) =>
  `${RBAC}\nkind: Role\n${metadata(name, namespace)}\nrules: [{apiGroups: [""], resources: [pods], verbs: [${verb}]}]`

const binding = (name: string, namespace: string, roleName: string) =>
  `${RBAC}\nkind: RoleBinding\n${metadata(name, namespace)}\nroleRef: {kind: Role, name: ${roleName}}\nsubjects: [{kind: ServiceAccount, name: web}]`

const SPECS = [
  '{podSelector: {}}',
  '{podSelector: {matchLabels: {app: db}}, ingress: [{from: [{podSelector: {matchLabels: {app: web}}}]}]}',
  '{podSelector: {matchLabels: {app: other}}}',
]

/** Objects in one namespace, with so few names that folders often repeat each other. */
function objectsIn(namespace: string, names: readonly string[]) {
  const name = fc.constantFrom(...names)
  return fc.oneof(
    fc
      .tuple(fc.constantFrom('web', 'db'), fc.constantFrom('web', 'db', 'other'))
      .map(([name, app]) => pod(name, namespace, app)),
    fc.tuple(name, fc.constantFrom(...SPECS)).map(([name, spec]) => policy(name, namespace, spec)),
    fc.tuple(name, fc.constantFrom('get', 'list')).map(([name, verb]) => role(name, namespace, verb)),
    fc.tuple(name, name).map(([name, roleName]) => binding(name, namespace, roleName)),
  )
}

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

const identityOf = (text: string) => /kind: (\w+)\nmetadata: \{name: (\w+)/.exec(text)?.slice(1).join()

function repositoryIn(namespace: string, sources: readonly (keyof typeof SOURCES)[], maxLength: number) {
  const objects = fc.uniqueArray(objectsIn(namespace, ['a', 'b']), { minLength: 1, maxLength: 4, selector: identityOf })
  return fc
    .array(fc.tuple(fc.constantFrom(...sources), objects), { minLength: 1, maxLength })
    .map(folders => folders.flatMap(([source, texts], i) => SOURCES[source](`${namespace}${i}`, texts.join('\n---\n'))))
}

const README = { uri: 'values.yaml', text: 'a: 1' }
const REQUESTS = ['shop/web -> shop/db 80', 'get pods -n shop --as system:serviceaccount:shop:web']

const verdictOf = (files: readonly SourceText[], request: string) =>
  explain([...files, README], request).map(({ outcome }) => 'allowed' in outcome && outcome.allowed)[0] ?? 'depends'

test('files that a question does not concern never change its verdict', () => {
  const unrelated = repositoryIn('blog', ['files', 'kustomization', 'chart', 'flux'], 8)
  fc.assert(
    fc.property(repositoryIn('shop', ['files', 'kustomization', 'chart'], 5), unrelated, (files, others) => {
      for (const request of REQUESTS)
        assert.equal(verdictOf([...files, ...others], request), verdictOf(files, request), request)
    }),
    { numRuns: runsOf(150) },
  )
})

test('more combinations than are tried are a gap', () => {
  const choices = Array.from({ length: 9 }, (_, i) =>
    ['a', 'b'].flatMap(side => SOURCES.files(`${side}${i}`, policy(`p${i}`, 'shop', '{podSelector: {}}'))),
  ).flat()
  const [answer] = explain([...choices, ...SOURCES.files('pods', pod('db', 'shop', 'db'))], '10.0.0.1 -> shop/db 80')
  assert.match(answer?.verdict ?? '', /^Depends: .*too many to try/)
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
  const toFiles = (specs: readonly [string, string][]) => {
    const texts = [pod('web', 'shop', 'web'), ...specs.map(([name, spec]) => policy(name, 'shop', spec))]
    return SOURCES.files('shop', texts.join('\n---\n'))
  }
  fc.assert(
    fc.property(policies, specs => {
      const files = toFiles(specs)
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
    { numRuns: runsOf(150) },
  )
})

import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { describe, test } from 'vitest'
import { type Diff, diff, openWorkspace, type SourceText } from '../../../server/src/index.ts'
import { runsOf } from '../../support/amount.ts'
import { describeOmission } from './project.ts'

type Files = Record<string, string>

const textsOf = (files: Files): SourceText[] => Object.entries(files).map(([uri, text]) => ({ uri, text }))
const compare = (before: Files, changes: Files): Diff => diff(textsOf({ ...before, ...changes }), textsOf(before))

/** "+secrets with vault=true", "? templates/role.yaml:7, …" */
const summaryOf = ({ permissions, notCompared }: Diff): string[] => [
  ...permissions.map(({ change, rule, dependsOn = [] }) =>
    [`${change === 'gained' ? '+' : '-'}${rule.resources}`, ...dependsOn].join(' ').replace('an installation ', ''),
  ),
  ...notCompared.map(({ reason }) => `? ${reason}`),
]

const RBAC = 'apiVersion: rbac.authorization.k8s.io/v1'
const rule = (resource: string) => `- {apiGroups: [""], resources: [${resource}], verbs: [get]}\n`
const role = (rules: string) => `${RBAC}\nkind: ClusterRole\nmetadata: {name: web}\nrules:\n${rule('pods')}${rules}`
const BINDING = `${RBAC}\nkind: ClusterRoleBinding\nmetadata: {name: web}\nroleRef: {kind: ClusterRole, name: web}\nsubjects: [{kind: User, name: ada}]\n`
const when = (condition: string, text: string) => `{{- if ${condition} }}\n${text}{{- end }}\n`

const CHART: Files = {
  'chart/Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n',
  'chart/values.yaml': 'vault: false\nmetrics: true\ntoken: ""\nmode: none\nsources: [service]\nextraRules: []\n',
  'chart/templates/binding.yaml': BINDING,
  'chart/templates/role.yaml': role(''),
}
const ROLE = 'chart/templates/role.yaml'
const SECRETS = rule('secrets')

describe('a change behind a value is shown with its value', () => {
  test.each([
    ['.Values.vault', 'vault=true'],
    ['not .Values.metrics', 'metrics=false'],
    ['eq .Values.mode "crd"', 'mode=crd'],
    ['has "node" .Values.sources', 'sources={node}'],
    ['and .Values.vault (not .Values.metrics)', 'metrics=false and vault=true'],
    ['.Values.undeclared', 'undeclared=true'],
  ])('%s', (condition, values) => {
    assert.deepEqual(summaryOf(compare(CHART, { [ROLE]: role(when(condition, SECRETS)) })), [`+secrets with ${values}`])
  })

  test('a condition in a variable', () => {
    const template = role(`{{- $isOn := .Values.vault }}\n${when('$isOn', SECRETS)}`)
    assert.deepEqual(summaryOf(compare(CHART, { [ROLE]: template })), ['+secrets with vault=true'])
  })

  test('a rule that only has an effect once a value chooses the kind', () => {
    const chosen = (text: string) => text.replaceAll('kind: Cluster', 'kind: {{ if .Values.vault }}Cluster{{ end }}')
    const before = {
      ...CHART,
      [ROLE]: chosen(role('')),
      'chart/templates/binding.yaml': BINDING.replace('kind: ClusterRoleB', chosen('kind: ClusterRoleB')).replace(
        '{kind: ClusterRole,',
        '{kind: "{{ if .Values.vault }}Cluster{{ end }}Role",',
      ),
    }
    assert.deepEqual(summaryOf(compare(before, { [ROLE]: chosen(role(rule('nodes'))) })), [
      '+nodes with vault=true',
      '? Role default/web',
    ])
  })

  test('a choice within a line', () => {
    const template = role(rule('"{{ ternary `secrets` `pods` .Values.vault }}"'))
    assert.deepEqual(summaryOf(compare(CHART, { [ROLE]: template })), ['+secrets with vault=true'])
  })

  test('a file that the template of a ConfigMap prints as a further object', () => {
    const before = {
      ...CHART,
      'chart/templates/map.yaml': `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: web}\n${when('.Values.vault', '{{ .Files.Get "extra.txt" | b64dec }}\n')}`,
      'chart/extra.txt': '',
    }
    const changes = {
      'chart/extra.txt': btoa(
        `---\n${BINDING.replace('{name: web}', '{name: extra}').replace('name: ada', 'name: bob')}`,
      ),
    }
    assert.deepEqual(summaryOf(compare(before, changes)), ['+pods with vault=true'])
  })

  test('a removed rule', () => {
    const before = { ...CHART, [ROLE]: role(when('.Values.vault', SECRETS)) }
    assert.deepEqual(summaryOf(compare(before, { [ROLE]: role('') })), ['-secrets with vault=true'])
  })

  test('a new condition around an old rule', () => {
    const before = { ...CHART, [ROLE]: role(SECRETS) }
    assert.deepEqual(summaryOf(compare(before, { [ROLE]: role(when('.Values.metrics', SECRETS)) })), [
      '-secrets with metrics=false',
    ])
  })

  test('a subchart that is disabled', () => {
    const before = {
      ...Object.fromEntries(Object.entries(CHART).map(([path, text]) => [path.replace('chart/', 'charts/web/'), text])),
      'Chart.yaml':
        'apiVersion: v2\nname: shop\nversion: 1.0.0\ndependencies: [{name: web, version: 1.0.0, condition: web.enabled}]\n',
      'values.yaml': 'web: {enabled: false}\n',
    }
    assert.deepEqual(summaryOf(compare(before, { 'charts/web/templates/role.yaml': role(SECRETS) })), [
      '+secrets with web.enabled=true',
    ])
  })

  test('a new file of values next to the chart is a what-if', () => {
    const before = { ...CHART, [ROLE]: role(when('.Values.vault', SECRETS)) }
    for (const path of ['chart/ci/vault.yaml', 'production.yaml']) {
      const { permissions } = compare(before, { [path]: 'vault: true\nkind: DaemonSet\nmode: none\n' })
      assert.deepEqual(
        permissions.map(({ target, rule, onlyWith }) => [target, rule.resources, onlyWith]),
        [[path, ['secrets'], path]],
      )
    }
  })
})

describe('what cannot be enabled is not compared', () => {
  test('a condition that no value decides', () => {
    assert.deepEqual(summaryOf(compare(CHART, { [ROLE]: role(when('gt .Release.Revision 1', SECRETS)) })), [
      `? ${ROLE}:6 (unknown: other values or the cluster)`,
    ])
  })

  test('a choice by the namespace of the release', () => {
    const template = role(rule('"{{ ternary `secrets` `pods` (eq .Release.Namespace `prod`) }}"'))
    assert.deepEqual(summaryOf(compare(CHART, { [ROLE]: template })), [
      `? ${ROLE}:6 (unknown: other values or the cluster)`,
    ])
  })

  test('a template that fails in both versions is listed once, and is not an error', () => {
    const failing = role('{{ .Values.license.key }}\n')
    const { notCompared } = compare({ ...CHART, [ROLE]: failing }, { [ROLE]: `# A comment\n${failing}` })
    assert.deepEqual(
      notCompared.map(({ isError }) => isError),
      [undefined],
    )
  })

  test('a binding in a ResourceSet', () => {
    const set = `apiVersion: fluxcd.controlplane.io/v1\nkind: ResourceSet\nmetadata: {name: team}\nspec:\n  resources:\n    - ${BINDING.replaceAll('\n', '\n      ')}`
    assert.deepEqual(summaryOf(compare({}, { 'set.yaml': set })), ['? the objects of ResourceSet team (not evaluated)'])
  })

  test('a Kustomization in a ResourceSet', () => {
    const set = `apiVersion: fluxcd.controlplane.io/v1\nkind: ResourceSet\nmetadata: {name: team}\nspec:\n  resourcesTemplate: |\n    kind: Kustomization\n    spec: {path: << inputs.path >>}\n`
    assert.deepEqual(summaryOf(compare({}, { 'set.yaml': set })), ['? the objects of ResourceSet team (not evaluated)'])
  })

  test('rules that the values have to supply', () => {
    const template = role('{{- with .Values.extraRules }}\n{{ toYaml . }}\n{{- end }}\n')
    assert.deepEqual(summaryOf(compare(CHART, { [ROLE]: template })), [
      `? ${ROLE}:7 (unknown: other values or the cluster)`,
    ])
  })

  test('a file that Helm ignores', () => {
    const before = { ...CHART, 'chart/.helmignore': 'extra.yaml\n' }
    assert.deepEqual(summaryOf(compare(before, { 'chart/templates/extra.yaml': BINDING })), [
      '? chart/templates/extra.yaml (not applied)',
    ])
  })
})

const deployment = (container: string) =>
  `apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\nspec:\n  template:\n    spec:\n      containers:\n        - name: web\n${container}`

test.each<[string, Files]>([
  ['documentation', { 'chart/README.md': 'How to install it' }],
  ['a comment', { [ROLE]: `${role('')}{{/* A comment */}}\n# Another one\n` }],
  [
    'a CRD behind any condition',
    { 'chart/templates/crd.yaml': when('.Release.IsUpgrade', 'kind: CustomResourceDefinition\n') },
  ],
  [
    'an argument behind any condition',
    {
      'chart/templates/web.yaml': deployment(
        `          args:\n${when('.Release.IsUpgrade', '            - --migrate\n')}`,
      ),
    },
  ],
  ['a workflow', { '.github/workflows/test.yaml': 'on: push\njobs: {}\n' }],
])('%s stays quiet', (_, changes) => {
  const { connections, ...rest } = compare({ ...CHART, 'chart/templates/web.yaml': deployment('') }, changes)
  assert.deepEqual([connections, summaryOf({ ...rest, connections })], [[], []])
})

test('a label in a helper is not compared if no value switches it on', () => {
  const helper = (labels: string) => ({
    'chart/templates/_labels.tpl': `{{- define "labels" }}\napp: web\n${labels}{{- end }}\n`,
  })
  const pod = 'apiVersion: v1\nkind: Pod\nmetadata:\n  name: web\n  labels: {{ include "labels" . | nindent 4 }}\n'
  const before = { ...CHART, ...helper(''), 'chart/templates/pod.yaml': pod }
  assert.deepEqual(summaryOf(compare(before, helper(when('eq .Release.Namespace "prod"', 'role: admin\n')))), [
    '? chart/templates/_labels.tpl:4 (unknown: other values or the cluster)',
  ])
})

test('a changed condition with more values than are tried is not compared', () => {
  const toggles = Array.from({ length: 70 }, (_, i) => `(not .Values.off${i})`).join(' ')
  const before = { ...CHART, [ROLE]: role(SECRETS) }
  assert.deepEqual(summaryOf(compare(before, { [ROLE]: role(when(`and ${toggles}`, SECRETS)) })), [
    '-secrets with off0=true',
    `? ${ROLE}:6 (unknown: other values or the cluster)`,
  ])
})

describe('a remote chart that is not in the cache', () => {
  const release = (version: string, interval: string, values: string) => ({
    'release.yaml': `apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: web, namespace: shop}\nspec:\n  interval: ${interval}\n  chartRef: {kind: OCIRepository, name: web}\n  values: ${values}\n`,
    'source.yaml': `apiVersion: source.toolkit.fluxcd.io/v1\nkind: OCIRepository\nmetadata: {name: web, namespace: shop}\nspec: {url: "oci://example.com/web", ref: {tag: ${version}}}\n`,
  })
  const before = release('1.0.0', '1h', '{image: {tag: a}, password: old}')

  test('has one line with the versions and the changed keys, and no value', () => {
    const { notCompared } = compare(before, release('2.0.0', '1h', '{image: {tag: b}, password: new}'))
    assert.deepEqual(
      notCompared.map(item => [describeOmission(item), item.needsDownload]),
      [
        [
          'release.yaml:7 changes chart web: version 1.0.0 → 2.0.0, and sets image.tag and password | The chart is not downloaded',
          true,
        ],
      ],
    )
  })

  test('sees a new empty map', () => {
    const { notCompared } = compare(before, release('1.0.0', '1h', '{image: {tag: a}, password: old, podSelector: {}}'))
    assert.deepEqual(notCompared[0]?.change.setKeys, ['podSelector'])
  })

  test('stays quiet if neither its version nor its values change', () => {
    assert.deepEqual(
      compare(before, release('1.0.0', '5m', '\n    password: "old"\n    image: {tag: a}')).notCompared,
      [],
    )
  })
})

test('a patch for remote resources is not compared, but an image tag next to them stays quiet', () => {
  const kustomization = (tag: string) =>
    `resources: ["https://example.com/web.yaml"]\npatches: [{path: patch.yaml}]\nimages: [{name: web, newTag: ${tag}}]\n`
  const before = { 'kustomization.yaml': kustomization('a'), 'patch.yaml': role('') }
  assert.deepEqual(summaryOf(compare(before, { 'kustomization.yaml': kustomization('b') })), [])
  assert.deepEqual(compare(before, { 'patch.yaml': role(SECRETS) }).notCompared.map(describeOmission), [
    'patch.yaml:6 changes patch.yaml for https://example.com/web.yaml | The source is not downloaded',
  ])
})

test('a role that is lost is shown although its overlay is no longer an alternative to another one', () => {
  const before = {
    'a/kustomization.yaml': 'resources: [role.yaml]',
    'a/role.yaml': role(''),
    'b/kustomization.yaml': 'resources: [role.yaml]',
    'b/role.yaml': role(SECRETS),
    'people/binding.yaml': BINDING,
  }
  assert.match(summaryOf(compare(before, { 'b/kustomization.yaml': 'resources: []' })).join('\n'), /^-secrets/m)
})

const NAMESPACES = ['shop', 'blog']
const namespace = fc.constantFrom(...NAMESPACES)
const app = fc.constantFrom('web', 'db')

const objectNamed = (name: string) =>
  fc.oneof(
    fc
      .tuple(fc.constantFrom('a', 'b'), fc.constantFrom('pods', 'secrets'))
      .map(([id, resource]) => `${RBAC}\nkind: ClusterRole\nmetadata: {name: ${id}}\nrules:\n${rule(resource)}`),
    fc
      .tuple(namespace, fc.constantFrom('a', 'b', 'view'), fc.constantFrom('ada', 'bob'))
      .map(
        ([place, id, user]) =>
          `${RBAC}\nkind: RoleBinding\nmetadata: {name: ${name}, namespace: ${place}}\nroleRef: {kind: ClusterRole, name: ${id}}\nsubjects: [{kind: User, name: ${user}}]\n`,
      ),
    fc
      .tuple(namespace, app, app)
      .map(
        ([place, to, from]) =>
          `apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: ${name}, namespace: ${place}}\nspec: {podSelector: {matchLabels: {app: ${to}}}, ingress: [{from: [{podSelector: {matchLabels: {app: ${from}}}}]}]}\n`,
      ),
  )

/** The ways in which a folder can deploy an object, or hide it. */
const LAYOUTS: ((folder: string, text: string) => Files)[] = [
  (folder, text) => ({ [`${folder}/a.yaml`]: text }),
  (folder, text) => ({ [`${folder}/a.yaml`]: text, [`${folder}/kustomization.yaml`]: 'resources: [a.yaml]' }),
  (folder, text) => ({
    [`${folder}/a.yaml`]: text,
    [`${folder}/kustomization.yaml`]: 'resources: [a.yaml]\nnamespace: blog',
  }),
  (folder, text) => ({ [`${folder}/a.yaml`]: text, [`${folder}/kustomization.yaml`]: 'resources: []' }),
  (folder, text) => ({
    [`${folder}/a.yaml`]: text,
    [`${folder}/kustomization.yaml`]: 'resources: [a.yaml, "https://example.com/b.yaml"]',
  }),
]

const PODS: Files = {
  'pods/pods.yaml': NAMESPACES.flatMap(place =>
    ['web', 'db'].map(
      name =>
        `apiVersion: v1\nkind: Pod\nmetadata: {name: ${name}, namespace: ${place}, labels: {app: ${name}}}\nspec: {containers: [{name: a}]}\n`,
    ),
  ).join('---\n'),
}

const QUESTIONS = NAMESPACES.flatMap(place => [
  ...['ada', 'bob'].flatMap(user => ['pods', 'secrets'].map(resource => `get ${resource} -n ${place} --as ${user}`)),
  `${place}/web -> ${place}/db 80`,
  `${place}/db -> ${place}/web 80`,
])

function answersOf(files: Files): unknown[] {
  const workspace = openWorkspace(textsOf(files))
  return QUESTIONS.map(question => workspace.explain(question)[0]?.word)
}

/** "Depends" also means that the files do not mention a user or a pod. Nothing opens or closes if they begin to. */
function isDifferent(question: string, before: unknown, after: unknown): boolean {
  const notByDefault = question.startsWith('get') ? 'Allowed' : 'Denied'
  return before !== after && [before, after].includes(notByDefault)
}

test('if a verdict differs between two snapshots, the diff has an entry or something that is not compared', async () => {
  const folderNamed = (name: string) =>
    fc.tuple(fc.constantFrom(...LAYOUTS), objectNamed(name)).map(([layout, text]) => layout(name, text))
  const folders = fc.tuple(folderNamed('x'), folderNamed('y'), folderNamed('z'))
  let differing = 0
  await fc.assert(
    fc.property(folders, folders, fc.nat(2), (old, edited, changed) => {
      const [before, after] = [old, old.with(changed, edited[changed] ?? {})].map(
        (parts): Files => Object.assign({}, PODS, ...parts),
      ) as [Files, Files]
      const [was, now] = [answersOf(before), answersOf(after)]
      if (!QUESTIONS.some((question, i) => isDifferent(question, was[i], now[i]))) return
      differing++
      const { permissions, connections, notCompared } = diff(textsOf(after), textsOf(before))
      assert.ok(permissions.length + connections.length + notCompared.length > 0)
    }),
    { numRuns: runsOf(200) },
  )
  assert.ok(differing > runsOf(20))
})

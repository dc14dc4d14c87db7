/** Projects with replacements, changed kinds, charts and mistakes. test/cluster/recordings.test.ts gives them to kustomize. */
import { inline, ROLE, withBase } from './overlays.ts'

/** A text is the kustomization of the only overlay. */
type Files = string | Record<string, string>

const projectOf = (title: string, files: Files) =>
  withBase(title, typeof files === 'string' ? { 'prod/kustomization.yaml': files } : files)

const projectsOf = (table: Record<string, Files>) =>
  Object.entries(table).map(([title, files]) => projectOf(title, files))

const patchTarget = (select: string, path: string, rest = '') =>
  `{ select: { ${select} }, fieldPaths: ["${path}"]${rest && `, ${rest}`} }`
const replacement = (source: string, ...patchTargets: string[]) =>
  `{ ${source}, targets: [${patchTargets.join(', ')}] }`
const replacements = (...items: string[]) => `replacements: [${items.join(', ')}]`

const ACCOUNT_NAME = 'source: { kind: ServiceAccount, name: manager }'
const TO_SUBJECT = patchTarget('kind: RoleBinding', 'subjects.1.name')
const RENAME_ACCOUNT = replacements(
  replacement('sourceValue: my-manager', patchTarget('kind: ServiceAccount', 'metadata.name')),
)
const CREATE = 'options: { create: true }'

const REPLACEMENTS: Record<string, Files> = {
  'replacements with values': replacements(
    replacement('sourceValue: watch', patchTarget('kind: Role', 'rules.1.verbs.0')),
    replacement('sourceValue: "80"', patchTarget('kind: NetworkPolicy', 'spec.ingress.0.ports.0.port')),
  ),
  'replacements of parts': replacements(
    replacement(
      'source: { kind: NetworkPolicy, fieldPath: spec.egress.0.to.0.podSelector.matchLabels.k8s-app, options: { delimiter: "-", index: 1 } }',
      ...[-1, 5, 1].map(index =>
        patchTarget('kind: RoleBinding', 'subjects.1.name', `options: { delimiter: "-", index: ${index} }`),
      ),
    ),
  ),
  'replacements that create fields': replacements(
    replacement(ACCOUNT_NAME, patchTarget('kind: Role', 'metadata.labels.[example.com/owner]', CREATE)),
    replacement(
      'source: { kind: Service, fieldPath: spec.selector }',
      patchTarget('kind: NetworkPolicy', 'spec.egress.0.to.0.namespaceSelector.matchLabels', CREATE),
    ),
  ),
  'a replacement in an item with a name': replacements(
    replacement(
      'source: { kind: RoleBinding, fieldPath: "subjects.[name=manager].namespace" }',
      patchTarget('kind: RoleBinding', 'subjects.[name=other].namespace'),
    ),
  ),
  'a replacement in items with a part of a name': replacements(
    replacement('sourceValue: other-manager', TO_SUBJECT),
    replacement('sourceValue: prod', patchTarget('kind: RoleBinding', 'subjects.[name=manager].namespace')),
  ),
  'a replacement in all items': replacements(
    replacement('sourceValue: watch', patchTarget('kind: Role', 'rules.*.verbs.*')),
  ),
  'a replacement that rejects objects': replacements(
    replacement(
      'sourceValue: prod',
      patchTarget(
        'namespace: system',
        'metadata.namespace',
        'reject: [{ kind: Role }, { name: leader }, { kind: ServiceAccount }]',
      ),
    ),
  ),
  'replacements in files': {
    'prod/kustomization.yaml': replacements('{ path: single.yaml }', '{ path: list.yaml }'),
    'prod/single.yaml': replacement(ACCOUNT_NAME, TO_SUBJECT),
    'prod/list.yaml': `- ${replacement('sourceValue: watch', patchTarget('kind: Role', 'rules.1.verbs.0'))}`,
  },
  'a replacement in a component': {
    'prod/kustomization.yaml': 'components: [../copy]\nnamePrefix: my-',
    'copy/kustomization.yaml': `kind: Component\napiVersion: kustomize.config.k8s.io/v1alpha1\n${replacements(replacement(ACCOUNT_NAME, TO_SUBJECT))}`,
  },
  'a replacement whose source has a prefix': `namePrefix: my-\n${replacements(replacement(ACCOUNT_NAME, TO_SUBJECT))}`,
  'a replacement whose target has had three names': {
    'named/kustomization.yaml': 'namePrefix: my-',
    'prod/kustomization.yaml': `resources: [../named]\nnameSuffix: -x\n${replacements(replacement('sourceValue: watch', patchTarget('kind: Role, name: my-leader', 'rules.1.verbs.0')))}`,
  },
  'a replaced name that bindings follow': `namespace: prod\n${RENAME_ACCOUNT}`,
  'a replaced name that bindings do not follow': RENAME_ACCOUNT,
}

const toKind = (kind: string) => `- { op: replace, path: /kind, value: ${kind} }`
const patches = (...items: string[]) =>
  `patches: [${items.map(item => item.slice('patches: ['.length, -1)).join(', ')}]`
const ROLE_TO_CLUSTER = inline(`${toKind('ClusterRole')}\n- { op: remove, path: /metadata/namespace }`, 'kind: Role')
const REFERENCE_TO_CLUSTER = inline('- { op: replace, path: /roleRef/kind, value: ClusterRole }', 'kind: RoleBinding')
const withOptions = (options: string, patch: string) => patch.replace('[{ ', `[{ options: { ${options} }, `)
const OTHER_ROLE = ROLE.replace('kind: Role', 'kind: ClusterRole').replace('leader', 'reader')

const PATCHES: Record<string, Files> = {
  'a changed kind with a prefix': `namePrefix: my-\n${patches(ROLE_TO_CLUSTER, REFERENCE_TO_CLUSTER)}`,
  'a changed kind that roleRef does not have': `namePrefix: my-\n${ROLE_TO_CLUSTER}`,
  'a changed kind after a prefix': {
    'named/kustomization.yaml': 'namePrefix: my-',
    'prod/kustomization.yaml': `resources: [../named]\n${patches(ROLE_TO_CLUSTER, REFERENCE_TO_CLUSTER)}`,
  },
  'kinds that get a namespace': `namespace: prod\nnamePrefix: my-\n${patches(
    inline(toKind('Role'), 'kind: ClusterRole'),
    inline(`${toKind('RoleBinding')}\n- { op: replace, path: /roleRef/kind, value: Role }`, 'kind: ClusterRoleBinding'),
  )}`,
  'a patch with allowKindChange': `namePrefix: my-\n${patches(withOptions('allowKindChange: true', inline(OTHER_ROLE, 'kind: Role')), REFERENCE_TO_CLUSTER)}`,
  'a patch with allowNameChange': withOptions('allowNameChange: true', inline(OTHER_ROLE, 'kind: Role')),
  'a patch for the name that an earlier patch gives': patches(
    inline('- { op: replace, path: /metadata/name, value: reader }', 'kind: Role'),
    inline(ROLE.replace('leader', 'reader')),
  ),
  'a test that passes': inline(
    '- { op: test, path: /rules/1/verbs, value: [list] }\n- { op: remove, path: /rules/1 }',
    'kind: Role',
  ),
  'yes and no as strings': {
    'prod/kustomization.yaml': 'resources: [../base, words.yaml]',
    'prod/words.yaml': ROLE.replace('name: leader', 'name: words, labels: { public: yes, debug: off }').replace(
      '[]',
      '[{ apiGroups: [""], resources: [pods], resourceNames: [no, On, y], verbs: [get] }]',
    ),
  },
  'yes and no in a patch': inline(ROLE.replace('name: leader', 'name: leader, labels: { public: yes, debug: no }')),
}

const CHART = {
  'Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n',
  'values.yaml': 'first: chart\nsecond: chart\nthird: chart\nfourth: chart\n',
  'templates/role.yaml': `apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: {{ .Release.Name }} }
rules: [{ apiGroups: [""], resources: [pods], verbs: [get], resourceNames: {{ list .Values.first .Values.second .Values.third .Values.fourth | toJson }} }]
`,
  'templates/account.yaml': `apiVersion: v1
kind: ServiceAccount
metadata: { name: web, namespace: {{ .Release.Namespace }}, labels: { home: {{ .Release.Namespace }} } }
`,
}

const withChart = (item: string, rest = '', home = 'charts') => ({
  ...Object.fromEntries(Object.entries(CHART).map(([path, text]) => [`prod/${home}/web/${path}`, text])),
  'prod/kustomization.yaml': `resources: []\nhelmCharts: [{ name: web, ${item} }]\n${rest}`,
  'prod/values.yaml': 'second: file\nthird: file\nfourth: file\n',
  'prod/more.yaml': 'fourth: additional\n',
})

const CHARTS: Record<string, Files> = {
  'a chart with a file of values': withChart('releaseName: shop, namespace: shop, valuesFile: values.yaml'),
  'a chart with inline values': withChart(
    'releaseName: shop, valuesInline: { first: inline }',
    'helmGlobals: { chartHome: vendored }',
    'vendored',
  ),
  'a chart with all kinds of values': withChart(
    'releaseName: shop, valuesFile: values.yaml, valuesInline: { third: inline, fourth: inline }, additionalValuesFiles: [more.yaml]',
  ),
  'a chart with a patch': withChart(
    'releaseName: shop, namespace: shop',
    `namePrefix: my-\n${inline('- { op: add, path: /rules/0/verbs/-, value: list }', 'kind: Role, name: shop')}`,
  ),
}

/** Whichrule builds the same objects as kustomize. */
export const BUILT_EXACTLY = projectsOf({ ...REPLACEMENTS, ...PATCHES, ...CHARTS })

/** kustomize 5.7 moves the objects of a chart to the namespace of the kustomization. 5.8 only gives it to Helm. Whichrule does both. */
export const MOVED_CHARTS = projectsOf({
  'a chart in the namespace of the kustomization': withChart('valuesInline: {}', 'namespace: prod'),
  'a chart with two namespaces': withChart('releaseName: shop, namespace: shop', 'namespace: prod'),
})

/** kustomize builds them, and Whichrule says which objects it does not know. */
export const WITH_UNKNOWN_CHANGES = projectsOf({
  'a label that is overridden in fewer places': {
    'named/kustomization.yaml': 'labels: [{ pairs: { env: test }, includeSelectors: true }]',
    'prod/kustomization.yaml': 'resources: [../named]\nlabels: [{ pairs: { env: prod } }]',
  },
  'a replacement that creates an item': replacements(
    replacement('sourceValue: Group', patchTarget('kind: RoleBinding', 'subjects.[name=admins].kind', CREATE)),
  ),
})

const MISTAKES: [title: string, files: Files, error: RegExp][] = [
  ['a patch without its object', inline(ROLE.replace('leader', 'reader')), /no resource matches|no matches for/],
  [
    'a patch without its object in a component',
    {
      'prod/kustomization.yaml': 'components: [../strict]',
      'strict/kustomization.yaml': `kind: Component\napiVersion: kustomize.config.k8s.io/v1alpha1\n${inline(ROLE.replace('leader', 'reader'))}`,
    },
    /no resource matches|no matches for/,
  ],
  [
    'an object twice',
    { 'prod/kustomization.yaml': 'resources: [../base, role.yaml]', 'prod/role.yaml': ROLE },
    /already registered id/,
  ],
  [
    'an object twice after a namespace',
    {
      'prod/kustomization.yaml': 'resources: [../base, role.yaml]\nnamespace: prod',
      'prod/role.yaml': ROLE.replace('system', 'ci'),
    },
    /ID conflict/,
  ],
  ['a test that fails', inline('- { op: test, path: /rules/1/verbs/0, value: get }', 'kind: Role'), /test failed/],
  [
    'a replacement without its source',
    replacements(replacement('source: { kind: Role, name: reader }', TO_SUBJECT)),
    /nothing selected/,
  ],
  [
    'a replacement with two sources',
    replacements(replacement('source: { name: leader }', TO_SUBJECT)),
    /multiple matches/,
  ],
  [
    'a replacement without its field',
    replacements(replacement(ACCOUNT_NAME, patchTarget('kind: Role', 'metadata.labels.owner'))),
    /unable to find field/,
  ],
  ['a chart without its values', withChart('valuesFile: missing.yaml'), /missing\.yaml/],
]

/** kustomize builds nothing, and prints the error. */
export const REJECTED = MISTAKES.map(([title, files, error]) => ({ project: projectOf(title, files), error }))

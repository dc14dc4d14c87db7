/** Projects with a base and overlays. test/cases/rendered has what the real kustomize builds from them. */
import type { SourceText } from '../../../server/src/index.ts'

export interface OverlayProject {
  readonly title: string
  readonly texts: SourceText[]
  /** The folders that kustomize builds. */
  readonly overlays: readonly string[]
}

export const recordingName = ({ title }: OverlayProject, overlay: string): string => `${title}, overlay ${overlay}`

const BASE = `apiVersion: v1
kind: ServiceAccount
metadata: { name: manager, namespace: system }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: leader, namespace: system }
rules:
  - { apiGroups: [""], resources: [configmaps], resourceNames: [settings], verbs: [get] }
  - { apiGroups: [""], resources: [pods], verbs: [list] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: leader, namespace: system }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: leader }
subjects: [{ kind: ServiceAccount, name: manager, namespace: system }, { kind: ServiceAccount, name: other, namespace: ci }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: nodes }
rules: [{ apiGroups: [""], resources: [nodes], verbs: [list] }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: nodes }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: nodes }
subjects: [{ kind: ServiceAccount, name: manager, namespace: system }]
---
apiVersion: v1
kind: ConfigMap
metadata: { name: settings, namespace: system }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: manager, namespace: system }
spec:
  selector: { matchLabels: { app: manager } }
  template:
    metadata: { labels: { app: manager } }
    spec: { serviceAccountName: manager, containers: [{ name: manager, image: manager }] }
---
apiVersion: v1
kind: Service
metadata: { name: metrics, namespace: system }
spec: { selector: { app: manager }, ports: [{ port: 80, targetPort: 8443 }] }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: manager, namespace: system }
spec:
  podSelector: { matchLabels: { app: manager } }
  policyTypes: [Ingress, Egress]
  ingress: [{ from: [{ podSelector: { matchLabels: { app: manager } } }], ports: [{ port: 8443 }] }]
  egress: [{ to: [{ namespaceSelector: {}, podSelector: { matchLabels: { k8s-app: kube-dns } } }] }]
`

/** Kustomizations take in the base, unless they say otherwise. */
export function withBase(title: string, files: Record<string, string>): OverlayProject {
  const all = { 'base/all.yaml': BASE, 'base/kustomization.yaml': 'resources: [all.yaml]\n', ...files }
  const texts = Object.entries(all).map(([uri, text]) =>
    uri.endsWith('kustomization.yaml') && !/^(?:resources|kind):/.test(text)
      ? { uri, text: `resources: [../base]\n${text}\n` }
      : { uri, text },
  )
  return { title, texts, overlays: ['prod', 'test', 'system'].filter(name => `${name}/kustomization.yaml` in files) }
}

const OVERLAYS = {
  'nothing changes': '',
  'a namespace': 'namespace: prod',
  'a prefix and a suffix': 'namePrefix: my-\nnameSuffix: -x',
  'a namespace and a prefix': 'namespace: prod\nnamePrefix: my-',
  commonLabels: 'namespace: prod\ncommonLabels: { env: prod }',
  'labels in selectors': 'labels: [{ pairs: { env: prod }, includeSelectors: true }]',
  'labels in templates': 'labels: [{ pairs: { env: prod }, includeTemplates: true }]',
  'labels of objects': 'labels: [{ pairs: { app: other } }]',
}

const operator = (name: string) => ({
  [`${name}/all.yaml`]: BASE.replace('resources: [pods]', `resources: [${name}]`),
  [`${name}/kustomization.yaml`]: `resources: [all.yaml]\nnamespace: ${name}\nnamePrefix: ${name}-\n`,
})

export const SAME_NAMES = withBase('the same names in two folders', {
  ...operator('jobs'),
  ...operator('nodes'),
  'prod/kustomization.yaml': 'resources: [../jobs, ../nodes]\n',
})

export const SHARED_WITH_ANOTHER = withBase('a base that another overlay also has', {
  'prod/kustomization.yaml': 'resources: [../base, ../ops]\n',
  'test/kustomization.yaml': '',
  'ops/kustomization.yaml': 'resources: [all.yaml]\n',
  'ops/all.yaml': BASE.replaceAll('system', 'ops').replaceAll('name: nodes', 'name: all-nodes'),
})

export const ROLE = `kind: Role
apiVersion: rbac.authorization.k8s.io/v1
metadata: { name: leader, namespace: system }
rules: []`
const POLICY = `kind: NetworkPolicy
apiVersion: networking.k8s.io/v1
metadata: { name: manager, namespace: system }
spec: { ingress: [], egress: [{}] }`

export const inline = (patch: string, patchTarget = '') =>
  `patches: [{ ${patchTarget && `target: { ${patchTarget} }, `}patch: ${JSON.stringify(patch)} }]`

const PATCHES: Record<string, Record<string, string>> = {
  'a patch in a file': { 'prod/kustomization.yaml': 'patches: [{ path: role.yaml }]', 'prod/role.yaml': ROLE },
  'a patch with a target': {
    'prod/kustomization.yaml': 'patches: [{ path: ops.yaml, target: { kind: NetworkPolicy } }]',
    'prod/ops.yaml': '- { op: remove, path: /spec/podSelector/matchLabels }',
  },
  'a patch in the kustomization': {
    'prod/kustomization.yaml': `patches:\n  - patch: |-\n      ${POLICY.replaceAll('\n', '\n      ')}`,
  },
  'a patch in a component': {
    'prod/kustomization.yaml': 'components: [../strict]',
    'strict/kustomization.yaml':
      'kind: Component\napiVersion: kustomize.config.k8s.io/v1alpha1\npatches: [{ path: role.yaml }]',
    'strict/role.yaml': ROLE,
  },
  'a patch of the labels of pods': {
    'prod/kustomization.yaml': 'patches: [{ path: labels.yaml }]',
    'prod/labels.yaml': `kind: Deployment
apiVersion: apps/v1
metadata: { name: manager, namespace: system }
spec: { template: { metadata: { labels: { app: other } } } }`,
  },
  'a patch that deletes an object': { 'prod/kustomization.yaml': inline(`${POLICY}\n$patch: delete`) },
  'a patch that deletes a field': {
    'prod/kustomization.yaml': inline(POLICY.replace('ingress: []', 'podSelector: { matchLabels: null }')),
  },
  'labels for a pod template without metadata': {
    'prod/kustomization.yaml': `labels: [{ pairs: { app: manager }, includeTemplates: true }]\n${inline('- { op: remove, path: /spec/template/metadata }', 'kind: Deployment')}`,
  },
  'a removed item': {
    'prod/kustomization.yaml': inline('- { op: remove, path: /rules/1 }', 'kind: Role, name: "lead.*"'),
  },
  'an added subject, by its name before the prefix': {
    'named/kustomization.yaml': 'namePrefix: my-\nnamespace: prod',
    'prod/kustomization.yaml': `resources: [../named]\n${inline('- { op: remove, path: /subjects/0 }\n- { op: add, path: /subjects/-, value: { kind: ServiceAccount, name: manager, namespace: system } }', 'kind: RoleBinding, name: leader')}`,
  },
  'a List of patches': {
    'prod/kustomization.yaml': inline(`apiVersion: v1\nkind: List\nitems:\n- ${ROLE.replaceAll('\n', '\n  ')}`),
  },
  'a patch that makes an object local': {
    'prod/kustomization.yaml': inline(
      '- { op: add, path: /metadata/annotations, value: { config.kubernetes.io/local-config: "true" } }',
      'kind: Role',
    ),
  },
  'a patch for an annotation that a base adds': {
    'named/kustomization.yaml': 'commonAnnotations: { team: a }',
    'prod/kustomization.yaml': `resources: [../named]\n${inline(ROLE, 'kind: R.le, annotationSelector: team=a')}`,
  },
  'a patch that deletes a moved account': {
    'named/kustomization.yaml': 'namespace: prod',
    'prod/kustomization.yaml': `resources: [../named]\n${inline(`${ROLE}\n$patch: delete`, 'kind: ServiceAccount')}`,
  },
  'a renaming that references do not follow': {
    'prod/kustomization.yaml': inline(
      '- { op: replace, path: /metadata/name, value: my-manager }',
      'kind: ServiceAccount, name: manager',
    ).replace('patches', 'patchesJson6902'),
  },
  'a patch that renames an account': {
    'prod/kustomization.yaml': inline(
      '- { op: replace, path: /metadata/name, value: my-manager }',
      'kind: ServiceAccount',
    ),
  },
}

/** Whichrule follows everything that kustomize does to these. */
export const SUPPORTED = [
  ...Object.entries(OVERLAYS).map(([title, text]) => withBase(title, { 'prod/kustomization.yaml': text })),
  ...Object.entries(PATCHES).map(([title, files]) => withBase(title, files)),
]

export const TWO_NAMESPACES = withBase('two namespaces', {
  'prod/kustomization.yaml': `namespace: prod\nnamePrefix: my-\n${inline(POLICY)}`,
  'system/kustomization.yaml': inline(ROLE),
})

/** What kustomize does cannot be known, or overlays do different things. */
const OPEN_FILES: Record<string, Record<string, string>> = {
  'a resource of one overlay': {
    'prod/kustomization.yaml': 'namespace: system',
    'test/kustomization.yaml': 'resources: [../base, deny.yaml]\nnamespace: system',
    'test/deny.yaml': POLICY.replaceAll('manager', 'deny').replace('spec: {', 'spec: { podSelector: {}, '),
  },
  'a folder of one overlay that sets its namespace': {
    'prod/kustomization.yaml': '',
    'test/kustomization.yaml': 'resources: [../base, ../deny]',
    'deny/kustomization.yaml': 'resources: [deny.yaml]\nnamespace: system',
    'deny/deny.yaml': POLICY.replaceAll('manager', 'deny').replace('spec: {', 'spec: { podSelector: {}, '),
  },
  'a patch of one overlay': { 'prod/kustomization.yaml': inline(ROLE), 'test/kustomization.yaml': '' },
  'a replacement': {
    'prod/kustomization.yaml':
      'replacements: [{ source: { kind: ConfigMap }, targets: [{ select: { kind: Role }, fieldPaths: [rules.1.verbs.0] }] }]',
  },
  'a transformer': {
    'prod/kustomization.yaml': 'transformers: [move.yaml]',
    'prod/move.yaml':
      '{ apiVersion: builtin, kind: PatchTransformer, metadata: { name: a }, target: { kind: Role }, patch: "- { op: remove, path: /rules }" }',
  },
  'a replaced name of an account': {
    'prod/kustomization.yaml':
      'replacements: [{ source: { kind: ConfigMap }, targets: [{ select: { kind: ServiceAccount } }] }]',
  },
  'labels in further fields': {
    'prod/kustomization.yaml':
      'labels: [{ pairs: { app: b }, fields: [{ kind: Deployment, path: spec/template/metadata/labels }] }]',
  },
  'different labels': { 'prod/kustomization.yaml': 'commonLabels: { env: prod }', 'test/kustomization.yaml': '' },
}

export const OPEN = Object.entries(OPEN_FILES).map(([title, files]) => withBase(title, files))

export const ALL_OVERLAY_PROJECTS = [...SUPPORTED, SAME_NAMES, SHARED_WITH_ANOTHER, TWO_NAMESPACES, ...OPEN]

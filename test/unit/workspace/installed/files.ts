import { openWorkspace, type WorkspaceOptions } from '../../../../server/src/index.ts'

export type Files = Record<string, string>

export const textsOf = (files: Files) => Object.entries(files).map(([uri, text]) => ({ uri, text }))

export const open = (files: Files, options?: WorkspaceOptions) => openWorkspace(textsOf(files), options)

/** `metadata` follows the name. */
export const object = (apiVersion: string, kind: string, name: string, rest = '', metadata = '') =>
  `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: {name: ${name}${metadata && `, ${metadata}`}}\n${rest}\n`

const lines = (...all: string[]) => all.flatMap(one => (one === '' ? [] : one.split('\n'))).join('\n  ')

export const flux = (name: string, path: string, rest = '', source = 'flux-system') =>
  object(
    'kustomize.toolkit.fluxcd.io/v1',
    'Kustomization',
    name,
    lines('spec:', `path: ${path}`, `sourceRef: {kind: GitRepository, name: ${source}}`, rest),
    'namespace: flux-system',
  )

export const gitRepository = (name: string, url: string) =>
  object('source.toolkit.fluxcd.io/v1', 'GitRepository', name, `spec: {url: "${url}"}`, 'namespace: flux-system')

export const helmRelease = (name: string, namespace: string, chart: string, rest = '') => {
  const source = `sourceRef: {kind: ${chart.includes('/') ? 'GitRepository' : 'HelmRepository'}, name: flux-system}`
  const spec = chart.includes(',') ? `{chart: ${chart}, ${source}}` : `{chart: "${chart}", ${source}}`
  return object(
    'helm.toolkit.fluxcd.io/v2',
    'HelmRelease',
    name,
    lines('spec:', `chart: {spec: ${spec}}`, rest),
    `namespace: ${namespace}`,
  )
}

export const URL = 'repoURL: "https://example.com/cluster.git"'

export const argo = (name: string, source: string, destination = 'namespace: shop') =>
  object(
    'argoproj.io/v1alpha1',
    'Application',
    name,
    lines(
      'spec:',
      source.startsWith('[') ? `sources: ${source}` : `source: {${URL}, ${source}}`,
      `destination: {${destination}}`,
    ),
  )

export const applicationSet = (generator: string, name: string, path: string, rest = '') =>
  object(
    'argoproj.io/v1alpha1',
    'ApplicationSet',
    'teams',
    lines(
      'spec:',
      `generators: [${generator}]`,
      `template:\n  metadata: {name: '${name}'}`,
      `  spec: {source: {${URL}, path: '${path}'}, destination: {namespace: '${name}'}}`,
      rest,
    ),
  )

/** Lets the user ada do what the ClusterRole allows. */
export const binding = (name = 'ada', role = 'view', metadata = '') =>
  object(
    'rbac.authorization.k8s.io/v1',
    'RoleBinding',
    name,
    `roleRef:\n  apiGroup: rbac.authorization.k8s.io\n  kind: ClusterRole\n  name: ${role}\nsubjects: [{kind: User, name: ada}]`,
    metadata,
  )

export const pod = (name: string, namespace = 'shop') =>
  object(
    'v1',
    'Pod',
    name,
    'spec: {containers: [{name: main, image: main}]}',
    `namespace: ${namespace}, labels: {app: ${name}}`,
  )

export const policy = (name: string, spec: string, namespace = 'shop') =>
  object(
    'networking.k8s.io/v1',
    'NetworkPolicy',
    name,
    lines('spec:', 'podSelector: {}', spec),
    `namespace: ${namespace}`,
  )

export const data = (kind: string, name: string, rest: string, namespace = 'flux-system') =>
  object('v1', kind, name, rest, `namespace: ${namespace}`)

export const join = (...documents: string[]) => documents.join('---\n')

/** Its binding is named after the release, and has the role of the values. */
export const CHART = {
  'charts/web/Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n',
  'charts/web/values.yaml': 'role: default\n',
  'charts/web/templates/binding.yaml': binding('"{{ .Release.Name }}"', '{{ .Values.role }}'),
}

/** The app that every installer installs: as manifests, as a kustomization or as a chart, with its values and patches. */

import {
  createAccount,
  type Files,
  inFolder,
  listPaths,
  printChartYaml,
  printKustomization,
  printYaml,
} from './files.ts'
import { APP, ifInput, ifInstalled, type State } from './model.ts'

const RBAC_GROUP = 'rbac.authorization.k8s.io'

const ROLE = {
  apiVersion: `${RBAC_GROUP}/v1`,
  kind: 'ClusterRole',
  metadata: { name: 'web' },
  rules: [{ apiGroups: [''], resources: ['secrets'], verbs: ['delete'] }],
}

const createBinding = (name: string, role: string, account: string, namespace: string): object => ({
  apiVersion: `${RBAC_GROUP}/v1`,
  kind: 'ClusterRoleBinding',
  metadata: { name },
  roleRef: { apiGroup: RBAC_GROUP, kind: 'ClusterRole', name: role },
  subjects: [{ kind: 'ServiceAccount', name: account, namespace }],
})

function createDeployment(replicas: number, namespace: string): object {
  const labels = { app: 'web' }
  const containers = [{ name: 'web', image: 'example.com/web:1' }]
  const template = { metadata: { labels }, spec: { serviceAccountName: 'web', containers } }
  const spec = { replicas, selector: { matchLabels: labels }, template }
  return { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'web', namespace }, spec }
}

const createDefaultDeny = (namespace: string): object => ({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata: { name: 'deny', namespace },
  spec: { podSelector: {}, policyTypes: ['Ingress', 'Egress'] },
})

export function createManifests(state: State, namespace = 'shop'): Files {
  const account = state.account === undefined ? 'web' : '${ACCOUNT}'
  const adminBinding = createBinding('web-admin', 'cluster-admin', account, namespace)
  return {
    'web.yaml': printYaml(createAccount('web', namespace), createDeployment(state.replicas, namespace)),
    'role.yaml': state.roleComment + printYaml(ROLE, createBinding('web', 'web', 'web', namespace)),
    'deny.yaml': state.hasDefaultDeny ? printYaml(createDefaultDeny(namespace)) : undefined,
    'admin.yaml': state.hasBinding ? printYaml(adminBinding) : undefined,
  }
}

export function createKustomization(state: State, fields?: object): Files {
  const manifests = createManifests(state)
  return { ...manifests, 'kustomization.yaml': printKustomization({ resources: listPaths(manifests), ...fields }) }
}

export const wrapInCondition = (condition: string, text: string): string =>
  `{{- if ${condition} }}\n${text}{{- end }}\n`

export function createChart(state: State): Files {
  const { 'admin.yaml': binding, ...otherTemplates } = createManifests(state, '{{ .Release.Namespace }}')
  const template = binding && state.bindingCondition ? wrapInCondition(state.bindingCondition, binding) : binding
  const bindingFiles = { 'templates/admin.yaml': template }
  return {
    'Chart.yaml': printChartYaml('web'),
    'values.yaml': printYaml({ admin: false, team: '', ...state.defaultValues }),
    ...(state.hasOtherTemplates && inFolder('templates', otherTemplates)),
    ...(state.isBindingInSubchart
      ? inFolder('charts/extra', { 'Chart.yaml': printChartYaml('extra'), ...bindingFiles })
      : bindingFiles),
  }
}

export const VALUES_FILE = 'prod-values.yaml'

export const createValuesFile = (state: State): Files => ({
  [VALUES_FILE]: ifInput(state, 'valuesFile', printYaml(state.values)),
})

export const createChartNextToValues = (state: State): Files =>
  inFolder(APP, { ...inFolder('chart', createChart(state)), ...createValuesFile(state) })

/** A chart that passes values to the app's chart. Without a repository, it declares no dependency. */
export function createUmbrellaChart(state: State, repository?: string): Files {
  const dependencies = ifInstalled(state, { name: 'web', version: state.version, repository })
  return {
    'Chart.yaml': printChartYaml('umbrella', repository === undefined ? undefined : dependencies),
    'values.yaml': printYaml({ web: ifInput(state, 'inlineValues', state.values) ?? {} }),
    [VALUES_FILE]: ifInput(state, 'valuesFile', printYaml({ web: state.values })),
  }
}

const printPatch = ({ patchedVerb }: State): string =>
  printYaml([{ op: 'add', path: '/rules/0/verbs/-', value: patchedVerb }])

/** The field `patches`, which kustomize, Flux and Argo CD share. */
export function createPatches(state: State): object[] | undefined {
  const target = { kind: 'ClusterRole', name: 'web' }
  if (state.input === 'patchFile') return [{ target, path: 'verb.yaml' }]
  return ifInput(state, 'inlinePatch', [{ target, patch: printPatch(state) }])
}

export const createPatchFile = (state: State): Files => ({
  'verb.yaml': ifInput(state, 'patchFile', printPatch(state)),
})

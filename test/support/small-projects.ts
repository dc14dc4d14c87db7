/** Builds charts, overlays and Flux clusters of a few lines. A `place` is "shop/web", or "web" without a namespace. */
import assert from 'node:assert/strict'
import { type ExplainOptions, explain, type SourceText, type WorkspaceOptions } from '../../server/src/index.ts'
import { granted, manifest } from './allow-manifests.ts'

export type Files = Record<string, string>

export const toSources = (files: Files): SourceText[] => Object.entries(files).map(([uri, text]) => ({ uri, text }))

export function ask(files: Files, request: string, options: ExplainOptions & WorkspaceOptions = {}) {
  const [answer] = explain(toSources(files), request, options)
  assert.ok(answer)
  return answer
}

/** Returns the rows of an answer's table as "Allowed: dev, prod". An answer without a table has one row. */
export function listRows(...question: Parameters<typeof ask>): string[] {
  const answer = ask(...question)
  return (answer.table ?? [answer]).map(({ word, targets }) => `${word}: ${targets.join(', ')}`)
}

export const overlay = (folder: string, objects: string, settings = ''): Files => ({
  [`${folder}/kustomization.yaml`]: `resources: [all.yaml]\n${settings}`,
  [`${folder}/all.yaml`]: objects,
})

export const chart = (name: string, template: string, values = ''): Files => ({
  [`${name}/Chart.yaml`]: `apiVersion: v2\nname: ${name}\nversion: 1.0.0\n`,
  [`${name}/values.yaml`]: values,
  [`${name}/templates/all.yaml`]: template,
})

export const ifValue = (key: string, template: string): string => `{{- if .Values.${key} }}\n${template}{{- end }}\n`

/** The entry point clusters/NAME, which applies the folder apps/NAME. */
export const fluxCluster = (name: string, objects: string): Files => ({
  [`clusters/${name}/apps.yaml`]: manifest(
    'kustomize.toolkit.fluxcd.io/v1',
    'Kustomization',
    'flux-system/apps',
    `spec: { path: ./apps/${name}, sourceRef: { kind: GitRepository, name: flux-system } }`,
  ),
  ...overlay(`apps/${name}`, objects),
})

export const account = (place: string): string => manifest('v1', 'ServiceAccount', place)

const RBAC = 'rbac.authorization.k8s.io/v1'
export const WEB = '{ kind: ServiceAccount, name: web, namespace: shop }'
export const EVERYONE = '{ kind: Group, name: "system:authenticated" }'

const podRule = (verbs: string) => `{ apiGroups: [""], resources: [pods], verbs: [${verbs}] }`

/** A Role for pods, and its binding. */
export const podGrant = (place: string, verbs: string, subject = WEB): string => granted(place, podRule(verbs), subject)

export const podClusterRole = (name: string, verbs: string): string =>
  manifest(RBAC, 'ClusterRole', name, `rules: [${podRule(verbs)}]`)

export const clusterBinding = (role: string, subject = WEB): string =>
  manifest(RBAC, 'ClusterRoleBinding', role, `roleRef: { kind: ClusterRole, name: ${role} }\nsubjects: [${subject}]`)

/** A NetworkPolicy for the pods with the label app=APP. */
export const ingressPolicy = (place: string, app: string, rules = ''): string =>
  manifest(
    'networking.k8s.io/v1',
    'NetworkPolicy',
    place,
    `spec:\n  podSelector: { matchLabels: { app: ${app} } }\n  ingress: [${rules}]`,
  )

/** An overlay that changes the objects that `patchTarget` selects in an unknown way, because "$patch: replace" is not evaluated. */
export const uncertainOverlay = (objects: string, patchTarget: string): Files =>
  overlay(
    'prod',
    objects,
    `patches: [{ target: { ${patchTarget} }, patch: '{$patch: replace, kind: Any, metadata: {name: any}}' }]`,
  )

/** The HelmRelease "web", whose chart is not in the files. */
export const remoteRelease = (namespace: string): string =>
  manifest(
    'helm.toolkit.fluxcd.io/v2',
    'HelmRelease',
    `${namespace}/web`,
    'spec: { chart: { spec: { chart: web, version: 1.0.0, sourceRef: { kind: HelmRepository, name: web } } } }',
  ) +
  manifest('source.toolkit.fluxcd.io/v1', 'HelmRepository', `${namespace}/web`, 'spec: { url: "https://example.com" }')

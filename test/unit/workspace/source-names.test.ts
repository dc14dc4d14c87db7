/** Users write these names into .whichrule.yaml. A change of one breaks their configurations. */
import assert from 'node:assert/strict'
import { test } from 'vitest'
import { folderWith, runIn } from '../../support/cli/in-process.ts'

const FILES = {
  '.git/HEAD': '',
  'cluster/sync.yaml': `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: flux-system, namespace: flux-system}
spec: {path: ./cluster, sourceRef: {kind: GitRepository, name: flux-system}}
`,
  'cluster/flux.yaml': `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: tools, namespace: yard}
spec: {path: ./elsewhere, sourceRef: {kind: OCIRepository, name: tools}}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: ledger, namespace: yard}
spec: {chart: {spec: {chart: ledger, sourceRef: {kind: HelmRepository, name: depot}}}}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: panel, namespace: yard}
spec:
  chart: {spec: {chart: charts/panel, sourceRef: {kind: GitRepository, name: flux-system, namespace: flux-system}}}
  valuesFrom: [{kind: Secret, name: panel-values}, {kind: ConfigMap, name: common-values}]
`,
  'cluster/argo.yaml': `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: mail, namespace: argocd}
spec:
  source: {repoURL: "https://charts.example.org", chart: mail, targetRevision: 1.0.0}
  destination: {namespace: mail}
---
apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: previews, namespace: argocd}
spec:
  generators: [{pullRequest: {}}]
  template: {metadata: {name: preview}, spec: {destination: {namespace: preview}}}
`,
  'charts/panel/Chart.yaml': `apiVersion: v2
name: panel
version: 1.0.0
dependencies: [{name: cache, version: 1.0.0, repository: "https://charts.example.org"}]
`,
  'apps/web/overlays/prod/kustomization.yaml': `resources: [account.yaml, "https://ada:canary@example.org/extra.yaml?ref=v1"]
generators: [ksops.yaml]
helmCharts: [{name: queue, repo: "https://charts.example.org", version: 1.0.0}]
`,
  'apps/web/overlays/prod/account.yaml':
    'apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: web, namespace: shop}\n',
}

const NAMES = [
  'Application mail',
  'ApplicationSet argocd/previews',
  'ConfigMap yard/common-values',
  'HelmRelease yard/ledger',
  'Kustomization yard/tools',
  'Secret yard/panel-values',
  'chart queue',
  'dependency cache of chart panel',
  'generators of apps/web/overlays/prod',
  'https://example.org/extra.yaml',
]

test.each([
  ['', '.'],
  ['apps/web/overlays/prod', '.'],
  ['apps', 'web'],
])('each kind of source has the same name in the working folder "%s"', async (workingFolder, path) => {
  const folder = folderWith({ ...FILES, '.whichrule.yaml': `assumeEmpty: ${JSON.stringify(NAMES)}\n` })
  const { stdout } = await runIn(`${folder}/${workingFolder}`, ['check', path, '--format', 'json'])
  const { assumedEmpty, problems } = JSON.parse(stdout)
  assert.deepEqual(assumedEmpty.toSorted(), NAMES)
  assert.deepEqual(problems, [])
})

import assert from 'node:assert/strict'
import { test } from 'vitest'
import { folderWith, runIn } from '../../support/cli/in-process.ts'

const SECRET = (name: string, key: string, value: string) =>
  `apiVersion: v1\nkind: Secret\nmetadata: {name: ${name}, namespace: shop}\nstringData: {${key}: "${value}"}\n`

const FILES = {
  'cluster/sync.yaml': `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: apps, namespace: shop}
spec:
  path: ./apps/shop
  sourceRef: {kind: GitRepository, name: flux-system}
  postBuild: {substituteFrom: [{kind: Secret, name: variables}, {kind: Secret, name: generated}]}
`,
  'apps/shop/kustomization.yaml': `resources: [secrets.yaml, objects.yaml]
generatorOptions: {disableNameSuffixHash: true}
secretGenerator: [{name: generated, namespace: shop, literals: [OTHER=canary]}]
`,
  'apps/shop/secrets.yaml': `${SECRET('variables', 'TOKEN', 'canary')}---\n${SECRET('values', 'values.yaml', 'token: canary')}`,
  'apps/shop/objects.yaml': `apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: web, namespace: shop}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects: [{kind: User, name: "\${TOKEN}"}, {kind: User, name: "\${OTHER}"}]
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: web, namespace: shop}
spec:
  chart: {spec: {chart: charts/web, sourceRef: {kind: GitRepository, name: flux-system}}}
  valuesFrom: [{kind: Secret, name: values}]
`,
  'charts/web/Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n',
  'charts/web/templates/fail.yaml': '{{ fail (print "values: " (toJson .Values | upper)) }}',
  'charts/web/templates/secret.yaml': SECRET('own', 'password', 'canary'),
}

test.each([
  ['check'],
  ['targets'],
  ['served', '--kustomize', 'cluster'],
  ['permissions', 'list pods -n shop'],
  ['explain', 'list pods -n shop --as alice'],
])('no command prints the data of a Secret: %s', async (...args) => {
  const { stdout, stderr } = await runIn(folderWith(FILES), args)
  assert.match(stdout + stderr, /shop|may contain a Secret/)
  assert.doesNotMatch(stdout + stderr, /canary/i)
})

test('a message of "fail" that quotes a Secret is not shown', async () => {
  const files = {
    'Chart.yaml': FILES['charts/web/Chart.yaml'],
    'templates/secret.yaml': FILES['charts/web/templates/secret.yaml'],
    'templates/fail.yaml': '{{ fail (include "web/templates/secret.yaml" . | toJson) }}',
  }
  const { stdout, stderr } = await runIn(folderWith(files), ['targets'])
  assert.match(stdout + stderr, /its message may contain a Secret/)
  assert.doesNotMatch(stdout + stderr, /canary/i)
})

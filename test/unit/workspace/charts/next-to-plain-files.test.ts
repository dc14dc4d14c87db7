import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { explain } from '../../../../server/src/index.ts'

const RBAC = 'apiVersion: rbac.authorization.k8s.io/v1'

/** A plain file with pods and a service account, next to a chart for other workloads. */
const FILES = {
  'shop.yaml': `apiVersion: v1
kind: Pod
metadata: { name: web, namespace: shop, labels: { app: web } }
spec: { serviceAccountName: web, containers: [{ name: web, image: web }] }
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: web, namespace: shop }
`,
  'chart/Chart.yaml': 'apiVersion: v2\nname: blog\nversion: 1.0.0\n',
  'chart/templates/_helpers.tpl': '{{ define "chart.selectorLabels" }}chart: {{ .Chart.Name }}{{ end }}',
  'chart/templates/policy.yaml': `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: {{ .Release.Name }} }
spec:
  podSelector:
    matchLabels:
      {{- include "chart.selectorLabels" . | nindent 6 }}
  policyTypes: [Ingress]
`,
  'chart/templates/rbac.yaml': `${RBAC}
kind: ClusterRole
metadata: { name: {{ .Release.Name }} }
rules: [{ apiGroups: [""], resources: [secrets], verbs: [get] }]
---
${RBAC}
kind: ClusterRoleBinding
metadata: { name: {{ .Release.Name }} }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ .Release.Name }} }
subjects: [{ kind: ServiceAccount, name: {{ .Release.Name }}, namespace: {{ .Release.Namespace }} }]
`,
}

const OWN = {
  'chart/templates/deployment.yaml': `apiVersion: apps/v1
kind: Deployment
metadata: { name: {{ .Release.Name }} }
spec:
  template:
    metadata:
      labels:
        {{- include "chart.selectorLabels" . | nindent 8 }}
    spec: { containers: [{ name: app, image: app }] }
`,
  'chart/templates/account.yaml': `apiVersion: v1
kind: ServiceAccount
metadata: { name: {{ .Release.Name }} }
`,
}

const CONNECTION = 'shop/other -> shop/web 80'
const SECRETS = 'get secrets -n shop --as system:serviceaccount:shop:web'

const allowedIn = (files: Record<string, string>, request: string): unknown[] =>
  explain(
    Object.entries(files).map(([uri, text]) => ({ uri, text })),
    request,
  ).map(({ outcome }) => 'allowed' in outcome && outcome.allowed)

describe('What a template fills in', () => {
  it('means objects of its chart, not those of other files', () => {
    assert.deepEqual(allowedIn({ ...FILES, ...OWN }, CONNECTION), [true])
    assert.deepEqual(allowedIn({ ...FILES, ...OWN }, SECRETS), [false])
  })

  it('can mean any object if no chart renders it', () => {
    const { 'chart/Chart.yaml': _, ...unrendered } = { ...FILES, ...OWN }
    assert.deepEqual(allowedIn(unrendered, CONNECTION), ['depends'])
    assert.deepEqual(allowedIn(unrendered, SECRETS), ['depends'])
  })
})

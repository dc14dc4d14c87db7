import assert from 'node:assert/strict'
import { test } from 'vitest'
import { filesOf } from '../../support/snapshot.ts'
import { brief } from './brief.ts'

const files = filesOf([
  {
    uri: 'file:///install.yaml',
    text: `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.shop.example}
spec:
  group: shop.example
  names: {kind: Widget, plural: widgets, singular: widget, shortNames: [wd]}
  scope: Namespaced
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: certificates.shop.example}
spec:
  group: shop.example
  names: {kind: Certificate, plural: certificates}
  scope: Cluster
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: seller}
rules:
- {apiGroups: [sales.example, "*"], resources: [offers, deployments], verbs: [get]}
- {apiGroups: [a.example, b.example], resources: [twins], verbs: [get]}
`,
  },
])

const rows: [text: string, request: string][] = [
  ['list widgets', 'list widgets.shop.example in default'],
  ['kubectl get wd/a', 'get widgets.shop.example a in default'],
  ['kubectl get Widget a', 'get widgets.shop.example a in default'],
  ['kubectl get widget.shop.example a', 'get widgets.shop.example a in default'],
  ['kubectl auth can-i get widgets', 'get widgets.shop.example in default'],
  ['kubectl delete widget a --wait=false', 'delete widgets.shop.example a in default'],
  ['kubectl get certificates a', 'get certificates.shop.example a'],
  ['list offers', 'list offers.sales.example in default'],
  ['kubectl get offer a', 'get offers.sales.example a in default'],
  ['list deployments', 'list deployments.apps in default'],
  ['list issuers', 'list issuers.cert-manager.io in default'],
  ['list twins', '5: The API group of "twins" is unknown. Add it, for example twins.example.com.'],
  ['kubectl get twins a', '12: The API group of "twins" is unknown. Add it, for example twins.example.com.'],
]
for (const [text, expected] of rows) {
  test(`"${text}" among files with custom resources is ${expected}`, () => {
    assert.deepEqual(brief(text, files), [expected])
  })
}

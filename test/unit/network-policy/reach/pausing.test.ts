import assert from 'node:assert/strict'
import { it } from 'vitest'
import { listConnections } from '../../../../server/src/features/query/reach.ts'
import { snapshotOfTexts } from '../../../support/snapshot.ts'

it('The search for peers that no file shows can pause after each peer', () => {
  const text = `apiVersion: v1
kind: Pod
metadata: {name: web, namespace: shop}
spec: {containers: [{name: web, image: web}]}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: web, namespace: shop}
spec: {podSelector: {}, ingress: [{from: [${'{podSelector: {}},'.repeat(100)}]}]}
`
  assert([...listConnections(snapshotOfTexts([{ uri: 'own.yaml', text }]), {})].length > 100)
})

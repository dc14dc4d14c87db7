import assert from 'node:assert/strict'
import { it } from 'vitest'
import { READABLE, reachOf } from '../../../../server/src/features/query/reach.ts'
import { readAllContents } from '../../../../server/src/workspace/document-contents.ts'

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
  const found = readAllContents([{ uri: 'own.yaml', text }], {})
  const contents = found
  assert([...reachOf(contents, {}, READABLE)].length > 100)
})

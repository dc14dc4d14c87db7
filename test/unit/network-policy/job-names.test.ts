import assert from 'node:assert/strict'
import { test } from 'vitest'
import { explain } from '../../../server/src/index.ts'

const filesWith = (requirement: string) => `apiVersion: batch/v1
kind: CronJob
metadata: {name: tally, namespace: a}
spec: {jobTemplate: {spec: {template: {spec: {containers: [{name: main}]}}}}}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: deny, namespace: a}
spec: {podSelector: {matchExpressions: [{key: job-name, ${requirement}}]}, policyTypes: [Egress]}
`

test.each([
  ['operator: In, values: [tally, tally-, tally-x, other-1]', true],
  ['operator: In, values: [tally, tally-29000000]', 'depends'],
  ['operator: NotIn, values: [tally]', false],
  ['operator: NotIn, values: [tally-29000000]', 'depends'],
  ['operator: Exists', false],
  ['operator: DoesNotExist', true],
])("a policy that denies a CronJob's pods by job-name with %s", (requirement, allowed) => {
  const [explanation] = explain([{ uri: 'all.yaml', text: filesWith(requirement) }], 'a/tally -> 203.0.113.1 80')
  assert.ok(explanation && 'allowed' in explanation.outcome)
  assert.equal(explanation.outcome.allowed, allowed)
})

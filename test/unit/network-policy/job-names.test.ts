import assert from 'node:assert/strict'
import { test } from 'vitest'
import { check, explain } from '../../../server/src/index.ts'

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
  ['operator: In, values: [tally, tally-x, other-1]', true],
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

const workload = (kind: string, spec: string) =>
  `{apiVersion: batch/v1, kind: ${kind}, metadata: {name: tally, namespace: a}, spec: ${spec}}`
const template = (labels: string) => `{template: {metadata: {labels: {${labels}}}, spec: {containers: [{name: main}]}}}`
const cronJob = (labels: string) => workload('CronJob', `{jobTemplate: {spec: ${template(labels)}}}`)

test.each([
  ['job-name: tally', 'a CronJob', [cronJob('app: sum')], ['Select app: sum']],
  ['batch.kubernetes.io/job-name: tally', 'a CronJob', [cronJob('app: sum')], ['Select app: sum']],
  ['job-name: other', 'a CronJob', [cronJob('app: sum')], []],
  ['job-name: tally', 'a CronJob that sets the label', [cronJob('job-name: tally')], []],
  ['job-name: tally', 'a CronJob and a Job', [cronJob('app: sum'), workload('Job', template(''))], []],
])('the warnings about a policy for %s, with %s', (label, _, workloads, fixTitles) => {
  const spec = `{podSelector: {matchLabels: {${label}}}, policyTypes: [Ingress]}`
  const policy = `{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: p, namespace: a}, spec: ${spec}}`
  const problems = check([{ uri: 'all.yaml', text: [...workloads, policy].join('\n---\n') }])
  const warnings = problems.filter(({ severity }) => severity === 'warning')
  assert.deepEqual(
    warnings.map(({ fixes }) => fixes[0]?.title),
    fixTitles,
  )
})

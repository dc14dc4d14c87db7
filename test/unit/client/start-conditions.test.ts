import assert from 'node:assert/strict'
import { Buffer } from 'node:buffer'
import { test } from 'vitest'
import { shouldStartServer } from '../../../client/src/server/activation-words.ts'
import { analyzers } from '../../../server/src/analyzers/index.ts'

const POLICY = 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n  - level: Metadata\n'

const supported: [what: string, text: string][] = [
  ['a policy', POLICY],
  ['a policy in a ConfigMap', `kind: ConfigMap\ndata:\n  policy.yaml: |\n    ${POLICY.replaceAll('\n', '\n    ')}`],
  ['a policy without its header', 'rules:\n  - level: None\n'],
  ['a policy in JSON without its header', '{"rules": [{"level": "Request"}]}'],
  ['a policy in the machine configuration of Talos', 'cluster:\n  apiServer:\n    auditPolicy:\n      rules: []\n'],
  ['an object that a webhook guards', 'apiVersion: batch.sdewan.akraino.org/v1alpha1\nkind: Mwan3Rule\n'],
  ['an object that holds a policy without a header', 'kind: ClusterAuditPolicy\nspec:\n  policy:\n    rules: []\n'],
  ['a level in lower case', 'rules:\n  - level: metadata\n'],
  ['an object that is begun', '# for the cluster\n\napiVersion: '],
  ['an object that is begun below another', 'apiVersion: apps/v1\nkind: Deployment\n---\napiVersion:\n'],
  ...['', 'a', 'ab'].map((before): [string, string] => [
    `a policy in base64, ${before.length} bytes further on`,
    `data:\n  policy: ${Buffer.from(before + POLICY).toString('base64')}\n`,
  ]),
]
for (const {
  group,
  kinds: names,
  detection: { builtInKinds: also = [] },
} of analyzers) {
  for (const { group: other, kinds: more } of also)
    for (const name of more ?? [])
      supported.push([`${name} of ${other || 'the core group'}`, `apiVersion: ${other}/v1\nkind: ${name}\n`])

  for (const name of names) supported.push([`${name} of ${group}`, `apiVersion: ${group}/v1\nkind: ${name}\n`])
}
for (const [what, text] of supported) {
  test(`${what} starts the server`, () => assert(shouldStartServer('/cluster/a.yaml', text)))
}

const others: [what: string, text: string][] = [
  ['a Deployment', 'apiVersion: apps/v1\nkind: Deployment\nspec: {replicas: 3}\n'],
  ['a logging configuration', 'logging:\n  level: info\n'],
  ['an empty file', ''],
]
for (const [what, text] of others) {
  test(`${what} starts nothing`, () => assert(!shouldStartServer('/cluster/a.yaml', text)))
}

test('the configuration file starts the server, whatever it says', () =>
  assert(shouldStartServer('/a/.whichrule.yaml', '')))

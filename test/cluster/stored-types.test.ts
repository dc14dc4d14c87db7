/** An update keeps the policyTypes that kube-apiserver has stored, and `diff` is uncertain exactly if that matters. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { afterAll, beforeAll, test } from 'vitest'
import { folderWith } from '../support/cli/in-process.ts'
import { CLI } from '../support/cli/shell.ts'
import { type Cluster, startCluster } from './control-plane/cluster.ts'

const INGRESS = { ingress: [{ ports: [{ port: 8080 }] }] }
const BOTH = { ...INGRESS, egress: [{ ports: [{ port: 5432 }] }] }

const UPDATES = [
  { name: 'first-egress-rule', before: INGRESS, after: BOTH, stored: ['Ingress'], isUncertain: true },
  { name: 'last-egress-rule', before: BOTH, after: INGRESS, stored: ['Ingress', 'Egress'], isUncertain: true },
  {
    name: 'types-come-with-the-rule',
    before: INGRESS,
    after: { ...BOTH, policyTypes: ['Ingress', 'Egress'] },
    stored: ['Ingress', 'Egress'],
    isUncertain: false,
  },
  {
    name: 'types-are-removed',
    before: { ...INGRESS, policyTypes: ['Ingress'] },
    after: BOTH,
    stored: ['Ingress', 'Egress'],
    isUncertain: false,
  },
]

const formatPolicy = (name: string, spec: object): string =>
  JSON.stringify({
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name, namespace: 'default' },
    spec: { podSelector: { matchLabels: { app: 'web' } }, ...spec },
  })

let cluster: Cluster

beforeAll(async () => {
  cluster = await startCluster()
})

afterAll(() => cluster?.stop())

/** Applies a policy, and returns its stored policyTypes. */
async function apply(input: string): Promise<string[]> {
  const { status, stdout, stderr } = await cluster.kubectl(['apply', '--filename=-', '--output=json'], { input })
  assert.equal(status, 0, stderr)
  return JSON.parse(stdout).spec.policyTypes
}

test.each(UPDATES)('kubectl apply and diff: $name', async ({ name, before, after, stored, isUncertain }) => {
  const files = { 'before/policy.json': formatPolicy(name, before), 'after/policy.json': formatPolicy(name, after) }
  await apply(files['before/policy.json'])
  assert.deepEqual(await apply(files['after/policy.json']), stored)
  const typesOfNewPolicy = await apply(formatPolicy(`${name}-new`, after))
  assert.equal(typesOfNewPolicy.join() !== stored.join(), isUncertain)

  const args = [CLI, 'diff', '--baseline', 'before', 'after']
  const { stdout, status } = spawnSync(process.execPath, args, { cwd: folderWith(files), encoding: 'utf8' })
  assert.equal(status, 1)
  assert.equal(stdout.includes('without policyTypes'), isUncertain, stdout)
})

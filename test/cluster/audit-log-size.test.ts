/** Does `coverage --log` predict the size of the log that the same requests leave under another policy? */
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { readFileSync, statSync, writeFileSync } from 'node:fs'
import { afterAll, beforeAll, test } from 'vitest'
import type { LogCoverage } from '../../server/src/api/coverage.ts'
import { CLI } from '../support/cli/shell.ts'
import { DENIED_SENDER, type LoggedCluster, SENDERS, startLoggedCluster } from './audit/logged-cluster.ts'
import { formatPolicy, type Policy, scopeUser } from './audit/merge-policies.ts'
import { prepareTraffic } from './audit/traffic.ts'
import { kubernetesVersion } from './control-plane/programs.ts'

const POLICIES = {
  RequestResponse: { rules: [{ level: 'RequestResponse' }] },
  'no managed fields': { omitManagedFields: true, rules: [{ level: 'RequestResponse' }] },
  Request: { rules: [{ level: 'Request' }] },
  Metadata: { rules: [{ level: 'Metadata' }] },
  'Request for reads': { rules: [{ level: 'Request', verbs: ['get', 'list', 'watch'] }, { level: 'Metadata' }] },
  mixed: {
    omitStages: ['RequestReceived'],
    rules: [
      { level: 'None', users: ['system:kube-proxy'] },
      { level: 'Metadata', resources: [{ group: '', resources: ['secrets', 'configmaps'] }] },
      { level: 'Request', verbs: ['get', 'list', 'watch'] },
      { level: 'RequestResponse', omitManagedFields: true },
    ],
  },
} satisfies Record<string, Policy>

type Name = keyof typeof POLICIES

const NAMES = Object.keys(POLICIES) as Name[]

/** Annotations that differ between two runs: which of several bindings allowed a request, and whether it was slow. */
const VARYING = /,"authorization\.k8s\.io\/reason":"(?:[^"\\]|\\.)*"|"apiserver\.latency\.k8s\.io\/[^"]+":"[^"]*",/g

let cluster: LoggedCluster

const fileOf = (name: Name, extension: 'log' | 'yaml') => `${cluster.folder}/${name}.${extension}`

const readLog = () => readFileSync(`${cluster.folder}/audit.log`, 'utf8')

beforeAll(async () => {
  cluster = await startLoggedCluster(NAMES.map(name => formatPolicy(POLICIES[name])))
  const traffic = await prepareTraffic(cluster)
  for (const [index, name] of NAMES.entries()) {
    const policy = formatPolicy(POLICIES[name])
    const start = readLog().length
    for (const sender of SENDERS)
      for (const request of traffic) await cluster.send(policy, request.sender ? DENIED_SENDER : sender, request)
    // The events of this policy's users, under the names that the policy has for them.
    const prefix = scopeUser(index, '')
    const lines = readLog().slice(start).split(/^/m)
    const own = lines.filter(line => line.includes(`"user":{"username":"${prefix}`))
    writeFileSync(fileOf(name, 'log'), own.join('').replaceAll(prefix, '').replace(VARYING, ''))
    writeFileSync(fileOf(name, 'yaml'), policy)
  }
})

afterAll(() => cluster?.stop())

function predict(from: Name, to: Name) {
  const args = [CLI, 'coverage', fileOf(to, 'yaml'), '--log', fileOf(from, 'log'), '--format', 'json']
  const { log }: { log: LogCoverage } = JSON.parse(execFileSync(process.execPath, args, { encoding: 'utf8' }))
  const real = statSync(fileOf(to, 'log')).size
  const summary = `Kubernetes ${kubernetesVersion}: ${log.bytes} bytes become ${real}, predicted ${log.predictedBytes}`
  return { ...log, real, summary }
}

/** The resourceVersion of a list can gain a digit. */
const TOLERANCE = 0.001

test.for<[Name, Name]>([
  ['RequestResponse', 'no managed fields'],
  ['RequestResponse', 'Request'],
  ['RequestResponse', 'Metadata'],
  ['RequestResponse', 'mixed'],
  ['no managed fields', 'no managed fields'],
  ['Request', 'Metadata'],
  ['Metadata', 'Request for reads'],
])('the size of the log is predicted: from %s to %s', async ([from, to], { annotate }) => {
  const { predictedBytes, higherLevel, real, summary } = predict(from, to)
  await annotate(summary)
  assert(Math.abs(predictedBytes - real) <= real * TOLERANCE, summary)
  assert.equal(higherLevel.events, 0)
})

test.for<[Name, Name]>([
  ['Metadata', 'Request'],
  ['Metadata', 'mixed'],
  ['Request', 'RequestResponse'],
])('the size is a lower bound if the log lacks bodies: from %s to %s', async ([from, to], { annotate }) => {
  const { predictedBytes, higherLevel, real, summary } = predict(from, to)
  await annotate(summary)
  assert(higherLevel.events > 0 && predictedBytes < real, summary)
})

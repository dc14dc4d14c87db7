/**
 * Checks that kube-apiserver starts if and only if Whichrule finds no error in its static pod and the files that the
 * pod references.
 */
import assert from 'node:assert/strict'
import { stringify } from 'yaml'
import { check, loadAuditPolicy, type SourceText } from '../../server/src/index.ts'
import { seed } from '../support/amount.ts'
import { randomFrom } from '../support/random.ts'
import { type Container, findStartError } from './audit/server-start.ts'
import {
  listFlagCases,
  listKubeconfigCases,
  listPolicyCases,
  POLICY_FILE,
  type StartCase,
} from './audit/start-cases.ts'
import { type Comparison, compare } from './comparison.ts'
import { kubernetesVersion } from './control-plane/programs.ts'
import type { Difference } from './differences.ts'

/** The error that Whichrule expects, or undefined if it expects the server to start. */
type Predict = (container: Container) => string | undefined

function listSources({ flags, mounts, files }: Container): SourceText[] {
  const container = {
    name: 'kube-apiserver',
    image: `registry.k8s.io/kube-apiserver:v${kubernetesVersion}.0`,
    command: ['kube-apiserver', ...flags],
    volumeMounts: mounts.map((mountPath, i) => ({ name: `volume-${i}`, mountPath })),
  }
  const volumes = mounts.map((path, i) => ({ name: `volume-${i}`, hostPath: { path, type: 'Directory' } }))
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'kube-apiserver', namespace: 'kube-system' },
    spec: { containers: [container], volumes },
  }
  return Object.entries({ '/etc/kube-apiserver.yaml': stringify(pod), ...files }).map(([uri, text]) => ({ uri, text }))
}

const predictByCheck: Predict = container =>
  check(listSources(container), { kubernetesVersion }).find(({ apiServer }) => apiServer?.fatal)?.message

const predictByLoader: Predict = ({ files }) => {
  const { ok, errors } = loadAuditPolicy(files[POLICY_FILE] ?? '', { kubernetesVersion })
  return ok ? undefined : errors.map(({ message }) => message).join(' ')
}

const describeStart = (error: string | undefined): string => (error === undefined ? 'starts' : `fails: ${error}`)

async function compareStarts(cases: readonly StartCase[], predictors: Record<string, Predict>): Promise<Comparison> {
  const differences: Difference[] = []
  let started = 0
  for (const one of cases) {
    const error = await findStartError(one)
    if (error === undefined) started++
    for (const [name, predict] of Object.entries(predictors)) {
      const predicted = predict(one)
      if ((predicted === undefined) === (error === undefined)) continue
      const whichrule = `${name}: ${describeStart(predicted)}`
      differences.push({ case: one.title, whichrule, real: describeStart(error), input: stringify(one) })
    }
  }
  assert(started >= 2 && cases.length - started >= 5, `${started} of ${cases.length} servers started.`)
  return { cases: cases.length, differences }
}

compare('kube-apiserver starts with an audit policy', () =>
  compareStarts(listPolicyCases(randomFrom(seed)), { check: predictByCheck, loadAuditPolicy: predictByLoader }),
)

compare('kube-apiserver starts with audit flags', () =>
  compareStarts(listFlagCases(randomFrom(seed)), { check: predictByCheck }),
)

compare('kube-apiserver starts with the kubeconfig of an audit webhook', () =>
  compareStarts(listKubeconfigCases(randomFrom(seed)), { check: predictByCheck }),
)

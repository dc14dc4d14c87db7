/** Checks that the safe fixes of a file allow nothing more and record nothing less. */
import assert from 'node:assert/strict'
import { fixTexts } from '../../server/src/features/fix/fix-texts.ts'
import {
  type Connection,
  check,
  type Explanation,
  openWorkspace,
  parseRequest,
  type Request,
  type SourceText,
} from '../../server/src/index.ts'
import { PRESETS } from '../../server/src/rules/presets.ts'

const LEVELS = ['None', 'Metadata', 'Request', 'RequestResponse']

const WHO = [
  { user: 'alice', groups: ['dev', 'system:authenticated'] },
  { user: 'system:node:node-1', groups: ['system:nodes', 'system:authenticated'] },
  ...['kube-system:job-controller', 'shop:web'].map(name => ({
    user: `system:serviceaccount:${name}`,
    groups: ['system:serviceaccounts', `system:serviceaccounts:${name.split(':')[0]}`, 'system:authenticated'],
  })),
  { user: 'system:kube-scheduler', groups: ['system:authenticated'] },
  { user: 'system:anonymous', groups: ['system:unauthenticated'] },
]
const WHAT = [
  ...['get secrets db -n shop', 'list secrets -n shop', 'update secrets db -n kube-system', 'get pods web-0 -n shop'],
  ...[
    'create pods/exec web-0 -n shop',
    'get pods/log web-0 -n shop',
    'delete pods web-0 -n shop',
    'watch configmaps -n dev',
  ],
  ...['patch deployments.apps/scale web -n shop', 'list deployments.apps -n shop', 'create jobs.batch -n shop'],
  ...['update leases.coordination.k8s.io node-1 -n kube-node-lease', 'create serviceaccounts/token web -n shop'],
  ...['get ingresses.networking.k8s.io web -n shop', 'create clusterroles.rbac.authorization.k8s.io', 'list nodes'],
  ...['get widgets.example.com gear -n shop', 'get /healthz', 'get /metrics', 'get /version', 'get /logs/kubelet.log'],
  ...[
    'create events -n shop',
    'create tokenreviews.authentication.k8s.io',
    'update mwan3rules.batch.sdewan.akraino.org a -n shop',
  ],
]
const API_REQUESTS = WHAT.flatMap(line => {
  const parsed = parseRequest(line)
  assert.ok('requests' in parsed, line)
  return WHO.flatMap(who => parsed.requests.map((request): Request => ({ ...request, ...who })))
})

/** What a policy records, as numbers for the level and the events. */
const recorded = ({ outcome }: Explanation & { kind: 'audit-policy' }) => ({
  level: LEVELS.indexOf(outcome.level),
  stages: (outcome.events ?? []).length,
})

/** Connections between pods with the labels, and to the ports, that the texts name. */
function connectionsIn(texts: readonly string[]): Connection[] {
  const all = texts.join('\n')
  const pairs = [...all.matchAll(/([\w./-]+): *"?([\w.-]+)"?/g)].map(([, key = '', value = '']) => ({ [key]: value }))
  const labels = [{}, ...pairs.filter(pair => !Object.keys(pair).some(key => FIELDS.has(key)))].slice(0, MAX_LABELS)
  const ports = [53, 80, 8080, ...[...all.matchAll(/port: *(\d+)/g)].map(([, port]) => Number(port))]
  const namespace = /namespace: *([\w-]+)/.exec(all)?.[1] ?? 'default'
  const ends = labels.flatMap(podLabels =>
    [namespace, 'kube-system'].map(one => ({ type: 'selector' as const, namespace: one, podLabels })),
  )
  const own = labels.map(podLabels => ({ type: 'selector' as const, namespace, podLabels }))
  return [...new Set(ports)]
    .slice(0, MAX_PORTS)
    .flatMap(port =>
      (['TCP', 'UDP'] as const).flatMap(protocol =>
        own.flatMap(pod =>
          ends.flatMap(end => [pod, end].map((from, i) => ({ from, to: i === 0 ? end : pod, protocol, port }))),
        ),
      ),
    )
}

const FIELDS = new Set(['apiVersion', 'kind', 'name', 'namespace', 'protocol', 'port', 'cidr', 'operator', 'key'])
const MAX_LABELS = 4
const MAX_PORTS = 4

/** Lists the requests that the later text allows in addition, or records less of. */
export function findWeakenedRequests(before: SourceText, after: SourceText): string[] {
  const requests = before.text.includes('NetworkPolicy') ? connectionsIn([before.text, after.text]) : API_REQUESTS
  const [old, now] = [openWorkspace([before]).explain, openWorkspace([after]).explain]
  return requests
    .filter(request => {
      const answers = now(request)
      return old(request).some((was, i) => isWorse(was, answers[i]))
    })
    .map(request => JSON.stringify(request))
}

function isWorse(was: Explanation, is: Explanation | undefined): boolean {
  if (was.kind === 'audit-policy' && is?.kind === 'audit-policy') {
    const [a, b] = [recorded(was), recorded(is)]
    return b.level < a.level || b.stages < a.stages
  }
  if (was.kind === 'csi-driver' || is === undefined || is.kind === 'csi-driver') return false
  return (
    'allowed' in was.outcome && 'allowed' in is.outcome && was.outcome.allowed === false && is.outcome.allowed === true
  )
}

/** Whether the file has a safe fix, and kube-apiserver accepts it. A fix of a rejected object puts that object into effect. */
export function isAcceptedWithSafeFix(file: SourceText): boolean {
  const problems = check([file], { presets: PRESETS })
  return (
    problems.some(({ fixes }) => fixes.some(fix => fix.safe)) && !problems.some(({ apiServer }) => apiServer?.fatal)
  )
}

export function applySafeFixes(file: SourceText): SourceText {
  const [fixed] = fixTexts([file], check).texts
  assert.ok(fixed)
  return fixed
}

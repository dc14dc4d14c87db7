/** Checks the promises of the fixes that are applied without asking. */
import assert from 'node:assert/strict'
import { fixTexts } from '../../server/src/features/fix/fix-texts.ts'
import {
  check,
  diff,
  type Explanation,
  openWorkspace,
  type Problem,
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

/** `diff` lists one example for each pair of rules, so these requests are asked directly. */
function findRequestsLoggedLess(before: readonly SourceText[], after: readonly SourceText[]): Request[] {
  if (!before.some(({ text }) => text.includes('level'))) return []
  const [old, now] = [openWorkspace(before).explain, openWorkspace(after).explain]
  return API_REQUESTS.filter(request => {
    const answers = now(request)
    return old(request).some((was, i) => isLoggedLess(was, answers[i]))
  })
}

function isLoggedLess(was: Explanation, is: Explanation | undefined): boolean {
  if (was.kind !== 'audit-policy' || is?.kind !== 'audit-policy') return false
  const [a, b] = [recorded(was), recorded(is)]
  return b.level < a.level || b.stages < a.stages
}

const checkWithAllPresets = (files: readonly SourceText[]) => check(files, { presets: PRESETS })

/** An object whose only fault is an unknown field is in effect, because some clients drop that field. */
const isRejectedFromAllClients = ({ rule, apiServer }: Problem): boolean =>
  rule === 'yaml/syntax' || (apiServer?.fatal === true && apiServer.stage !== 'strict')

/** Returns the files after their safe fixes, or undefined if they have none. */
export function applySafeFixes(files: readonly SourceText[]): SourceText[] | undefined {
  const { texts, fixed } = fixTexts(files, checkWithAllPresets)
  return fixed.size > 0 ? texts : undefined
}

/**
 * Lists the effects that safe fixes must not have. They never change a network policy or remove a permission. Unless they
 * put a rejected object into effect, they also add no permission, change no CSIDriver, log no credential, and log nothing less.
 */
export function findForbiddenEffects(before: readonly SourceText[], after: readonly SourceText[]): unknown[] {
  const { connections, permissions, drivers, audit, notCompared } = diff(after, before)
  const neverAllowed = [
    ...connections,
    ...notCompared.filter(({ location }) => location?.kind.endsWith('NetworkPolicy')),
    ...permissions.filter(({ change }) => change === 'lost'),
  ]
  const countRejections = (files: readonly SourceText[]) => check(files).filter(isRejectedFromAllClients).length
  if (countRejections(after) < countRejections(before)) return neverAllowed
  return [
    ...neverAllowed,
    ...permissions.filter(({ change }) => change === 'gained'),
    ...drivers,
    // `diff` does not compare a CSIDriver with an unknown field.
    ...notCompared.filter(({ location }) => location?.kind === 'CSIDriver'),
    ...audit.filter(({ danger }) => danger),
    ...findRequestsLoggedLess(before, after),
  ]
}

import { isApiClient } from '../../../../cluster/api-client.ts'
import { readPodTexts } from '../../../../cluster/read-containers.ts'
import { findElectionFlag, hasKubeconfig } from '../../../../cluster/read-flags.ts'
import { readPodSpec } from '../../../../cluster/read-pod-storage.ts'
import type { Workload } from '../../../../cluster/workload.ts'
import { isKnownToPolicies } from '../../../../cluster/workload.ts'
import { isNamespaced } from '../../../../objects/applied-to.ts'
import { hasUnknownChanges, isFinalObject } from '../../../../objects/object.ts'
import { selectsAll } from '../../../../objects/selectors.ts'
import { atKey, type Place } from '../../../../yaml/path.ts'
import { defineCheck } from '../../../contract/rule.ts'
import { joinShortList } from '../../../shared/quoting.ts'
import { isWrittenForWorkload, mayDenyTcpPort, runningPodOfWorkload } from '../../analysis/pod-policies.ts'
import { isOtherPolicy, type PolicyContext } from '../../analysis/policy-context.ts'
import { selectedWorkloads } from '../../analysis/selected-pods.ts'
import { API_SERVER_ANYWHERE, apiServerPorts, listsApiServerPort } from '../../evaluate/api-server.ts'
import type { PodEndpoint } from '../../evaluate/endpoint.ts'
import { CLUSTER_WIDE, type IndexedPolicy } from '../../evaluate/policies.ts'
import { isolatesDirection, namespaceOfPolicy } from '../../model/defaults.ts'
import { policyApiOf } from '../../model/kinds.ts'
import type { NetworkPolicy } from '../../model/model.ts'
import { directionPlace } from '../../model/parts.ts'
import { allowApiServerFix, findApiServerAttempts, isCutOffFromApiServer } from './api-server-egress.ts'

export default defineCheck<PolicyContext>()({
  messages: {
    election:
      'The pods of {workloads} cannot reach kube-apiserver, which they need for leader election. Add an egress rule for it.',
    role: 'The pods of {workloads} cannot reach kube-apiserver, although their service account has a role. Add an egress rule if they call it.',
  },
  check(context, { report }) {
    const blocked = candidatesOf(context).flatMap(workload => {
      const blamed = mayNeedApiServer(workload, context) ? findBlamedPolicy(workload, context) : undefined
      return blamed && !isOtherPolicy(context, blamed) ? { workload, blamed } : []
    })
    for (const [blamed, group] of Map.groupBy(blocked, ({ blamed }) => blamed)) {
      const electing = group.filter(({ workload }) => electsLeader(workload))
      const isCertain = electing.length > 0
      const names = (isCertain ? electing : group).map(({ workload }) => workload.name)
      const data = { workloads: joinShortList(names, 'and') }
      report(isCertain ? 'election' : 'role', egressPlace(blamed.policy), data, {
        severity: isCertain ? 'warning' : 'information',
        fixes: [allowApiServerFix(blamed, context)],
      })
    }
  },
})

/**
 * Guesses whether a workload calls kube-apiserver. Roles of the "default" service account are ignored, because every
 * pod without a serviceAccountName shares that account.
 */
const mayNeedApiServer = (workload: Workload, { cluster }: PolicyContext): boolean =>
  isApiClient(workload, cluster) && readPodTexts(workload).serviceAccountName !== 'default'

/** Leader election shows that the pods call kube-apiserver. A role does not, because many charts create one for every release. */
function electsLeader(workload: Workload): boolean {
  const containers = readPodSpec(workload).structs('containers')
  return containers.some(findElectionFlag) && !containers.some(hasKubeconfig)
}

/** The workloads that the policy may isolate for egress. */
function candidatesOf(context: PolicyContext): readonly Workload[] {
  const { object, policy, cluster } = context
  if (policyApiOf(object) === 'kubernetes') return isolatesDirection(policy, 'Egress') ? selectedWorkloads(context) : []
  return isNamespaced(object) ? cluster.workloadsIn(namespaceOfPolicy(policy)) : cluster.workloads
}

/**
 * Finds the policy to report if a workload cannot reach kube-apiserver: the most specific one that isolates its egress.
 */
function findBlamedPolicy(workload: Workload, context: PolicyContext): IndexedPolicy | undefined {
  if (!isKnownToPolicies(workload) || hasUnknownChanges(workload.object)) return undefined
  const pod = runningPodOfWorkload(workload, context)
  if (!isCutOffFromApiServer(pod, context) || isDeniedByRule(pod, context)) return undefined
  const policies = context.evaluator
    .policies('egress', pod)
    .flatMap(({ indexed, selects, isolates }) => (isolates && selects === true ? indexed : []))
  if (policies.some(({ object }) => !isFinalObject(object))) return undefined
  if (policies.some(({ policy }) => hasRuleForApiServer(policy, context))) return undefined
  return policies.filter(indexed => isWrittenForWorkload(indexed, workload, context.areTogether)).sort(bySpecificity)[0]
}

/** Some network plugins match kube-apiserver by the labels of its pods. Another check reports the peers that are certainly wrong. */
const hasRuleForApiServer = (policy: NetworkPolicy, context: PolicyContext): boolean =>
  !policy.extension && (policy.egress.some(listsApiServerPort) || findApiServerAttempts(policy, context).length > 0)

/**
 * Checks for an explicit deny rule, which shows that the denial is intended, and which no added rule could override.
 */
const isDeniedByRule = (pod: PodEndpoint, context: PolicyContext): boolean =>
  apiServerPorts(context.cluster).every(({ port }) => mayDenyTcpPort(pod, 'Egress', API_SERVER_ANYWHERE, port, context))

/** Sorts the most specific policy first, regardless of the order of the files. */
const bySpecificity = (a: IndexedPolicy, b: IndexedPolicy): number =>
  Number(a.namespace === CLUSTER_WIDE) - Number(b.namespace === CLUSTER_WIDE) ||
  Number(selectsAll(a.policy.podSelector)) - Number(selectsAll(b.policy.podSelector)) ||
  b.policy.egress.length - a.policy.egress.length ||
  a.title.localeCompare(b.title, 'en')

function egressPlace(policy: NetworkPolicy): Place {
  const [firstRule] = policy.egress
  return firstRule ? atKey(firstRule.path.slice(0, -1)) : directionPlace(policy, 'Egress')
}

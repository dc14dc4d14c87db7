import { isApiClient } from '../../../../cluster/api-client.ts'
import type { FixPlan } from '../../../../yaml/change.ts'
import { atKey } from '../../../../yaml/path.ts'
import { defineCheck } from '../../../contract/rule.ts'
import { coversSelector } from '../../analysis/covers.ts'
import { allowDnsFix, isDnsPort, mayReachDns, needsNames } from '../../analysis/dns.ts'
import { canReachDns } from '../../analysis/dns-reach.ts'
import type { PolicyContext } from '../../analysis/policy-context.ts'
import { selectedPods, selectedWorkloads } from '../../analysis/selected-pods.ts'
import { isolatesDirection, namespaceOfPolicy } from '../../model/defaults.ts'
import type { NetworkPolicyRule } from '../../model/model.ts'
import { sectionPath } from '../../model/parts.ts'

export default defineCheck<PolicyContext>()({
  messages: {
    blocked:
      'The selected pods cannot resolve DNS names: no egress rule allows the cluster DNS (port 53, UDP and TCP).',
    some: 'Some selected pods, such as "{pod}", cannot resolve DNS names: no egress rule allows them to reach the cluster DNS.',
    tcp: 'The selected pods cannot resolve DNS names: DNS uses UDP, and port 53 without "protocol: UDP" is TCP only.',
  },
  check(context, { report }) {
    const { policy, hasDeployed } = context
    if (policy.incomplete || policy.egress.length === 0 || !isolatesDirection(policy, 'Egress')) return
    if (canReachDns(context, 'UDP')) return
    const overTcp = policy.egress.find(rule => rule.ports.some(port => isDnsPort(port, 'TCP')))
    if (!overTcp && isReportedElsewhere(context)) return
    const pods = selectedPods(context)
    const blocked = pods.filter(pod => !mayReachDns(pod, 'UDP', context))
    const pod = !overTcp && blocked.length < pods.length ? blocked[0]?.workload?.name : undefined
    // If most pods get DNS from other policies, the rest may not need it.
    const isWarning =
      blocked.length * 2 >= pods.length &&
      hasDeployed &&
      !mayHaveFurtherLabels(context) &&
      (overTcp !== undefined ||
        (policy.egress.some(needsNames) && hasOtherObjectsInNamespace(context) && !isOnlyForApi(context)))
    const blockedMessage = pod === undefined ? 'blocked' : 'some'
    report(
      overTcp ? 'tcp' : blockedMessage,
      atKey(sectionPath(policy, 'Egress')),
      { pod: pod ?? '' },
      {
        ...(!isWarning && { severity: 'information' }),
        fixes: [overTcp ? addUdp(overTcp) : allowDnsFix(policy, context.object)],
      },
    )
  },
})

/** Whether a template may give the selected pods the labels by which another policy allows DNS. */
function mayHaveFurtherLabels(context: PolicyContext): boolean {
  const { policy, lookup } = context
  const namespace = namespaceOfPolicy(policy)
  const hasKnownPod = selectedWorkloads(context).some(({ incomplete }) => !incomplete)
  if (hasKnownPod || !lookup.hasOpenLabels(namespace)) return false
  return lookup
    .policiesIn(namespace)
    .some(({ policy: { egress, podSelector } }) => podSelector !== policy.podSelector && egress.length > 0)
}

/** One rule for DNS is enough for the same pods, so only the first of their policies by name is reported. */
const isReportedElsewhere = ({ policy, lookup }: PolicyContext): boolean =>
  lookup
    .policies(namespaceOfPolicy(policy), policy.podSelector.matchLabels)
    .some(
      ({ policy: otherPolicy }) =>
        otherPolicy.metadata.name < policy.metadata.name &&
        !otherPolicy.incomplete &&
        isolatesDirection(otherPolicy, 'Egress') &&
        otherPolicy.egress.some(needsNames) &&
        coversSelector(otherPolicy.podSelector, policy.podSelector) &&
        coversSelector(policy.podSelector, otherPolicy.podSelector),
    )

/**
 * Checks whether the files have a workload or another policy in the namespace. If not, policies elsewhere may allow
 * DNS.
 */
function hasOtherObjectsInNamespace({ policy, cluster, lookup }: PolicyContext): boolean {
  const namespace = namespaceOfPolicy(policy)
  return cluster.workloadsIn(namespace).length > 0 || lookup.policiesIn(namespace).length > 1
}

/** For a controller, a rule for port 443 alone is usually meant for kube-apiserver. */
function isOnlyForApi(context: PolicyContext): boolean {
  const isHttps = ({ peers, ports }: NetworkPolicyRule) =>
    peers.length === 0 && ports.length === 1 && ports[0]?.port === 443
  return (
    context.policy.egress.filter(needsNames).every(isHttps) &&
    selectedPods(context).every(({ workload }) => workload && isApiClient(workload, context.cluster))
  )
}

/** Not preferred, like the other fix: the author of the policy decides what it allows. */
function addUdp({ path, ports }: NetworkPolicyRule): FixPlan {
  const port = ports.find(policyPort => isDnsPort(policyPort, 'TCP'))?.port ?? 53
  return {
    title: `Also allow UDP ${port}`,
    changes: [{ op: 'append', path: [...path, 'ports'], value: { protocol: 'UDP', port } }],
  }
}

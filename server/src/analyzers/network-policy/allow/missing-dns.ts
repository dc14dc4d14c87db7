/** Whether an edit also has to allow DNS, so that the client can resolve the destination's name. */

import type { CandidateEdit } from '../../contract/candidate-edit.ts'
import { listConfiguredCalls, listServiceWorkloads } from '../analysis/configured-calls.ts'
import { findDnsDenial, isDnsWorkload, isRuleForDns, needsNames, reachesUsualResolver } from '../analysis/dns.ts'
import { createContextOfEvaluator, listAcceptingRules } from '../analysis/pod-policies.ts'
import { DNS_POD, DNS_PORT_ASSUMPTION, isDnsPortNumber } from '../evaluate/dns-pod.ts'
import type { PodEndpoint } from '../evaluate/endpoint.ts'
import { listServicesOfPod } from '../evaluate/endpoint.ts'
import { matchPeer } from '../evaluate/peer.ts'
import { endpointOfWorkload } from '../explain/resolve-ends.ts'
import type { Peer } from '../model/model.ts'
import { writeDnsLookupRules } from './cilium-writer.ts'
import { DNS_PORTS, type NeededConnection } from './needed.ts'
import { lacksLabels } from './selectors.ts'
import { listSideEdits } from './side-edits.ts'
import type { DenyingSide } from './sides.ts'
import type { EditContext } from './writer.ts'

/**
 * Checks whether the client needs DNS for this connection but cannot reach the cluster DNS. If so, returns that blocked
 * egress, so that an edit can allow it too. As for the connection itself, an unread source is not assumed to allow it.
 */
export function findMissingDns(
  connection: NeededConnection,
  sides: readonly DenyingSide[],
  context: EditContext,
): DenyingSide | undefined {
  const { from, ports } = connection
  if (from.type === 'address' || lacksLabels(from) || ports.some(({ port }) => port === 53)) return undefined
  const clusterContext = createContextOfEvaluator(context.evaluator, context.cluster)
  // No added rule can override an admin policy's denial.
  if (canResolveNames(from, context) || findDnsDenial(from, clusterContext)) return undefined
  const egress = sides.find(({ side }) => side === 'egress')
  // The edit for a name in toFQDNs already has a dns rule.
  if (egress && context.evaluator.index.isCilium && writeDnsLookupRules(egress, context).length > 0) return undefined
  const isNeeded =
    connection.isByName || isCalledInSettings(connection, context) || (egress && causesWarning(egress, context))
  if (!isNeeded) return undefined
  const dns = { peer: DNS_POD, ports: DNS_PORTS, denials: [], isPeerNamespaceGiven: true, mayDifferInNamespace: false }
  return { side: 'egress', selectedEnd: from, ...dns }
}

/** A rule for port 53 can be for a resolver that no file shows, unless it only selects workloads that serve no DNS. */
function canResolveNames(client: PodEndpoint, context: EditContext): boolean {
  if (reachesUsualResolver(client, 'UDP', context)) return true
  const rules = listAcceptingRules(context.evaluator.policies('egress', client), 'Egress')
  const mayBeResolver = (peer: Peer) => mayBeForResolver(peer, client.namespace, context)
  return rules.some(rule => isRuleForDns(rule, 'UDP') && (rule.peers.length === 0 || rule.peers.some(mayBeResolver)))
}

function mayBeForResolver(peer: Peer, namespace: string, { cluster }: EditContext): boolean {
  if (!peer.podSelector && !peer.namespaceSelector) return true
  const pods = cluster.workloads
    .map(workload => endpointOfWorkload(workload, cluster))
    .filter(pod => matchPeer(peer, pod, { namespace }) !== false)
  const servesDns = (pod: PodEndpoint) =>
    [...(pod.ports ?? []), ...listServicesOfPod(pod, cluster).flatMap(({ ports }) => ports)].some(({ port }) =>
      isDnsPortNumber(port),
    )
  return pods.length === 0 || pods.some(pod => servesDns(pod) || pod.workload?.name.includes('dns'))
}

/**
 * Checks whether the candidate edit changes a policy that already has a DNS rule. Correcting that policy's podSelector
 * also allows DNS for the client.
 */
export const editsPolicyWithDns = (
  { edits }: CandidateEdit,
  { selectedEnd }: DenyingSide,
  { evaluator }: EditContext,
): boolean =>
  evaluator.index
    .inNamespace(selectedEnd.namespace)
    .filter(({ object }) => edits.some(edit => 'object' in edit && edit.object === object))
    .some(({ policy }) => policy.egress.some(rule => isRuleForDns(rule, 'UDP')))

/** States the port that an edit for DNS assumes, unless the files have the DNS pods. */
export const adviseOnDnsPort = ({ cluster }: EditContext): string | undefined =>
  cluster.workloads.some(isDnsWorkload) ? undefined : `${DNS_PORT_ASSUMPTION}.`

/** Checks whether the client's configuration names one of the destination's Services. */
function isCalledInSettings({ from, to }: NeededConnection, { cluster }: EditContext): boolean {
  if (from.type === 'address' || to.type === 'address') return false
  return cluster
    .memo(listConfiguredCalls)
    .filter(({ client }) => client === from.workload)
    .some(({ service }) => listServiceWorkloads(service, cluster).some(workload => workload === to.workload))
}

/**
 * Checks whether the egress edit would cause a new warning: `check` reports blocked DNS once a policy gets its first
 * egress rule for pods.
 */
function causesWarning(egress: DenyingSide, context: EditContext): boolean {
  if (egress.peer.type === 'address' || egress.peer.hostNetwork) return false
  const edit = listSideEdits(egress, context)[0]?.edit
  const changedObject = edit && 'object' in edit ? edit.object : undefined
  return !context.evaluator
    .policies('egress', egress.selectedEnd)
    .some(({ indexed }) => indexed.object === changedObject && indexed.policy.egress.some(needsNames))
}

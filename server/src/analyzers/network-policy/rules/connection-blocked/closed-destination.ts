import type { Service, Workload } from '../../../../cluster/workload.ts'
import { isFinalObject } from '../../../../objects/object.ts'
import { selectsAll } from '../../../../objects/selectors.ts'
import { atEntry } from '../../../../yaml/path.ts'
import { defineCheck } from '../../../contract/rule.ts'
import { quoteIfNeeded } from '../../../shared/quoting.ts'
import { formatNeededPort } from '../../allow/needed.ts'
import { listServiceWorkloads } from '../../analysis/configured-calls.ts'
import { isOtherPolicy, type PolicyContext } from '../../analysis/policy-context.ts'
import { targetPortNumber } from '../../analysis/route-targets.ts'
import { podsMatchingPeer, selectedWorkloads } from '../../analysis/selected-pods.ts'
import type { Evaluator } from '../../evaluate/evaluator.ts'
import type { IndexedPolicy } from '../../evaluate/policies.ts'
import type { NeededPort } from '../../evaluate/port-set.ts'
import { opensPort } from '../../evaluate/ports.ts'
import { isolatesDirection } from '../../model/defaults.ts'
import type { NetworkPolicyRule, Peer } from '../../model/model.ts'
import { planAllowFixes } from './allow-fix.ts'
import { listBlockedCallsByCause } from './blocked-calls.ts'
import { type BlockedConnection, findDenials, findIsolation, missingRulePlace, toCautiousEndpoint } from './denials.ts'

/** An egress rule that names the pods of `to` by their labels. */
interface NamingRule {
  indexed: IndexedPolicy
  rule: NetworkPolicyRule
  peer: Peer
  to: Workload
}

type RefusedConnection = NamingRule & BlockedConnection

export default defineCheck<PolicyContext>()({
  messages: {
    closed:
      'The pods of {destination} admit no one, although policy "{policy}" allows egress to them. Allow ingress from {client} on {port}.',
  },
  check(context, { report }) {
    if (context.policy.ingress.length > 0 || !isolatesDirection(context.policy, 'Ingress')) return
    const refusedConnections = selectedWorkloads(context)
      .filter(workload => isClosedByPolicy(workload, context))
      .flatMap(workload => listNamingRules(workload, context))
      .flatMap(namingRule => findRefusedConnection(namingRule, context) ?? [])
    for (const connections of Map.groupBy(refusedConnections, ({ service }) => service).values()) {
      const [connection] = connections
      const [denial] = connection?.denials ?? []
      if (!connection || !denial || hasBlockedCall(connection.service, context)) continue
      const { from, to, port, indexed } = connection
      const data = {
        destination: quoteIfNeeded(to.name),
        policy: indexed.policy.metadata.name,
        client: quoteIfNeeded(from.name),
        port: formatNeededPort(port),
      }
      const related = connections.map(({ indexed: { object }, peer }) => ({
        object,
        at: atEntry(peer.path),
        message: 'This allows egress to the pods.',
      }))
      report('closed', missingRulePlace(denial), data, { related, fixes: planAllowFixes(connection, denial, context) })
    }
  },
})

/** Whether no policy that selects a workload has an ingress rule, and the checked one is the one to blame. */
function isClosedByPolicy(workload: Workload, context: PolicyContext): boolean {
  const policies = context.evaluator.policies('ingress', toCautiousEndpoint(workload, context))
  if (policies.some(({ indexed }) => indexed.policy.ingress.length > 0)) return false
  const isolation = findIsolation(workload, 'ingress', context)
  return isolation !== undefined && !isOtherPolicy(context, isolation.blamed)
}

/** Whether the other check already reports that a Service denies a client. */
const hasBlockedCall = (service: Service, context: PolicyContext): boolean =>
  listBlockedCallsByCause(context).some(calls => calls.some(({ call }) => call.service === service))

/** A per-cluster cache: all policies of a cluster share one evaluator. */
const namingRulesByEvaluator = new WeakMap<Evaluator, Map<Workload, NamingRule[]>>()

/** Lists the egress rules whose peers select a workload by label. Policies for a whole namespace are skipped. */
function listNamingRules(workload: Workload, context: PolicyContext): readonly NamingRule[] {
  const rulesByWorkload = namingRulesByEvaluator.get(context.evaluator) ?? indexNamingRules(context)
  namingRulesByEvaluator.set(context.evaluator, rulesByWorkload)
  return rulesByWorkload.get(workload) ?? []
}

/**
 * Maps each workload to the egress rules that select it as a destination by label, as in "app=web may reach app=db".
 * Policies and peers that select all pods are skipped.
 */
function indexNamingRules(context: PolicyContext): Map<Workload, NamingRule[]> {
  const namingRules = context.lookup.namespaces
    .flatMap(namespace => context.index.inNamespace(namespace))
    .filter(({ policy, object }) => !policy.incomplete && isFinalObject(object))
    .filter(({ policy }) => isolatesDirection(policy, 'Egress') && !selectsAll(policy.podSelector))
    .sort((a, b) => a.title.localeCompare(b.title, 'en'))
    .flatMap(indexed => indexed.policy.egress.flatMap(rule => rule.peers.map(peer => ({ indexed, rule, peer }))))
    .filter(({ peer: { podSelector } }) => podSelector && !selectsAll(podSelector))
    .flatMap(egressPeer =>
      podsMatchingPeer(egressPeer.peer, focusOn(egressPeer.indexed, context)).map(to => ({ ...egressPeer, to })),
    )
  return Map.groupBy(namingRules, ({ to }) => to)
}

const focusOn = ({ policy, object }: IndexedPolicy, context: PolicyContext): PolicyContext => ({
  ...context,
  policy,
  object,
})

/**
 * Builds a sample connection that an egress rule allows and the destination denies. For example, web's policy allows
 * egress to db on port 5432, but db accepts no ingress. Returns undefined without evidence that the connection is needed.
 */
function findRefusedConnection(egressRule: NamingRule, context: PolicyContext): RefusedConnection | undefined {
  const { indexed: clientPolicy, to: destination } = egressRule
  const client = selectedWorkloads(focusOn(clientPolicy, context)).find(workload => workload !== destination)
  if (!client) return undefined

  // A Service and a matching port show that the destination expects connections.
  const services = listServicesOfWorkload(destination, context)
  const [service] = services
  const port = findPortOfRule(egressRule, services, context)
  if (!service || !port) return undefined

  // If the rule works for another destination, it may match this workload only by accident.
  if (mayPartlyWork(egressRule, client, context)) return undefined

  const connection = { ...egressRule, from: client, service, port }
  const denials = findDenials(connection, context)
  return denials[0]?.side === 'ingress' ? { ...connection, denials } : undefined
}

const listServicesOfWorkload = (workload: Workload, { lookup, cluster }: PolicyContext): Service[] =>
  lookup
    .services(workload.namespace, workload.labels)
    .filter(service => listServiceWorkloads(service, cluster).includes(workload))

/** Finds a port that the rule allows, and that the pods declare or their Services target. */
function findPortOfRule(
  { rule, to }: NamingRule,
  services: readonly Service[],
  context: PolicyContext,
): NeededPort | undefined {
  const targetPorts = services
    .flatMap(({ ports }) => ports)
    .map(servicePort => ({ protocol: servicePort.protocol, port: targetPortNumber(servicePort, to) ?? 0 }))
  const allowedPort = [...targetPorts, ...to.ports].find(({ protocol, port }) =>
    opensPort(rule, protocol, port, toCautiousEndpoint(to, context)),
  )
  return allowedPort && ({ protocol: allowedPort.protocol, port: allowedPort.port } as NeededPort)
}

/** Whether the rule also has an address range, or pods that the client may reach. */
function mayPartlyWork({ indexed, rule }: NamingRule, from: Workload, context: PolicyContext): boolean {
  const source = toCautiousEndpoint(from, context)
  const mayBeReached = (to: Workload) =>
    context.evaluator.connection(source, toCautiousEndpoint(to, context)).mayAllow.length > 0
  return rule.peers.some(peer => peer.ipBlock || podsMatchingPeer(peer, focusOn(indexed, context)).some(mayBeReached))
}

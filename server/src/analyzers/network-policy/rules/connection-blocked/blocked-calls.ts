/** Finds the calls (Service addresses in a workload's configuration) that policies deny, and groups them by cause. */

import type { Setting } from '../../../../cluster/read-settings.ts'
import { canDifferInStructure, hasUnknownChanges } from '../../../../objects/object.ts'
import {
  type ConfiguredCall,
  listConfiguredCalls,
  listConnectionsOfCall,
  listServiceWorkloads,
} from '../../analysis/configured-calls.ts'
import type { PolicyContext } from '../../analysis/policy-context.ts'
import { verdictAtPort } from '../../evaluate/decision.ts'
import type { Evaluator } from '../../evaluate/evaluator.ts'
import { type BlockedConnection, type BlockingSide, findDenials, toCautiousEndpoint } from './denials.ts'
import { isOppositeDirectionAdmitted } from './opposite-direction.ts'
import { isExplainedByOtherWarning } from './other-warnings.ts'

interface BlockedCall extends BlockedConnection {
  setting: Setting
}

/** A blocked call with the cause that it is grouped by. */
export interface CausedCall {
  call: BlockedCall
  /**
   * The Service whose pods deny ingress, the workload whose egress is denied, or the ConfigMap that contains the
   * address.
   */
  cause: object
  denial: BlockingSide
}

/** A per-cluster cache: all policies of a cluster share one evaluator. */
const causesByEvaluator = new WeakMap<Evaluator, CausedCall[][]>()

/** Lists the blocked calls of the whole cluster, with one list for each cause. */
export function listBlockedCallsByCause(context: PolicyContext): CausedCall[][] {
  const causes = causesByEvaluator.get(context.evaluator) ?? groupByCause(listBlockedCalls(context))
  causesByEvaluator.set(context.evaluator, causes)
  return causes
}

/**
 * Lists the calls to Services that workloads are configured to make, such as DB_HOST=db:5432, and that policies block.
 * Each connection appears once, in an order that does not depend on that of the files.
 */
function listBlockedCalls(context: PolicyContext): BlockedCall[] {
  const callsBySetting = Map.groupBy(
    context.cluster.memo(listConfiguredCalls),
    ({ setting, service }) => `${service.namespace}/${service.name} ${setting.name}`,
  )
  const blockedCalls = [...callsBySetting.values()].flatMap(calls => findBlockedAmong(calls, context))
  const callsByConnection = Map.groupBy(blockedCalls, ({ from, service, port }) =>
    [from.namespace, from.name, from.kind, service.namespace, service.name, port.protocol, port.port].join(' '),
  )
  return [...callsByConnection].sort(([a], [b]) => a.localeCompare(b, 'en')).flatMap(([, calls]) => calls.slice(0, 1))
}

/**
 * Finds the blocked calls among calls with the same setting and Service. If the call works for another workload, the
 * setting may be shared configuration, and is no evidence that the blocked client connects.
 */
function findBlockedAmong(calls: readonly ConfiguredCall[], context: PolicyContext): BlockedCall[] {
  const servedClients = new Set(calls.filter(call => mayWork(call, context)).map(({ client }) => client))
  const isShared = ({ client }: ConfiguredCall) => servedClients.size > (servedClients.has(client) ? 1 : 0)
  return calls.flatMap(call => (isShared(call) ? [] : (toBlockedCall(call, context) ?? [])))
}

/** Whether the client is the destination itself, or may be allowed to reach it. */
function mayWork(call: ConfiguredCall, context: PolicyContext): boolean {
  if (listServiceWorkloads(call.service, context.cluster).includes(call.client)) return true
  return listConnectionsOfCall(call, context.cluster).some(({ from, to, port }) => {
    const decision = context.evaluator.connection(toCautiousEndpoint(from, context), toCautiousEndpoint(to, context))
    return verdictAtPort(decision, port) !== 'denied'
  })
}

/** Returns the call with its denials, if all pods of the Service are denied and no other warning says why. */
function toBlockedCall(call: ConfiguredCall, context: PolicyContext): BlockedCall | undefined {
  const { setting } = call
  if (canDifferInStructure(setting.object) || hasUnknownChanges(setting.object) || mayWork(call, context))
    return undefined
  const connections = listConnectionsOfCall(call, context.cluster).map(connection => ({
    ...connection,
    denials: findDenials(connection, context),
  }))
  const [connection] = connections
  if (!connection || connections.some(({ denials }) => denials.length === 0)) return undefined
  if (isOppositeDirectionAdmitted(connection, context)) return undefined
  const denials = connection.denials.filter(denial => !isExplainedByOtherWarning(denial, connection, context))
  return denials.length > 0 ? { ...connection, denials, setting } : undefined
}

/** Groups the calls by cause. A call with several possible causes gets the most frequent one. */
function groupByCause(calls: readonly BlockedCall[]): CausedCall[][] {
  const candidates = calls.map(listPossibleCauses)
  const candidatesByCause = Map.groupBy(candidates.flat(), ({ cause }) => cause)
  const countCalls = ({ cause }: CausedCall) => candidatesByCause.get(cause)?.length ?? 0
  const chosen = candidates.flatMap(ofCall => ofCall.toSorted((a, b) => countCalls(b) - countCalls(a)).slice(0, 1))
  return [...Map.groupBy(chosen, ({ cause }) => cause).values()]
}

function listPossibleCauses(call: BlockedCall): CausedCall[] {
  const { denials, service, from, setting } = call
  const ofEnds = denials.map(denial => ({ call, denial, cause: denial.side === 'ingress' ? service : from }))
  if (setting.object === from.object) return ofEnds
  return [...ofEnds, ...denials.slice(0, 1).map(denial => ({ call, denial, cause: setting.object }))]
}

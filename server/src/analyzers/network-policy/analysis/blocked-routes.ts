import { memoize, memoizeByObject } from '../../../base/memoize.ts'
import type { Route, Workload } from '../../../cluster/workload.ts'
import { isSameObject, type KubernetesObject } from '../../../objects/object.ts'
import type { AreTogether } from '../../contract/context.ts'
import type { IndexedPolicy } from '../evaluate/policies.ts'
import { admitsCaller, isCallerInNamespace } from './admits-caller.ts'
import {
  type EvaluationContext,
  isWrittenForWorkload,
  listAcceptingRules,
  policiesIsolatingWorkload,
  runningPodOfWorkload,
  selectPoliciesOfOtherKinds,
} from './pod-policies.ts'
import { listRouteTargets, type RouteTarget } from './route-targets.ts'

/** Connections that an object in the files needs, and that no policy allows. */
export interface BlockedRoute extends RouteTarget {
  /** The policy to report: the first one that isolates the pods and has rules, or else the first one that isolates them. */
  by: IndexedPolicy
  /** The ports that this policy has to open for the route, starting with `port`. */
  ports: RouteTarget['port'][]
  /** Other ports or pods of the route are open. */
  isPartlyOpen: boolean
  /** The port is open to the pods' own namespace, where the caller may run although no file shows it; for kube-apiserver, to pods that may relay it. */
  isOpenInside: boolean
}

/** The blocked routes that are reported at this policy. */
export type BlockedRoutes = (
  policy: { object: KubernetesObject; areTogether: AreTogether },
  namespace: string,
) => BlockedRoute[]

/** Evaluates the routes to a namespace on first use. */
export function createBlockedRoutes(clusterContext: EvaluationContext): BlockedRoutes {
  const foundIn = memoizeByObject((areTogether: AreTogether) =>
    memoize((namespace: string) =>
      Map.groupBy(findBlockedRoutesIn(namespace, clusterContext, areTogether), ({ by }) => by.object.outer),
    ),
  )
  return ({ object, areTogether }, namespace) =>
    (foundIn(areTogether)(namespace).get(object.outer) ?? []).filter(({ by }) => isSameObject(by.object, object))
}

/**
 * Finds the routes into a namespace (such as Ingresses and webhooks) whose callers no ingress rule admits. Routes that
 * need the same rule in the same policy are deduplicated, and the blocked ports of one backend are merged.
 */
function findBlockedRoutesIn(
  namespace: string,
  clusterContext: EvaluationContext,
  areTogether: AreTogether,
): BlockedRoute[] {
  const policiesOf = memoize((pod: Workload) => policiesIsolatingWorkload(pod, 'Ingress', clusterContext) ?? [])
  const adminAndCiliumRulesOf = memoize((pod: Workload) =>
    listAcceptingRules(
      selectPoliciesOfOtherKinds(runningPodOfWorkload(pod, clusterContext), 'Ingress', clusterContext),
      'Ingress',
    ),
  )
  const isInNamespace = memoize((route: Route) => isCallerInNamespace(route, namespace, clusterContext.cluster))
  const routesWithOpenPort = new Set<Route>()
  const seenKeys = new Set<string>()
  const blockedTargets = listRouteTargets(namespace, clusterContext).flatMap(routeTarget => {
    const { route, pod, port } = routeTarget
    const policies = policiesOf(pod)
    const intendedPolicies = policies.filter(
      indexed => indexed.namespace === namespace && isWrittenForWorkload(indexed, pod, areTogether),
    )
    const blamedPolicy = intendedPolicies.find(({ policy }) => policy.ingress.length > 0) ?? intendedPolicies[0]
    const context = { ...routeTarget, caller: route.caller, lookup: clusterContext.lookup }
    const admits = (isCallerLocal: boolean) =>
      [...policies.map(({ policy }) => policy.ingress), adminAndCiliumRulesOf(pod)].some(rules =>
        rules.some(rule => admitsCaller(rule, { ...context, isInside: isCallerLocal })),
      )
    if (!blamedPolicy || admits(isInNamespace(route))) {
      routesWithOpenPort.add(route)
      return []
    }
    const isOpenInside = admits(true)
    const key = [blamedPolicy.number, isOpenInside, route.caller, port.protocol, port.number].join()
    if (seenKeys.has(key)) return []
    seenKeys.add(key)
    return [{ ...routeTarget, by: blamedPolicy, isOpenInside }]
  })
  const groups = Map.groupBy(blockedTargets, ({ by: blamedPolicy, route, backend, isOpenInside }) =>
    [blamedPolicy.number, isOpenInside, route.kind, route.name, backend.service].join(),
  )
  return [...groups.values()].flatMap(group =>
    group.slice(0, 1).map(first => ({
      ...first,
      ports: group.map(blockedPort => blockedPort.port),
      isPartlyOpen: routesWithOpenPort.has(first.route),
    })),
  )
}

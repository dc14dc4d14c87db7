import type { ConnectionOutcome } from '../../../api/explanation.ts'
import type { Connection, Request } from '../../../api/request.ts'
import { memoize, once } from '../../../base/memoize.ts'
import { flatMapInSteps, type Steps } from '../../../base/task.ts'
import { listAnd } from '../../../base/wording.ts'
import type { ManifestCluster } from '../../../cluster/cluster.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { hasHole } from '../../../yaml/placeholder.ts'
import type { ExplainContext } from '../../context.ts'
import type { PlacedExplanation } from '../../explanation.ts'
import type { NetworkPolicy } from '../model.ts'
import { type JudgedConnection, judgeConnection } from './outcome.ts'
import { indexPolicies, namespaceIn, policiesByNamespace } from './policies.ts'
import { meantConnections } from './suggested-ends.ts'
import { sideStep } from './trace/side-step.ts'
import { policyAllows } from './trace/side-words.ts'
import { verdictOf } from './trace/verdict.ts'

/** Explains connections, one at a time. There is no answer if there are no objects. */
export function connectionExplainer(
  objects: readonly KubernetesObject[],
  read: (object: KubernetesObject) => NetworkPolicy,
  { cluster, isBrief }: ExplainContext,
): (request: Request) => Steps<PlacedExplanation[]> {
  const objectsIn = policiesByNamespace(objects)
  const readOnce = memoize(read)
  const index = indexPolicies(objectsIn, readOnce, cluster)
  const namespaces = once(() => [...new Set(objects.map(namespaceIn))].filter(name => !hasHole(name)))
  const isRead = new Set<string>()
  return function* (request) {
    if (!isConnection(request)) return []
    const answers: { judged: JudgedConnection; condition: string | undefined }[] = []
    for (const { connection, condition } of meantConnections(request, cluster, namespaces())) {
      // Reading thousands of policies takes longer than evaluating them.
      for (const end of [connection.from, connection.to]) {
        if (!('namespace' in end) || end.namespace === undefined || isRead.has(end.namespace)) continue
        yield* flatMapInSteps(objectsIn(end.namespace), object => [readOnce(object)])
        isRead.add(end.namespace)
      }
      const judged = judgeConnection(connection, index, cluster, isBrief)
      answers.push({ judged, condition })
      yield judged.egress.cost + judged.ingress.cost
    }
    const last = answers.at(-1)
    const likely = answers.find(({ judged }) => judged.outcome.allowed !== last?.judged.outcome.allowed)
    const judged = (likely ?? last)?.judged
    const object = judged && (answering(judged) ?? objects[0] ?? anyOf(cluster))
    return object ? [explanationOf(judged, object, cluster, likely?.condition)] : []
  }
}

const isConnection = (request: Request): request is Connection => 'from' in request && 'to' in request

function explanationOf(
  judged: JudgedConnection,
  object: KubernetesObject,
  cluster: ManifestCluster,
  condition?: string,
): PlacedExplanation {
  const { egress, ingress, asking } = judged
  const outcome: ConnectionOutcome = condition
    ? {
        ...judged.outcome,
        allowed: 'depends',
        dependsOn: ['the namespace that the request means', ...judged.outcome.dependsOn],
      }
    : judged.outcome
  return {
    kind: 'network-policy',
    object,
    verdict: other =>
      verdictOf(judged, cluster, other && condition ? listAnd([other, condition]) : (other ?? condition)),
    outcome,
    trace: () => [egress, ingress].map(side => sideStep(side, asking, cluster, object)),
  }
}

/** The first policy that denies, or else the first that allows, or else one of the two pods. */
function answering({ egress, ingress }: JudgedConnection): KubernetesObject | undefined {
  const sides = [egress, ingress]
  const denying = sides.find(({ verdict }) => verdict === 'denied')?.policies[0]
  const deciding =
    denying ?? sides.flatMap(({ policies }) => policies).find(policyAllows) ?? ingress.policies[0] ?? egress.policies[0]
  if (deciding) return deciding.placed.object
  return sides.flatMap(({ subject }) =>
    subject.type === 'pod' && subject.workload ? [subject.workload.object] : [],
  )[0]
}

const anyOf = ({ workloads, namespaces, services, otherPolicies }: ManifestCluster): KubernetesObject | undefined =>
  (workloads[0] ?? namespaces.values().next().value ?? services[0] ?? otherPolicies[0])?.object

/** The edits that allow a connection at each end that denies it. */
import type { Request } from '../../../api/request.ts'
import { listAnd } from '../../../base/wording.ts'
import type { ManifestCluster } from '../../../cluster/cluster.ts'
import { FILES_NAMESPACE } from '../../../objects/applied-to.ts'
import { type KubernetesObject, labelsAddedToSelectors } from '../../../objects/object.ts'
import { selects, selectsAll } from '../../../objects/selectors.ts'
import type { Change, Json } from '../../../yaml/change.ts'
import type { ExplainContext } from '../../context.ts'
import { freeName, type ObjectEdit, type Obstacle } from '../../remedy.ts'
import { ACCOUNT_KEY } from '../cilium/labels.ts'
import { protocolOf } from '../defaults.ts'
import type { Reason } from '../evaluate/decision.ts'
import type { Endpoint, PodEndpoint } from '../evaluate/endpoint.ts'
import type { Evaluator } from '../evaluate/evaluator.ts'
import { matchPeers } from '../evaluate/peer.ts'
import { type IndexedPolicy, namespacesWithPolicies } from '../evaluate/policies.ts'
import { differenceOf, EVERY_PORT, includesPort, unionOf } from '../evaluate/port-set.ts'
import { directionOf, SIDES, type TrafficSide } from '../evaluate/selection.ts'
import { rulesForDirection } from '../model.ts'
import { addRule, peersPath } from '../parts.ts'
import { evaluatorFor } from '../policy-of.ts'
import { denialsOf, portsAsWritten } from '../reach/sides.ts'
import { type NeededConnection, neededConnections } from './needed.ts'
import { whyDenied, whyUnselectable } from './refusals.ts'
import { peerFor, podSelectorFor } from './selectors.ts'

/** One end that denies some ports. */
interface DenyingSide {
  side: TrafficSide
  own: PodEndpoint
  other: Endpoint
  ports: NeededConnection['ports']
  /** Why it denies them. */
  denials: readonly Reason[]
  /** Whether only the request puts `other` in its namespace, so that `own` may be applied to another one. */
  mayBeApart: boolean
}

interface SideEdit {
  /** The title of the policy that it changes; missing for a new one. */
  policy?: string
  edit: ObjectEdit
}

export function connectionObstacle(
  objects: readonly KubernetesObject[],
  context: ExplainContext,
  requests: readonly Request[],
): Obstacle | undefined {
  const { cluster } = context
  const evaluator = evaluatorFor(objects, context)
  for (const needed of neededConnections(requests, cluster, namespacesWithPolicies(objects))) {
    const sides = denyingSides(needed, evaluator)
    if (sides.length === 0) continue
    const { request, from, to, ports } = needed
    const found = { key: JSON.stringify(request), requests: [request], remedies: [] }
    const denials = sides.flatMap(side => side.denials)
    const reason =
      whyDenied(denials, ['Admin', 'NetworkPolicy']) ??
      whyNoEdit(needed, sides) ??
      (evaluator.index.isCilium ? sides : []).map(({ side, other }) => whyUnselectable(side, other)).find(Boolean)
    if (reason !== undefined) return { ...found, reason }
    const choices = sides.map(side => editsFor(side, evaluator, cluster))
    const what = `${listAnd(ports.map(({ protocol, port }) => `${protocol} ${port}`))} from ${from.title} to ${to.title}`
    // Each side goes from its shortest edit to a new policy.
    const remedies = Array.from({ length: Math.max(...choices.map(({ length }) => length)) }, (_, i) => {
      const chosen = choices.flatMap(edits => edits[i] ?? edits.slice(-1))
      return {
        title: `Allow ${what} in ${placesInWords(chosen)}`,
        edits: chosen.map(one => one.edit),
      }
    })
    return { ...found, remedies, reason: whyDenied(denials, ['Baseline']) }
  }
  return undefined
}

function placesInWords(edits: readonly SideEdit[]): string {
  const old = [...new Set(edits.flatMap(({ policy }) => policy ?? []))]
  const added = edits.filter(({ policy }) => policy === undefined).length
  if (old.length === 0) return added > 1 ? 'two new NetworkPolicies' : 'a new NetworkPolicy'
  return `${old.length > 1 ? 'NetworkPolicies' : 'NetworkPolicy'} ${listAnd(old)}${added > 0 ? ' and a new one' : ''}`
}

function denyingSides({ request, from, to, ports }: NeededConnection, evaluator: Evaluator): DenyingSide[] {
  const sides = SIDES.flatMap(side => {
    const [own, other] = side === 'egress' ? [from, to] : [to, from]
    const decision = evaluator.side(side, from, to)
    if (own.type === 'address') return []
    const allowed = portsAsWritten(decision)
    const denied = ports.filter(port => !allowed.some(range => includesPort(range, port)))
    const named = [request.from, request.to].map(end => 'namespace' in end && !!end.namespace)
    const [isOwnNamed, isOtherNamed] = side === 'egress' ? named : named.toReversed()
    const mayBeApart = other.type === 'pod' && !other.workload && !isOwnNamed && !!isOtherNamed
    const asked = unionOf(denied.map(({ protocol, port }) => ({ protocol, first: port, last: port, reasons: [] })))
    const denials = denialsOf(decision, differenceOf(EVERY_PORT, asked))
    return denied.length > 0 || allowed.length === 0 ? { side, own, other, ports: denied, denials, mayBeApart } : []
  })
  // Without a port, the question is whether any is allowed.
  const isAnyAllowed = request.port === undefined && ports.some(port => sides.every(one => !one.ports.includes(port)))
  return isAnyAllowed ? [] : sides
}

function whyNoEdit({ from, to, ports }: NeededConnection, sides: readonly DenyingSide[]): string | undefined {
  if (ports.length === 0) return `No file shows a port of ${to.title}. Add one to the request`
  if (to.type === 'pod' && to.targetPort !== undefined)
    return `No file shows which port of its pods ${to.title} forwards to`
  const unknown = [from, to].find(end => end.type === 'pod' && end.unknown && end.labels.size === 0)
  if (unknown)
    return `No file shows the labels of ${unknown.title}. Name the pods by their labels, as in "shop/(app=web)"`
  const bare = sides
    .flatMap(({ own, other }) => [own, other])
    .find(end => end.type === 'pod' && end.workload?.labels.size === 0 && !end.hostNetwork)
  if (bare) return `The pods of ${bare.title} have no labels. Add a label, so that a policy can select them`
  const isUnnamed = sides.some(
    ({ own, other }) =>
      other.type === 'pod' && other.namespace === FILES_NAMESPACE && own.namespace !== FILES_NAMESPACE,
  )
  return isUnnamed ? 'The files do not name the namespace of one end. Add it to the request' : undefined
}

/** Only a NetworkPolicy is changed, and only if it selects no other workload. A new one selects no pod that was not isolated. */
function editsFor(
  { side, own, other, ports, mayBeApart }: DenyingSide,
  evaluator: Evaluator,
  cluster: ManifestCluster,
): SideEdit[] {
  const direction = directionOf(side)
  const policies = evaluator.policies(side, own).flatMap(({ indexed, isolates }) => (isolates ? indexed : []))
  const added = new Map(policies.flatMap(({ object }) => [...labelsAddedToSelectors(object)]))
  const peer = peerFor(other, mayBeApart ? '' : own.namespace, cluster, added)
  const rule: Json = { ...(peer && { [side === 'egress' ? 'to' : 'from']: [peer] }), ports }
  const isOwn = ({ policy: { podSelector, extension } }: IndexedPolicy) =>
    !extension &&
    !selectsAll(podSelector) &&
    cluster.workloadsIn(own.namespace).every(one => one === own.workload || !selects(podSelector, one.labels))
  const changed = policies.filter(isOwn).flatMap(({ object, policy, title, namespace, api }) => {
    const widened = rulesForDirection(policy, direction).flatMap((one): Change[][] => {
      const isForPeer =
        one.peers.length === 1 && one.ports.length > 0 && matchPeers(one, other, { namespace, api }) === true
      if (isForPeer) return [ports.map(value => ({ op: 'append', path: [...one.path, 'ports'], value }))]
      const isForPorts =
        one.ports.length === ports.length &&
        one.ports.every(
          old =>
            old.endPort === undefined &&
            ports.some(({ protocol, port }) => protocolOf(old) === protocol && old.port === port),
        )
      return peer && isForPorts && one.peers.length > 0 ? [[{ op: 'append', path: peersPath(one), value: peer }]] : []
    })
    return [...widened, [addRule({ object, policy }, direction, rule)]].map(changes => ({
      policy: title,
      edit: { object, changes },
    }))
  })
  const taken = new Set(evaluator.index.inNamespace(own.namespace).map(({ policy }) => policy.metadata.name))
  const name = freeName([shortName(own), side === 'egress' ? 'to' : 'from', shortName(other)], one => taken.has(one))
  const podSelector = podSelectorFor(
    own,
    cluster,
    policies
      .map(({ policy }) => policy.podSelector.matchLabels)
      .filter(labels => !labels.has(ACCOUNT_KEY))
      .toSorted((a, b) => a.size - b.size)[0],
  )
  const header = {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name, namespace: own.namespace },
  }
  const values = [{ ...header, spec: { podSelector, policyTypes: [direction], [side]: [rule] } }]
  const near = [
    ...policies.toSorted((a, b) => Number(isOwn(b)) - Number(isOwn(a))),
    ...(own.workload ? [own.workload] : []),
  ]
  return [...changed, { edit: { values, near: near.map(({ object }) => object) } }]
}

const shortName = (end: Endpoint): string =>
  end.type === 'address' ? end.title : (end.workload?.name ?? [...end.labels.values()][0] ?? '')

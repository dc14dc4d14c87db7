import type { Connection, ConnectionRequest, End, HostEnd } from '../../../api/request.ts'
import { distinctBy } from '../../../base/distinct-by.ts'
import { listAnd } from '../../../base/wording.ts'
import type { ManifestIndex } from '../../../cluster/cluster.ts'
import { findWorkloadOfPod, listWorkloadsWithLabels } from '../../../cluster/find-workload.ts'
import { destinationOf, isGapNamed, mayBeInGap } from '../../../cluster/gap.ts'
import { WORKLOAD_KINDS } from '../../../cluster/pod-places.ts'
import type { Workload } from '../../../cluster/workload.ts'
import { FILES_NAMESPACE } from '../../../objects/applied-to.ts'
import {
  ANY_POD,
  formatEnd,
  isPodsEnd,
  nameOfEnd,
  namespaceOfEnd,
  podLabelsOfEnd,
} from '../../../request/line/connection.ts'
import { NEVER_NAMESPACES, readPossibleNamespace } from '../../../request/line/dns-names.ts'
import { CLUSTER_DNS, WELL_KNOWN_ENDS } from '../../../request/line/well-known-ends.ts'
import { formatNamespaceName } from '../../shared/quoting.ts'
import { isClusterDnsName } from '../evaluate/dns-pod.ts'
import { findCiliumProxies } from '../evaluate/named-ends.ts'
import type { PolicyPlaces } from '../evaluate/policy-places.ts'
import { formatLabels, isNodeEnd } from './resolve-ends.ts'
import { readSelector } from './selected-ends.ts'

/** A connection that a request can mean. */
export interface SuggestedConnection {
  connection: ConnectionRequest
  /** "db is in shop"; "" if it is certain. */
  condition: string
  /** How an end was read: "(role=db) is assumed to be in shop". */
  assumptions: string[]
}

/**
 * Lists the connections that a request can mean, one for each candidate namespace of an end that names none. Each end
 * is first in its likeliest namespace; after that, two such ends share a namespace if possible. An unknown name can
 * also be in a namespace that no file names; that candidate comes last.
 */
export function suggestConnections(
  connection: Connection,
  cluster: ManifestIndex,
  places: PolicyPlaces,
): SuggestedConnection[] {
  const ends = [connection.from, connection.to].map(end => asNamespace(end, cluster, places))
  const namespacesByEnd = listCandidateNamespaces(ends, connection.from, cluster, places)
  const ambiguousNamespaces = new Set(namespacesByEnd.filter(isAmbiguous).flat())
  const placements = [undefined, ...ambiguousNamespaces].map(preferredNamespace =>
    ends.map((end, i) => placeEnd(end, namespacesByEnd[i] ?? [], preferredNamespace)),
  )
  return distinctBy(placements, placedEnds => JSON.stringify(placedEnds)).map(placedEnds =>
    buildSuggestion(connection, placedEnds, namespacesByEnd, cluster),
  )
}

/** The candidate namespaces of the source and of the destination. */
type NamespacesByEnd = readonly (readonly string[])[]

/**
 * Lists the namespaces that each end can be in. An unknown end is in the default namespace, unless there is none and
 * the objects name their own namespaces. Then it can be where a selector has its name as a label value, next to the
 * opposite end, next to any policy, or elsewhere.
 */
function listCandidateNamespaces(
  ends: readonly End[],
  source: End,
  cluster: ManifestIndex,
  places: PolicyPlaces,
): NamespacesByEnd {
  const hasOnlyExplicitNamespaces =
    cluster.namespace === FILES_NAMESPACE && !hasObjects(FILES_NAMESPACE, cluster, places.namespaces)
  const knownNamespacesByEnd = ends.map(
    end =>
      findNamespacesBySource(end, source, cluster) ??
      findCopyNextToSource(end, source, cluster) ??
      findKnownNamespaces(end, cluster) ??
      (end === source ? findNamespacesOfProxies(end, cluster) : undefined) ??
      findNamespacesOfReleases(end, cluster, places) ??
      (hasOnlyExplicitNamespaces ? findNamespacesByLabels(end, places) : undefined),
  )
  if (!hasOnlyExplicitNamespaces) return knownNamespacesByEnd.map(namespaces => namespaces ?? [cluster.namespace])
  const known = knownNamespacesByEnd.flatMap(namespaces => namespaces ?? [])
  const likelyByEnd = ends.map((end, i) => (knownNamespacesByEnd[i] ? [] : listLikelyNamespaces(end, known, places)))
  // Pods of every namespace use the cluster DNS, so it is no hint that the client is in kube-system.
  const isAboutDns = ends.some(end => isPodsEnd(end) && isClusterDnsName(end.namespace ?? '', nameOfEnd(end) ?? ''))
  const fallbacks = [...known, ...likelyByEnd.flat(), ...places.namespaces, FILES_NAMESPACE].filter(
    namespace => !isAboutDns || namespace !== CLUSTER_DNS.namespace,
  )
  return knownNamespacesByEnd.map(
    (namespaces, i) => namespaces ?? [...new Set([...(likelyByEnd[i] ?? []), ...fallbacks])],
  )
}

function findNamespacesOfProxies(end: End, cluster: ManifestIndex): string[] | undefined {
  const namespaces = new Set(findCiliumProxies(end, cluster).map(({ namespace }) => namespace))
  return namespaces.size > 0 ? [...namespaces] : undefined
}

/**
 * The namespaces into which an unread HelmRelease or Application with an end's name installs; undefined if there are none.
 * An operator's pods run elsewhere, so a namespace in which a selector has that name stays possible.
 */
function findNamespacesOfReleases(end: End, { gaps }: ManifestIndex, places: PolicyPlaces): string[] | undefined {
  const namespaces = gaps
    .filter(gap => isGapNamed(gap, { name: nameOfEnd(end) }))
    .flatMap(gap => destinationOf(gap) ?? [])
  return namespaces.length > 0 ? [...new Set([...namespaces, ...listLikelyNamespaces(end, [], places)])] : undefined
}

/** The namespaces in which a selector has an end's name as a label value, with the `preferred` ones first. */
function listLikelyNamespaces(end: End, preferred: readonly string[], places: PolicyPlaces): string[] {
  const pods = end.type === 'pod' ? places.findPodsByLabelValue(end.podName) : []
  const namespaces = pods.flatMap(({ namespace }) => namespace ?? [])
  return [...preferred.filter(namespace => namespaces.includes(namespace)), ...namespaces]
}

/** Puts an end into the preferred namespace if that is a candidate, or else into its first candidate. */
function placeEnd(end: End, candidates: readonly string[], preferred: string | undefined): End {
  if (candidates.length === 0 || !isPodsEnd(end)) return end
  return { ...end, namespace: candidates.find(candidate => candidate === preferred) ?? candidates[0] ?? '' }
}

/**
 * Builds a suggestion from ends whose namespaces are chosen. If an end has several candidate namespaces, the choice is
 * stated as a condition of the answer. Otherwise, the interpretation of its name is stated as an assumption.
 */
function buildSuggestion(
  connection: Connection,
  placedEnds: readonly End[],
  namespacesByEnd: NamespacesByEnd,
  cluster: ManifestIndex,
): SuggestedConnection {
  const [from = connection.from, to = connection.to] = placedEnds
  return {
    connection: { ...connection, from, to },
    condition: formatCandidates(placedEnds.filter((_, i) => isAmbiguous(namespacesByEnd[i]))),
    assumptions: [
      ...[connection.from, connection.to].flatMap((requestedEnd, i) =>
        isAmbiguous(namespacesByEnd[i])
          ? []
          : (describeReading(requestedEnd, placedEnds[i] ?? requestedEnd, cluster) ?? []),
      ),
      ...(isNodeEnd(to)
        ? [`${formatEnd(to)} is read as another node than the one that ${formatEnd(connection.from)} runs on`]
        : []),
    ],
  }
}

function describeReading(written: End, placed: End, cluster: ManifestIndex): string | undefined {
  if (written.type === 'host') return describeHost(written)
  if (!isPodsEnd(written) || !isPodsEnd(placed) || written.namespace !== undefined) return undefined
  const { namespace = FILES_NAMESPACE } = placed
  if (namespace === FILES_NAMESPACE) return undefined
  const name = nameOfEnd(written)
  if (name === undefined)
    return findKnownNamespaces(written, cluster)
      ? undefined
      : `${formatLabelsPhrase(written)} is assumed to be in namespace ${namespace}`
  if (name === namespace && nameOfEnd(placed) !== name)
    return `${name} is a namespace, and is read as ${namespace}/${nameOfEnd(placed)}`
  if (isAmbiguous(findKnownNamespaces(written, cluster)))
    return `Several namespaces have ${name}, and it is read as ${namespace}/${name}, in the source's namespace`
  const isRelease =
    !findKnownNamespaces(written, cluster) && cluster.gaps.some(gap => isGapNamed(gap, { name, namespace }))
  return isRelease ? `${name} is assumed to be in namespace ${namespace}, where its chart is installed` : undefined
}

/** A name such as "api.qa" is only a host because no file has that namespace, so the sentence says how to ask for the Service. */
function describeHost({ host, isAbsolute }: HostEnd): string {
  const sentence = `${host} is read as a host outside the cluster`
  const namespace = readPossibleNamespace(host)
  if (isAbsolute || namespace === undefined || NEVER_NAMESPACES.includes(namespace)) return sentence
  return `${sentence}. For a name in namespace ${namespace}, write ${host}.svc`
}

const isAmbiguous = (homes: readonly string[] = []): boolean => homes.length > 1

function formatCandidates(placed: readonly End[]): string {
  const named = Map.groupBy(placed, end => namespaceOfEnd(end) ?? '')
  const parts = Array.from(named, ([namespace, ends]) => {
    const names = ends.map(end => nameOfEnd(end) ?? formatLabelsPhrase(end))
    return `${listAnd(names)} ${names.length > 1 ? 'are' : 'is'} in ${formatNamespaceName(namespace)}`
  })
  return listAnd(parts)
}

function formatLabelsPhrase(end: End): string {
  const labels = podLabelsOfEnd(end) ?? {}
  return `(${formatLabels(new Map(Object.entries(labels)))})`
}

/** A name that is not a workload or Service, but a namespace, means its only workload, or else any pod in it. */
function asNamespace(end: End, cluster: ManifestIndex, places: PolicyPlaces): End {
  if (end.type !== 'pod' || end.podLabels || findKnownNamespaces(end, cluster) !== undefined) return end
  const namespace = end.podName
  const isNamespace =
    cluster.namespaces.has(namespace) ||
    hasObjects(namespace, cluster, places.namespaces) ||
    places.isSelectedByName(namespace)
  if (!isNamespace) return end
  const [workload, ...others] = cluster.workloadsIn(namespace)
  const isOnlyWorkload = workload && others.length === 0 && !mayBeInGap(cluster, WORKLOAD_KINDS, namespace)
  return { type: 'pod', namespace, podName: isOnlyWorkload ? workload.name : ANY_POD }
}

/** The namespaces of the policies that ask for an end's labels; undefined if there are none. */
function findNamespacesByLabels(end: End, places: PolicyPlaces): readonly string[] | undefined {
  const podLabels = podLabelsOfEnd(end)
  if (!podLabels) return undefined
  const namespaces = places.findNamespacesSelecting(new Map(Object.entries(podLabels)))
  return namespaces.length > 0 ? namespaces : undefined
}

const hasObjects = (namespace: string, cluster: ManifestIndex, ofPolicies: readonly string[]): boolean =>
  ofPolicies.includes(namespace) ||
  cluster.workloadsIn(namespace).length > 0 ||
  cluster.servicesIn(namespace).length > 0

/**
 * Returns the source's namespaces for a Service that is named without one, as DNS would resolve it. Returns undefined
 * if they are unknown.
 */
function findNamespacesBySource(end: End, source: End, cluster: ManifestIndex): readonly string[] | undefined {
  if (end.type !== 'service' || end.namespace !== undefined || end.hasUnknownNamespace) return undefined
  const sourceHomes = findKnownNamespaces(source, cluster)
  return sourceHomes?.length ? sourceHomes : undefined
}

/** Of several namespaces that have a name, the one that the request gives to the source is meant, as in DNS. */
function findCopyNextToSource(end: End, source: End, cluster: ManifestIndex): readonly string[] | undefined {
  if (nameOfEnd(end) === undefined || !isPodsEnd(source) || source.namespace === undefined) return undefined
  return findKnownNamespaces(end, cluster)?.includes(source.namespace) ? [source.namespace] : undefined
}

/** The namespaces that an end can be in; none for addresses, undefined if no file has its name or labels. */
function findKnownNamespaces(end: End, cluster: ManifestIndex): readonly string[] | undefined {
  if (!isPodsEnd(end)) return []
  if (end.namespace !== undefined) return [end.namespace]
  const selector = readSelector(end)
  if (selector) {
    const namespaces = new Set(listWorkloadsWithLabels(cluster.workloads, selector).map(({ namespace }) => namespace))
    return namespaces.size > 0 ? [...namespaces] : undefined
  }
  const name = nameOfEnd(end)
  const objectLists =
    end.type === 'service' ? [cluster.services, cluster.workloads] : [cluster.workloads, cluster.services]
  const lists = objectLists.map(objects => objects.filter(object => object.name === name))
  const named = lists.find(({ length }) => length > 0) ?? cluster.workloads.filter(workload => isPodOf(end, workload))
  const homes = new Set(named.map(({ namespace }) => namespace))
  if (homes.size === 0) return findComponentNamespaces(name)
  return homes.has(cluster.namespace) ? [cluster.namespace] : [...homes]
}

/** The namespaces of a component such as kube-apiserver, which a request can name although no file has it. */
function findComponentNamespaces(name: string | undefined): readonly string[] | undefined {
  const wellKnown = WELL_KNOWN_ENDS.get(name)
  // The short names were already replaced, unless the files define them.
  return wellKnown && !wellKnown.end ? [wellKnown.namespace ?? []].flat() : undefined
}

const isPodOf = (end: End, workload: Workload): boolean =>
  end.type === 'pod' &&
  end.podName.startsWith(workload.name) &&
  findWorkloadOfPod([workload], end.podName) !== undefined

/**
 * Lists the ends (sources and destinations) of the connections that a diff compares. Evaluating every pair of pods
 * would be slow, so pods that the policies of both versions treat alike form a class, which is evaluated once.
 *
 * For example, a namespace has the workloads web, cart and db, and its only policy selects db and denies all ingress.
 * Then web and cart are in one class, and db is in another. A workload that the change adds gets its own class.
 */
import type { ManifestIndex } from '../../../cluster/cluster.ts'
import type { Workload } from '../../../cluster/workload.ts'
import { mapVersions, type Suspect, VERSIONS, type Version, type Versions } from '../../../objects/changes.ts'
import { areModelsEqual } from '../../shared/compare-lists.ts'
import { isRequestedEnd } from '../allow/needed.ts'
import { isDnsWorkload } from '../analysis/dns.ts'
import { DNS_POD } from '../evaluate/dns-pod.ts'
import type { Endpoint, PodEndpoint } from '../evaluate/endpoint.ts'
import type { Evaluator } from '../evaluate/evaluator.ts'
import type { IndexedPolicy } from '../evaluate/policies.ts'
import { findPodDistinctions } from '../reach/distinctions.ts'
import { formatUniqueWorkloadTitles, listReachEndpoints, OTHER_POD } from '../reach/endpoints.ts'
import { classifyPods, withUnselectedAccount } from '../reach/pod-classes.ts'
import type { StandIns } from './stand-in-ports.ts'
import { createUnseenPods, type UnseenPod } from './unseen-pods.ts'

export interface NetworkVersion {
  cluster: ManifestIndex
  evaluator: Evaluator
  /** The namespaces that have policies. */
  namespaces: readonly string[]
}

/** A workload, or pods that no file shows. */
export interface Member extends Pick<UnseenPod, 'selects' | 'namedBy'> {
  title: string
  /** Taken from the new version, unless the pod was removed. */
  pod: PodEndpoint
  /** Set for an added or removed workload. */
  onlyIn?: Version
}

/** Pods that the policies of both versions treat alike. */
export interface EndClass extends Versions<PodEndpoint> {
  members: Member[]
  onlyIn: Version | undefined
  /** The changes to the pods or their Namespace that can affect a policy's verdict. */
  suspects: Suspect[]
}

/** A member's pod in each version. An added or removed workload has the same pod in both. */
interface PairedPod extends Versions<PodEndpoint> {
  member: Member
}

interface ClassifiedPod {
  member: Member
  /** The pod that represents the member's class in each version. */
  classPods: Versions<PodEndpoint>
  /** Whether the pod has changed in a way that a policy can distinguish. */
  isChanged: boolean
  /** Pods with the same key share an `EndClass`. */
  key: string
}

/**
 * Groups the workloads of both versions, and placeholders for pods that are in no file, into classes. Added, removed
 * and changed workloads and `requestedEnds` get their own classes.
 */
export function buildEndClasses(
  versions: Versions<NetworkVersion>,
  requestedEnds: readonly Endpoint[],
  standIns: StandIns,
): EndClass[] {
  const workloads = mapVersions(version => podsByTitle(versions[version].cluster))
  const placeholders = listUnseenPods(
    versions,
    [...workloads.before.values(), ...workloads.after.values()],
    requestedEnds,
  )
  const pairs = [
    ...pairWorkloads(workloads),
    ...placeholders.map(placeholder => pairPlaceholder(placeholder, versions, standIns)),
  ]
  const podsByKey = Map.groupBy(classifyPairs(pairs, versions, requestedEnds), ({ key }) => key)
  return Array.from(podsByKey.values(), equivalentPods => createEndClass(equivalentPods, versions))
}

/** Pairs the workloads that have the same title in both versions. */
function pairWorkloads(workloads: Versions<ReadonlyMap<string, PodEndpoint>>): PairedPod[] {
  const titles = new Set([...workloads.after.keys(), ...workloads.before.keys()])
  return Array.from(titles, (title): PairedPod => {
    const { before, after } = mapVersions(version => workloads[version].get(title))
    if (before && after) return { member: { title, pod: after }, before, after }
    const pod = (after ?? before) as PodEndpoint
    return { member: { title, pod, onlyIn: after ? 'after' : 'before' }, before: pod, after: pod }
  })
}

/** A placeholder exists in both versions. Only its Namespace's labels can differ. */
function pairPlaceholder(placeholder: UnseenPod, versions: Versions<NetworkVersion>, standIns: StandIns): PairedPod {
  const { title, ports } = placeholder.pod
  const unknownPorts = standIns.ports.filter(({ name }) => !ports.some(port => port.name === name))
  const pod = { ...withUnselectedAccount(placeholder.pod), ports: [...ports, ...unknownPorts], portsKnown: true }
  return {
    member: { ...placeholder, title },
    ...mapVersions(version => withClusterLabels(pod, versions[version].cluster)),
  }
}

/** Classifies the pods by each version's policies, and combines both results into one key. */
function classifyPairs(
  pairs: readonly PairedPod[],
  versions: Versions<NetworkVersion>,
  requestedEnds: readonly Endpoint[],
): ClassifiedPod[] {
  const pods = mapVersions(version => pairs.map(pair => pair[version]))
  const distinctions = mapVersions(version => findPodDistinctions(pods[version], versions[version].evaluator.index))
  const classes = mapVersions(version => classifyPods(pods[version], distinctions[version]))
  return pairs.map(({ member, before, after }, i) => {
    const isChanged =
      before !== after &&
      VERSIONS.some(version => distinctions[version].key(before) !== distinctions[version].key(after))
    const needsOwnClass = isChanged || member.onlyIn !== undefined
    const key = JSON.stringify({
      classBefore: classes.before[i]?.number,
      classAfter: classes.after[i]?.number,
      matchesRequestedEnds: requestedEnds.map(end => isRequestedEnd(end, after)),
      onlyIn: member.onlyIn,
      ownTitle: needsOwnClass ? member.title : '',
    })
    return { member, classPods: mapVersions(version => classes[version][i]?.pod as PodEndpoint), isChanged, key }
  })
}

function createEndClass(equivalentPods: readonly ClassifiedPod[], versions: Versions<NetworkVersion>): EndClass {
  const { member, classPods, isChanged } = equivalentPods[0] as ClassifiedPod
  return {
    ...classPods,
    members: equivalentPods.map(pod => pod.member),
    onlyIn: member.onlyIn,
    suspects: [...(isChanged ? podSuspects(classPods) : []), ...namespaceSuspects(classPods, versions)],
  }
}

function podsByTitle(cluster: ManifestIndex): Map<string, PodEndpoint> {
  const { workloads, pods } = listReachEndpoints(cluster, { isIn: () => true })
  return new Map(formatUniqueWorkloadTitles(workloads).map((title, i) => [title, pods[i] as PodEndpoint]))
}

/** Creates placeholders for pods that are in no file: the cluster DNS, pods that selectors name, and all other pods. */
function listUnseenPods(
  versions: Versions<NetworkVersion>,
  workloads: readonly PodEndpoint[],
  requestedEnds: readonly Endpoint[],
): UnseenPod[] {
  const bothVersions = VERSIONS.map(version => versions[version])
  const knownPods = [
    ...workloads,
    ...(workloads.some(({ workload }) => isDnsWorkload(workload as Workload)) ? [] : [DNS_POD]),
  ]
  const namespaces = [
    ...workloads.map(({ namespace }) => namespace),
    ...bothVersions.flatMap(({ namespaces, cluster }) => [...namespaces, ...cluster.namespaces.keys()]),
  ]
  return [
    ...knownPods.slice(workloads.length).map(pod => ({ pod })),
    ...createUnseenPods(knownPods, namespaces, listPoliciesOfBothVersions(versions), requestedEnds),
    { pod: OTHER_POD },
  ]
}

/** The baseline comes first, so `namedBy` is one of its policies if both versions have a selector. */
export const listPoliciesOfBothVersions = (versions: Versions<NetworkVersion>): IndexedPolicy[] =>
  VERSIONS.flatMap(version => {
    const { namespaces, evaluator } = versions[version]
    return [...namespaces.flatMap(evaluator.index.inNamespace), ...evaluator.index.adminAndCiliumPolicies]
  })

/**
 * Adds one version's namespace labels to a placeholder pod, and treats its labels as complete. Otherwise nearly every
 * entry would depend on unknown labels.
 */
const withClusterLabels = (pod: PodEndpoint, cluster: ManifestIndex): PodEndpoint => ({
  ...pod,
  unknown: false,
  namespaceLabels: new Map([...pod.namespaceLabels, ...(cluster.namespaces.get(pod.namespace)?.labels ?? [])]),
})

/** Lists the fields of a changed workload that may have changed its connections, the most likely first. */
function podSuspects({ before, after: { workload, labels, ports } }: Versions<PodEndpoint>): Suspect[] {
  if (!workload) return []
  const { object, podPath } = workload
  const specPath = [...podPath.slice(0, -1), 'spec']
  const changedPort = ports.find(
    newPort => !before.ports.some(oldPort => areModelsEqual({ ...oldPort, path: [] }, { ...newPort, path: [] })),
  )
  const paths = [
    ...(workload.hostNetwork === before.hostNetwork ? [] : [[...specPath, 'hostNetwork']]),
    ...(changedPort ? [changedPort.path] : []),
    ...(areModelsEqual([...labels], [...before.labels]) ? [] : [[...podPath, 'labels']]),
    [...specPath, 'serviceAccountName'],
    specPath,
  ]
  return paths.map(path => ({ version: 'after', object, path }))
}

function namespaceSuspects({ before, after }: Versions<PodEndpoint>, versions: Versions<NetworkVersion>): Suspect[] {
  if (areModelsEqual([...before.namespaceLabels], [...after.namespaceLabels])) return []
  return VERSIONS.toReversed().flatMap(version => {
    const object = versions[version].cluster.namespaces.get(after.namespace)?.object
    return object ? { version, object, path: [...object.path, 'metadata', 'labels'] } : []
  })
}

/** Pairs the pods of two versions by name, and groups them into equivalence classes that no policy can distinguish. */
import { groupBy } from '../../../base/group-by.ts'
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

/**
 * Groups pods that the policies of both versions treat alike into classes, so that the diff evaluates each class once.
 * Includes placeholders for pods that are in no file. Added, removed and changed workloads and `requestedEnds` get
 * their own classes. `suspects` are the edited fields that may explain a changed connection.
 */
export function buildEndClasses(versions: Versions<NetworkVersion>, requestedEnds: readonly Endpoint[]): EndClass[] {
  const workloads = mapVersions(version => podsByTitle(versions[version].cluster))
  const workloadPods = [...new Set([...workloads.after.keys(), ...workloads.before.keys()])].map(title => {
    const [before, after] = [workloads.before.get(title), workloads.after.get(title)]
    const pod = (after ?? before) as PodEndpoint
    const member: Member = { title, pod, ...(!(before && after) && { onlyIn: after ? 'after' : 'before' }) }
    return { member, before: before ?? pod, after: pod }
  })
  const placeholderPods = listUnseenPods(versions, [...workloads.before.values(), ...workloads.after.values()]).map(
    placeholder => ({
      member: { ...placeholder, title: placeholder.pod.title } as Member,
      ...mapVersions(version => withClusterLabels(withUnselectedAccount(placeholder.pod), versions[version].cluster)),
    }),
  )
  const podVersions = [...workloadPods, ...placeholderPods]
  const pods = mapVersions(version => podVersions.map(versionedPod => versionedPod[version]))
  const distinctions = mapVersions(version => findPodDistinctions(pods[version], versions[version].evaluator.index))
  const classes = mapVersions(version => classifyPods(pods[version], distinctions[version]))
  const keyedPods = podVersions.map(({ member, before, after }, i) => {
    const isChanged =
      before !== after &&
      VERSIONS.some(version => distinctions[version].key(before) !== distinctions[version].key(after))
    const classIds = VERSIONS.map(version => classes[version][i]?.number)
    return {
      i,
      member,
      isChanged,
      key: `${classIds} ${requestedEnds.map(end => isRequestedEnd(end, after))} ${member.onlyIn} ${isChanged || member.onlyIn ? member.title : ''}`,
    }
  })
  return Array.from(groupBy(keyedPods, ({ key }) => key).values(), equivalentPods => {
    const [{ i, member, isChanged }] = equivalentPods as [(typeof equivalentPods)[number]]
    const classPods = mapVersions(version => classes[version][i]?.pod as PodEndpoint)
    const suspects = [...(isChanged ? podSuspects(classPods) : []), ...namespaceSuspects(classPods, versions)]
    return {
      ...classPods,
      members: equivalentPods.map(classifiedEnd => classifiedEnd.member),
      onlyIn: member.onlyIn,
      suspects,
    }
  })
}

function podsByTitle(cluster: ManifestIndex): Map<string, PodEndpoint> {
  const { workloads, pods } = listReachEndpoints(cluster, { isIn: () => true })
  return new Map(formatUniqueWorkloadTitles(workloads).map((title, i) => [title, pods[i] as PodEndpoint]))
}

/** Creates placeholders for pods that are in no file: the cluster DNS, pods that selectors name, and all other pods. */
function listUnseenPods(versions: Versions<NetworkVersion>, workloads: readonly PodEndpoint[]): UnseenPod[] {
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
    ...createUnseenPods(knownPods, namespaces, listPoliciesOfBothVersions(versions)),
    { pod: { ...OTHER_POD, portsKnown: true } },
  ]
}

/** The baseline comes first, so `namedBy` is one of its policies if both versions have a selector. */
const listPoliciesOfBothVersions = (versions: Versions<NetworkVersion>): IndexedPolicy[] =>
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

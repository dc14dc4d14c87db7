import { flatMap } from '../base/flat-map.ts'
import { createMemo, memoizeByObject, memoizeLast, once } from '../base/memoize.ts'
import { applyToNamespace, dependsOnTargetNamespace, FILES_NAMESPACE } from '../objects/applied-to.ts'
import type { KubernetesObject } from '../objects/object.ts'
import type { Labels } from '../objects/selectors.ts'
import type { AccessObject } from './access.ts'
import { type AccountUse, readTokenSecret } from './account-use.ts'
import type { CloudAccess, CloudIdentity } from './cloud-identities.ts'
import { mergeCloudAccess, readCloudAccess } from './cloud-identities.ts'
import { findWorkloadOfPod } from './find-workload.ts'
import type { Gap } from './gap.ts'
import { isMeshPolicy } from './network-policy-kinds.ts'
import { type OtherPolicy, readOtherPolicy } from './other-policy.ts'
import { hasTemplateLabels } from './pod-labels.ts'
import { readAccessObject, readAccountWithoutToken } from './read-access.ts'
import { type CidrGroup, type ClusterNode, readCidrGroup, readClusterNode } from './read-addresses.ts'
import { readCallerRoute } from './read-caller.ts'
import { type DriverAttachment, readDriverAttachment } from './read-csi-driver.ts'
import { type Definition, readDefinitions } from './read-definition.ts'
import { readNamespace, withNameLabel } from './read-namespace.ts'
import { readRoute } from './read-route.ts'
import { readCoreService } from './read-service.ts'
import { type ConfigMap, readConfigMap } from './read-settings.ts'
import { readStorageObject } from './read-storage.ts'
import { readWorkload } from './read-workload.ts'
import type { FileSearch, NamedText } from './search-scope.ts'
import { buildStorage, type Storage, type StorageObject } from './storage.ts'
import type { Namespace, Route, Service, Workload } from './workload.ts'

/**
 * The workloads, Services and other resources read from one group of objects. It depends only on these objects, so it
 * can be cached.
 */
export interface ClusterPart {
  workloads: Workload[]
  namespaces: Namespace[]
  services: Service[]
  configMaps: ConfigMap[]
  routes: Route[]
  nodes: ClusterNode[]
  cidrGroups: CidrGroup[]
  storage: StorageObject[]
  drivers: DriverAttachment[]
  access: AccessObject[]
  accountsWithoutToken: string[]
  tokenSecrets: AccountUse[]
  otherPolicies: OtherPolicy[]
  meshPolicies: KubernetesObject[]
  definitions: Definition[]
  cloudAccess: CloudAccess[]
  gaps?: readonly Gap[]
  isFromLiveCluster?: boolean
  /** All objects of the part, if one of them depends on the namespace that the files are applied to. */
  objectsToReread: readonly KubernetesObject[]
}

/**
 * A model of the cluster that the files describe. If two objects have the same name, the later object wins, as when
 * both are applied.
 */
export interface ManifestIndex {
  /** The namespace that the files are applied to, and that names without one are in. */
  namespace: string
  workloads: readonly Workload[]
  /** All workloads in the files, including duplicates that a later definition replaces. */
  writtenWorkloads: readonly Workload[]
  /**
   * The Pods that are omitted from `workloads` because their owner represents them. A Pod whose labels differ from its
   * owner's template stays in `workloads`.
   */
  replicas: readonly Workload[]
  services: readonly Service[]
  routes: readonly Route[]
  nodes: readonly ClusterNode[]
  cidrGroups: readonly CidrGroup[]
  storage: Storage
  /** Only for the requirements of csi-attacher. */
  drivers: readonly DriverAttachment[]
  access: readonly AccessObject[]
  /** The ServiceAccounts with automountServiceAccountToken: false, as in "shop/web". */
  accountsWithoutToken: readonly string[]
  tokenSecrets: readonly AccountUse[]
  otherPolicies: readonly OtherPolicy[]
  /** Istio's AuthorizationPolicies and PeerAuthentications. */
  meshPolicies: readonly KubernetesObject[]
  definitions: readonly Definition[]
  /** The IAM roles and users that EKS lets in. */
  cloudIdentities: readonly CloudIdentity[]
  /** The sources that could not be read, and may contain further objects. */
  gaps: readonly Gap[]
  /** It has the objects of a running cluster. */
  isFromLiveCluster: boolean
  /** Searches all files, of which this cluster can be a part. Only set for an answer. */
  isInFiles?: FileSearch | undefined
  /** Whether the files show that two objects are installed together. Default: they are. */
  areTied?: ((a: KubernetesObject, b: KubernetesObject) => boolean) | undefined
  /** Lists the YAML files, scripts and Terraform files of the repository that can describe this cluster. Each is read on demand. */
  listTexts?: (() => readonly NamedText[]) | undefined
  /** The Namespaces in the files, by name. */
  namespaces: ReadonlyMap<string, Namespace>
  /** All Namespaces in the files, including those with the same name. */
  writtenNamespaces: readonly Namespace[]
  workloadsIn(namespace: string): readonly Workload[]
  servicesIn(namespace: string): readonly Service[]
  /** No verdict depends on a ConfigMap. It only shows whom a pod calls. */
  findConfigMap(namespace: string, name: string): ConfigMap | undefined
  /** The labels of a namespace. If it is not in the files, it has only the label with its name, if that is known. */
  namespaceLabels(namespace: string): Labels
  /** Whether objects that answers read depend on the namespace that the files are applied to. */
  isOpen: boolean
  /** The cluster after the files are applied to a namespace. */
  appliedTo(namespace: string): ManifestIndex
  /** Computes a value once for this cluster. */
  memo<T>(work: (cluster: ManifestIndex) => T): T
}

export const EMPTY_PART: ClusterPart = {
  workloads: [],
  namespaces: [],
  services: [],
  configMaps: [],
  routes: [],
  nodes: [],
  cidrGroups: [],
  storage: [],
  drivers: [],
  access: [],
  accountsWithoutToken: [],
  tokenSecrets: [],
  otherPolicies: [],
  meshPolicies: [],
  definitions: [],
  cloudAccess: [],
  objectsToReread: [],
}

/**
 * Reads the objects that policies refer to (workloads, Services, Namespaces, volumes and so on) into one typed list per
 * kind. `buildManifestIndex` later merges such parts. Manifests that are embedded in a string, as in a ConfigMap, are
 * not applied, so they are skipped.
 */
export function clusterPartOfObjects(objectsWithEmbedded: readonly KubernetesObject[]): ClusterPart {
  const objects = objectsWithEmbedded.filter(({ outerPath }) => outerPath.length === 0)
  const listsByKind = {
    workloads: objects.flatMap(object => readWorkload(object) ?? []),
    namespaces: objects.flatMap(object => readNamespace(object) ?? []),
    services: objects.flatMap(object => readCoreService(object) ?? []),
    configMaps: objects.flatMap(object => readConfigMap(object) ?? []),
    routes: objects.flatMap(object => readRoute(object) ?? readCallerRoute(object) ?? []),
    nodes: objects.flatMap(object => readClusterNode(object) ?? []),
    cidrGroups: objects.flatMap(object => readCidrGroup(object) ?? []),
    storage: objects.flatMap(object => readStorageObject(object) ?? []),
    drivers: objects.flatMap(object => readDriverAttachment(object) ?? []),
    access: objects.flatMap(object => readAccessObject(object) ?? []),
    accountsWithoutToken: objects.flatMap(object => readAccountWithoutToken(object) ?? []),
    tokenSecrets: objects.flatMap(object => readTokenSecret(object) ?? []),
    otherPolicies: objects.flatMap(object => readOtherPolicy(object) ?? []),
    meshPolicies: objects.filter(isMeshPolicy),
    definitions: objects.flatMap(readDefinitions),
    cloudAccess: objects.flatMap(object => readCloudAccess(object) ?? []),
  }
  const hasResources = Object.values(listsByKind).some((list: readonly unknown[]) => list.length > 0)
  const isFromLiveCluster = objects.some(object => object.isFromLiveCluster)
  // A part from a live cluster is kept even if it is empty, because it marks the merged cluster as live.
  if (!hasResources && !isFromLiveCluster) return EMPTY_PART
  // If an object gets its namespace from "kubectl apply -n", keep the raw objects, to reread them for that namespace.
  // `objectsToReread` keeps the objects, so that they can be read again once the namespace of "kubectl apply -n" is known.
  return { objectsToReread: objects.some(dependsOnTargetNamespace) ? objects : [], isFromLiveCluster, ...listsByKind }
}

/** Rereads a part as applied to a namespace. Cached, because a project's clusters share most of their parts. */
const partIn = memoizeByObject(({ objectsToReread }: ClusterPart) =>
  memoizeLast(namespace => clusterPartOfObjects(objectsToReread.map(object => applyToNamespace(object, namespace)))),
)

/**
 * Merges the objects of several parts into one indexed cluster. Pods that are replicas of a known workload are listed
 * separately. `defaultNamespace` is the namespace that the files are applied to; FILES_NAMESPACE means unknown.
 */
export function buildManifestIndex(
  allParts: readonly ClusterPart[],
  defaultNamespace = FILES_NAMESPACE,
): ManifestIndex {
  const parts = allParts.filter(part => part !== EMPTY_PART)
  const collect = <T>(itemsOf: (part: ClusterPart) => readonly T[]) => flatMap(parts, itemsOf)
  const writtenWorkloads = collect(part => part.workloads)
  const latestWorkloads = keepLastByName(writtenWorkloads)
  const ownersByNamespace = groupByNamespace(latestWorkloads.filter(({ kind }) => kind !== 'Pod'))
  const isReplica = (pod: Workload): boolean => {
    const isOwned = pod.kind === 'Pod' && pod.metadata.ownerReferences.length > 0
    const owner = isOwned ? findWorkloadOfPod(ownersByNamespace.get(pod.namespace) ?? [], pod.name) : undefined
    return owner !== undefined && hasTemplateLabels(pod, owner.workload)
  }
  const replicas = latestWorkloads.filter(isReplica)
  const workloads = replicas.length === 0 ? latestWorkloads : latestWorkloads.filter(workload => !isReplica(workload))
  const services = keepLastByName(collect(part => part.services).map(service => ({ ...service, kind: 'Service' })))
  const writtenNamespaces = collect(part => part.namespaces)
  const namespaces = mergeNamespaces(writtenNamespaces)
  const workloadsByNamespace = groupByNamespace(workloads)
  const servicesByNamespace = groupByNamespace(services)
  const indexConfigMaps = once(
    () => new Map(collect(part => part.configMaps).map(map => [`${map.namespace}/${map.name}`, map])),
  )
  const cluster: ManifestIndex = {
    namespace: defaultNamespace,
    workloads,
    writtenWorkloads,
    replicas,
    services,
    routes: keepLastByName(collect(part => part.routes)),
    nodes: collect(part => part.nodes),
    cidrGroups: collect(part => part.cidrGroups),
    storage: buildStorage(collect(part => part.storage)),
    drivers: collect(part => part.drivers),
    access: collect(part => part.access),
    accountsWithoutToken: collect(part => part.accountsWithoutToken),
    tokenSecrets: collect(part => part.tokenSecrets),
    otherPolicies: collect(part => part.otherPolicies),
    meshPolicies: collect(part => part.meshPolicies),
    definitions: collect(part => part.definitions),
    cloudIdentities: mergeCloudAccess(collect(part => part.cloudAccess)),
    gaps: collect(part => part.gaps ?? []),
    isFromLiveCluster: parts.some(part => part.isFromLiveCluster),
    namespaces,
    writtenNamespaces,
    workloadsIn: namespace => workloadsByNamespace.get(namespace) ?? [],
    servicesIn: namespace => servicesByNamespace.get(namespace) ?? [],
    findConfigMap: (namespace, name) => indexConfigMaps().get(`${namespace}/${name}`),
    namespaceLabels: name =>
      namespaces.get(name)?.labels ?? (name === FILES_NAMESPACE ? new Map() : withNameLabel(name)),
    isOpen: parts.some(({ objectsToReread: namespaceDependentObjects }) =>
      namespaceDependentObjects.some(({ kind }) => kind !== 'ConfigMap' && kind !== 'Secret'),
    ),
    appliedTo: namespace =>
      buildManifestIndex(
        parts.map(part => (part.objectsToReread.length > 0 ? partIn(part)(namespace) : part)),
        namespace,
      ),
    memo: work => memo(work),
  }
  const memo = createMemo(cluster)
  return cluster
}

/** A cluster without any known objects except policies. */
export const EMPTY_CLUSTER: ManifestIndex = buildManifestIndex([])

/**
 * Keeps the last object for each kind, namespace and name. Unnamed (generateName) and incomplete objects are never
 * treated as duplicates.
 */
function keepLastByName<T extends { kind: string; namespace: string; name: string; incomplete: boolean }>(
  objects: readonly T[],
): T[] {
  const named = new Map<string, T>()
  const others: T[] = []
  for (const object of objects) {
    if (object.name === '' || object.incomplete) others.push(object)
    else named.set(`${object.kind}/${object.namespace}/${object.name}`, object)
  }
  return [...named.values(), ...others]
}

function groupByNamespace<T extends { namespace: string }>(objects: readonly T[]): Map<string, T[]> {
  return Map.groupBy(objects, ({ namespace }) => namespace)
}

/** Indexes Namespaces by name. Labels from different files are merged. Within a file, the last definition wins. */
function mergeNamespaces(namespaces: readonly Namespace[]): Map<string, Namespace> {
  const merged = new Map<string, Namespace>()
  for (const namespace of namespaces) {
    const earlier = merged.get(namespace.name)
    const earlierLabels = earlier && earlier.object.uri !== namespace.object.uri ? [...earlier.labels] : []
    const labels = new Map([...earlierLabels, ...namespace.labels])
    merged.set(namespace.name, earlierLabels.length > 0 ? { ...namespace, labels } : namespace)
  }
  return merged
}

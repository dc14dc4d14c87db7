import type { Mount } from '../../../api/request.ts'
import type { ManifestIndex } from '../../../cluster/cluster.ts'
import { findWorkloadOfPod } from '../../../cluster/find-workload.ts'
import { findClaim } from '../../../cluster/pod-claims.ts'
import type { PodStorage, PodVolume } from '../../../cluster/pod-storage.ts'
import { readPodStorage } from '../../../cluster/read-pod-storage.ts'
import type { PersistentVolumeClaim } from '../../../cluster/storage.ts'
import type { Workload } from '../../../cluster/workload.ts'
import { findNearestWord } from '../../../kubernetes/nearest.ts'
import { createReader } from '../../../objects/struct-reader.ts'
import { isDriverName } from '../../../request/line/mount.ts'
import { atEntry, atKey, type Path } from '../../../yaml/path.ts'
import type { ExplainContext } from '../../contract/context.ts'
import { formatShortList, quoteIfNeeded } from '../../shared/quoting.ts'
import type { MountFacts, PlacedAt, PodFacts, Unresolved, VolumeFacts } from './facts.ts'
import { resolveMountVersions } from './given.ts'
import { resolveClaimedVolume } from './resolve-claim.ts'

/**
 * Looks up a mount's pod and volume in the files. Returns `Unresolved` if an object is missing or the volume is not a
 * CSI volume.
 */
export function resolveMount(mount: Mount, { cluster, version, gates }: ExplainContext): MountFacts | Unresolved {
  const { namespace, name } = mount.pod
  const pod = findWorkloadOfPod(cluster.workloadsIn(namespace), name)
  if (!pod)
    return {
      problem: ({ source }) => formatMissingPod(namespace, name, cluster, source),
      searched: { type: 'pods', name, namespace },
      missing: `pod ${quoteIfNeeded(`${namespace}/${name}`)}`,
    }
  const storage = readPodStorage(pod.workload)
  const volume = storage.volumes.find(podVolume => podVolume.name === mount.volume.name)
  if (!volume) return missingVolume(mount, storage)
  const mountWithPodName = pod.isWholeWorkload ? { ...mount, pod: { ...mount.pod, name: podOf(pod.workload) } } : mount
  const facts = volumeFacts(volume, storage, mountWithPodName, cluster)
  if ('problem' in facts) return facts
  return {
    pod: podFacts(mountWithPodName, storage),
    volume: facts,
    versions: resolveMountVersions(mount, version, gates),
    selinux: mount.node?.selinux,
    capabilities: mount.driverCapabilities && new Set(mount.driverCapabilities),
  }
}

export interface CsiVolume {
  volume: VolumeFacts
  /** The volume's entry in its workload. */
  path: Path
  claim: PersistentVolumeClaim | undefined
}

/** Lists the volumes of a workload for which the files show a CSI driver. */
export function listCsiVolumes(workload: Workload, cluster: ManifestIndex): CsiVolume[] {
  const storage = readPodStorage(workload)
  const pod = { namespace: workload.namespace, name: workload.kind === 'Pod' ? workload.name : podOf(workload) }
  return storage.volumes.flatMap(podVolume => {
    const volume = volumeFacts(podVolume, storage, { pod }, cluster)
    if ('problem' in volume) return []
    const claim = podVolume.source === 'claim' ? findClaim(podVolume.claim, workload, cluster.storage) : undefined
    return { volume, path: podVolume.path, claim }
  })
}

/**
 * Returns the name of a StatefulSet's first pod. Other workloads get a placeholder, because their pod names are
 * generated.
 */
function podOf({ kind, name, object }: Workload): string {
  if (kind !== 'StatefulSet') return '<pod name>'
  const ordinals = createReader(object.root, object.path).struct('spec')?.struct('ordinals')
  return `${name}-${ordinals?.integer('start') ?? 0}`
}

function formatMissingPod(namespace: string, name: string, cluster: ManifestIndex, source: string): string {
  const requestedPod = `${namespace}/${name}`
  const names = cluster.workloads.map(podTitle)
  const sameNameWorkload = cluster.workloads.find(workload => workload.name === name)
  const similarPod = findNearestWord(requestedPod, names) ?? (sameNameWorkload && podTitle(sameNameWorkload))
  if (similarPod !== undefined)
    return `There is no pod ${quoteIfNeeded(requestedPod)} in ${source}. Did you mean ${quoteIfNeeded(similarPod)}?`
  return [`There is no pod ${quoteIfNeeded(requestedPod)} in ${source}.`, ...suggestMounts(cluster)].join(' ')
}

/** Names the pods that may have a CSI volume. A driver's own repository has none, so a sample pod is offered too. */
function suggestMounts({ workloads, drivers }: ManifestIndex): string[] {
  const pods = workloads.filter(workload => readPodStorage(workload).volumes.some(({ source }) => source !== 'other'))
  const [driver] = drivers.filter(({ name }) => isDriverName(name))
  return [
    ...(pods.length > 0 ? [`Pods with volumes: ${formatShortList(pods.map(podTitle))}.`] : []),
    ...(driver ? [`For a sample pod, ask "mount ${driver.name}".`] : []),
  ]
}

const podTitle = ({ namespace, name }: Workload): string => `${namespace}/${name}`

function missingVolume({ volume }: Mount, { workload, volumes, path }: PodStorage): Unresolved {
  const names = volumes.map(({ name }) => name)
  const advice = suggestVolumes(volume.name, names)
  return {
    problem: () => `${workload.kind} ${podTitle(workload)} has no volume ${quoteIfNeeded(volume.name)}. ${advice}`,
    missing: `volume ${quoteIfNeeded(volume.name)} of ${podTitle(workload)}`,
    at: { object: workload.object, place: atEntry(volumes.length > 0 ? [...path, 'volumes'] : path) },
  }
}

function suggestVolumes(missingName: string, names: readonly string[]): string {
  const nearestName = findNearestWord(missingName, names)
  if (nearestName !== undefined) return `Did you mean ${quoteIfNeeded(nearestName)}?`
  return names.length > 0 ? `Its volumes: ${formatShortList(names)}.` : 'It has no volumes.'
}

/** Values in the request override those in the files. */
function podFacts({ pod, volume }: Mount, storage: PodStorage): PodFacts {
  const options = pod.seLinuxOptions && new Map(Object.entries(pod.seLinuxOptions))
  return {
    namespace: pod.namespace,
    name: pod.name,
    uid: pod.uid ?? (storage.uid || undefined),
    serviceAccountName: pod.serviceAccountName ?? storage.serviceAccountName,
    fsGroup: pod.fsGroup ?? storage.fsGroup,
    fsGroupChangePolicy: pod.fsGroupChangePolicy ?? storage.fsGroupChangePolicy,
    seLinuxOptions: options ?? storage.seLinuxOptionsFor(volume.name),
    seLinuxChangePolicy: pod.seLinuxChangePolicy ?? storage.seLinuxChangePolicy,
    at: { object: storage.workload.object, place: atKey(storage.path) },
  }
}

function volumeFacts(
  volume: PodVolume,
  storage: PodStorage,
  { pod }: Pick<Mount, 'pod'>,
  cluster: ManifestIndex,
): VolumeFacts | Unresolved {
  const at: PlacedAt = { object: storage.workload.object, place: atEntry(volume.path) }
  if (volume.source === 'csi') return inlineFacts(volume, at)
  if (volume.source === 'other') {
    return {
      problem: () =>
        `Volume ${quoteIfNeeded(volume.name)} of ${podTitle(storage.workload)} is neither a CSI volume nor a PersistentVolumeClaim, so no CSI driver mounts it.`,
      at,
    }
  }
  return resolveClaimedVolume(volume, pod, at, cluster)
}

const inlineFacts = (volume: Extract<PodVolume, { source: 'csi' }>, at: PlacedAt): VolumeFacts => ({
  driver: volume.driver,
  name: volume.name,
  inline: true,
  pvName: undefined,
  handle: undefined,
  fsType: volume.fsType,
  accessModes: [],
  isBlock: false,
  readOnly: volume.readOnly,
  attributes: volume.attributes,
  mountOptions: [],
  secret: volume.secret === '' ? undefined : { name: volume.secret, data: new Map() },
  dynamic: false,
  at,
})

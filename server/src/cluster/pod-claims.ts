/** Resolves a pod's volume to its claim, and the claim to a PersistentVolume or StorageClass. */

import { folderOfPath } from '../base/file-names.ts'
import { isPodNameOf } from './find-workload.ts'
import type { PodVolume } from './pod-storage.ts'
import { readPodStorage } from './read-pod-storage.ts'
import type { ClaimSpec, PersistentVolumeClaim, Storage, StorageClass } from './storage.ts'
import type { Workload } from './workload.ts'

export type ClaimedVolume = Exclude<PodVolume, { source: 'csi' | 'other' }>

/** A volume of a workload, with the other names that events have for it. */
interface VolumeNames {
  name: string
  /** The PersistentVolumes that are bound to its claims. `podName` is set if each pod has its own claim. */
  bound: { persistentVolume: string; podName?: string }[]
  /** The driver that creates a PersistentVolume for a claim that the files do not bind. */
  provisioner: string | undefined
}

/** Names the claim of a volume: POD-VOLUME for a generic ephemeral volume, and VOLUME-POD in a StatefulSet. */
export function claimNameOfVolume(volume: ClaimedVolume, pod: string): string {
  if (volume.source === 'claim') return volume.claim
  return volume.of === 'pod' ? `${pod}-${volume.name}` : `${volume.name}-${pod}`
}

/** Finds a pod's claim. Samples often repeat a claim's name, so the claim in the pod's file wins, and then one in its folder. */
export function findClaim(
  name: string,
  pod: Pick<Workload, 'namespace' | 'object'>,
  { claims, writtenClaims }: Storage,
): PersistentVolumeClaim | undefined {
  const hasName = (claim: PersistentVolumeClaim) => claim.namespace === pod.namespace && claim.name === name
  const namesakes = writtenClaims.filter(hasName)
  return (
    namesakes.findLast(({ object }) => object.uri === pod.object.uri) ??
    namesakes.findLast(({ object }) => folderOfPath(object.uri) === folderOfPath(pod.object.uri)) ??
    claims.find(hasName)
  )
}

export const findClassOfClaim = ({ className }: ClaimSpec, { classes }: Storage): StorageClass | undefined =>
  className === undefined
    ? classes.find(storageClass => storageClass.isDefault)
    : classes.find(storageClass => storageClass.name === className)

/**
 * Lists a workload's volumes with their PersistentVolumes, so that an error that names a PersistentVolume can be traced
 * to the pod's volume.
 */
export const listVolumeNames = (workload: Workload, storage: Storage): VolumeNames[] =>
  readPodStorage(workload).volumes.map(volume => {
    const { name } = volume
    if (volume.source === 'csi' || volume.source === 'other') return { name, bound: [], provisioner: undefined }
    const bound = findBoundVolumes(volume, workload, storage)
    const isStatic = volume.source === 'claim' && bound.length > 0
    return { name, bound, provisioner: isStatic ? undefined : findProvisioner(volume, workload, storage) }
  })

function findBoundVolumes(volume: ClaimedVolume, workload: Workload, storage: Storage): VolumeNames['bound'] {
  return listBoundClaims(workload, storage).flatMap(({ claim, persistentVolume }) => {
    if (volume.source === 'claim') return volume.claim === claim ? [{ persistentVolume }] : []
    const affixLength = volume.name.length + 1
    const podName = volume.of === 'pod' ? claim.slice(0, -affixLength) : claim.slice(affixLength)
    const isOfWorkload = podName === workload.name || isPodNameOf(podName, workload)
    return isOfWorkload && claimNameOfVolume(volume, podName) === claim ? [{ persistentVolume, podName }] : []
  })
}

/** Lists the bound claims that a workload can use, from both the claims' volumeName and the PersistentVolumes' claimRef. */
function listBoundClaims(workload: Workload, storage: Storage): { claim: string; persistentVolume: string }[] {
  const { namespace } = workload
  const byClaimRef = storage.volumes
    .filter(({ claim }) => claim.startsWith(`${namespace}/`))
    .map(({ claim, name }) => ({ claim: claim.slice(namespace.length + 1), persistentVolume: name }))
  const byVolumeName = storage.writtenClaims
    .filter(claim => claim.namespace === namespace && claim.spec.volumeName !== '')
    .filter(claim => claim === findClaim(claim.name, workload, storage))
    .map(({ name, spec }) => ({ claim: name, persistentVolume: spec.volumeName }))
  return [...byClaimRef, ...byVolumeName]
}

function findProvisioner(volume: ClaimedVolume, workload: Workload, storage: Storage): string | undefined {
  const spec = volume.source === 'template' ? volume.spec : findClaim(volume.claim, workload, storage)?.spec
  return spec && findClassOfClaim(spec, storage)?.provisioner
}

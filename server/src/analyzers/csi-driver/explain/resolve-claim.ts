import type { ManifestCluster } from '../../../cluster/cluster.ts'
import { type ClaimedVolume, claimNameOfVolume, findClassOfClaim } from '../../../cluster/pod-claims.ts'
import type { ClaimSpec, PersistentVolume, Storage, StorageClass } from '../../../cluster/storage.ts'
import { findNearestWord } from '../../../kubernetes/nearest.ts'
import { atEntry, atValue } from '../../../yaml/path.ts'
import { quoteIfNeeded } from '../../quoting.ts'
import type { SourceWords } from '../../source-words.ts'
import { findDefaultFsType } from '../cluster/default-fs-type.ts'
import type { PlacedAt, Unresolved, VolumeFacts } from './facts.ts'

/**
 * Resolves a PVC-backed volume to its bound PersistentVolume or, as a fallback, to the volume that its StorageClass
 * would provision. `at` is the volume's location in the pod.
 */
export function resolveClaimedVolume(
  volume: ClaimedVolume,
  pod: { namespace: string; name: string },
  at: PlacedAt,
  cluster: ManifestCluster,
): VolumeFacts | Unresolved {
  const { storage } = cluster
  const name = claimNameOfVolume(volume, pod.name)
  const claimKey = `${pod.namespace}/${name}`
  const declaredClaim = storage.claims.find(
    volumeClaim => volumeClaim.namespace === pod.namespace && volumeClaim.name === name,
  )
  const spec = declaredClaim?.spec ?? (volume.source === 'template' ? volume.spec : undefined)
  const boundVolume =
    storage.volumes.find(persistentVolume => persistentVolume.claim === claimKey) ??
    storage.volumes.find(
      persistentVolume => spec !== undefined && spec.volumeName !== '' && persistentVolume.name === spec.volumeName,
    )
  if (boundVolume) return boundFacts(volume, boundVolume)
  if (!spec)
    return {
      problem: words => missingClaim(claimKey, storage, words),
      missing: `PersistentVolumeClaim ${quoteIfNeeded(claimKey)}`,
      at,
    }
  const claimAt = declaredClaim ? { object: declaredClaim.object, place: atEntry(declaredClaim.spec.path) } : at
  const storageClass = findClassOfClaim(spec, storage)
  if (!storageClass)
    return {
      problem: words => formatMissingClass(claimKey, spec, storage, words),
      missing: `the PersistentVolume or StorageClass of ${quoteIfNeeded(claimKey)}`,
      at: claimAt,
    }
  return withDefaultFsType(provisionedFacts(volume, spec, storageClass), cluster)
}

/** The external-provisioner sets its default fsType on a file system volume whose class has none. */
function withDefaultFsType(volume: VolumeFacts, cluster: ManifestCluster): VolumeFacts {
  const fsType = volume.fsType === '' && !volume.isBlock ? findDefaultFsType(volume.driver, cluster) : undefined
  return fsType === undefined ? volume : { ...volume, fsType, hasProvisionerFsType: true }
}

function boundFacts({ name, readOnly }: ClaimedVolume, boundVolume: PersistentVolume): VolumeFacts | Unresolved {
  const { csi, object } = boundVolume
  if (!csi) {
    const problem = () =>
      `PersistentVolume ${quoteIfNeeded(boundVolume.name)} is not a CSI volume, so no CSI driver mounts it.`
    return { problem, at: { object, place: atEntry(object.path) } }
  }
  return {
    driver: csi.driver,
    name,
    inline: false,
    pvName: boundVolume.name,
    handle: csi.handle,
    fsType: csi.fsType,
    accessModes: boundVolume.accessModes,
    isBlock: boundVolume.isBlock,
    readOnly,
    attributes: csi.attributes,
    mountOptions: boundVolume.mountOptions,
    secret: csi.secret === '' ? undefined : { name: csi.secret, data: new Map() },
    dynamic: false,
    at: { object, place: atEntry(csi.path) },
  }
}

/**
 * Recognizes StorageClass parameters that the external-provisioner consumes itself, including their deprecated names
 * (pkg/controller/controller.go).
 */
const isFsType = (key: string): boolean => key === 'csi.storage.k8s.io/fstype' || key.toLowerCase() === 'fstype'
const isSecret = (key: string): boolean =>
  key === 'csi.storage.k8s.io/node-publish-secret-name' || key === 'csiNodePublishSecretName'

/** Describes the volume that the StorageClass would provision for the claim. */
function provisionedFacts({ name, readOnly }: ClaimedVolume, spec: ClaimSpec, storageClass: StorageClass): VolumeFacts {
  const parameter = (is: (key: string) => boolean) => [...storageClass.parameters].find(([key]) => is(key))?.[1] ?? ''
  const secret = parameter(isSecret)
  return {
    driver: storageClass.provisioner,
    name,
    inline: false,
    pvName: undefined,
    handle: undefined,
    fsType: parameter(isFsType),
    accessModes: spec.accessModes,
    isBlock: spec.isBlock,
    readOnly,
    attributes: new Map(),
    mountOptions: storageClass.mountOptions,
    secret: secret === '' ? undefined : { name: secret, data: new Map() },
    dynamic: true,
    at: { object: storageClass.object, place: atValue([...storageClass.path, 'provisioner']) },
  }
}

function missingClaim(claim: string, { claims }: Storage, { Source, has }: SourceWords): string {
  const near = findNearestWord(
    claim,
    claims.map(({ namespace, name }) => `${namespace}/${name}`),
  )
  const rest = near === undefined ? '' : ` Did you mean ${quoteIfNeeded(near)}?`
  return `${Source} ${has} no claim ${quoteIfNeeded(claim)}, nor a PersistentVolume bound to it.${rest}`
}

function formatMissingClass(
  claim: string,
  { className }: ClaimSpec,
  { classes }: Storage,
  { source, has: hasOrHave }: SourceWords,
): string {
  if (className === undefined)
    return `Claim ${quoteIfNeeded(claim)} has no storage class, and ${source} ${hasOrHave} no default StorageClass.`
  if (className === '')
    return `Claim ${quoteIfNeeded(claim)} has storageClassName "", and ${source} ${hasOrHave} no PersistentVolume bound to it.`
  const nearestName = findNearestWord(
    className,
    classes.map(({ name }) => name),
  )
  const suggestion = nearestName === undefined ? '' : ` Did you mean ${quoteIfNeeded(nearestName)}?`
  return `Claim ${quoteIfNeeded(claim)} uses the storage class ${quoteIfNeeded(className)}, which is not in ${source}.${suggestion}`
}

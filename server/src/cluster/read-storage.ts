import type { KubernetesObject } from '../objects/object.ts'
import { type ObjectMeta, readObjectMeta } from '../objects/object-meta.ts'
import { createReader, type StructReader } from '../objects/struct-reader.ts'
import type {
  ClaimSpec,
  PersistentCsi,
  PersistentVolume,
  PersistentVolumeClaim,
  StorageClass,
  StorageObject,
} from './storage.ts'

/** undefined if it is not a PersistentVolume, PersistentVolumeClaim or StorageClass. */
export function readStorageObject(object: KubernetesObject): StorageObject | undefined {
  const read = READERS[`${object.apiVersion} ${object.kind}`]
  if (!read) return undefined
  const reader = createReader(object.root, object.path)
  return read(object, reader, readObjectMeta(reader))
}

type StorageReader = (object: KubernetesObject, reader: StructReader, metadata: ObjectMeta) => StorageObject

const READERS: Partial<Record<string, StorageReader>> = {
  'v1 PersistentVolume': readVolume,
  'v1 PersistentVolumeClaim': readClaim,
  'storage.k8s.io/v1 StorageClass': readClass,
}

function readVolume(object: KubernetesObject, reader: StructReader, metadata: ObjectMeta): PersistentVolume {
  const spec = reader.struct('spec')
  const csi = spec?.struct('csi')
  const claim = spec?.struct('claimRef')
  const claimName = claim?.text('name') ?? ''
  const csiSource = csi && readCsi(csi)
  return {
    object,
    kind: 'PersistentVolume',
    name: metadata.name,
    namespace: '',
    csi: csiSource,
    accessModes: spec?.texts('accessModes') ?? [],
    isBlock: spec?.text('volumeMode') === 'Block',
    mountOptions: spec?.texts('mountOptions') ?? [],
    className: spec?.text('storageClassName') ?? '',
    claim: claimName === '' ? '' : `${claim?.text('namespace') || 'default'}/${claimName}`,
    incomplete: metadata.incomplete || [reader, spec, csi].some(reader => reader?.incomplete()),
  }
}

function readCsi(csi: StructReader): PersistentCsi {
  return {
    path: csi.path,
    driver: csi.text('driver'),
    handle: csi.text('volumeHandle'),
    fsType: csi.text('fsType'),
    readOnly: csi.bool('readOnly') ?? false,
    attributes: csi.textMap('volumeAttributes'),
    secret: csi.struct('nodePublishSecretRef')?.text('name') ?? '',
  }
}

function readClaim(object: KubernetesObject, reader: StructReader, metadata: ObjectMeta): PersistentVolumeClaim {
  const spec = reader.struct('spec') ?? createReader(undefined, [...object.path, 'spec'])
  return {
    object,
    kind: 'PersistentVolumeClaim',
    name: metadata.name,
    namespace: metadata.namespace || 'default',
    spec: readClaimSpec(spec),
    incomplete: metadata.incomplete || reader.incomplete() || spec.incomplete(),
  }
}

/** The spec of a claim, or of a claim template in a pod or StatefulSet. */
export const readClaimSpec = (spec: StructReader): ClaimSpec => ({
  path: spec.path,
  className: spec.optionalText('storageClassName'),
  volumeName: spec.text('volumeName'),
  accessModes: spec.texts('accessModes'),
  isBlock: spec.text('volumeMode') === 'Block',
})

const IS_DEFAULT = 'storageclass.kubernetes.io/is-default-class'

function readClass(object: KubernetesObject, reader: StructReader, metadata: ObjectMeta): StorageClass {
  return {
    object,
    kind: 'StorageClass',
    name: metadata.name,
    namespace: '',
    path: object.path,
    provisioner: reader.text('provisioner'),
    parameters: reader.textMap('parameters'),
    mountOptions: reader.texts('mountOptions'),
    isDefault: metadata.annotations.get(IS_DEFAULT) === 'true',
    incomplete: metadata.incomplete || metadata.hasUnknownAnnotations || reader.incomplete(),
  }
}

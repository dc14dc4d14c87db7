import type { KubernetesObject } from '../../objects/object.ts'
import { pathsOfKey, type Reference, referenceByName } from '../contract/reference.ts'

/** Finds an object's references to CSIDrivers and StorageClasses. */
export const findDriverReferences = (object: KubernetesObject): Reference[] => [
  ...pathsOfKey(object, 'csi').flatMap(path => referenceByName(object, [...path, 'driver'], 'CSIDriver')),
  ...(object.kind === 'StorageClass' ? referenceByName(object, [...object.path, 'provisioner'], 'CSIDriver') : []),
  ...pathsOfKey(object, 'storageClassName').flatMap(path => referenceByName(object, path, 'StorageClass')),
]

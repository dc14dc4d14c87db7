import type { KubernetesObject } from '../../objects/object.ts'
import { byName, pathsOfKey, type Reference } from '../reference.ts'

/** Where an object names drivers, or the StorageClasses that lead to them. */
export const driverReferences = (object: KubernetesObject): Reference[] => [
  ...pathsOfKey(object, 'csi').flatMap(path => byName(object, [...path, 'driver'], 'CSIDriver')),
  ...(object.kind === 'StorageClass' ? byName(object, [...object.path, 'provisioner'], 'CSIDriver') : []),
  ...pathsOfKey(object, 'storageClassName').flatMap(path => byName(object, path, 'StorageClass')),
]

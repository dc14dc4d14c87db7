import type { ManifestIndex } from '../../../../cluster/cluster.ts'
import { readPodStorage } from '../../../../cluster/read-pod-storage.ts'
import type { KubernetesObject } from '../../../../objects/object.ts'
import { atEntry, atValue, type Path, type Place } from '../../../../yaml/path.ts'
import { hasPlaceholder } from '../../../../yaml/placeholder.ts'
import { quoteIfNeeded } from '../../../shared/quoting.ts'

/** A place in the files that refers to a driver by name. */
export interface DriverUse {
  driver: string
  by: 'inline' | 'volume' | 'class'
  /** "Pod shop/web" */
  title: string
  object: KubernetesObject
  at: Place
  /** The volume attributes and their path; a class has none. */
  attributes: ReadonlyMap<string, string>
  attributesPath: Path
}

/** Inline volumes of pods, PersistentVolumes and StorageClasses, by driver. */
export function indexDriverUses(cluster: ManifestIndex): ReadonlyMap<string, DriverUse[]> {
  const uses = [...inlineUses(cluster), ...storageUses(cluster)]
  return Map.groupBy(
    uses.filter(({ driver }) => driver !== '' && !hasPlaceholder(driver)),
    ({ driver }) => driver,
  )
}

const inlineUses = ({ workloads }: ManifestIndex): DriverUse[] =>
  workloads.flatMap(workload => {
    const { object, kind, namespace, name } = workload
    return readPodStorage(workload).volumes.flatMap((volume): DriverUse[] => {
      if (volume.source !== 'csi') return []
      const path = [...volume.path, 'csi']
      return [
        {
          driver: volume.driver,
          by: 'inline',
          title: `${kind} ${quoteIfNeeded(`${namespace}/${name}`)}`,
          object,
          at: atEntry(path),
          attributes: volume.attributes,
          attributesPath: [...path, 'volumeAttributes'],
        },
      ]
    })
  })

function storageUses({ storage }: ManifestIndex): DriverUse[] {
  const volumes = storage.volumes.flatMap(({ csi, name, object }): DriverUse[] => {
    if (!csi) return []
    const { driver, path, attributes } = csi
    const attributesPath = [...path, 'volumeAttributes']
    const at = atEntry(path)
    return [
      {
        driver,
        by: 'volume',
        title: `PersistentVolume ${quoteIfNeeded(name)}`,
        object,
        at,
        attributes,
        attributesPath,
      },
    ]
  })
  const classes = storage.classes.map(({ provisioner, name, object, path }): DriverUse => {
    const at = atValue([...path, 'provisioner'])
    const title = `StorageClass ${quoteIfNeeded(name)}`
    return { driver: provisioner, by: 'class', title, object, at, attributes: new Map(), attributesPath: path }
  })
  return [...volumes, ...classes]
}

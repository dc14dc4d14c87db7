import type { ManifestIndex } from '../../../../cluster/cluster.ts'
import { isSameObject, type KubernetesObject } from '../../../../objects/object.ts'
import { hasPlaceholder } from '../../../../yaml/placeholder.ts'
import { type AreTogether, areInOneFile } from '../../../contract/context.ts'
import type { DeployedObjects } from '../../../contract/deployed-objects.ts'
import { readDriverName } from '../../model/driver-of.ts'
import { readDriver } from '../../model/read.ts'
import { indexCsiPlugins, type Plugin, type Plugins } from './plugins.ts'
import { type DriverUse, indexDriverUses } from './uses.ts'

/** An index of the objects that relate to CSIDrivers, computed once for all drivers. */
export interface DriverContext {
  cluster: ManifestIndex
  /** The names of all CSIDrivers in the files. */
  drivers: ReadonlySet<string>
  /** The names of the drivers that support inline volumes, or may do so depending on a template. */
  inlineDrivers: ReadonlySet<string>
  uses: ReadonlyMap<string, readonly DriverUse[]>
  plugins: Plugins
  /** All CSIDrivers in the files. */
  objects: readonly KubernetesObject[]
}

export function createDriverContext({ cluster, objects }: DeployedObjects): DriverContext {
  return {
    cluster,
    drivers: new Set(objects.map(readDriverName)),
    inlineDrivers: new Set(objects.filter(maySupportInline).map(readDriverName)),
    uses: cluster.memo(indexDriverUses),
    plugins: cluster.memo(indexCsiPlugins),
    objects,
  }
}

function maySupportInline({ root, path }: KubernetesObject): boolean {
  const { volumeLifecycleModes: modes, incomplete } = readDriver(root, path, true)
  return modes.length === 0 ? incomplete : modes.includes('Ephemeral')
}

/**
 * Finds the workloads that run a CSI driver, by looking for the driver's name in them. As a fallback, uses DaemonSets
 * with a node-driver-registrar in the same file, then in the same chart or overlay (`areTogether`), provided that no
 * other CSIDriver is there.
 */
export function findDriverPlugins(
  object: KubernetesObject,
  { plugins, objects: driverObjects }: DriverContext,
  areTogether: AreTogether = areInOneFile,
): readonly Plugin[] {
  const name = readDriverName(object)
  const pluginsWithName = hasPlaceholder(name) || name === '' ? [] : plugins.of(name)
  const registrarsWith = (isNear: AreTogether): Plugin[] => {
    const nearbyRegistrars = plugins.registrars.filter(({ workload }) => isNear(object, workload.object))
    return nearbyRegistrars.length > 0 &&
      driverObjects.every(driverObject => isSameObject(driverObject, object) || !isNear(object, driverObject))
      ? nearbyRegistrars
      : []
  }
  return (
    [pluginsWithName, registrarsWith(areInOneFile), registrarsWith(areTogether)].find(
      matchingPlugins => matchingPlugins.length > 0,
    ) ?? []
  )
}

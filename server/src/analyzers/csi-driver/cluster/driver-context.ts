import type { ManifestCluster } from '../../../cluster/cluster.ts'
import { isSameObject, type KubernetesObject } from '../../../objects/object.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { type AreTogether, areInOneFile } from '../../context.ts'
import type { DeployedObjects } from '../../deployed-objects.ts'
import { readDriverName } from '../driver-of.ts'
import { readDriver } from '../read.ts'
import { indexCsiPlugins, type Plugin, type Plugins } from './plugins.ts'
import { type DriverUse, indexDriverUses } from './uses.ts'

/** What else is in the files; computed once for all CSIDrivers. */
export interface DriverContext {
  cluster: ManifestCluster
  /** The names of all CSIDrivers in the files. */
  drivers: ReadonlySet<string>
  /** The names of those that support inline volumes, or may do so in a template. */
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
 * Workloads that run the driver: those that contain its name, or else those with a registrar in the same file or, failing
 * that, target, if there is no other CSIDriver in it.
 */
export function findDriverPlugins(
  object: KubernetesObject,
  { plugins, objects }: DriverContext,
  areTogether: AreTogether = areInOneFile,
): readonly Plugin[] {
  const name = readDriverName(object)
  const named = hasPlaceholder(name) || name === '' ? [] : plugins.of(name)
  const registrarsWith = (isNear: AreTogether): Plugin[] => {
    const near = plugins.registrars.filter(({ workload }) => isNear(object, workload.object))
    return near.length > 0 &&
      objects.every(driverObject => isSameObject(driverObject, object) || !isNear(object, driverObject))
      ? near
      : []
  }
  return (
    [named, registrarsWith(areInOneFile), registrarsWith(areTogether)].find(
      matchingPlugins => matchingPlugins.length > 0,
    ) ?? []
  )
}

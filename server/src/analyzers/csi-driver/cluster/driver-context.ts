import { groupBy } from '../../../base/group-by.ts'
import type { ManifestCluster } from '../../../cluster/cluster.ts'
import { releaseOf } from '../../../cluster/release.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import type { DeployedObjects } from '../../deployed-objects.ts'
import { driverName } from '../driver-of.ts'
import { readDriver } from '../read.ts'
import { type Plugin, type Plugins, pluginsIn } from './plugins.ts'
import { type DriverUse, driverUses } from './uses.ts'

/** What else is in the files; computed once for all CSIDrivers. */
export interface DriverContext {
  cluster: ManifestCluster
  /** The names of all CSIDrivers in the files. */
  drivers: ReadonlySet<string>
  /** The names of those that support inline volumes, or may do so in a template. */
  inlineDrivers: ReadonlySet<string>
  uses: ReadonlyMap<string, readonly DriverUse[]>
  plugins: Plugins
  /** Registrars by file or chart, if that has exactly one CSIDriver. */
  registrars: ReadonlyMap<string, readonly Plugin[]>
}

export function driverContextOf({ cluster, objects }: DeployedObjects): DriverContext {
  const plugins = cluster.memo(pluginsIn)
  const drivers = groupBy(objects, ({ uri }) => releaseOf(uri))
  const registrars = groupBy(plugins.registrars, ({ workload }) => releaseOf(workload.object.uri))
  return {
    cluster,
    drivers: new Set(objects.map(driverName)),
    inlineDrivers: new Set(objects.filter(maySupportInline).map(driverName)),
    uses: cluster.memo(driverUses),
    plugins,
    registrars: new Map([...registrars].filter(([release]) => drivers.get(release)?.length === 1)),
  }
}

function maySupportInline({ root, path }: KubernetesObject): boolean {
  const { volumeLifecycleModes: modes, incomplete } = readDriver(root, path, true)
  return modes.length === 0 ? incomplete : modes.includes('Ephemeral')
}

/**
 * Workloads that run the driver: those that contain its name, or else those with a registrar in the same file or chart, if
 * there is no other CSIDriver in it.
 */
export function pluginsOf(object: KubernetesObject, { plugins, registrars }: DriverContext): readonly Plugin[] {
  const name = driverName(object)
  const named = hasPlaceholder(name) || name === '' ? [] : plugins.of(name)
  return named.length > 0 ? named : (registrars.get(releaseOf(object.uri)) ?? [])
}

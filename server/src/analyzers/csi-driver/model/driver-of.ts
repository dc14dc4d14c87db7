import type { KubernetesObject } from '../../../objects/object.ts'
import { createReader } from '../../../objects/struct-reader.ts'
import type { CheckContext } from '../../contract/context.ts'
import { listClearedFields, type Serving, withoutClearedFields } from './gated-fields.ts'
import type { CsiDriver } from './model.ts'
import { readDriver } from './read.ts'
import { type StoredDriver, toStoredDriver } from './served.ts'

/** One driver as written, and as the API server would store it. */
export interface DriverOf {
  /** As written. */
  driver: CsiDriver
  stored: StoredDriver
  /** Fields that this version does not have, or whose feature gate is off. */
  cleared: ReadonlySet<string>
}

export function readDriverWithDefaults(
  { root, path, document }: KubernetesObject,
  { version, gates }: CheckContext,
): DriverOf {
  const driver = readDriver(root, path, document.problems.length === 0)
  const serving: Serving = { version, gates, old: undefined }
  const cleared = new Set<string>(listClearedFields(serving))
  return { driver, stored: toStoredDriver(withoutClearedFields(driver, serving), serving), cleared }
}

/** metadata.name, without reading the whole object. */
export const readDriverName = ({ root, path }: KubernetesObject): string =>
  createReader(root, path).struct('metadata')?.text('name') ?? ''

/** The CSIDrivers by name. Several can have the same name, for different clusters or steps of a rollout. */
export const driversByName = (objects: readonly KubernetesObject[]): ReadonlyMap<string, KubernetesObject[]> =>
  Map.groupBy(objects, readDriverName)

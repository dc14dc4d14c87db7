import type { Change } from '../../../yaml/change.ts'
import { createNodeLocator } from '../../../yaml/locate.ts'
import { atKey, type Place } from '../../../yaml/path.ts'
import { conditionsAround } from '../../../yaml/template/conditions.ts'
import {
  type BooleanSpecField,
  type CsiDriver,
  driverFieldPath,
  driverSpecPath,
  type SpecField,
} from '../model/model.ts'
import type { DriverRuleContext } from './driver-context.ts'

/** The field is unset, and no template can add it. */
export const isDriverFieldUnset = (driver: CsiDriver, field: SpecField): boolean =>
  !driver.given.has(field) && !driver.incomplete

/** Checks whether a boolean field is definitely false: set to false, or unset with no template that could add it. */
export const isDriverFieldOff = (driver: CsiDriver, field: BooleanSpecField): boolean =>
  driver.given.has(field) ? driver[field] === false : !driver.incomplete

/** The modes after defaulting; undefined if a template decides. */
export function lifecycleModesOfDriver(driver: CsiDriver): readonly string[] | undefined {
  const { volumeLifecycleModes: modes, incomplete } = driver
  if (modes.length > 0) return modes
  return incomplete ? undefined : ['Persistent']
}

/**
 * Returns the change that adds a lifecycle mode. If the list is empty, it also writes Persistent, to preserve the
 * default.
 */
export function addLifecycleMode(driver: CsiDriver, mode: string): Change {
  const key = 'volumeLifecycleModes' as const
  const value = ['Persistent', mode]
  if (driver.volumeLifecycleModes.length > 0) return { op: 'append', path: driverFieldPath(driver, key), value: mode }
  return driver.given.has(key)
    ? { op: 'set', path: driverFieldPath(driver, key), value }
    : { op: 'insert', path: driverSpecPath(driver), key, value }
}

/** The field's key, or the spec if the field is unset. */
export const fieldOrSpecPlace = (driver: CsiDriver, field: SpecField): Place =>
  atKey(driver.given.has(field) ? driverFieldPath(driver, field) : driverSpecPath(driver))

/** The template conditions around a field, the innermost first. */
export const findFieldTemplateGuards = ({ object, driver }: DriverRuleContext, field: SpecField) =>
  conditionsAround(
    object.document.text,
    createNodeLocator(object.document.root).spanOf(atKey(driverFieldPath(driver, field))).start,
  ).map(({ text }) => text)

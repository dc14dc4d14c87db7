import type { Change } from '../../yaml/change.ts'
import { locatorOf } from '../../yaml/locate.ts'
import { atKey, type Place } from '../../yaml/path.ts'
import { conditionsAround } from '../../yaml/template/conditions.ts'
import type { DriverRuleContext } from './driver-context.ts'
import { type CsiDriver, fieldPath, type SpecField, type Switch, specPath } from './model.ts'

/** The field is unset, and no template can add it. */
export const isUnset = (driver: CsiDriver, field: SpecField): boolean => !driver.given.has(field) && !driver.incomplete

/** false or unset, and no template can add it. */
export const isOff = (driver: CsiDriver, field: Switch): boolean =>
  driver.given.has(field) ? driver[field] === false : !driver.incomplete

/** The modes after defaulting; undefined if a template decides. */
export function modesOf(driver: CsiDriver): readonly string[] | undefined {
  const { volumeLifecycleModes: modes, incomplete } = driver
  if (modes.length > 0) return modes
  return incomplete ? undefined : ['Persistent']
}

/** The default mode stays. */
export function addMode(driver: CsiDriver, mode: string): Change {
  const [key, value] = ['volumeLifecycleModes' as const, ['Persistent', mode]]
  if (driver.volumeLifecycleModes.length > 0) return { op: 'append', path: fieldPath(driver, key), value: mode }
  return driver.given.has(key)
    ? { op: 'set', path: fieldPath(driver, key), value }
    : { op: 'insert', path: specPath(driver), key, value }
}

/** The field's key, or the spec if the field is unset. */
export const fieldOrSpecPlace = (driver: CsiDriver, field: SpecField): Place =>
  atKey(driver.given.has(field) ? fieldPath(driver, field) : specPath(driver))

/** The template conditions around a field, the innermost first. */
export const guardsOf = ({ object, driver }: DriverRuleContext, field: SpecField) =>
  conditionsAround(
    object.document.text,
    locatorOf(object.document.root).spanOf(atKey(fieldPath(driver, field))).start,
  ).map(({ text }) => text)

import type { KubernetesObject } from '../../../objects/object.ts'
import type { ObjectError } from '../../../request/model/request-files.ts'
import { atKey } from '../../../yaml/path.ts'
import type { Finding } from '../../contract/finding.ts'
import { quoteIfNeeded } from '../../shared/quoting.ts'
import { readDriverName } from '../model/driver-of.ts'
import { driverFieldPath } from '../model/model.ts'
import { readDriver } from '../model/read.ts'
import { findImmutableFieldAt } from '../validate/validate-changes.ts'

/** Finds the fields of a CSIDriver that the error "field is immutable" names. */
export function findImmutableFieldCauses(
  object: KubernetesObject,
  error: ObjectError,
): Pick<Finding, 'at' | 'message'>[] {
  if (error.type !== 'immutable' || readDriverName(object) !== error.name) return []
  const driver = readDriver(object.root, object.path, object.document.problems.length === 0)
  const advice = `Delete and recreate CSIDriver ${quoteIfNeeded(error.name)}; running pods keep their volumes.`
  return error.fields
    .flatMap(path => findImmutableFieldAt(path) ?? [])
    .map(field => {
      const isSet = driver.given.has(field)
      const value = isSet ? 'this value' : 'the default, which applies here'
      return {
        at: atKey(isSet ? driverFieldPath(driver, field) : [...object.path, 'spec']),
        message: `${field} is immutable, and the cluster does not have ${value}. ${advice}`,
      }
    })
}

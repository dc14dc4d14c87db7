import type { ApiServerVerdict } from '../../api/problem.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { CheckContext } from '../context.ts'
import type { Examined } from './analyze.ts'
import { type DriverContext, driverContextOf } from './cluster/driver-context.ts'
import { withoutCleared } from './gated-fields.ts'
import type { CsiDriver } from './model.ts'
import { specFields } from './schema.ts'

/** A driver, with everything else that the rules in `rules/` need. */
export interface DriverReviewContext extends Omit<Examined, 'model' | 'findings'> {
  object: KubernetesObject
  /** As written. */
  driver: CsiDriver
  /** As the server stores it: without the fields whose feature gate is off. */
  kept: CsiDriver
  /** undefined: only this object is known. */
  surroundings: DriverContext | undefined
  before: CheckContext['before']
}

export function driverReviewContextOf(
  object: KubernetesObject,
  examined: Examined,
  context: CheckContext,
): DriverReviewContext {
  const driver = { ...examined.model, partial: examined.model.partial || examined.verdicts.some(isSlip) }
  return {
    object,
    driver,
    kept: withoutCleared(driver, examined.serving),
    surroundings: context.around?.().shared(driverContextOf),
    before: context.before,
    serving: examined.serving,
    errors: examined.errors,
    verdicts: examined.verdicts,
    tooNew: examined.tooNew,
    refused: examined.refused,
  }
}

/** An unknown key may be a misspelled field, so that any unset field may in fact be set. */
const isSlip = ({ type, path }: ApiServerVerdict): boolean =>
  type === 'UnknownField' && !(path.startsWith('spec.') && Object.hasOwn(specFields, path.slice('spec.'.length)))

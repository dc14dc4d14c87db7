import type { ApiServerVerdict } from '../../../api/problem.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { type AreTogether, areInOneFile, type CheckContext } from '../../contract/context.ts'
import { createDriverContext, type DriverContext } from '../evaluate/cluster/driver-context.ts'
import { withoutClearedFields } from '../model/gated-fields.ts'
import type { CsiDriver } from '../model/model.ts'
import { specFields } from '../model/schema.ts'
import type { Analysis } from '../validate/analyze.ts'

/** A driver, with everything else that the rules in `rules/` need. */
export interface DriverRuleContext extends Omit<Analysis, 'model' | 'findings'> {
  object: KubernetesObject
  /** As written. */
  driver: CsiDriver
  /** As the server stores it: without the fields whose feature gate is off. */
  kept: CsiDriver
  /** Undefined if the object is checked in isolation. */
  clusterContext: DriverContext | undefined
  before: CheckContext['before']
  areTogether: AreTogether
  chart: CheckContext['chart']
}

export function createDriverRuleContext(
  object: KubernetesObject,
  analysis: Analysis,
  context: CheckContext,
): DriverRuleContext {
  const driver = { ...analysis.model, incomplete: analysis.model.incomplete || analysis.verdicts.some(isTypo) }
  return {
    object,
    driver,
    kept: withoutClearedFields(driver, analysis.serving),
    clusterContext: context.deployed?.().memo(createDriverContext),
    before: context.before,
    areTogether: context.areTogether ?? areInOneFile,
    chart: context.chart,
    serving: analysis.serving,
    errors: analysis.errors,
    verdicts: analysis.verdicts,
    tooNew: analysis.tooNew,
    rejected: analysis.rejected,
  }
}

/**
 * Checks for an unknown key that may be a typo. In that case, the author may have meant to set any of the unset fields.
 */
const isTypo = ({ type, path }: ApiServerVerdict): boolean =>
  type === 'UnknownField' && !(path.startsWith('spec.') && Object.hasOwn(specFields, path.slice('spec.'.length)))

import type { CheckContext } from '../../contract/context.ts'
import type { RbacIndex } from '../evaluate/rbac-index.ts'
import type { AnyRole, PolicyRule } from '../model/model.ts'

/** The rule that contains the cursor. */
export interface EditedRule {
  rule: PolicyRule
  role: AnyRole
  index: RbacIndex
  /** Whether a value is neither incomplete nor filled in by a template. */
  isWhole(text: string): boolean
  context: CheckContext
}

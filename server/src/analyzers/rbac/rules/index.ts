import type { Rule } from '../../contract/rule.ts'
import type { RbacContext } from '../analysis/rbac-context.ts'
import { annotationRules } from './annotations.ts'
import { rbacRules } from './rbac.ts'
import { sdewanRules } from './sdewan/index.ts'

/** All lint rules for roles, bindings and service accounts. */
export const rules: readonly Rule<RbacContext>[] = [...rbacRules, ...annotationRules, ...sdewanRules]

import type { Rule } from '../../contract/rule.ts'
import type { RbacContext } from '../rbac-context.ts'
import { sdewanRules } from '../sdewan/rules/index.ts'
import { annotationRules } from './annotations.ts'
import { rbacRules } from './rbac.ts'

/** All lint rules for roles, bindings and service accounts. */
export const rules: readonly Rule<RbacContext>[] = [...rbacRules, ...annotationRules, ...sdewanRules]

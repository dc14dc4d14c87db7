import type { Rule } from '../../contract/rule.ts'
import type { RbacContext } from '../analysis/rbac-context.ts'
import annotationLeftOver from './annotation-left-over.ts'
import annotationValue from './annotation-value.ts'
import annotationWithoutEffect from './annotation-without-effect.ts'

/** The lint rules for annotations of well-known tools, in alphabetical order. */
export const annotationRules: readonly Rule<RbacContext>[] = [
  annotationLeftOver,
  annotationValue,
  annotationWithoutEffect,
]

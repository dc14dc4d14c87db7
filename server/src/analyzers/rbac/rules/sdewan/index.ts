import type { Rule } from '../../../contract/rule.ts'
import type { RbacContext } from '../../analysis/rbac-context.ts'
import annotationWrongPlace from './annotation-wrong-place.ts'
import bindingIgnored from './binding-ignored.ts'
import duplicateKey from './duplicate-key.ts'
import invalid from './invalid.ts'
import keyMatchesNothing from './key-matches-nothing.ts'
import noEffect from './no-effect.ts'
import rulesDisagree from './rules-disagree.ts'
import unguarded from './unguarded.ts'
import valueNeverMatches from './value-never-matches.ts'

/** The lint rules for label permissions, in alphabetical order. */
export const sdewanRules: readonly Rule<RbacContext>[] = [
  annotationWrongPlace,
  bindingIgnored,
  duplicateKey,
  invalid,
  keyMatchesNothing,
  noEffect,
  rulesDisagree,
  unguarded,
  valueNeverMatches,
]

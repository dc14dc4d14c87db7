import type { Rule } from '../../rule.ts'
import type { RbacContext } from '../rbac-context.ts'
import annotationWrongPlace from './sdewan-annotation-wrong-place.ts'
import bindingIgnored from './sdewan-binding-ignored.ts'
import duplicateKey from './sdewan-duplicate-key.ts'
import invalid from './sdewan-invalid.ts'
import keyMatchesNothing from './sdewan-key-matches-nothing.ts'
import noEffect from './sdewan-no-effect.ts'
import rulesDisagree from './sdewan-rules-disagree.ts'
import unguarded from './sdewan-unguarded.ts'
import valueNeverMatches from './sdewan-value-never-matches.ts'

/** Advice about label permissions, in alphabetical order of the files. */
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

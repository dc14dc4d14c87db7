import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import type { RequestKind } from '../../access-lists/access-lists.ts'
import { diagnoseVerbMistake, isRequestVerb, type VerbMistake } from '../../access-lists/verb-mistakes.ts'
import { isResourceRule, isUrlRule } from '../evaluate/conditions.ts'
import type { AuditRule } from '../model.ts'

/** The kind of requests that the conditions of a rule can match. */
export function requestKindOfAuditRule(rule: AuditRule): RequestKind {
  if (isResourceRule(rule)) return 'resource'
  return isUrlRule(rule) ? 'url' : 'both'
}

/** A verb of a rule that no request has. */
export interface UnsentVerb extends VerbMistake {
  index: number
  verb: string
  /** The verbs to write instead; [] if the list already has them. */
  instead: string[]
  /** An earlier item of the list is replaced with some of the same verbs. */
  repeats: boolean
  /** All of the rule's verbs are invalid, so the rule matches nothing. */
  dead: boolean
}

/**
 * Yields the rule's verbs that no matching request can have. It is lazy because a list can have more invalid verbs than
 * are reported.
 */
export function* findUnsentVerbs(rule: AuditRule): Generator<UnsentVerb> {
  const kind = requestKindOfAuditRule(rule)
  const isVoid = (verb: string) => !hasPlaceholder(verb) && !isRequestVerb(verb, kind)
  if (!rule.verbs.some(isVoid)) return
  const dead = !rule.incomplete && rule.verbs.every(isVoid)
  const listed = new Set(rule.verbs)
  const taken = new Set<string>()
  for (const [index, verb] of rule.verbs.entries()) {
    if (!isVoid(verb)) continue
    const mistake = diagnoseVerbMistake(verb, kind)
    const instead = mistake.verbs.filter(word => !listed.has(word))
    const repeats = instead.some(word => taken.has(word))
    for (const word of instead) taken.add(word)
    yield { ...mistake, index, verb, instead, repeats, dead }
  }
}

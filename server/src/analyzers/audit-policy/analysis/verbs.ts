import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import type { RequestKind } from '../../access-lists/access-lists.ts'
import { diagnoseVerbMistake, isRequestVerb, type VerbMistake } from '../../access-lists/verb-mistakes.ts'
import { isResourceRule, isUrlRule } from '../evaluate/conditions.ts'
import type { AuditRule } from '../model/model.ts'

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
  const isInvalid = (verb: string) => !hasPlaceholder(verb) && !isRequestVerb(verb, kind)
  if (!rule.verbs.some(isInvalid)) return
  const areAllInvalid = !rule.incomplete && rule.verbs.every(isInvalid)
  const listedVerbs = new Set(rule.verbs)
  const suggestedVerbs = new Set<string>()
  for (const [index, verb] of rule.verbs.entries()) {
    if (!isInvalid(verb)) continue
    const mistake = diagnoseVerbMistake(verb, kind)
    const replacements = mistake.verbs.filter(word => !listedVerbs.has(word))
    const repeatsSuggestion = replacements.some(word => suggestedVerbs.has(word))
    for (const word of replacements) suggestedVerbs.add(word)
    yield { ...mistake, index, verb, instead: replacements, repeats: repeatsSuggestion, dead: areAllInvalid }
  }
}

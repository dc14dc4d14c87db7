import { quotedAnd, quotedOr } from '../../../base/wording.ts'
import { isBuiltInGroup } from '../../../kubernetes/resources.ts'
import type { FixPlan } from '../../../yaml/change.ts'
import { atValue } from '../../../yaml/path.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { roleExample, roleRuleExample } from '../../access-lists/examples.ts'
import { diagnoseVerbMistake, type VerbMistake } from '../../access-lists/verb-mistakes.ts'
import { defineCheck, defineRule } from '../../contract/rule.ts'
import { correctItemFix, isListed, replaceListItem } from '../../shared/lists.ts'
import { toEditableRuleList } from '../analysis/edit-rule.ts'
import type { RbacContext } from '../analysis/rbac-context.ts'
import { listResourceRules, listUrlRules } from '../analysis/resource-rules.ts'
import { createUnsupportedVerbsCheck } from '../analysis/unsupported-verbs.ts'
import { isKnownVerb, isUrlVerb } from '../analysis/verbs.ts'
import type { AnyRole, PolicyRule } from '../model/model.ts'

const resourceVerb = defineCheck<RbacContext>()({
  messages: {
    case: '"{verb}" {matches} nothing: verbs are case-sensitive. Use {suggestion}.',
    several: '"{verb}" is one string and {matches} nothing. List each verb as a separate item.',
    wildcard: 'No request has the verb "{verb}", so it {matches} nothing. Use "*" for every verb.',
    'other-word': 'No resource request has the verb "{verb}", so it {matches} nothing. Use {suggestion}.',
    misspelt: 'No request has the verb "{verb}", so it {matches} nothing. Did you mean {suggestion}?',
    unknown: 'No request has the verb "{verb}", so it {matches} nothing unless another program checks for it.',
  },
  check(context, { report }) {
    // Custom verbs on custom resources suggest that an application checks its own verbs.
    const hasOwnVerbs = listResourceRules(context).some(({ rule }) => isCustom(rule) && !rule.verbs.every(isKnownVerb))
    for (const { rule, role } of listResourceRules(context)) {
      rule.verbs.forEach((verb, index) => {
        if (isKnownVerb(verb) || hasPlaceholder(verb)) return
        const fault = diagnoseVerbMistake(verb, 'resource', isKnownVerb)
        const isOwnWord = isCustom(rule) && isLikelyCustomVerb(verb, fault)
        // "connect" also counts as unknown: it is an admission operation, and no authorizer checks it.
        const why = fault.why === 'permission' || fault.why === 'object-verb' || isOwnWord ? 'unknown' : fault.why
        const isGranted = why === 'other-word' && isSuggestionGranted(role, rule, fault, verb)
        const severity = isGranted ? 'hint' : severityOf(why, rule)
        if (why === 'unknown' && hasOwnVerbs) return
        const suggestion = quotedOr(fault.verbs) + (fault.on === undefined ? '' : ` on ${fault.on}`)
        const at = atValue([...rule.path, 'verbs', index])
        const preferred = why !== 'wildcard' && severity !== 'hint'
        const fixes =
          fault.on === undefined ? correctItemFix(toEditableRuleList(rule, 'verbs'), index, fault.verbs) : []
        report(why, at, { verb, suggestion }, { severity, fixes: fixes.map(fix => ({ ...fix, preferred })) })
      })
    }
  },
})

/**
 * Checks whether an application may have defined the verb, although it resembles a mistake. Applications use "view" and
 * "apply", and extend real verbs, as in "updatedns". One or two further letters, as in "updated", are a typo.
 */
function isLikelyCustomVerb(verb: string, { why, verbs: [nearestVerb = ''] }: VerbMistake): boolean {
  if (why !== 'misspelt') return verb === 'view' || verb === 'apply'
  return verb.startsWith(nearestVerb) && verb.length >= nearestVerb.length + 3
}

/** Checks whether the role already grants the real verbs behind a word such as "describe" or "exec". */
function isSuggestionGranted({ rules }: AnyRole, rule: PolicyRule, { verbs, on }: VerbMistake, word: string): boolean {
  const candidates = on === undefined ? [rule] : rules.filter(otherRule => otherRule.resources.includes(on))
  const suggestedVerbs = on === undefined ? verbs : verbs.slice(-1)
  const needed = word === 'describe' ? ['get'] : suggestedVerbs
  return candidates.some(candidateRule => needed.every(verb => candidateRule.verbs.includes(verb)))
}

const isCustom = ({ apiGroups }: PolicyRule): boolean => apiGroups.some(group => !isBuiltInGroup(group))

function severityOf(why: VerbMistake['why'], rule: PolicyRule) {
  const isWord = why === 'other-word' || why === 'wildcard'
  return why === 'unknown' || (isWord && isCustom(rule)) ? ('hint' as const) : ('warning' as const)
}

const urlVerb = defineCheck<RbacContext>()({
  messages: {
    suggestion:
      'The verb of a non-resource request is its lowercase HTTP method, never "{verb}", so this {matches} nothing. Use {suggestion}.',
    unclear:
      'The verb of a non-resource request is its lowercase HTTP method, never "{verb}", so this {matches} nothing.',
  },
  check(context, { report }) {
    for (const { rule } of listUrlRules(context)) {
      const isDead = rule.verbs.every(verb => !isUrlVerb(verb) && !hasPlaceholder(verb))
      rule.verbs.forEach((verb, index) => {
        if (isUrlVerb(verb) || hasPlaceholder(verb)) return
        const suggestion = diagnoseVerbMistake(verb, 'url', isUrlVerb).verbs
        const severity = isDead || verb !== verb.toLowerCase() ? 'warning' : 'hint'
        const at = atValue([...rule.path, 'verbs', index])
        const data = { verb, suggestion: quotedOr(suggestion) }
        report(suggestion.length > 0 ? 'suggestion' : 'unclear', at, data, {
          severity,
          fixes: fixesFor(rule, index, suggestion),
        })
      })
    }
  },
})

function fixesFor(rule: PolicyRule, index: number, suggestion: readonly string[]): FixPlan[] {
  const list = toEditableRuleList(rule, 'verbs')
  const missing = suggestion.filter(verb => !isListed(list, verb))
  const isLast = rule.verbs.length === 1
  if (missing.length === 0 && isLast) return []
  const verb = rule.verbs[index] ?? ''
  const title = missing.length > 0 ? `Change to ${quotedAnd(missing)}` : `Remove "${verb}"`
  return [{ title, preferred: !suggestion.includes('*'), changes: replaceListItem(list, index, missing) }]
}

export default defineRule<RbacContext>()({
  id: 'rbac/unknown-verb',
  severity: 'warning',
  docs: {
    finds: 'A verb that matches no request, such as "post" instead of "create".',
    why: [
      "RBAC compares a rule's verbs literally with the verb of the request. A resource request has the verb get, list, watch, create, update, patch, delete or deletecollection. Most subresources support only a few of these verbs. A request for a URL such as /healthz has its lowercase HTTP method as the verb. Kubernetes accepts a role with any other word, but that word matches no request.",
      'The severity is hint if the word resembles no real verb, because another program may define its own verbs. The severity is also hint if the role already grants the intended verb, for example "get" next to "describe".',
    ].join('\n\n'),
    exceptions: [
      'Kubernetes uses the verb in special permission checks. Examples are bind, escalate, impersonate, use, approve, sign and attest.',
      'The word resembles no real verb, and the role has nonstandard verbs on a custom resource. Such a role is probably for an application that defines its own verbs.',
      'On a custom resource, the word is a real verb with three or more further letters, such as "updatedns".',
    ],
    fixes: 'The quick fix replaces the word with the verbs that were probably meant, or removes the word.',
    bad: roleExample([roleRuleExample('[""]', '[pods]', '[GET, lsit]'), 'nonResourceURLs: [/metrics]\nverbs: [list]']),
    good: roleExample([roleRuleExample('[""]', '[pods]', '[get, list]'), 'nonResourceURLs: [/metrics]\nverbs: [get]']),
  },
  checks: [resourceVerb, urlVerb, createUnsupportedVerbsCheck({ isMistake: true })],
})

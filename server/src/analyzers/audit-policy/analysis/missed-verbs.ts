import { listAnd } from '../../../base/wording.ts'
import type { Minor } from '../../../kubernetes/version.ts'
import { type RequestAttributes, toApiRequest } from '../../../request/model/normalize.ts'
import type { FixPlan } from '../../../yaml/change.ts'
import { compileAuditPolicy } from '../evaluate/evaluate.ts'
import type { AuditPolicy } from '../model/model.ts'
import type { RecordedOperation } from './coverage/recorded.ts'

/** kubectl sends get for these, and create before Kubernetes 1.31. */
const STREAMS: ReadonlySet<string | undefined> = new Set(['exec', 'attach', 'portforward'])

/**
 * Returns the equivalent verb that policy authors usually list instead: delete for deletecollection, and create for a
 * get on a stream such as exec.
 */
function betterKnownVerb({ verb, subresource }: RequestAttributes): string | undefined {
  if (verb === 'deletecollection') return 'delete'
  return verb === 'get' && STREAMS.has(subresource) ? 'create' : undefined
}

/**
 * Returns a fix that adds verbs to the rules that already log an equivalent verb, such as deletecollection next to
 * delete. Empty unless that covers all `unloggedRequests`. A negative `ruleIndex` means that no rule matches.
 */
export function missedVerbFixes(
  policy: AuditPolicy,
  unloggedRequests: readonly RecordedOperation[],
  version: Minor,
): FixPlan[] {
  if (!unloggedRequests.every(({ request }) => betterKnownVerb(request.request))) return []
  const evaluate = compileAuditPolicy(policy, version)
  const additions = unloggedRequests.flatMap(({ request: { request }, outcome }) => {
    const verb = betterKnownVerb(request)
    const { level, ruleIndex } = verb === undefined ? outcome : evaluate(toApiRequest({ ...request, verb }))
    const rule = policy.rules[ruleIndex]
    const precedesDroppingRule = outcome.ruleIndex < 0 || ruleIndex < outcome.ruleIndex
    return rule && precedesDroppingRule && level !== 'None' ? [{ rule, verb: request.verb }] : []
  })
  if (additions.length < unloggedRequests.length) return []
  const verbsByRule = [...Map.groupBy(additions, ({ rule }) => rule)].map(([rule, ruleAdditions]) => ({
    rule,
    verbs: [...new Set(ruleAdditions.map(({ verb }) => verb))],
  }))
  return [
    {
      title: `Add ${listAnd(verbsByRule.map(({ rule, verbs }) => `${listAnd(verbs)} to rule ${rule.index + 1}`))}`,
      changes: verbsByRule.flatMap(({ rule, verbs }) =>
        verbs.map(value => ({ op: 'append' as const, path: [...rule.path, 'verbs'], value })),
      ),
    },
  ]
}

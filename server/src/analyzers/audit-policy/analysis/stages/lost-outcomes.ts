import type { Path } from '../../../../yaml/path.ts'
import { outcomeOfAuditRule } from '../../evaluate/evaluate.ts'
import type { AuditPolicy, AuditRule } from '../../model/model.ts'
import { computeLongRunningShare } from './long-running-share.ts'
import { findOmittedStagePath, isLoggingRule } from './stages.ts'

/** An omitStages list that contains ResponseComplete, so that the log does not show how requests ended. */
interface LostOutcome {
  owner: AuditPolicy | AuditRule
  /** The place of the item "ResponseComplete". */
  at: Path
  /** True if regular requests have no stage left in any of the rules. */
  nothingLeft: boolean
}

/**
 * Finds the omitStages lists that suppress response codes. Rules that match only long-running requests are exempt if
 * they keep ResponseStarted, which also has the response code.
 */
export function findLostOutcomes(policy: AuditPolicy): LostOutcome[] {
  const outcomeByOwner = new Map<AuditPolicy | AuditRule, LostOutcome>()
  for (const rule of policy.rules) {
    if (rule.incomplete || !isLoggingRule(rule)) continue
    const at = findOmittedStagePath(policy, rule, 'ResponseComplete')
    if (!at) continue
    const owner = rule.omitStages.includes('ResponseComplete') ? rule : policy
    const { omitStages } = outcomeOfAuditRule(policy, rule)
    if (computeLongRunningShare(rule) === 'all' && !omitStages.includes('ResponseStarted')) continue
    const nothingLeft = omitStages.includes('RequestReceived') && (outcomeByOwner.get(owner)?.nothingLeft ?? true)
    outcomeByOwner.set(owner, { owner, at, nothingLeft })
  }
  if (policy.incomplete) outcomeByOwner.delete(policy)
  return [...outcomeByOwner.values()]
}

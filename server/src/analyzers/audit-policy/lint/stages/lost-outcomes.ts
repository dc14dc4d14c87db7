import type { Path } from '../../../../yaml/path.ts'
import { outcomeOfAuditRule } from '../../evaluate/evaluate.ts'
import type { AuditPolicy, AuditRule } from '../../model.ts'
import { computeLongRunningShare } from './long-running-share.ts'
import { findOmittedStagePath, isLoggingRule } from './stages.ts'

/** A list that omits ResponseComplete, and the effect on its rules. */
export interface LostOutcome {
  owner: AuditPolicy | AuditRule
  /** The place of the item "ResponseComplete". */
  at: Path
  /** True if regular requests have no stage left in any of the rules. */
  nothingLeft: boolean
}

/**
 * One entry per list. Rules for only long-running requests do not need ResponseComplete: ResponseStarted has the
 * response code.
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

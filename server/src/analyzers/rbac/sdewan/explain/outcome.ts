import type { RbacOutcome } from '../../../../api/explanation.ts'
import type { BucketResult } from './results.ts'

/** The decision of RBAC, and then of the webhook if it is called. */
export function withBucket(outcome: RbacOutcome, evaluated: BucketResult | undefined): RbacOutcome {
  if (!evaluated) return outcome
  const both = { ...outcome, bucketPermission: evaluated.outcome }
  if (outcome.allowed !== true) return both
  if (!evaluated.depends) return { ...both, allowed: evaluated.outcome.allowed }
  const unknown = evaluated.outcome.by === 'unlabelled' ? "the object's labels" : 'the annotation of a role'
  return { ...both, allowed: 'depends', dependsOn: [unknown] }
}

/** The webhook's part of the answer, after that of RBAC; empty if the webhook is not called. */
export function bucketInWords(evaluated: BucketResult | undefined): string[] {
  if (!evaluated || evaluated.steps.length === 0 || evaluated.outcome.webhook === 'not-reached') return []
  const { webhook, reason } = evaluated.outcome
  const words = {
    allow: 'The webhook allows',
    deny: 'The webhook denies',
    error: 'The webhook fails',
  }
  if (webhook === 'not-called') return [reason.replace(/^the /, 'The ')]
  return [`${evaluated.depends ? 'Depends' : words[webhook]}: ${reason}`]
}

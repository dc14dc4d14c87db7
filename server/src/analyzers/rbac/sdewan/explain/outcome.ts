import type { RbacOutcome } from '../../../../api/explanation.ts'
import type { BucketJudgement } from './evaluatement.ts'

/** The decision of RBAC, and then of the webhook if it is called. */
export function withBucket(outcome: RbacOutcome, judged: BucketJudgement | undefined): RbacOutcome {
  if (!judged) return outcome
  const both = { ...outcome, bucketPermission: judged.outcome }
  if (outcome.allowed !== true) return both
  if (!judged.depends) return { ...both, allowed: judged.outcome.allowed }
  const unknown = judged.outcome.by === 'unlabelled' ? "the object's labels" : 'the annotation of a role'
  return { ...both, allowed: 'depends', dependsOn: [unknown] }
}

/** The webhook's part of the answer, after that of RBAC; empty if the webhook is not called. */
export function bucketInWords(judged: BucketJudgement | undefined): string[] {
  if (!judged || judged.steps.length === 0 || judged.outcome.webhook === 'not-reached') return []
  const { webhook, reason } = judged.outcome
  const words = {
    allow: 'The webhook allows',
    deny: 'The webhook denies',
    error: 'The webhook fails',
  }
  if (webhook === 'not-called') return [reason.replace(/^the /, 'The ')]
  return [`${judged.depends ? 'Depends' : words[webhook]}: ${reason}`]
}

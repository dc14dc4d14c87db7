import type { RbacOutcome } from '../../../../api/explanation.ts'
import { capitalize } from '../../../../base/wording.ts'
import { type Reason, withNotes } from '../../../contract/explanation.ts'
import type { BucketResult } from '../../evaluate/sdewan/results.ts'

/** The decision of RBAC, and then of the webhook if it is called. */
export function withBucketOutcome(outcome: RbacOutcome, evaluated: BucketResult | undefined): RbacOutcome {
  if (!evaluated) return outcome
  const both = { ...outcome, bucketPermission: evaluated.outcome }
  if (outcome.allowed !== true) return both
  if (!evaluated.depends) return { ...both, allowed: evaluated.outcome.allowed }
  const unknown = evaluated.outcome.by === 'unlabelled' ? "the object's labels" : 'the annotation of a role'
  return { ...both, allowed: 'depends', dependsOn: [unknown] }
}

export const isWebhookDeciding = (evaluated: BucketResult | undefined): boolean =>
  evaluated?.outcome.rbac === true && (evaluated.depends || !evaluated.outcome.allowed)

/** The reason of RBAC and that of the webhook, if it is called. The one that decides comes first. */
export function withWebhookReason(rbac: Reason, evaluated: BucketResult | undefined): Reason {
  if (!evaluated || evaluated.steps.length === 0 || evaluated.outcome.webhook === 'not-reached') return rbac
  const { webhook, reason } = evaluated.outcome
  if (webhook === 'not-called') return withNotes(rbac, capitalize(reason))
  if (!isWebhookDeciding(evaluated)) return withNotes(rbac, `The webhook also allows it: ${reason}`)
  return { text: `RBAC allows it, but the webhook ${describeObjection(evaluated)}` }
}

function describeObjection({ outcome, depends, denied }: BucketResult): string {
  if (!depends) return outcome.webhook === 'error' ? 'fails' : `denies bucket ${denied?.bucket}`
  if (outcome.by === 'unlabelled') return "reads the object's labels, which are unknown"
  return 'reads an annotation that a template fills in'
}

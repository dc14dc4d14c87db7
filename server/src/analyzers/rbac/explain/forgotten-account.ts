import type { ManifestIndex } from '../../../cluster/cluster.ts'
import type { RequestAttributes } from '../../../request/model/normalize.ts'
import { atValue } from '../../../yaml/path.ts'
import type { ExplanationDraft, StepDraft } from '../../contract/explanation.ts'
import { type ForgottenAccount, listForgottenSenders } from '../analysis/subjects/forgotten-account.ts'
import type { RbacIndex } from '../evaluate/rbac-index.ts'

/** Blames a denial of "default" on the workloads whose own accounts can send the request. */
export function withForgottenAccount(
  answer: ExplanationDraft,
  request: RequestAttributes,
  index: RbacIndex,
  cluster: ManifestIndex,
): ExplanationDraft {
  if (answer.kind !== 'rbac' || answer.outcome.allowed !== false) return answer
  const senders = listForgottenSenders(request, index, cluster)
  const [first] = senders
  if (!first) return answer
  return {
    ...answer,
    reason: () => ({
      text: `${first.title} has no serviceAccountName, so its pods run as "default"`,
      notes: [`${first.account.title} has this permission`],
    }),
    trace: () => [...senders.map(buildWorkloadStep), ...answer.trace()],
  }
}

const buildWorkloadStep = ({ workload, title, account }: ForgottenAccount): StepDraft => ({
  role: 'policy',
  label: title,
  result: 'no-match',
  reason: `runs as "default", not as ${account.title}`,
  near: true,
  decides: true,
  at: atValue([...workload.metadata.path, 'name']),
  object: workload.object,
})

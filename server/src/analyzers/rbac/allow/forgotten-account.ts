import { distinctBy } from '../../../base/distinct-by.ts'
import type { ManifestIndex } from '../../../cluster/cluster.ts'
import type { RequestAttributes } from '../../../request/model/normalize.ts'
import type { CandidateEdit } from '../../contract/candidate-edit.ts'
import { listForgottenSenders, setAccountNameFix } from '../analysis/subjects/forgotten-account.ts'
import type { Grantee } from '../evaluate/rbac-index.ts'

/** Returns an edit for each workload that would have one of the permissions if it named its own account. */
export function buildAccountNameCandidateEdits(
  permissions: readonly RequestAttributes[],
  grantee: Grantee,
  cluster: ManifestIndex,
): CandidateEdit[] {
  const senders = permissions.flatMap(permission => listForgottenSenders(permission, grantee.index, cluster))
  return distinctBy(senders, ({ workload }) => workload).map(forgotten => {
    const { workload, title, user } = forgotten
    const fix = setAccountNameFix(forgotten)
    return {
      title: `${fix.title} in ${title} (its pods then lose any permissions of "default")`,
      edits: [{ object: workload.object, changes: fix.changes }],
      correction: { mayClose: () => false, changedUser: { from: grantee.user, to: user } },
      isPermissionInTitle: ({ subject }) => subject.name === workload.name,
    }
  })
}

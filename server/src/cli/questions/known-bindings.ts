import type { ExplainOptions } from '../../api/explanation.ts'
import { memoize } from '../../base/memoize.ts'
import { runSync } from '../../base/task.ts'
import { type AllowingBinding, parseRbacReason } from '../../request/document/authorizer-reason.ts'
import { isBindingObject } from '../../workspace/snapshot/declared-participants.ts'
import { snapshotForQuery } from '../../workspace/snapshot/query-snapshot.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { selectTargets } from '../../workspace/target-selection/clusters.ts'
import { readObjectName } from '../../workspace/targets/resource.ts'
import { appliedObjects } from '../../workspace/targets/target.ts'

const toKey = ({ kind, namespace, name }: AllowingBinding['binding']): string =>
  `${kind} ${kind === 'RoleBinding' ? namespace : ''}/${name}`

/**
 * Returns a test for whether the reason in an audit event names a binding that the files apply. A RoleBinding without a
 * namespace only counts in the default one, because other teams can have a binding of the same name.
 */
export function createKnownBindingTest(snapshot: Snapshot, options: ExplainOptions): (reason: string) => boolean {
  const listKeys = memoize((bindingNamespace: string) => {
    const participants = [{ type: 'namespace', namespace: bindingNamespace || undefined } as const]
    const query = { analyzer: 'rbac', participants } as const
    const { clusters } = runSync(selectTargets(snapshotForQuery(snapshot, options), query, options))
    const keys = [...new Set(clusters.flatMap(({ targets }) => targets))]
      .flatMap(appliedObjects)
      .filter(isBindingObject)
      .map(object => {
        const { namespace, name } = readObjectName(object)
        return toKey({ kind: object.kind ?? '', namespace: namespace || (options.namespace ?? 'default'), name })
      })
    return new Set(keys)
  })
  return reason => {
    const binding = parseRbacReason(reason)?.binding
    return binding !== undefined && listKeys(binding.namespace).has(toKey(binding))
  }
}

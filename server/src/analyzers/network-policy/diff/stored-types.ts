/**
 * Finds the changes that only an update has. A diff is computed for a new installation, but an update keeps the
 * policyTypes that the cluster has stored for a policy without that field.
 */

import type { Task } from '../../../base/task.ts'
import { type ObjectChanges, VERSIONS } from '../../../objects/changes.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import type { IndexedPolicy } from '../evaluate/policies.ts'
import { subtractPorts, toPortSet } from '../evaluate/port-set.ts'
import { selectPolicies } from '../evaluate/selection.ts'
import { changesDefaultTypes } from '../model/stored-types.ts'
import type { EndClass } from './ends.ts'
import { type Comparison, type End, findChangedRows, findChangeWithPeer, type Row, toAddressEnd } from './rows.ts'

export const keepsStoredTypes = (object: KubernetesObject, changes: ObjectChanges): boolean =>
  changes.isChanged('after', object) && changesDefaultTypes(object, changes.counterpart('after', object))

export const listPoliciesWithStoredTypes = ({ selectedEnd }: Row, { after, changes }: Comparison): IndexedPolicy[] =>
  selectPolicies(selectedEnd.after, after.evaluator.index)
    .map(({ indexed }) => indexed)
    .filter(({ object }) => keepsStoredTypes(object, changes))

/** Finds the rows of `update` that open or close a port which `installation` does not. */
export function* findUpdateRows(ends: readonly EndClass[], update: Comparison, installation: Comparison): Task<Row[]> {
  return (yield* findChangedRows(ends, update)).flatMap(row => {
    const { selectedEnd, change, addresses } = row
    const differsFor = (peer: End) => {
      const listed = findChangeWithPeer(selectedEnd, change.side, peer, installation)
      return VERSIONS.some(v => subtractPorts(toPortSet(change[v]), toPortSet(listed?.[v] ?? [])).length > 0)
    }
    const pods = row.pods.filter(differsFor)
    if (addresses ? !differsFor(toAddressEnd(addresses)) : pods.length === 0) return []
    // The policy that needs policyTypes comes first, because the repair goes there.
    const suspects = listPoliciesWithStoredTypes(row, update).map(({ object }) => ({
      version: 'after' as const,
      object,
      path: [...object.path, 'spec', 'egress'],
    }))
    return { ...row, pods, change: { ...change, suspects: [...suspects, ...change.suspects] } }
  })
}

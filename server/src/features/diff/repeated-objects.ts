/**
 * Reports objects that a target defines more than once. Either definition can end up in the cluster, for example if
 * kube-apiserver rejects the other.
 */

import type { OmissionDraft } from '../../analyzers/contract/diff.ts'
import type { ObjectChanges } from '../../objects/changes.ts'
import { formatKindAndName, type Versions } from '../../objects/changes.ts'
import { isFinalObject, type KubernetesObject } from '../../objects/object.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { readObjectName } from '../../workspace/targets/resource.ts'
import { appliedObjects, type Target } from '../../workspace/targets/target.ts'
import { isSameNode } from '../../yaml/same-content.ts'
import { causeOfObject } from './omissions/omission.ts'
import { isReadByAnswers } from './uncompared-files.ts'

/** Finds objects with conflicting definitions in one target, where at least one definition is new or changed. */
export function findChangedCopies(
  pair: Versions<readonly Target[]>,
  changes: ObjectChanges,
  snapshot: Snapshot,
): OmissionDraft[] {
  const changedTargets = pair.after.filter(target => !pair.before.includes(target))
  const conflicts = changedTargets.flatMap(target =>
    [...groupCopies([target], snapshot)].filter(([, copies]) => differFromEachOther(copies)),
  )
  const oldCopiesByTitle = conflicts.length > 0 ? groupCopies(pair.before, snapshot) : undefined
  return conflicts.flatMap(([title, copies]) => {
    const earlierCopies = oldCopiesByTitle?.get(title) ?? []
    const isUnchanged = (copy: KubernetesObject) => earlierCopies.some(({ root }) => isSameNode(root, copy.root))
    const object = copies.find(copy => !isUnchanged(copy))
    return object
      ? {
          why: 'outside-files',
          about: 'which of its several definitions the cluster keeps',
          subject: title,
          cause: causeOfObject(object, changes),
        }
      : []
  })
}

/**
 * Groups the relevant objects by kind and name. Namespaces are skipped, because the labels of their definitions are
 * merged.
 */
function groupCopies(targets: readonly Target[], snapshot: Snapshot) {
  const objects = targets
    .flatMap(appliedObjects)
    .filter(object => object.kind !== 'Namespace' && isFinalObject(object) && isReadByAnswers(object, snapshot))
    .filter(object => readObjectName(object).name !== '')
  return Map.groupBy(objects, object => object.memo(formatKindAndName))
}

const differFromEachOther = ([first, ...others]: readonly KubernetesObject[]): boolean =>
  others.some(({ root }) => first && !isSameNode(first.root, root))

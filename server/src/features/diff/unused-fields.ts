/**
 * Reports changes to the fields of Flux and Argo CD objects that Whichrule does not evaluate, even if the object
 * deploys nothing from this repository.
 */

import { formatShortList, unquoted } from '../../analyzers/shared/quoting.ts'
import { groupBy } from '../../base/group-by.ts'
import { formatKindAndName, mapVersions, type ObjectChanges, type Versions } from '../../objects/changes.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { hasUnknownGitOpsKind } from '../../workspace/files/deployers.ts'
import { findKnownFields, listLimitingFields } from '../../workspace/installed/known-fields.ts'
import { type KnownFields, listUnknownFields } from '../../workspace/kustomize/known-fields.ts'
import { nodeAt } from '../../yaml/locate.ts'
import { nodeToValue } from '../../yaml/value.ts'
import type { ChangedObjectReason } from './changed-sources.ts'

/** Finds a cluster's Flux and Argo CD objects in which an unevaluated field has changed. */
export function findUnusedDeployerFields(
  objects: readonly KubernetesObject[],
  changes: ObjectChanges,
): ChangedObjectReason[] {
  return objects.flatMap(object => {
    const knownFields = findKnownFields(object)
    if (!knownFields || !changes.isChanged('after', object)) return []
    const counterpart = changes.counterpart('after', object)
    if (!counterpart && hasUnknownGitOpsKind(object)) return { object, reason: describeUnknownKind(object) }
    const specs = { before: counterpart && specOf(counterpart), after: specOf(object) }
    const fields = findChangedUnknownFields(
      specs,
      counterpart ? knownFields : [...knownFields, ...listLimitingFields(object)],
    )
    return fields.length > 0 ? { object, reason: describeFields(fields, formatKindAndName(object)) } : []
  })
}

/** Finds the objects of unknown Flux and Argo CD kinds that only the old version has. */
export const findRemovedUnknownKinds = (
  oldObjects: readonly KubernetesObject[],
  changes: ObjectChanges,
): ChangedObjectReason[] =>
  oldObjects
    .filter(object => hasUnknownGitOpsKind(object) && !changes.counterpart('before', object))
    .map(object => ({ object, reason: describeUnknownKind(object) }))

const describeUnknownKind = (object: KubernetesObject): string => `${formatKindAndName(object)}, which is not evaluated`

const specOf = ({ root }: KubernetesObject): unknown => nodeToValue(nodeAt(root, ['spec']))

const describeFields = (fields: readonly string[], owner: string): string =>
  `${formatShortList(fields, unquoted)} of ${owner}, which ${fields.length > 1 ? 'are' : 'is'} not evaluated`

function findChangedUnknownFields(values: Versions<unknown>, known: KnownFields): string[] {
  const { before, after } = mapVersions(version =>
    groupBy(listUnknownFields(values[version], known), ({ path }) => path),
  )
  return [...new Set([...after.keys(), ...before.keys()])].filter(
    path => JSON.stringify(before.get(path)) !== JSON.stringify(after.get(path)),
  )
}

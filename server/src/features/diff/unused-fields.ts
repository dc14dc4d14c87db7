/**
 * Reports changes to the fields of Flux and Argo CD objects that Whichrule does not evaluate, even if the object
 * deploys nothing from this repository.
 */

import type { OmissionDraft } from '../../analyzers/contract/diff.ts'
import { formatShortList, unquoted } from '../../analyzers/shared/quoting.ts'
import type { Doubt } from '../../api/doubt.ts'
import { mapVersions, type ObjectChanges, type Versions } from '../../objects/changes.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { hasUnknownGitOpsKind } from '../../workspace/files/deployers.ts'
import { findKnownFields, listLimitingFields } from '../../workspace/installed/known-fields.ts'
import { type KnownFields, listUnknownFields } from '../../workspace/kustomize/known-fields.ts'
import { nodeAt } from '../../yaml/locate.ts'
import { nodeToValue } from '../../yaml/value.ts'
import { causeOfObject } from './omissions/omission.ts'

const UNKNOWN_KIND: Doubt = { why: 'not-evaluated', about: 'this kind' }

/** Finds a cluster's Flux and Argo CD objects in which an unevaluated field has changed. */
export function findUnusedDeployerFields(
  objects: readonly KubernetesObject[],
  changes: ObjectChanges,
): OmissionDraft[] {
  return objects.flatMap(object => {
    const knownFields = findKnownFields(object)
    if (!knownFields || !changes.isChanged('after', object)) return []
    const counterpart = changes.counterpart('after', object)
    if (!counterpart && hasUnknownGitOpsKind(object)) return { ...UNKNOWN_KIND, cause: causeOfObject(object, changes) }
    const specs = { before: counterpart && specOf(counterpart), after: specOf(object) }
    const fields = findChangedUnknownFields(
      specs,
      counterpart ? knownFields : [...knownFields, ...listLimitingFields(object)],
    )
    return fields.length > 0
      ? { why: 'not-evaluated', about: formatShortList(fields, unquoted), cause: causeOfObject(object, changes) }
      : []
  })
}

/** Finds the objects of unknown Flux and Argo CD kinds that only the old version has. */
export const findRemovedUnknownKinds = (
  oldObjects: readonly KubernetesObject[],
  changes: ObjectChanges,
): OmissionDraft[] =>
  oldObjects
    .filter(object => hasUnknownGitOpsKind(object) && !changes.counterpart('before', object))
    .map(object => ({ ...UNKNOWN_KIND, cause: causeOfObject(object, changes, 'before') }))

const specOf = ({ root }: KubernetesObject): unknown => nodeToValue(nodeAt(root, ['spec']))

function findChangedUnknownFields(values: Versions<unknown>, known: KnownFields): string[] {
  const { before, after } = mapVersions(version =>
    Map.groupBy(listUnknownFields(values[version], known), ({ path }) => path),
  )
  return [...new Set([...after.keys(), ...before.keys()])].filter(
    path => JSON.stringify(before.get(path)) !== JSON.stringify(after.get(path)),
  )
}

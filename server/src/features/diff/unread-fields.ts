/** Lists the changed fields that speak of access, and that no analyzer reads. */

import type { Diff, DiffLocation, NotCompared, UncomparedChange } from '../../api/diff.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import {
  type Cause,
  createObjectChanges,
  formatKindAndName,
  mapVersions,
  type ObjectChanges,
  otherVersion,
  type Versions,
} from '../../objects/changes.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { resolvePath } from '../../workspace/files/paths.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { isTestData } from '../../workspace/targets/target.ts'
import { type AccessField, listAccessFields } from './inputs/access-fields.ts'
import { listChangedManifests } from './inputs/changed-files.ts'
import type { Comparison } from './inputs/comparison.ts'
import { createLocator } from './locate.ts'
import { actionOnObject, toNotCompared } from './omissions/omission.ts'
import type { DiffSettings } from './settings.ts'

/**
 * Compares objects as the targets build them, and as they are written, because a build skips the files without a kind that
 * it knows. An object that `known` already lists as not compared is left out, and so is a field that causes one of its connections.
 */
export function listUnreadFields(
  snapshots: Versions<Snapshot>,
  comparisons: readonly Comparison[],
  known: Diff,
  settings: DiffSettings,
): NotCompared[] {
  const built = comparisons
    .filter(({ after }) => !after.some(isTestData))
    .map(comparison =>
      mapVersions(version =>
        comparison[version].flatMap(({ resources, generated = [] }) =>
          [...resources, ...generated].map(({ object }) => object),
        ),
      ),
    )
  const written = settings.target === undefined ? [listChangedManifests(snapshots)] : []
  const { locationOf } = createLocator(() => '', settings)
  const listedObjects = new Set(
    known.notCompared.map(({ location }) => `${location?.uri} ${location?.kind} ${location?.name}`),
  )
  const causes = new Set(known.connections.map(({ location }) => identifyPlace(location)))
  const changes = [...built, ...written].flatMap(findChangedFields)
  return distinctBy(changes, ({ cause: { object }, field }) => `${object.uri} ${object.index} ${object.kind} ${field}`)
    .map(({ cause, field, action }) => ({
      target: snapshots.after.nameOf(resolvePath(cause.object.uri)),
      change: { action, subject: formatKindAndName(cause.object) },
      why: 'not-evaluated' as const,
      about: field,
      location: locationOf(cause),
      paths: comparisons.flatMap(({ after }) => after.map(({ files }) => files)),
    }))
    .filter(({ location }) => !listedObjects.has(`${location.uri} ${location.kind} ${location.name}`))
    .filter(({ location }) => !causes.has(identifyPlace(location)))
    .map(omission => toNotCompared(omission, snapshots))
}

const identifyPlace = ({ uri, kind, name, range }: DiffLocation): string =>
  JSON.stringify([uri, kind, name, range?.start.line])

interface ChangedField {
  cause: Cause
  field: string
  action: UncomparedChange['action']
}

/** Names one field of each object. */
function findChangedFields(allObjects: Versions<readonly KubernetesObject[]>): ChangedField[] {
  const roots = mapVersions(version => new Set(allObjects[version].map(({ root }) => root)))
  const objects = mapVersions(version =>
    allObjects[version].filter(
      ({ root, kind, outerPath }) => kind && outerPath.length === 0 && !roots[otherVersion(version)].has(root),
    ),
  )
  const changes = createObjectChanges(objects)
  const removed = objects.before.filter(object => !changes.counterpart('before', object))
  return [
    ...objects.after.flatMap(object =>
      compareFields({ before: changes.counterpart('after', object), after: object }, changes),
    ),
    ...removed.flatMap(object => compareFields({ before: object, after: undefined }, changes)),
  ]
}

function compareFields(objects: Versions<KubernetesObject | undefined>, changes: ObjectChanges): ChangedField[] {
  const counts = ({ countsIf }: AccessField) =>
    (objects.before !== undefined && objects.after !== undefined) ||
    countsIf.includes(objects.after ? 'added' : 'removed')
  const fields = mapVersions(version => objects[version]?.memo(listAccessFields).filter(counts) ?? [])
  const keys = mapVersions(version => fields[version].map(({ name, text }) => `${name}\n${text}`))
  if (keys.before.join() === keys.after.join()) return []
  const onlyHere = mapVersions(version => {
    const otherKeys = new Set(keys[otherVersion(version)])
    return fields[version].find((_, i) => !otherKeys.has(keys[version][i] ?? ''))
  })
  // If both versions have the same fields, one has moved to another item of a list.
  const moved = fields.after.find((_, i) => keys.after[i] !== keys.before[i])
  const version = onlyHere.after || (!onlyHere.before && moved) ? 'after' : 'before'
  const field = onlyHere[version] ?? moved ?? fields.before.at(-1)
  const object = objects[version]
  if (!field || !object) return []
  const [cause] = changes.causes([{ version, object, path: [...object.path, ...field.path] }])
  return [{ cause, field: field.name, action: actionOnObject(cause, changes) }]
}

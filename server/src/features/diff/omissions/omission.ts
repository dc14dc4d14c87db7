/** Turns what a step of the diff could not compare into an item of `notCompared`. */

import type { OmissionDraft } from '../../../analyzers/contract/diff.ts'
import type { ChangedLine, DiffLocation, NotCompared, UncomparedChange } from '../../../api/diff.ts'
import type { Doubt } from '../../../api/doubt.ts'
import { formatDoubtedSource, formatDoubtSentence } from '../../../api/doubt.ts'
import { listAnd, NAMES_LIMIT, shortenList } from '../../../base/wording.ts'
import type { Cause, ObjectChanges, Version, Versions } from '../../../objects/changes.ts'
import { formatKindAndName, VERSIONS } from '../../../objects/changes.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { listWrittenKinds } from '../../../workspace/charts/template-kinds.ts'
import { resolvePath } from '../../../workspace/files/paths.ts'
import { locateObject } from '../../../workspace/snapshot/gap-places.ts'
import type { Snapshot } from '../../../workspace/snapshot/snapshot.ts'
import type { LineHint, LineSearch } from './changed-line.ts'
import { findChangedLine } from './changed-line.ts'

export interface Omission extends Doubt, Partial<LineSearch>, Pick<NotCompared, 'target' | 'change'> {
  /** Default: the subject and the reason. */
  reason?: string | undefined
  location?: DiffLocation | undefined
  /** Set if the line is already known. */
  changedLine?: ChangedLine | undefined
  dependency?: string | undefined
  isError?: boolean | undefined
  isInBaseline?: boolean | undefined
  needsDownload?: boolean | undefined
}

/** Without `snapshots`, the item has no line to review. */
export function toNotCompared(omission: Omission, snapshots: Versions<Snapshot> | undefined): NotCompared {
  const { target, why, about, message, location, dependency } = omission
  const changedLine = omission.changedLine ?? (snapshots && locateOmission(omission, snapshots))
  const isOwnFile = `/${changedLine?.uri}`.endsWith(`/${omission.change.subject}`)
  const change = isOwnFile ? { ...omission.change, subject: THIS_FILE } : omission.change
  return {
    target,
    reason: omission.reason ?? formatDoubtedSource(omission.change.subject, omission),
    change,
    why,
    ...(about !== undefined && { about }),
    ...(message !== undefined && { message }),
    ...(changedLine && { changedLine }),
    ...(location && { location }),
    ...(dependency !== undefined && { dependency }),
    sharedCause: { id: formatDoubtSentence(omission), name: omission.change.subject },
    ...(omission.isInBaseline && { isInBaseline: true }),
    ...(omission.isError && { isError: true }),
    ...(omission.needsDownload && { needsDownload: true }),
    ...(why === 'no-effect' && { showsNoEffect: true }),
  }
}

const locateOmission = (
  { hints = [], location, paths, key, change, isRemoval = change.action === 'removes' }: Omission,
  snapshots: Versions<Snapshot>,
): ChangedLine | undefined =>
  findChangedLine(
    { hints: [...hints, ...hintsOfLocation(location)], paths, key, kind: location?.kind, isRemoval },
    snapshots,
  )

const hintsOfLocation = (location: DiffLocation | undefined): LineHint[] =>
  location
    ? [
        {
          path: resolvePath(location.uri),
          line: location.range?.start.line,
          version: location.isRemoved ? 'before' : 'after',
        },
        ...hintsOfLocation(location.release),
      ]
    : []

export function actionOnObject(
  { version, object }: Omit<Cause, 'at'>,
  changes: ObjectChanges,
): UncomparedChange['action'] {
  if (changes.counterpart(version, object)) return 'changes'
  return actionOnVersion(version)
}

/** What the author did, if only this version has a thing. */
export const actionOnVersion = (version: Version): UncomparedChange['action'] =>
  version === 'after' ? 'adds' : 'removes'

export function actionOnFile(path: string, snapshots: Versions<Snapshot>): UncomparedChange['action'] {
  const [version, ...others] = VERSIONS.filter(side => snapshots[side].project().has(path))
  return version && others.length === 0 ? actionOnVersion(version) : 'changes'
}

/** Returns the hint for an object of a changed file. */
export const hintOfObject = (object: KubernetesObject, version: Version, snapshots: Versions<Snapshot>): LineHint => ({
  ...(locateObject(object, [], snapshots[version]) ?? { path: resolvePath(object.uri) }),
  version,
})

/** Names what a template prints: "a Role and a RoleBinding". */
export function describeTemplate(text: string): string | undefined {
  const kinds = [...new Set(listWrittenKinds(text))].filter(Boolean)
  const names = kinds.map(kind => `${/^[AEIO]/.test(kind) ? 'an' : 'a'} ${kind}`)
  return kinds.length > 0 ? listAnd(shortenList(names, NAMES_LIMIT)) : undefined
}

export const causeOfObject = (object: KubernetesObject, changes: ObjectChanges, version: Version = 'after'): Cause =>
  changes.causes([{ version, object, path: object.path }])[0]

export function fromDraft(
  { cause, subject = formatKindAndName(cause.object), action, ...doubt }: OmissionDraft,
  changes: ObjectChanges,
  locate: (cause: Cause) => DiffLocation,
): Omit<Omission, 'target'> {
  return { ...doubt, change: { action: action ?? actionOnObject(cause, changes), subject }, location: locate(cause) }
}

export const THIS_FILE = 'this file'

/** Says what the author did to a source that was not read, and where. */

import type { UncomparedChange } from '../../../api/diff.ts'
import { joinChanges } from '../../../api/uncompared-change.ts'
import { isChartFile, isKustomization } from '../../../base/file-names.ts'
import type { Gap } from '../../../cluster/gap.ts'
import {
  describeGap,
  destinationOf,
  doubtOfGap,
  failedTemplateOf,
  isBuildError,
  needsValues,
} from '../../../cluster/gap.ts'
import type { ObjectChanges, Version, Versions } from '../../../objects/changes.ts'
import { mapVersions, otherVersion, VERSIONS } from '../../../objects/changes.ts'
import { formatGapPlace, locateGap } from '../../../workspace/snapshot/gap-places.ts'
import type { Snapshot } from '../../../workspace/snapshot/snapshot.ts'
import { VERSION } from '../../../workspace/targets/gap-inputs.ts'
import { listReleases } from '../../../workspace/targets/resource.ts'
import { elidePlaceholders } from '../../../yaml/placeholder.ts'
import { isFileUnchanged } from '../inputs/changed-files.ts'
import type { Comparison } from '../inputs/comparison.ts'
import { formatVersions, listAccessKeys, listChangedInputs } from './changed-inputs.ts'
import { findChangedLine } from './changed-line.ts'
import type { Omission } from './omission.ts'
import { actionOnFile, actionOnVersion, describeTemplate } from './omission.ts'

interface Context {
  snapshots: Versions<Snapshot>
  comparison: Comparison
  changes: ObjectChanges
}

type GapOmission = Omit<Omission, 'target'>

/** The source is in both versions, and nothing more is known of its change. */
export function describeEditedGap(gap: Gap, version: Version, { snapshots, comparison }: Context): GapOmission {
  const place = locateGap(gap, snapshots[version])
  const namedPaths = listNamedPaths(gap)
  const hints = [...(place ? [{ ...place, version }] : []), ...namedPaths.map(path => ({ path }))]
  const template = failedTemplateOf(gap)
  const isEdited = place !== undefined && !isFileUnchanged(place.path, snapshots)
  const isInTemplate =
    isEdited && template !== undefined && snapshots[version].project().fileAt(place.path)?.text() === template
  const owners = comparison[version].filter(({ gaps }) => gaps.some(({ id }) => id === gap.id))
  const subject = gap.cause.type === 'values' && !gap.isUnreadPart ? gap.title : (gap.subject ?? gap.title)
  const doubt = doubtOfGap(gap)
  return {
    ...doubt,
    about: isInTemplate && doubt.why === 'cannot-render' ? 'The template' : nameUnreadPart(gap, snapshots[version]),
    reason: describeGap(gap),
    change: isInTemplate
      ? { action: actionOnFile(place.path, snapshots), subject: describeTemplate(template) ?? subject }
      : { action: 'changes', subject, ...(template !== undefined && !isEdited && { inputs: ['an input'] }) },
    hints,
    paths: (owners.length > 0 ? owners : comparison[version]).map(({ files }) => files),
  }
}

function listNamedPaths({ cause }: Gap): readonly string[] {
  if (cause.type === 'unread') return cause.path === undefined ? [] : [cause.path]
  return cause.type === 'unsupported' ? (cause.paths ?? []) : []
}

/** In a sentence of its own, "it" could also mean the changed file. An error can be far from the changed line. */
function nameUnreadPart(gap: Gap, snapshot: Snapshot): string | undefined {
  const { why, about, message } = doubtOfGap(gap)
  const hasError =
    why === 'invalid' ||
    (why === 'cannot-render' && !isChartFile(gap.origin?.file.path ?? '')) ||
    (gap.isUnreadPart && message !== undefined)
  if (hasError && gap.origin) return formatGapPlace(gap, snapshot)
  if (gap.isUnreadPart) return gap.subject
  if (about !== undefined) return about
  if (gap.isChart) return why === 'missing' && gap.cause.type === 'remote' ? 'the address of the chart' : 'the chart'
  if (gap.cause.type === 'remote') return 'the source'
  return why === 'not-evaluated' && gap.subject !== undefined && gap.title !== gap.subject ? gap.title : undefined
}

/** Only one version has the gap. Its source can be in both, as when a template starts to fail. */
export function describeAddedOrRemovedGap(gap: Gap, version: Version, context: Context): GapOmission {
  const edited = describeEditedGap(gap, version, context)
  const { cause } = gap
  const { subject } = edited.change
  if (cause.type === 'missing' && version === 'after') {
    const oldPath = context.snapshots.before
      .project()
      .files.find(({ path }) => `${path}/`.startsWith(`${cause.path}/`))?.path
    const hints = oldPath === undefined ? edited.hints : [{ path: oldPath, version: 'before' } as const]
    return { ...edited, hints, change: { action: oldPath === undefined ? 'adds' : 'removes', subject } }
  }
  const path = gap.isUnreadPart ? gap.origin?.file.path : listNamedPaths(gap)[0]
  if (path?.endsWith(subject))
    return {
      ...edited,
      isInBaseline: version === 'before',
      change: { action: actionOnFile(path, context.snapshots), subject },
    }
  if (!isSourceOneSided(gap, version, context)) {
    const isInBaseline = version === 'before' && edited.change.action !== 'removes'
    return { ...edited, isInBaseline, change: { ...edited.change, ...describeVersion(gap, version) } }
  }
  return describeOneSidedSource(gap, version, context)
}

/** A chart that is not pinned, or whose version is unknown, gets none. */
function describeVersion({ isChart, inputs = [] }: Gap, version: Version): Pick<UncomparedChange, 'version'> {
  const text = isChart ? formatVersions(inputs.filter(input => 'text' in input && /\w/.test(input.text))) : ''
  return text === '' ? {} : { version: { [version]: text } }
}

function describeOneSidedSource(gap: Gap, version: Version, context: Context): GapOmission {
  const { inputs = [], subject = gap.title } = gap
  const hasMoved =
    gap.isChart &&
    context.comparison[otherVersion(version)].some(({ gaps }) => gaps.some(otherGap => otherGap.subject === subject))
  const namespace = hasMoved ? destinationOf(gap) : undefined
  const setKeys = gap.isChart && version === 'after' ? listAccessKeys(inputs) : []
  return {
    ...describeEditedGap(gap, version, context),
    change: {
      action: actionOnVersion(version),
      subject: namespace ? `${subject} in namespace ${elidePlaceholders(namespace)}` : subject,
      ...describeVersion(gap, version),
      ...(setKeys.length > 0 && { setKeys }),
    },
  }
}

function isSourceOneSided(gap: Gap, version: Version, { comparison, changes }: Context): boolean {
  const { object, cause, applicationName } = gap
  if (isBuildError(gap) || needsValues(gap) || ['values', 'missing', 'unread', 'limit'].includes(cause.type))
    return false
  if (cause.type === 'unsupported' && cause.change) return false
  if (object && isKustomization(object.uri) && cause.type !== 'remote') return false
  if (object && !isKustomization(object.uri) && cause.type !== 'dependency')
    return !changes.counterpart(version, object)
  // Only the other version of the chart may be downloaded.
  return !listReleases(comparison[otherVersion(version)]).some(({ release }) => release.name === applicationName)
}

/** Returns one omission for each file with changed inputs. The gaps have one id, and can be the charts of one Application. */
export function describeChangedInputs(gaps: Versions<readonly Gap[]>, context: Context): GapOmission[] {
  const bySubject = mapVersions(version => Map.groupBy(gaps[version], ({ subject }) => subject))
  const hasOneSubject = VERSIONS.every(version => bySubject[version].size === 1)
  if (hasOneSubject) return compareInputs(gaps, context)
  return [...new Set([...bySubject.after.keys(), ...bySubject.before.keys()])].flatMap(subject => {
    const { before, after } = mapVersions(version => bySubject[version].get(subject))
    if (before && after) return compareInputs({ before, after }, context)
    const version = after ? 'after' : 'before'
    return (after ?? before ?? []).map(gap => describeOneSidedSource(gap, version, context))
  })
}

function compareInputs(gaps: Versions<readonly Gap[]>, context: Context): GapOmission[] {
  const [gap] = gaps.after
  const inputs = mapVersions(version => gaps[version].flatMap(each => each.inputs ?? []))
  const changedInputs = gap ? listChangedInputs(inputs, gap.isChart === true, context.snapshots) : []
  if (!gap || changedInputs.length === 0) return []
  const edited = describeEditedGap(gap, 'after', context)
  const subject = gap.subject ?? gap.title
  const located = changedInputs.map(({ change, hints, key, isRemoval }) => {
    // The inputs of a release are mostly written in it, where its line is the better start.
    const ownHints = edited.hints ?? []
    const allHints = hints.map(
      hint => (hint.line === undefined && ownHints.find(({ path }) => path === hint.path)) || hint,
    )
    const search = {
      hints: [...allHints, ...ownHints],
      paths: edited.paths,
      key: 'version' in change ? findVersionKey(gap) : key,
      isRemoval,
    }
    const changedLine = findChangedLine(search, context.snapshots)
    return { changedLine, change: { action: 'changes', subject, ...change } as const }
  })
  return Array.from(Map.groupBy(located, ({ changedLine }) => changedLine?.uri).values(), ([first, ...others]) => ({
    ...edited,
    changedLine: first.changedLine,
    change: joinChanges([first.change, ...others.map(({ change }) => change)]),
  }))
}

const findVersionKey = ({ object }: Gap): string =>
  object?.kind?.startsWith('Application') ? 'targetRevision' : VERSION

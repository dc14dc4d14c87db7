/**
 * Reports gaps (sources that could not be read or built) on standard error, because no rule has checked their objects.
 */

import { DOWNLOAD_ADVICE } from '../../api/answer-notes.ts'
import { isArchive } from '../../base/file-names.ts'
import { once } from '../../base/memoize.ts'
import { BUILDING } from '../../base/progress.ts'
import { quoteForShell } from '../../base/shell.ts'
import { formatQuantity } from '../../base/wording.ts'
import {
  canBeDownloaded,
  exceedsLimit,
  failedTemplateOf,
  failsInRealTool,
  type Gap,
  isBuildError,
  listGapsOfRelease,
} from '../../cluster/gap.ts'
import { createAppliedTest } from '../../features/query/missing-sources.ts'
import { listAllGaps, loadAllTargets } from '../../features/query/targets.ts'
import { distinctGaps } from '../../workspace/answers/unread-sources.ts'
import { isInsideFolder } from '../../workspace/files/paths.ts'
import type { SourceFile } from '../../workspace/files/source-file.ts'
import { describeUnlisted, listUnlistedKinds } from '../../workspace/files/unlisted.ts'
import { describeGapAt } from '../../workspace/snapshot/gap-places.ts'
import type { Target } from '../../workspace/targets/target.ts'
import { runWithProgress } from '../terminal/progress.ts'
import type { Terminal } from '../terminal/terminal.ts'
import type { OpenGroup } from './group.ts'

const isSelectedTarget = ({ snapshot, target }: OpenGroup, { path }: Target): boolean =>
  target === undefined || snapshot.nameOf(path) === target

/** Returns the group's targets, restricted by --target. This renders the charts. */
export const targetsOfGroup = (opened: OpenGroup, terminal: Terminal, render?: 'outline'): Target[] =>
  runWithProgress(
    loadAllTargets(opened.snapshot, { ...opened.options, target: opened.target }, render),
    BUILDING,
    terminal,
  ).filter(target => isSelectedTarget(opened, target))

/**
 * Warns in one line about the sources that could not be read ("gaps"). It names one, preferably a build error, and
 * counts the others. Sources that a controller fetches are common, so they are only counted. Returns the names of
 * the targets that have a build error.
 */
export function reportGaps(groups: readonly OpenGroup[], terminal: Terminal): string[] {
  const targets = groups.flatMap(opened =>
    targetsOfGroup(opened, terminal, 'outline').map(target => ({ opened, target })),
  )
  const allGaps = targets.flatMap(owner => gapsToReport(owner.target, owner.opened).map(gap => ({ ...owner, gap })))
  // Kinds that could not be listed in a live cluster share one sentence.
  const unlistedKinds = listUnlistedKinds(allGaps.map(({ gap }) => gap))
  const gaps = allGaps.filter(({ gap, target }) => !hasOwnMessage(gap) && !mayNeedDependency(gap, target))
  const named = gaps.find(({ gap }) => isBuildError(gap)) ?? gaps.find(({ gap }) => !gap.object)
  const count = distinctGaps(gaps.map(({ gap }) => gap)).length - (named ? 1 : 0)
  const sources = formatQuantity(count, named ? 'more source' : 'source')
  const isApplied = createAppliedTest(targets.map(({ target }) => target))
  const sentences = [
    unlistedKinds.length > 0 && `${describeUnlisted(unlistedKinds).note}.`,
    named && describe(named.gap, named.target, named.opened),
    count > 0 && `${sources} could not be read; see "whichrule targets".`,
    gaps.some(({ gap, target }) => canBeDownloaded(gap) && isApplied(gap, target)) && `${DOWNLOAD_ADVICE}.`,
  ].filter(Boolean)
  if (sentences.length > 0) terminal.err(`whichrule: ${sentences.join(' ')}`)
  return [
    ...new Set(
      allGaps
        .filter(({ gap }) => isBuildError(gap) || exceedsLimit(gap))
        .map(({ opened, target }) => nameTarget(target, opened)),
    ),
  ]
}

const hasOwnMessage = (gap: Gap): boolean => gap.cause.type === 'unlisted' || exceedsLimit(gap)

/** Whether a template may only fail because its chart lacks a dependency. The warning then names only the dependency. */
const mayNeedDependency = (gap: Gap, { gaps }: Target): boolean =>
  failedTemplateOf(gap) !== undefined &&
  !failsInRealTool(gap, gaps) &&
  listGapsOfRelease(gap, gaps).some(({ cause }) => cause.type === 'dependency')

const nameTarget = ({ source, path }: Target, { snapshot }: OpenGroup): string =>
  `${source === 'chart' ? 'chart ' : ''}${snapshot.nameOf(path)}`

/**
 * Lists the unreadable sources of a chart or overlay, except in kustomizations and templates that were only loaded as
 * context.
 */
function gapsToReport(target: Target, { snapshot, group }: OpenGroup): Gap[] {
  const { kustomizationAt, fileAt } = snapshot.project()
  const isContextOnly = (file: SourceFile | undefined) => file !== undefined && group.unchecked.has(file)
  const kustomization = target.source === 'kustomization' ? kustomizationAt(target.path) : undefined
  if (kustomization && isContextOnly(snapshot.files.get(kustomization.object.uri))) return []
  const templates = once(() => [...target.files].filter(path => path.includes('templates/')).map(fileAt))
  // A file that is skipped was reported when it was found.
  return listAllGaps(target, snapshot)
    .filter(({ cause }) => cause.type !== 'unread')
    .filter(
      gap =>
        !failedTemplateOf(gap) ||
        !templates().some(file => isContextOnly(file) && file?.text() === failedTemplateOf(gap)),
    )
}

/** Formats the warning for a source that could not be read, with the option or command that would make it readable. */
function describe(gap: Gap, { source, path, files }: Target, { snapshot, group }: OpenGroup): string {
  const name = snapshot.nameOf(path)
  const folder = quoteForShell(name)
  const warning = `${name} is incomplete without ${describeGapAt(gap, snapshot)}.`
  if (gap.cause.type === 'missing') return warning
  if (source === 'chart' && gap.cause.type === 'dependency') {
    // Building the dependencies again does not help if their archive was skipped.
    if ([...files].some(file => isArchive(file) && snapshot.project().fileAt(file)?.unreadReason)) return warning
    const isChartOnlyInput =
      !group.definitions && snapshot.project().files.every(file => isInsideFolder(file.path, path))
    const option = `--helm ${folder} if it is next to this chart`
    if (canBeDownloaded(gap)) return isChartOnlyInput ? `${warning} Use ${option}.` : warning
    return `${warning} Run "helm dependency build"${isChartOnlyInput ? `, or use ${option}` : ''}.`
  }
  if (canBeDownloaded(gap)) return warning
  if (isBuildError(gap) || source !== 'kustomization' || !snapshot.project().kustomizationAt(path)) return warning
  return `${warning} To let kubectl build it, use --kustomize ${folder} --external.`
}

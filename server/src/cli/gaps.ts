/**
 * Reports gaps (sources that could not be read or built) on standard error, because no rule has checked their objects.
 */

import { DOWNLOAD_ADVICE } from '../api/answer-notes.ts'
import { DISPLAY_LIMITS } from '../base/limits.ts'
import { once } from '../base/memoize.ts'
import { quoteForShell } from '../base/shell.ts'
import { canBeDownloaded, failedTemplateOf, type Gap, isBuildError } from '../cluster/gap.ts'
import { createAppliedTest } from '../features/query/missing-sources.ts'
import { listAllGaps, loadAllTargets } from '../features/query/targets.ts'
import { isInsideFolder } from '../workspace/files/paths.ts'
import type { SourceFile } from '../workspace/files/source-file.ts'
import { describeUnlisted, listUnlistedKinds } from '../workspace/files/unlisted.ts'
import type { Target } from '../workspace/targets/target.ts'
import type { OpenGroup } from './group.ts'
import { BUILDING, runWithProgress } from './progress.ts'
import type { Terminal } from './terminal.ts'

const isSelectedTarget = ({ snapshot, target }: OpenGroup, { path }: Target): boolean =>
  target === undefined || snapshot.nameOf(path) === target

/** Returns the group's targets, restricted by --target. This renders the charts. */
export const targetsOfGroup = (opened: OpenGroup, terminal: Terminal): Target[] =>
  runWithProgress(
    loadAllTargets(opened.snapshot, { ...opened.options, target: opened.target }),
    BUILDING,
    terminal,
  ).filter(target => isSelectedTarget(opened, target))

/**
 * Warns about sources that could not be read ("gaps"), such as a failing template. Prints only a few and a total,
 * starting with the first gap of each chart or overlay. Sources that a controller fetches are common, so they are only
 * counted.
 */
export function reportGaps(groups: readonly OpenGroup[], terminal: Terminal): void {
  const { err } = terminal
  const targetGaps = groups.flatMap(openGroup =>
    targetsOfGroup(openGroup, terminal).map(target => ({
      opened: openGroup,
      target,
      gaps: gapsToReport(target, openGroup),
    })),
  )
  // Kinds that could not be listed in a live cluster share one warning.
  const unlistedKinds = targetGaps.flatMap(({ gaps }) => listUnlistedKinds(gaps))
  if (unlistedKinds.length > 0) err(`whichrule: ${describeUnlisted(unlistedKinds).note}.`)
  const listedTargetGaps = targetGaps.filter(({ gaps }) => listUnlistedKinds(gaps).length === 0)
  const printedGaps = listedTargetGaps
    .flatMap(({ gaps, ...owner }) =>
      gaps.filter(gap => isBuildError(gap) || !gap.object).map((gap, rank) => ({ ...owner, gap, rank })),
    )
    .sort((a, b) => a.rank - b.rank || Number(!isBuildError(a.gap)) - Number(!isBuildError(b.gap)))
    .slice(0, DISPLAY_LIMITS.names)
  for (const { gap, target, opened: openGroup } of printedGaps) err(describe(gap, target, openGroup))
  const count = listedTargetGaps.flatMap(({ gaps }) => gaps).length
  if (count > printedGaps.length)
    err(`whichrule: the targets have ${count === 1 ? '1 gap' : `${count} gaps`}. For details, run "whichrule targets".`)
  const isApplied = createAppliedTest(targetGaps.map(({ target }) => target))
  const needsDownload = listedTargetGaps.some(({ target, gaps }) =>
    gaps.some(gap => canBeDownloaded(gap) && isApplied(gap, target)),
  )
  if (needsDownload) adviseDownload(terminal)
}

export const adviseDownload = ({ err }: Terminal): void => err(`whichrule: ${DOWNLOAD_ADVICE}.`)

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
function describe(gap: Gap, { source, path }: Target, { snapshot, group }: OpenGroup): string {
  const name = snapshot.nameOf(path)
  const folder = quoteForShell(name)
  const warning = `whichrule: ${name} is incomplete without ${gap.reason}.`
  if (source === 'chart' && gap.cause.type === 'dependency') {
    const isChartOnlyInput =
      !group.definitions && snapshot.project().files.every(file => isInsideFolder(file.path, path))
    const option = `--helm ${folder} if it is next to this chart`
    if (canBeDownloaded(gap)) return isChartOnlyInput ? `${warning} Use ${option}.` : warning
    return `${warning} Run "helm dependency build"${isChartOnlyInput ? `, or use ${option}` : ''}.`
  }
  if (canBeDownloaded(gap)) return warning
  if (isBuildError(gap) || source !== 'kustomization' || !snapshot.project().kustomizationAt(path)) return warning
  if (gap.cause.type === 'missing') return warning
  return `${warning} To let kubectl build it, use --kustomize ${folder} --external.`
}

/** Finds what else in a change explains an entry. Its danger is then not certain, and passes the check. */

import type { DiffEntry } from '../../api/diff.ts'
import { folderOfPath, isTerraformFile } from '../../base/file-names.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import type { Task } from '../../base/task.ts'
import {
  type Cause,
  mapVersions,
  type ObjectChanges,
  otherVersion,
  type Version,
  type Versions,
} from '../../objects/changes.ts'
import { type KubernetesObject, readWrittenText } from '../../objects/object.ts'
import { installedChartOf } from '../../workspace/charts/install.ts'
import { resolvePath } from '../../workspace/files/paths.ts'
import type { Targets } from '../../workspace/snapshot/find-targets.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { readObjectName } from '../../workspace/targets/resource.ts'
import { isEntryPoint, isPlain, type Target } from '../../workspace/targets/target.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import type { ChangedGap } from './changed-gaps.ts'
import { findHidingGaps, isOfHalfDownloadedChart } from './hidden-objects.ts'
import { isFileUnchanged } from './inputs/changed-files.ts'
import type { Comparison } from './inputs/comparison.ts'

interface Context {
  snapshots: Versions<Snapshot>
  comparison: Comparison
  changes: ObjectChanges
  gaps: readonly ChangedGap[]
  /** Also those outside the comparison. */
  allTargets: Versions<readonly Target[]>
  installers: Versions<ReadonlySet<string>>
}

interface Draft {
  causes: readonly [Cause, ...Cause[]]
  owner?: KubernetesObject | undefined
}

/** Returns the conditions under which an entry is true. Each follows "depends on". */
type Explanation = (draft: Draft, entry: DiffEntry, context: Context) => string[]

const EXPLANATIONS: readonly Explanation[] = [
  explainByGap,
  explainByStandIn,
  explainByLastApplication,
  explainByInstaller,
  explainByUnknownNamespace,
]

export function* createExplainer(fields: Omit<Context, 'allTargets' | 'installers'>): Task<{
  /** The object only seems added or removed, because of a download or of how folders are grouped. */
  isUnreal(draft: Draft): boolean
  explain<Entry extends DiffEntry>(entry: Entry, draft: Draft): Entry
}> {
  const { snapshots, gaps, changes } = fields
  const targets = { before: yield* snapshots.before.targets(), after: yield* snapshots.after.targets() }
  const allTargets = mapVersions(version => targets[version].built)
  const installers = mapVersions(version => listInstallers(targets[version]))
  const context = { ...fields, allTargets, installers }
  return {
    isUnreal: ({ causes: [cause] }) =>
      isOfHalfDownloadedChart(cause, gaps, changes, snapshots[cause.version]) || staysInPlace(cause, context),
    explain(entry, draft) {
      const conditions = EXPLANATIONS.flatMap(explanation => explanation(draft, entry, context))
      if (conditions.length === 0) return entry
      const dependsOn = [...new Set([...conditions, ...(entry.dependsOn ?? [])])]
      return { ...entry, dependsOn, ...(entry.danger && { isDangerUnknown: true }) }
    },
  }
}

const listInstallers = memoizeByObject(
  ({ built, charts }: Targets) => new Set([...built, ...charts].flatMap(({ plan }) => plan?.alternatives ?? [])),
)

/** A plain file that stays as it is removes nothing, however the folders around it are grouped. */
function staysInPlace({ version, object }: Cause, { snapshots, comparison, changes, allTargets }: Context): boolean {
  if (version === 'after' || changes.counterpart(version, object)) return false
  const path = resolvePath(object.uri)
  const hasFile = (target: Target) => isPlain(target) && target.files.has(path)
  return comparison.before.some(hasFile) && isFileUnchanged(path, snapshots) && allTargets.after.some(hasFile)
}

/** The object may have moved into or out of a gap: one of its own target, or one that takes its file or has its name. */
function explainByGap({ causes: [cause] }: Draft, entry: DiffEntry, { gaps, changes }: Context): string[] {
  const { name } = readObjectName(cause.object)
  const holdsObject = ({ uri, document }: KubernetesObject) =>
    uri === cause.object.uri || [cause.object.kind ?? '', name].every(word => document.text.includes(word))
  // A workload does not move into the values of an unread chart.
  const candidates = 'workload' in entry ? gaps.filter(({ hasOnlyOtherInputs }) => !hasOnlyOtherInputs) : gaps
  return findHidingGaps(cause, candidates, changes)
    .filter(gap => [gap.target, gap.otherTarget].includes(entry.target) || (gap.cause && holdsObject(gap.cause.object)))
    .map(({ reason }) => reason)
}

/** One version is rendered with the other version's archive, which can read other values. */
function explainByStandIn({ causes }: Draft, entry: DiffEntry, { gaps }: Context): string[] {
  // The source of an archive's objects is its entry in Chart.yaml.
  const isFrom = (dependency: string | undefined, { object }: Cause) =>
    installedChartOf(object)?.chart.loaded.subcharts.some(
      ({ name, origin }) =>
        name === dependency &&
        object.rendered?.template === origin.file.text() &&
        object.rendered.sourceLines()[0]?.span.start === origin.start,
    )
  return gaps
    .filter(
      gap =>
        gap.mayHaveRenamedValue && gap.target === entry.target && causes.some(cause => isFrom(gap.dependency, cause)),
    )
    .map(({ dependency }) => `the other version of the dependency ${dependency}`)
}

/** Without any application, folders count as applied by hand. Nothing says that anyone starts to do that with unchanged files. */
function explainByLastApplication({ causes }: Draft, _: DiffEntry, { snapshots, allTargets }: Context) {
  const wasApplied = ({ object }: Cause) => {
    const path = resolvePath(object.uri)
    return (
      allTargets.before.some(target => isEntryPoint(target) && target.files.has(path)) &&
      isFileUnchanged(path, snapshots)
    )
  }
  const hasApplication = snapshots.after.project().entryFiles().length > 0
  const isHandedOver = !hasApplication && causes[0].version === 'after' && causes.every(wasApplied)
  return isHandedOver ? ['whether anyone applies these files without the deleted application'] : []
}

/**
 * A new script often only writes down how an unchanged chart was installed before, and deleting one uninstalls nothing. If one
 * installer replaces another, their releases are compared.
 */
function explainByInstaller({ causes }: Draft, _: DiffEntry, { snapshots, comparison, installers }: Context) {
  const [{ version, object }] = causes
  const listOneSided = (side: Version) =>
    comparison[side].filter(({ plan }) => plan && !installers[otherVersion(side)].has(plan.alternatives))
  // Only a chart can have been installed by hand. Terraform's own objects come and go with their root module.
  if (isTerraformFile(object.uri)) return []
  const isOfInstaller = listOneSided(version).some(({ files }) => files.has(resolvePath(object.uri)))
  const isUnchanged = (cause: Cause) => isFileUnchanged(resolvePath(cause.object.uri), snapshots)
  if (!isOfInstaller || listOneSided(otherVersion(version)).length > 0 || !causes.every(isUnchanged)) return []
  return [
    version === 'after' ? 'whether the chart was installed in this way before' : 'whether the chart stays installed',
  ]
}

/** Nothing connects the namespace of a template outside any chart with one that a workload in another top-level folder spells out. */
function explainByUnknownNamespace(
  { causes: [{ version, object }], owner }: Draft,
  { danger }: DiffEntry,
  { changes, snapshots }: Context,
) {
  if (!danger || !owner || version === 'after' || changes.counterpart(version, object)) return []
  const isUnknown = (each: KubernetesObject) => hasPlaceholder(readObjectName(each).namespace)
  const isTemplateCode = !object.rendered && readWrittenText(object, ['metadata', 'namespace']).includes('{{')
  const findTopFolder = ({ uri }: KubernetesObject) =>
    folderOfPath(snapshots.after.nameOf(resolvePath(uri))).split('/')[0]
  const isElsewhere = findTopFolder(object) !== findTopFolder(owner) && findTopFolder(owner) !== ''
  return isTemplateCode && isElsewhere && !isUnknown(owner) ? ['the namespace of the removed template'] : []
}

/** Finds what else in a change explains an entry. Its danger is then not certain, and passes the check. */

import type { DiffEntry } from '../../api/diff.ts'
import { folderOfPath } from '../../base/file-names.ts'
import type { Task } from '../../base/task.ts'
import type { Cause, ObjectChanges, Versions } from '../../objects/changes.ts'
import { type KubernetesObject, readWrittenText } from '../../objects/object.ts'
import { resolvePath } from '../../workspace/files/paths.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { readObjectName } from '../../workspace/targets/resource.ts'
import { isEntryPoint, isPlain, type Target } from '../../workspace/targets/target.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import { isFileUnchanged } from './changed-files.ts'
import { type ChangedGap, findHidingGaps, isOfHalfDownloadedChart } from './changed-gaps.ts'
import type { Comparison } from './comparison.ts'

interface Context {
  snapshots: Versions<Snapshot>
  comparison: Comparison
  changes: ObjectChanges
  gaps: readonly ChangedGap[]
  /** Also those outside the comparison. */
  allTargets: Versions<readonly Target[]>
  oldInstallers: ReadonlySet<string>
}

interface Draft {
  causes: readonly [Cause, ...Cause[]]
  owner?: KubernetesObject | undefined
}

/** Returns the conditions under which an entry is true. Each follows "depends on". */
type Explanation = (draft: Draft, entry: DiffEntry, context: Context) => string[]

const EXPLANATIONS: readonly Explanation[] = [
  explainByGap,
  explainByLastApplication,
  explainByNewInstaller,
  explainByUnknownNamespace,
]

export function* createExplainer(fields: Omit<Context, 'allTargets' | 'oldInstallers'>): Task<{
  /** The object only seems added or removed, because of a download or of how folders are grouped. */
  isUnreal(draft: Draft): boolean
  explain<Entry extends DiffEntry>(entry: Entry, draft: Draft): Entry
}> {
  const { snapshots, gaps, changes } = fields
  const allTargets = {
    before: (yield* snapshots.before.targets()).built,
    after: (yield* snapshots.after.targets()).built,
  }
  const oldCharts = (yield* snapshots.before.targets()).charts
  const oldInstallers = new Set(
    [...allTargets.before, ...oldCharts].flatMap(({ installation }) => installation?.alternatives ?? []),
  )
  const context = { ...fields, allTargets, oldInstallers }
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
  return findHidingGaps(cause, gaps, changes)
    .filter(gap => [gap.target, gap.otherTarget].includes(entry.target) || (gap.cause && holdsObject(gap.cause.object)))
    .map(({ reason }) => reason)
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

/** A new script or job often only writes down how an unchanged chart was installed before. */
function explainByNewInstaller({ causes }: Draft, entry: DiffEntry, { snapshots, comparison, oldInstallers }: Context) {
  const { installation } = comparison.after.find(({ path }) => snapshots.after.nameOf(path) === entry.target) ?? {}
  if (!installation || oldInstallers.has(installation.alternatives)) return []
  const isOld = ({ version, object }: Cause) =>
    version === 'after' && isFileUnchanged(resolvePath(object.uri), snapshots)
  return causes.every(isOld) ? ['whether the chart was installed in this way before'] : []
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

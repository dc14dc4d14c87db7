/** Verifies an edit against every build that uses one of its files. All edits and fixes pass through here. */

import { titleOfTarget } from '../../api/target-names.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { completedTask, mapTask, type Task } from '../../base/task.ts'
import { formatCount } from '../../base/wording.ts'
import { type Gap, isBuildError } from '../../cluster/gap.ts'
import { formatKindAndName, mapVersions, type Versions } from '../../objects/changes.ts'
import { toReleaseOptions } from '../charts/chart-target.ts'
import { deployerKindOf } from '../files/deployers.ts'
import { resolvePath } from '../files/paths.ts'
import { listUnusedValuesVariants } from '../snapshot/further-values.ts'
import { describeGapAt } from '../snapshot/gap-places.ts'
import type { Snapshot } from '../snapshot/snapshot.ts'
import { type AppliedPatch, type Resource, toUnknownChangeGap } from '../targets/resource.ts'
import type { Target } from '../targets/target.ts'
import { type Dependents, type FindDependents, listDependentTargets, withEditedTexts } from './dependents.ts'
import { type ChangedPatch, findChangedPatch, findUnverifiedChange } from './moved-patches.ts'
import { explainUnverifiedList } from './unverified-lists.ts'

/** Why an edit is refused. */
export interface BrokenBuild {
  /** "it would break the build of overlays/prod: …" */
  reason: string
  /** The edited files that the build uses. */
  uris: string[]
}

const TOO_LARGE = `the builds that may use it have more than ${formatCount(INPUT_LIMITS.dependentFiles)} further files, and only a run for the whole repository verifies so many`

/**
 * Finds a build that an edit breaks, or in which it moves or detaches a patch. `texts` has the new text of each edited file.
 * `earlierTexts` are those of the edits that it builds on.
 */
export function* findBrokenBuild(
  texts: ReadonlyMap<string, string>,
  findDependents: FindDependents,
  earlierTexts: ReadonlyMap<string, string> = new Map(),
): Task<BrokenBuild | undefined> {
  const allDependents = yield* findDependents([...texts.keys()])
  if (allDependents.some(({ isTooLarge }) => isTooLarge)) return { reason: TOO_LARGE, uris: [...texts.keys()] }
  for (const dependents of allDependents) {
    const before = withEditedTexts(dependents, earlierTexts)
    const after = withEditedTexts({ ...dependents, snapshot: before }, texts)
    const broken = yield* findBrokenBuildIn(dependents, { before, after }, [...texts.keys()])
    if (broken) return broken
  }
  for (const [uri, text] of texts) {
    const reason = yield* explainUnverifiedList(uri, text, allDependents)
    if (reason) return { reason, uris: [uri] }
  }
  return undefined
}

function* findBrokenBuildIn(
  dependents: Dependents,
  snapshots: Versions<Snapshot>,
  uris: readonly string[],
): Task<BrokenBuild | undefined> {
  const toBrokenBuild = (reason: string, { files }: Target) => ({
    reason,
    uris: uris.filter(uri => dependents.listOwnUris(uri).some(ownUri => files.has(resolvePath(ownUri)))),
  })
  const old = yield* listBuilds({ ...dependents, snapshot: snapshots.before }, uris)
  for (const [path, build] of yield* listBuilds({ ...dependents, snapshot: snapshots.after }, uris)) {
    const after = yield* build()
    if (!after.gaps.some(isFailure) && after.source === 'chart') continue
    const buildOld = old.get(path)
    const reason = buildOld && compareBuilds({ before: yield* buildOld(), after }, snapshots)
    if (reason) return toBrokenBuild(reason, after)
    yield
  }
  return undefined
}

/** Lists the builds that use a file, by their paths. A chart is also built with each values file that no target names. */
function* listBuilds(dependents: Dependents, uris: readonly string[]): Task<Map<string, () => Task<Target>>> {
  const { snapshot } = dependents
  const { built, charts } = yield* listDependentTargets(dependents, uris)
  const variants = (yield* mapTask(charts, ({ chart }) => listUnusedValuesVariants(chart, snapshot))).flat()
  return new Map<string, () => Task<Target>>([
    ...built.map(target => [`${target.source} ${target.path}`, () => completedTask(target)] as const),
    ...[...charts, ...variants].map(
      chart => [chart.path, () => chart.deploy(toReleaseOptions(snapshot.settings))] as const,
    ),
  ])
}

function compareBuilds(builds: Versions<Target>, snapshots: Versions<Snapshot>): string | undefined {
  const nameOf = (path: string) => titleOfTarget(snapshots.after.nameOf(path))
  const failure = findNewFailure(builds)
  if (failure?.cause.type === 'rejected')
    return `it would break the build of ${nameOf(failure.cause.folder)}: ${failure.cause.mistake}`
  if (failure)
    return `${nameOf(builds.after.path)} would be incomplete without ${describeGapAt(failure, snapshots.after)}`
  const byFile = mapVersions(version =>
    Map.groupBy(builds[version].resources.filter(isApplied), ({ object }) => object.uri),
  )
  for (const [uri, after] of byFile.after) {
    const before = byFile.before.get(uri) ?? []
    const changed = findChangedPatch({ before, after })
    if (changed) return describeChangedPatch(changed, nameOwner(changed.patch, nameOf))
    const unverified = builds.before.gaps.some(isRejection) ? undefined : findUnverifiedChange({ before, after })
    if (unverified)
      return `${toUnknownChangeGap(unverified.object).title} cannot be evaluated, and may then apply to something else`
    if (after.length > before.length && hasOnlyEditedObjects(uri, snapshots) && !after[0]?.object.rendered)
      return `a patch of ${nameOf(builds.after.path)} would no longer delete an object of ${nameOf(resolvePath(uri))}`
  }
  return undefined
}

const nameOwner = ({ listedIn, folder }: AppliedPatch, nameOf: (path: string) => string): string =>
  deployerKindOf(listedIn) ? formatKindAndName(listedIn) : nameOf(folder)

const isRejection = ({ cause }: Gap): boolean => cause.type === 'rejected'

const isApplied = ({ optional }: Resource): boolean => optional === undefined

const isFailure = (gap: Gap): boolean => isBuildError(gap) || gap.cause.type === 'missing'

/** A build that fails anyway can fail with another message, so the failures are counted. */
function findNewFailure(builds: Versions<Target>): Gap | undefined {
  const { before, after } = mapVersions(version => builds[version].gaps.filter(isFailure))
  return after.length > before.length ? after.find(({ id }) => before.every(old => old.id !== id)) : undefined
}

/** Whether an edit has changed a valid file without adding an object to it. */
function hasOnlyEditedObjects(uri: string, snapshots: Versions<Snapshot>): boolean {
  const { before, after } = mapVersions(version => snapshots[version].files.get(uri))
  if (!before || !after || before === after) return false
  const isValid = before.stream().documents.every(({ document }) => document.problems.length === 0)
  return isValid && before.objects().length === after.objects().length
}

function describeChangedPatch({ change, patch, resource }: ChangedPatch, owner: string): string {
  const subject = patch.operation === undefined ? `a patch of ${owner}` : `the patch "${patch.operation}" of ${owner}`
  const title = `${resource.object.kind} ${resource.names[0]?.name}`
  const effects = {
    fails: `would fail on ${title}`,
    moved: `would change another item of ${title}`,
    detached: `would no longer apply to ${title}`,
    attached: `would begin to apply to ${title}`,
  }
  return `${subject} ${effects[change]}`
}

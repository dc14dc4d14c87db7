import type { ExplainOptions } from '../../api/explanation.ts'
import type { TargetSummary } from '../../api/target.ts'
import { memoize } from '../../base/memoize.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { canBeDownloaded, describeAssumedEmpty, type Gap, listUnknownValues, mayAddObjects } from '../../cluster/gap.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { describeReleases } from '../../workspace/answers/installer-lines.ts'
import { toReleaseOptions } from '../../workspace/charts/chart-target.ts'
import { listInputsOfUnknownChanges } from '../../workspace/kustomize/build.ts'
import { describeUnknownKustomizationFields } from '../../workspace/kustomize/known-fields.ts'
import { describeGapAt } from '../../workspace/snapshot/gap-places.ts'
import { findReader } from '../../workspace/snapshot/merge-targets.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { toUnknownChangeGap } from '../../workspace/targets/resource.ts'
import { collectAssumptions, type Target } from '../../workspace/targets/target.ts'

/**
 * Builds all targets, entry points first. Charts are rendered with their default release, and are skipped if
 * `options.target` names a different target. A discovered entry point is left out if it is also configured. With
 * 'outline', a chart's target lacks its objects.
 */
export function* loadAllTargets(
  snapshot: Snapshot,
  options: ExplainOptions,
  render: 'deploy' | 'outline' = 'deploy',
): Task<Target[]> {
  const { built, charts, configured } = yield* snapshot.targets()
  const { target: name } = options
  const wanted = charts.filter(({ path }) => typeof name !== 'string' || snapshot.nameOf(path) === name)
  const rendered = yield* mapTask(wanted, (chart): Task<Target> => chart[render](toReleaseOptions(options)))
  const isRepeated = (target: Target) => !configured.includes(target) && findReader(target, configured) !== undefined
  return [...built.filter(target => !isRepeated(target)), ...rendered]
}

/**
 * Lists a target's distinct gaps (unread sources), and adds a gap for each object that kustomize changes in a way that
 * Whichrule cannot evaluate. `isRelevant` selects the objects to consider, by default policies. Sources that are
 * assumed to be empty are left out.
 */
export function listAllGaps(
  { gaps, resources }: Target,
  { reader, project }: Snapshot,
  isRelevant = (object: KubernetesObject) => reader.policyOf(object) !== undefined,
): Gap[] {
  const inputsIn = memoize((folder: string) => {
    const kustomization = project().kustomizationAt(folder)
    return kustomization && listInputsOfUnknownChanges(kustomization, project())
  })
  const unknownValues = new Set(listUnknownValues(gaps))
  // Unknown values and unknown fields have a gap of their own, which stands for all objects that they change.
  const hasOwnGap = (changedBy: string) =>
    unknownValues.has(changedBy) ||
    project().kustomizationAt(changedBy)?.object.memo(describeUnknownKustomizationFields) !== undefined
  const unknownChangeGaps = resources.flatMap(({ object, optional: disabledPart }): Gap | [] =>
    object.changedBy !== undefined && !hasOwnGap(object.changedBy) && disabledPart === undefined && isRelevant(object)
      ? { ...toUnknownChangeGap(object), inputs: inputsIn(object.changedBy) }
      : [],
  )
  return [
    ...new Map(
      [...gaps.filter(gap => mayAddObjects(gap) && !gap.isOnlyForDiff), ...unknownChangeGaps].map(gap => [gap.id, gap]),
    ).values(),
  ]
}

/** The rows of "whichrule targets". Folders without Kubernetes objects are left out. */
export function* listTargets(snapshot: Snapshot, options: ExplainOptions): Task<TargetSummary[]> {
  return (yield* loadAllTargets(snapshot, options)).flatMap(target => {
    const { source, path, resources } = target
    const gaps = listAllGaps(target, snapshot)
    const enabledObjects = resources.filter(
      ({ object, optional: disabledPart }) => object.kind !== undefined && disabledPart === undefined,
    )
    if (source === 'files' && enabledObjects.length + gaps.length === 0) return []
    const installs = describeReleases(target, snapshot)
    return {
      name: snapshot.nameOf(path),
      source,
      path,
      objects: enabledObjects.length,
      assumptions: [...collectAssumptions(target), ...describeAssumedEmpty(target.gaps)],
      ...(installs.length > 0 && { installs }),
      gaps: gaps.map(gap => describeGapAt(gap, snapshot)),
      ...(gaps.some(canBeDownloaded) && { needsDownload: true as const }),
      ...(target.isDisabled && { isDisabled: true as const }),
    }
  })
}

/**
 * Finds the effect of a changed values file on templates that are disabled by default. For example, values-common.yaml
 * can enable a role whose rules are in values-prod.yaml. So each changed values file is also compared with the values
 * that enable the chart's policy templates. These lie below the file, so that it can turn a template off.
 */

import { ROLES_AND_BINDINGS } from '../../analyzers/rbac/reads.ts'
import type { Doubt } from '../../api/doubt.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { listAnd } from '../../base/wording.ts'
import { CONNECTION_POLICY_KINDS } from '../../cluster/network-policy-kinds.ts'
import type { Versions } from '../../objects/changes.ts'
import type { ChartTarget, InstallableChart, ReleaseOptions } from '../../workspace/charts/chart-target.ts'
import type { SourceFile } from '../../workspace/files/source-file.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { hasChangedPolicySets } from './compare.ts'
import type { Comparison, Variant, Variants } from './inputs/comparison.ts'
import type { DiffSettings } from './settings.ts'
import { listChangedFile } from './uncompared-files.ts'

/** A changed values file, and its chart with that file. */
interface Layer {
  file: SourceFile
  charts: Versions<InstallableChart | undefined>
  options: ReleaseOptions
  comparison: Comparison & Versions<readonly ChartTarget[]>
}

const POLICY_KINDS = [...ROLES_AND_BINDINGS, ...CONNECTION_POLICY_KINDS]

/** Returns a what-if for each set of toggles under which a file changes a policy. All files share one budget. */
export function* flipPolicyToggles(
  layers: readonly Layer[],
  snapshots: Versions<Snapshot>,
  settings: DiffSettings,
): Task<Variants> {
  const changesPolicy = (comparison: Comparison) => hasChangedPolicySets(snapshots, comparison, settings)
  const variants: Variants = { comparisons: [], notCompared: [] }
  const budget = layers[0]?.charts.after?.chart.budget
  const lastStep = (budget?.spentSteps() ?? 0) + INPUT_LIMITS.valueSearchSteps
  const hasBudget = () => (budget?.spentSteps() ?? 0) < lastStep
  for (const layer of layers) {
    const { whatIfs, isCut } = yield* findWhatIfs(layer, hasBudget, changesPolicy)
    variants.comparisons.push(...whatIfs)
    const doubt: Doubt = { why: 'over-limit', message: 'trying all toggles of its chart takes too many steps' }
    if (isCut) variants.notCompared.push(listChangedFile(layer.file.path, doubt, snapshots))
  }
  return variants
}

function* findWhatIfs(
  { charts, options, comparison }: Layer,
  hasBudget: () => boolean,
  changesPolicy: (comparison: Comparison) => Task<boolean>,
) {
  const whatIfs: Comparison[] = []
  const [release] = comparison.after
  if (!release || !hasBudget()) return { whatIfs, isCut: release !== undefined }
  const { toggles, isCut } = yield* release.findKindToggles(POLICY_KINDS)
  for (const set of toggles) {
    if (!hasBudget()) return { whatIfs, isCut: true }
    const policies = yield* deployVersions(charts, { ...options, baseSet: set, onlyKinds: POLICY_KINDS })
    if (!(yield* changesPolicy(policies))) continue
    const variant = describeLayers(listAnd(set.toSorted()), comparison.variant)
    whatIfs.push({ ...comparison, ...(yield* deployVersions(charts, { ...options, baseSet: set })), variant })
  }
  return { whatIfs, isCut }
}

/** `ofFile` is the what-if of a values file that is new or deleted. */
function describeLayers(toggles: string, ofFile: Variant | undefined): Variant {
  const condition = `another values file sets ${toggles}`
  if (!ofFile) return { name: toggles, condition, isWhatIf: true }
  const fileCondition = ofFile.condition ?? `${ofFile.name} is applied`
  return { name: `${ofFile.name} and ${toggles}`, condition: `${fileCondition}, and ${condition}`, isWhatIf: true }
}

export function* deployVersions(charts: Layer['charts'], options: ReleaseOptions): Task<Versions<ChartTarget[]>> {
  const deploy = (chart: InstallableChart | undefined) => mapTask(chart ? [chart] : [], each => each.deploy(options))
  return { before: yield* deploy(charts.before), after: yield* deploy(charts.after) }
}

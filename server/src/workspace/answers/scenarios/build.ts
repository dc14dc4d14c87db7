/** Builds the cluster of a scenario, from the files that it was listed for or from edited ones. */

import { completedTask, concatTask, type Task } from '../../../base/task.ts'
import { type ChartTarget, isChart, toReleaseOptions, withValuesFiles } from '../../charts/chart-target.ts'
import { installedChartOf } from '../../charts/install.ts'
import { resolvePath } from '../../files/paths.ts'
import { withApis } from '../../snapshot/add-on-apis.ts'
import { type Snapshot, withDiscoveredTargets } from '../../snapshot/snapshot.ts'
import { addTarget, type JoinedTargets, joinTargets } from '../../target-selection/joined-targets.ts'
import { renderAgain } from '../../target-selection/rendered-charts.ts'
import { type Folder, listFoldersOf } from '../../target-selection/ties.ts'
import type { Resource } from '../../targets/resource.ts'
import { type Guess, type ReleaseId, type Scenario, type TargetId, withGuesses } from '../../targets/scenario.ts'
import { isEnabled, standsAlone, type Target } from '../../targets/target.ts'
import type { QueryContext } from '../context.ts'
import { listEndsIn } from '../ends.ts'
import type { Row } from '../rows.ts'

export const identifyRelease = ({
  path,
  release,
  namespace,
  valuesFiles,
  set,
  apiVersions,
}: ChartTarget): ReleaseId => ({
  source: 'chart',
  path,
  release,
  namespace,
  valuesFiles,
  set,
  apiVersions,
})

export const identifyTarget = (target: Target): TargetId =>
  target.source === 'chart' ? identifyRelease(target as ChartTarget) : { source: target.source, path: target.path }

export const toScenario = ({ targets, parts }: JoinedTargets, ...guesses: readonly Guess[]): Scenario => ({
  targets: targets.map(identifyTarget),
  parts,
  guesses,
})

/** Returns the scenario of a row, with further guesses. */
export const varyRow = <T>({ scenarios }: QueryContext<T>, { cluster }: Pick<Row<T>, 'cluster'>, ...guesses: Guess[]) =>
  withGuesses(scenarios.get(cluster)?.scenario ?? toScenario(cluster), ...guesses)

export function* buildScenario<T>(
  context: QueryContext<T>,
  { targets, parts, guesses }: Scenario,
): Task<JoinedTargets> {
  let cluster = joinTargets(context.snapshot, yield* concatTask(targets, id => findTarget(context, id)), parts)
  for (const guess of guesses) cluster = yield* applyGuess(context, cluster, guess)
  return cluster
}

/** Target selection comes first, because it may have enabled or moved a target for the query. */
function* findTarget<T>({ snapshot, selection, options }: QueryContext<T>, id: TargetId): Task<Target[]> {
  const isMeant = (target: Target) =>
    target.path === id.path && JSON.stringify(identifyTarget(target)) === JSON.stringify(id)
  const listed = selection.candidates.find(isMeant)
  if (listed) return [listed]
  if (id.source === 'chart') {
    const search = { ...(yield* snapshot.targets()), project: snapshot.project() }
    return yield* renderAgain([id], search, toReleaseOptions(options))
  }
  const { built, buildIncluded } = yield* withDiscoveredTargets(snapshot).targets()
  const base = id.source === 'kustomization' && snapshot.project().kustomizationAt(id.path)
  const target = built.find(isMeant) ?? (base && (yield* buildIncluded(base)))
  return target ? [target] : []
}

function* applyGuess<T>(context: QueryContext<T>, cluster: JoinedTargets, guess: Guess): Task<JoinedTargets> {
  const { snapshot } = context
  const { targets, parts } = cluster
  function* replace(path: string | undefined, change: (target: Target) => Task<Target[]>) {
    const changed = yield* concatTask(targets, target =>
      path === undefined || target.path === path ? change(target) : completedTask([target]),
    )
    return joinTargets(snapshot, changed, parts)
  }
  switch (guess.type) {
    case 'values':
      return yield* replace(guess.target, target => withFurtherValues(context, target, guess))
    case 'toggle':
      return yield* replace(guess.target, function* (target) {
        return [isChart(target) ? yield* target.withValues(guess.set) : target]
      })
    case 'apis':
      return yield* replace(undefined, function* (target) {
        return [yield* withApis(target, guess.apis, snapshot)]
      })
    case 'enable': {
      const isEnabledPart = ({ optional }: Resource) => optional !== undefined && guess.parts.includes(optional)
      const components = (yield* listUnusedComponents(snapshot)).filter(({ resources }) =>
        resources.some(isEnabledPart),
      )
      return joinTargets(snapshot, [...new Set([...targets, ...components])], [...parts, ...guess.parts])
    }
    case 'add':
      return (yield* findTarget(context, guess.added)).reduce((sum, added) => addTarget(snapshot, sum, added), cluster)
    case 'omit':
      return yield* replace(guess.target, target => completedTask(withoutRoot(target, guess.root)))
    case 'skip':
      return yield* replace(guess.target, target => {
        const resources = target.resources.filter(each => !listConditionsOf(each, target).includes(guess.condition))
        return completedTask([{ ...target, resources }])
      })
  }
}

/** Lists the branches of an installer that a resource needs. */
export function listConditionsOf({ object }: Resource, { plan }: Target): readonly string[] {
  const release = installedChartOf(object)?.release
  return plan?.conditions?.get(`${release?.namespace}/${release?.name}`) ?? []
}

function withoutRoot(target: Target, root: string | undefined): Target[] {
  const kept = root === undefined ? [] : listFoldersOf(target).filter(({ path }) => path !== root)
  const omitted = listFoldersOf(target).filter(({ path }) => path === root)
  const isIn = (folders: readonly Folder[], { object }: Resource) =>
    folders.some(({ files }) => files.has(resolvePath(object.uri)))
  const resources = target.resources.filter(resource => isIn(kept, resource) || !isIn(omitted, resource))
  return kept.length > 0 ? [{ ...target, resources }] : []
}

export function* listUnusedComponents(snapshot: Snapshot): Task<Target[]> {
  return (yield* snapshot.targets()).built.filter(target => !isEnabled(target) && !standsAlone(target))
}

/** A command is often only for development, and someone passes values-prod.yaml by hand. That file goes on top of its values. */
function* withFurtherValues<T>(
  { snapshot, query, options }: QueryContext<T>,
  target: Target,
  { chart: folder, files }: Guess & { type: 'values' },
): Task<Target[]> {
  const { charts, publishedCharts } = yield* snapshot.targets()
  const chart = [...charts, ...publishedCharts].find(each => each.chart.folder === folder && !each.isNamed)
  const { release } = target.releases?.findLast(each => each.chart.folder === folder) ?? {}
  if (!chart || !release) return [target]
  const layers = isChart(target) ? [] : release.values
  const paths = [...layers.flatMap(layer => ('file' in layer ? layer.file.path : [])), ...files]
  const variant = yield* withValuesFiles(chart, paths, snapshot.project()).deploy({
    ...toReleaseOptions(options),
    release: release.name,
    namespace: release.namespace,
    ...(isChart(target)
      ? { set: target.set }
      : { baseSet: layers.flatMap(layer => ('set' in layer ? layer.set : [])) }),
  })
  const isOfChart = ({ object }: Resource) => installedChartOf(object)?.chart.folder === folder
  const countEnds = (each: Target) => listEndsIn(each, query.participants).length
  // Values that remove or rename an end are about another question.
  if (countEnds(variant) < countEnds({ ...target, resources: target.resources.filter(isOfChart) })) return [target]
  const others = isChart(target) ? [] : target.resources.filter(resource => !isOfChart(resource))
  return others.length > 0 ? [{ ...target, resources: others }, variant] : [variant]
}

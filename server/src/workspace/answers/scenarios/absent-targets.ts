/** Leaves out what only a guess has joined to the pods: a chart whose policy is for its own pods, or a folder that nothing ties to them. */

import { canSelectLabels, requiresLabel } from '../../../analyzers/network-policy/reads.ts'
import { titleOfTarget } from '../../../api/target-names.ts'
import { DISPLAY_LIMITS } from '../../../base/limits.ts'
import { memoize } from '../../../base/memoize.ts'
import { completedTask } from '../../../base/task.ts'
import { shortenList } from '../../../base/wording.ts'
import { isChart } from '../../charts/chart-target.ts'
import { resolvePath } from '../../files/paths.ts'
import { ANYWHERE, findDeployedNamespace } from '../../target-selection/contents.ts'
import { listNetworkPolicies, listPods, selectsPodsOf } from '../../target-selection/policies.ts'
import { createTieTest, type Folder, listFoldersOf } from '../../target-selection/ties.ts'
import { without } from '../../targets/group.ts'
import type { Guess } from '../../targets/scenario.ts'
import type { Target } from '../../targets/target.ts'
import { isAccessQuery, type QueryContext } from '../context.ts'
import { listEndsIn } from '../ends.ts'
import type { Row } from '../rows.ts'
import { varyRow } from './build.ts'
import { extendRowName, type NamedScenario, type Trial, toTrial } from './trials.ts'

export const guessAbsentTargets = <T>(context: QueryContext<T>, row: Row<T>): Trial[] => [
  ...guessAbsentCharts(context, row),
  ...guessAbsentFolders(context, row),
]

function guessAbsentCharts<T>(context: QueryContext<T>, row: Row<T>): Trial[] {
  const { query } = context
  const { targets } = row.cluster
  const hasEnd = (target: Target) => listEndsIn(target, query.participants).length > 0
  // A list has all workloads, so it leaves out each chart whose policies select the pods of another target.
  const mayBeAbsent = (chart: Target) =>
    query.type === 'list'
      ? selectsPodsOf(chart, without(targets, [chart]))
      : !hasEnd(chart) && isForItsOwnPods(chart) && targets.some(hasEnd)
  return targets
    .filter(target => isChart(target) && !target.hasOwnNamespace && mayBeAbsent(target))
    .map(({ path }) => toTrial(leaveOut(context, row, path, [{ type: 'omit', target: path }])))
}

/** A denial is not varied, because a policy that is installed by hand is more common than a retired one. */
function guessAbsentFolders<T>(context: QueryContext<T>, row: Row<T>): Trial[] {
  const { snapshot, query } = context
  if (snapshot.settings.only !== undefined || (isAccessQuery(query) && !query.isAllowed(row.value))) return []
  const folders = row.cluster.targets.flatMap(target => {
    const ofTarget = listFoldersOf(target)
    return ofTarget.length > 0 ? ofTarget : { path: target.path, target, files: target.files }
  })
  if (folders.length < 2) return []
  const areTied = snapshot.memo(createTieTest)
  const contents = memoize(toTargetOfFolder)
  const hasEnd = (folder: Folder) => listEndsIn(contents(folder), query.participants).length > 0
  const hasPolicies = (folder: Folder) => listNetworkPolicies(contents(folder)).length > 0
  const withPolicies = folders.filter(folder => listFoldersOf(folder.target).includes(folder) && hasPolicies(folder))
  return withPolicies.flatMap(folder => {
    const ofEnds = folders.filter(each =>
      query.type === 'list' ? each !== folder && selectsPodsOf(contents(folder), [contents(each)]) : hasEnd(each),
    )
    // If no file has the pods, the policy that isolates them can still be in another folder.
    const isNeeded = ofEnds.length > 0 ? !ofEnds.includes(folder) : query.type !== 'list' && withPolicies.length > 1
    if (!isNeeded) return []
    // The ties are only read within the cap, because that searches the scripts.
    return () => {
      const isTiedToEnds = (each: Folder) => ofEnds[query.type === 'list' ? 'every' : 'some'](end => areTied(each, end))
      if (isTiedToEnds(folder)) return completedTask([])
      // A baseline and its exceptions can be tied to each other.
      const absent = withPolicies.filter(each => areTied(folder, each) && !isTiedToEnds(each))
      if (absent.length === folders.length) return completedTask([])
      const scenario = leaveOut(context, row, folder.path, absent.map(toOmission))
      return completedTask([{ ...scenario, type: 'absent folder' }])
    }
  })
}

const toTargetOfFolder = ({ target, files }: Folder): Target =>
  target.roots
    ? {
        ...target,
        embedded: [],
        resources: target.resources.filter(({ object }) => files.has(resolvePath(object.uri))),
      }
    : target

const toOmission = ({ target, path }: Folder): Guess => ({
  type: 'omit',
  target: target.path,
  root: target.roots && path,
})

function leaveOut<T>(context: QueryContext<T>, row: Row<T>, path: string, guesses: readonly Guess[]): NamedScenario {
  const nameOf = (each: string) => titleOfTarget(context.snapshot.nameOf(each))
  const isOmitted = (target: Target) =>
    guesses.some(guess => guess.type === 'omit' && guess.target === target.path && guess.root === undefined)
  const names = row.cluster.targets.filter(target => !isOmitted(target)).map(target => nameOf(target.path))
  const title = `${shortenList(names, { most: DISPLAY_LIMITS.names }).reduce(extendRowName)}, without ${nameOf(path)}`
  return { type: 'absent target', title, absent: nameOf(path), scenario: varyRow(context, row, ...guesses) }
}

function isForItsOwnPods(chart: Target): boolean {
  const ownLabels = listPods([chart]).flatMap(({ labels }) => (labels ? [labels] : []))
  return listNetworkPolicies(chart).some(
    policy =>
      findDeployedNamespace(policy, chart) === ANYWHERE &&
      requiresLabel(policy) &&
      ownLabels.some(labels => canSelectLabels(policy, labels)),
  )
}

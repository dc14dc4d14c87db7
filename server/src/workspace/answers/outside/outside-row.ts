/**
 * A path never hides a file that changes the verdict. The answer comes from the passed files. If further files of the work tree
 * give another result in the same cluster, they add one row, and nothing else.
 */

import { distinctBy } from '../../../base/distinct-by.ts'
import { CHART_FILE, isKustomization, isTerraformModuleFile } from '../../../base/file-names.ts'
import { memoizeByJson } from '../../../base/memoize.ts'
import type { Task } from '../../../base/task.ts'
import { listUnknownValues } from '../../../cluster/gap.ts'
import { isChart } from '../../charts/chart-target.ts'
import { isYamlPath } from '../../dependents/references.ts'
import { folderPath, resolvePath } from '../../files/paths.ts'
import { withUri } from '../../files/source-file.ts'
import { readDeclaredParticipants } from '../../snapshot/declared-participants.ts'
import { createSnapshot, type Snapshot } from '../../snapshot/snapshot.ts'
import { selectTargets } from '../../target-selection/clusters.ts'
import type { JoinedTargets } from '../../target-selection/joined-targets.ts'
import { findMatches } from '../../target-selection/participants.ts'
import { isAccountOrPods } from '../../target-selection/query.ts'
import { createRepetitionTest } from '../../targets/conflicts.ts'
import { without } from '../../targets/group.ts'
import { appliedObjects, mapTargetPaths, type Target } from '../../targets/target.ts'
import {
  createQueryContext,
  hasSameOutcome,
  isAboutConnections,
  isAccessQuery,
  listDecidingPolicies,
  type QueryContext,
  readConnection,
  type SnapshotQuery,
  toSelectionQuery,
} from '../context.ts'
import { listEndsIn } from '../ends.ts'
import { evaluateRows } from '../evaluate-rows.ts'
import { type Condition, hasVerdict, isDefinite, type Row } from '../rows.ts'
import { withScenarios } from '../scenarios/list.ts'
import { extendRowName } from '../scenarios/trials.ts'
import { findOutsideFiles } from './find-files.ts'
import { readSurroundings, type Surroundings, toSnapshotFile } from './surroundings.ts'

export interface OutsideRow<T> extends Row<T> {
  /** True if it installs a chart or module of the passed files, and so can override an edit of their values. */
  isInstaller: boolean
}

export interface OutsideResult<T> {
  row?: OutsideRow<T> | undefined
  /** The number of files with policies that were not tried. */
  untried: number
}

export function* findOutsideRow<T>(context: QueryContext<T>, rows: readonly Row<T>[]): Task<OutsideResult<T>> {
  const { snapshot, selection, query, options } = context
  const [row] = rows as [Row<T>]
  const isOpen = isAccessQuery(query)
    ? rows.every(each => hasVerdict(each) && query.isSame(each.value, row.value)) && !query.isObserved?.(row.value)
    : query.type === 'list' && row.cluster.targets.some(target => isChart(target) || target.plan)
  const isNeeded = isOpen && !selection.isEmpty && options.target === undefined
  const surroundings = isNeeded ? snapshot.memo(readSurroundings) : undefined
  if (!surroundings) return { untried: 0 }
  yield
  const { files, untried } = findOutsideFiles(context, row, surroundings)
  if (files.length === 0) return { untried }
  const wider = snapshot.memo(createWiderSnapshots)(files.map(({ path }) => path).sort())
  const widerQuery = { ...query, releases: undefined, isObserved: undefined, askingFile: undefined }
  const selected = yield* selectTargets(wider.snapshot, toSelectionQuery(widerQuery), options)
  if (selected.isEmpty) return { untried }
  const widerContext = yield* withScenarios(createQueryContext(wider.snapshot, selected, widerQuery, options))
  const inSameCluster = widerContext.selection.clusters.filter(createClusterTest(context, rows, wider))
  for (const candidate of yield* evaluateRows(widerContext, inSameCluster)) {
    const isInstaller = candidate.cluster.targets.some(target => installsPassedFiles(target, wider))
    if (!(yield* differs(query, candidate, row, isInstaller))) continue
    // The builds around the passed files were only loaded in part, so their gaps say nothing.
    const conditions = candidate.conditions.filter(({ keepsVerdict }) => !keepsVerdict)
    const isNameTaken = rows.some(each => each.name === candidate.name)
    const name = isNameTaken ? extendRowName(candidate.name, nameFurtherFile(candidate.cluster, wider)) : candidate.name
    return { row: { ...candidate, name, conditions, isInstaller }, untried }
  }
  return { untried }
}

/** An uncertain result only counts for an installer of the passed files, and for Istio, whose rules often depend on the request. */
function* differs<T>(query: SnapshotQuery<T>, candidate: Row<T>, row: Row<T>, isInstaller: boolean): Task<boolean> {
  const hasUnknownValues = isInstaller && isDefinite(row) && candidate.conditions.some(isAboutValues)
  if (!isAccessQuery(query)) return hasUnknownValues || !(yield* hasSameOutcome(query, row.value, candidate.value))
  const word = query.verdictWordOf(candidate.value)
  if (word === query.verdictWordOf(row.value)) return hasUnknownValues
  const isUpToMesh = readConnection(query, candidate.value)?.mesh?.result === 'depends'
  return isInstaller || isUpToMesh || (word !== 'depends' && hasVerdict(candidate))
}

function nameFurtherFile({ targets }: JoinedTargets, { snapshot, passedPaths }: WiderSnapshot): string {
  const paths = targets.flatMap(({ files, plan }) => [...files, ...(plan?.usedPaths ?? [])])
  const further = paths.find(path => !passedPaths.has(path) && snapshot.files.has(path))
  return further === undefined ? 'further files' : snapshot.nameOf(further)
}

const isAboutValues = ({ gaps = [] }: Condition): boolean => gaps.length === 0 || listUnknownValues(gaps).length > 0

interface WiderSnapshot {
  snapshot: Snapshot
  /** Converts a path of the passed files. */
  toOwn(path: string): string
  passedPaths: ReadonlySet<string>
}

/** The files get paths through the root of the repository, because ../apps does not match the current folder. */
const createWiderSnapshots = (passed: Snapshot) =>
  memoizeByJson((names: readonly string[]): WiderSnapshot => {
    const { workTree, files, namespaceOf } = passed.memo(readSurroundings) as Surroundings
    const root = folderPath(workTree.uriOf(''))
    const uriOf = (name: string) =>
      root.startsWith('..') ? `${root}/${name}`.replace(/\/$/, '') : workTree.uriOf(name)
    const toUri = (uri: string) => uriOf(workTree.nameOf(uri || '.') ?? uri)
    const moved = Array.from(passed.files.values(), file =>
      toUri(file.uri) === file.uri ? file : withUri(file, toUri(file.uri)),
    )
    const further = names.flatMap(name => files.get(name) ?? []).map(file => toSnapshotFile(file, uriOf(file.path)))
    const { targets, only, ...settings } = passed.settings
    const snapshot = createSnapshot(
      distinctBy([...moved, ...further], ({ path }) => path).sort((a, b) => (a.uri < b.uri ? -1 : 1)),
      {
        ...settings,
        ...(only === 'configured' && { only, targets: targets?.map(definition => mapTargetPaths(definition, toUri)) }),
        repository: root,
        namedPaths: [root],
        input: 'folders',
        findWorkTree: undefined,
        skipsOtherCharts: true,
        namespacesByFile: new Map(
          names.flatMap(name => {
            const namespace = namespaceOf(name)
            return namespace === undefined ? [] : [[resolvePath(uriOf(name)), namespace] as const]
          }),
        ),
      },
    )
    return { snapshot, toOwn: path => resolvePath(toUri(path)), passedPaths: new Set(moved.map(({ path }) => path)) }
  })

/** A cluster is the row's if it has the same files for the account, pods and policies, a further file, and no other copy of them. */
function createClusterTest<T>(
  { query }: QueryContext<T>,
  rows: readonly Row<T>[],
  { toOwn, passedPaths }: WiderSnapshot,
) {
  const listEndPaths = ({ targets }: JoinedTargets) =>
    targets
      .flatMap(target => {
        const ends = new Set(query.participants.filter(isAccountOrPods).flatMap(end => findMatches(end, target)))
        return appliedObjects(target).filter(object =>
          object.memo(readDeclaredParticipants).some(each => ends.has(each) && !each.isBound),
        )
      })
      .map(({ uri }) => resolvePath(uri))
  const ownPaths = rows.map(({ cluster, value }) => ({
    ofEnds: listEndPaths(cluster).map(toOwn),
    ofBuilds: [
      // Two overlays have their ends in the same base.
      ...cluster.targets
        .filter(target => target.source === 'kustomization' && listEndsIn(target, query.participants).length > 0)
        .flatMap(({ files }) => [...files].filter(isKustomization)),
      ...listDecidingPolicies(query, value).map(({ uri }) => resolvePath(uri)),
    ].map(toOwn),
  }))
  return (cluster: JoinedTargets): boolean => {
    const { targets } = cluster
    const paths = listEndPaths(cluster)
    const hasPassed = ({ files }: Target) => !files.isDisjointFrom(passedPaths)
    const hasFurther = ({ files }: Target) => !files.isSubsetOf(passedPaths)
    const hasOwnEnds = ({ ofEnds, ofBuilds }: (typeof ownPaths)[number]) =>
      ofEnds.every(path => paths.includes(path)) && ofBuilds.every(path => targets.some(({ files }) => files.has(path)))
    return (
      targets.some(hasPassed) &&
      targets.some(hasFurther) &&
      ownPaths.some(hasOwnEnds) &&
      !targets.some(target => createRepetitionTest(without(targets, [target]))(target))
    )
  }
}

const installsPassedFiles = (target: Target, { passedPaths }: WiderSnapshot): boolean =>
  (target.releases ?? []).some(({ chart }) => passedPaths.has(resolvePath(chart.folder, CHART_FILE))) ||
  [...(target.plan?.usedPaths ?? [])].some(path => isTerraformModuleFile(path) && passedPaths.has(path))

/** Whether the work tree has policies of the query's kind that were not passed. */
export function hasOutsidePolicies<T>({ snapshot, query, options }: QueryContext<T>): boolean {
  const words = isAboutConnections(query) ? ['NetworkPolicy', 'security.istio.io/'] : ['RoleBinding']
  const { outside = [] } = (options.target === undefined && snapshot.memo(readSurroundings)) || {}
  return outside.some(({ path, text }) => isYamlPath(path) && words.some(word => text().includes(word)))
}

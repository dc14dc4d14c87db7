/** Computes what an edit changes besides the requests, in every build that uses one of its files. */

import type { AllowOptions } from '../../api/allow.ts'
import type { Diff } from '../../api/diff.ts'
import type { Request } from '../../api/request.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { isChart } from '../../workspace/charts/chart-target.ts'
import {
  type Dependents,
  type FindDependents,
  listDependentTargets,
  withEditedTexts,
} from '../../workspace/dependents/dependents.ts'
import { isDeployerKind } from '../../workspace/files/deployers.ts'
import { diffEdit, type EditDiff } from '../diff/diff.ts'
import type { Comparison } from '../diff/inputs/comparison.ts'
import { addNewEntries, mapDiffLocations, mergeDiffs } from '../diff/merge.ts'
import type { NamedRelease } from '../diff/values-files.ts'
import { findEditScope } from './edit-scope.ts'
import type { ProposedEdit } from './proposed-edit.ts'
import type { Question } from './question.ts'

interface EffectSearch {
  /** The unedited files. */
  start: ProposedEdit
  questions: readonly Question[]
  options: AllowOptions
  findDependents: FindDependents
}

/** What an edit changes besides the requests that it is meant to allow. */
export interface Effects extends Pick<EditDiff, 'enabled' | 'inQueriedClusters'> {
  /** Also the changes in disabled templates and with further values files. It can take seconds. */
  complete(): Task<Diff>
}

export function* findEffects(
  edit: ProposedEdit,
  search: EffectSearch,
  intendedRequests: readonly Request[],
): Task<Effects> {
  const settings = { ...search.options, target: undefined, openFile: undefined }
  const snapshots = { before: search.start.snapshot, after: edit.snapshot }
  const pairs = yield* listEditScopePairs(edit, search)
  const asked = { ...AS_ASKED, diff: yield* diffEdit(snapshots, pairs, intendedRequests, settings) }
  const parts = [asked]
  const uris = [...edit.texts.keys()]
  const comparedPaths = yield* listTargetPaths({ ...AS_ASKED, snapshot: snapshots.before }, uris)
  for (const dependents of yield* search.findDependents(uris)) {
    const { snapshot: before, toOwn } = dependents
    if (before === snapshots.before) continue
    const names = new Set(before.settings.targets?.map(({ name }) => name))
    const diff = yield* diffEdit({ before, after: withEditedTexts(dependents, edit.texts) }, [], intendedRequests, {
      ...settings,
      comparedPaths: comparedPaths.map(path => (names.has(path) ? path : toOwn(path))),
    })
    parts.push({ ...dependents, diff })
    comparedPaths.push(...(yield* listTargetPaths(dependents, uris)))
  }
  const toAskedDiff = (diff: Diff, part: typeof asked) => mapDiffLocations(diff, ({ uri }) => part.toAsked(uri))
  return {
    enabled: dropUnrelatedOmissions(mergeDiffs(parts.map(part => toAskedDiff(part.diff.enabled, part))), edit),
    inQueriedClusters: asked.diff.inQueriedClusters,
    *complete() {
      const diffs = yield* mapTask(parts, function* (part) {
        // The last part has the most values files.
        const releases = part === parts.at(-1) ? listReleases(pairs, part.toOwn) : []
        return toAskedDiff(yield* part.diff.complete(releases), part)
      })
      return dropUnrelatedOmissions(addNewEntries(diffs[0] as Diff, diffs.slice(1)), edit)
    },
  }
}

const listReleases = (pairs: readonly Comparison[], toOwn: Dependents['toOwn']): NamedRelease[] =>
  pairs
    .flatMap(({ after }) => after.filter(isChart))
    .map(({ chart, release, namespace }) => ({ folder: toOwn(chart.folder), release, namespace }))

const AS_ASKED = { toOwn: (uri: string) => uri, toAsked: (uri: string) => uri, listOwnUris: (uri: string) => [uri] }

function* listTargetPaths(dependents: Dependents, uris: readonly string[]): Task<string[]> {
  const { built, charts } = yield* listDependentTargets(dependents, uris)
  return [...built, ...charts].map(({ path }) => path)
}

/** Drops the "not compared" entries in unedited files, apart from those of an application that reads an edited file. */
const dropUnrelatedOmissions = (diff: Diff, { texts }: ProposedEdit): Diff => ({
  ...diff,
  notCompared: diff.notCompared.filter(
    ({ location }) => !location || texts.has(location.uri) || isDeployerKind(location.kind),
  ),
})

/** Whether an edit changes the input of a chart that was not read, such as a values file that two applications share. */
export const reachesUnreadSource = ({ notCompared }: Diff, { texts }: ProposedEdit): boolean =>
  notCompared.some(({ location, dependency }) => location && !texts.has(location.uri) && dependency === undefined)

/** Returns each distinct queried cluster before and after an edit. */
function* listEditScopePairs(after: ProposedEdit, { start: before, questions, options }: EffectSearch) {
  const pairs = yield* mapTask(questions, function* (question): Task<Comparison> {
    const oldCluster = yield* findEditScope(before, question, options)
    const { candidate: newCluster, namespace } = yield* findEditScope(after, question, options)
    return { before: oldCluster.candidate.targets, after: newCluster.targets, parts: newCluster.parts, namespace }
  })
  return distinctBy(pairs, ({ namespace, parts, after: targets }) =>
    JSON.stringify([namespace, parts, targets.map(({ path, assumptions }) => [path, assumptions])]),
  )
}

/** Computes what an edit changes besides the requests, in every build that uses one of its files. */

import type { AllowOptions } from '../../api/allow.ts'
import type { Diff } from '../../api/diff.ts'
import type { Request } from '../../api/request.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import { mapTask, type Task } from '../../base/task.ts'
import {
  type Dependents,
  type FindDependents,
  listDependentTargets,
  withEditedTexts,
} from '../../workspace/dependents/dependents.ts'
import type { Comparison } from '../diff/comparison.ts'
import { diffEdit, type EditDiff } from '../diff/diff.ts'
import { mapDiffLocations, mergeDiffs } from '../diff/merge.ts'
import type { ProposedEdit } from './proposed-edit.ts'
import { findEditScope, type Question } from './question.ts'

interface EffectSearch {
  /** The unedited files. */
  start: ProposedEdit
  questions: readonly Question[]
  options: AllowOptions
  findDependents: FindDependents
}

/** The result leaves out `intendedRequests`. */
export function* findEffects(
  edit: ProposedEdit,
  search: EffectSearch,
  intendedRequests: readonly Request[],
): Task<EditDiff> {
  const settings = { ...search.options, target: undefined, openFile: undefined }
  const snapshots = { before: search.start.snapshot, after: edit.snapshot }
  const asked = yield* diffEdit(snapshots, yield* listEditScopePairs(edit, search), intendedRequests, settings)
  const parts = [{ diff: asked, toAsked: (uri: string) => uri }]
  const uris = [...edit.texts.keys()]
  const comparedPaths = yield* listTargetPaths({ ...AS_ASKED, snapshot: snapshots.before }, uris)
  for (const dependents of yield* search.findDependents(uris)) {
    if (dependents.snapshot === snapshots.before) continue
    const names = new Set(dependents.snapshot.settings.targets?.map(({ name }) => name))
    const diff = yield* diffEdit(
      { before: dependents.snapshot, after: withEditedTexts(dependents, edit.texts) },
      [],
      intendedRequests,
      { ...settings, comparedPaths: comparedPaths.map(path => (names.has(path) ? path : dependents.toOwn(path))) },
    )
    parts.push({ diff, toAsked: dependents.toAsked })
    comparedPaths.push(...(yield* listTargetPaths(dependents, uris)))
  }
  const join = (diffs: readonly Diff[]) =>
    dropUnrelatedOmissions(
      mergeDiffs(
        diffs.map((diff, i) => mapDiffLocations(diff, at => ({ ...at, uri: parts[i]?.toAsked(at.uri) ?? at.uri }))),
      ),
      edit,
    )
  return {
    enabled: join(parts.map(({ diff }) => diff.enabled)),
    inQueriedClusters: asked.inQueriedClusters,
    *complete() {
      return join(yield* mapTask(parts, ({ diff }) => diff.complete()))
    },
  }
}

const AS_ASKED = { toOwn: (uri: string) => uri, toAsked: (uri: string) => uri }

function* listTargetPaths(dependents: Dependents, uris: readonly string[]): Task<string[]> {
  const { built, charts } = yield* listDependentTargets(dependents, uris)
  return [...built, ...charts].map(({ path }) => path)
}

/** Drops the "not compared" entries in unedited files, apart from an unread source that gets other input. */
const dropUnrelatedOmissions = (diff: Diff, { texts }: ProposedEdit): Diff => ({
  ...diff,
  notCompared: diff.notCompared.filter(
    ({ location, needsDownload }) => !location || needsDownload || texts.has(location.uri),
  ),
})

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

/** A snapshot with some edits, and what they open. */

import type { Remedy } from '../../analyzers/remedy.ts'
import type { Diff, DiffEntry } from '../../api/diff.ts'
import type { ExplainOptions } from '../../api/explanation.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import { mapTask, type Task } from '../../base/task.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { fileOfText } from '../../workspace/source-file.ts'
import { createPrintableDocument, printDocument } from '../../yaml/print.ts'
import { type ClusterPair, pairClusters } from '../diff/cluster-pairs.ts'
import { diffClusters, joinDiffs } from '../diff/diff.ts'
import { applyFileEdits } from './file-edit.ts'
import type { Placement } from './files.ts'
import { withoutUnknownValues } from './new-objects.ts'
import { findAskedCluster, type Question } from './question.ts'

export interface AppliedRemedy extends Remedy {
  /** The user or the source of the requests that it is for. */
  subject: string
}

export interface Attempt {
  snapshot: Snapshot
  /** The new text of each edited file. */
  texts: ReadonlyMap<string, string>
  /** The documents that have no place in the files, and count as applied. */
  printed: readonly string[]
  remedies: readonly AppliedRemedy[]
  /** How many remedies are written in a base, where an overlay would be better. */
  inBases: number
  /** About how many it adds. */
  lines: number
}

/** An attempt that has removed an obstacle. */
export interface ProvedAttempt extends Attempt {
  alsoOpens: Diff
}

export const createFirstAttempt = (snapshot: Snapshot): ProvedAttempt => ({
  snapshot,
  texts: new Map(),
  printed: [],
  remedies: [],
  inBases: 0,
  lines: 0,
  alsoOpens: joinDiffs([]),
})

/**
 * Applies one more remedy to an attempt. The changed lines and the edits of shared bases are counted, to rank the
 * attempts.
 */
export function withFileEdits(attempt: Attempt, remedy: AppliedRemedy, { edits, isInBase }: Placement): Attempt {
  const { snapshot } = attempt
  const texts = applyFileEdits(edits, snapshot)
  const files = Array.from(texts, ([uri, text]) => [uri, fileOfText({ uri, text }, snapshot.settings)] as const)
  return {
    ...attempt,
    snapshot: snapshot.withFiles(files),
    texts: new Map([...attempt.texts, ...texts]),
    remedies: [...attempt.remedies, remedy],
    inBases: attempt.inBases + Number(isInBase),
    lines: attempt.lines + edits.reduce((sum, { newText }) => sum + linesIn(newText), 0),
  }
}

/** Applies a remedy that only has new objects by printing them, instead of editing a file. */
export function withPrintedObjects(attempt: Attempt, remedy: AppliedRemedy): Attempt {
  const values = remedy.edits.flatMap(edit => ('values' in edit ? edit.values : []))
  const printed = values.map(value => printDocument(createPrintableDocument(withoutUnknownValues(value)), {}))
  return {
    ...attempt,
    printed: [...attempt.printed, ...printed],
    remedies: [...attempt.remedies, remedy],
    lines: attempt.lines + linesIn(printed.join('')),
  }
}

/** Without separators of documents, so that a new file and a new document have the same length. */
const linesIn = (text: string): number => text.match(/^(?!---).*\S/gm)?.length ?? 0

/** What changes apart from the requests: in the clusters that they are about, and in all other deployments. */
export function* findSideEffects(
  before: Attempt,
  after: Attempt,
  questions: readonly Question[],
  options: ExplainOptions,
): Task<Diff> {
  const asked = yield* askedPairs(before, after, questions, options)
  const snapshots = { before: before.snapshot, after: after.snapshot }
  const settings = { ...options, deployment: undefined, openFile: undefined }
  const askedPaths = new Set(asked.flatMap(pair => pair.after.map(({ path }) => path)))
  const except = questions.flatMap(({ requests }) => requests)
  const otherPairs = (yield* pairClusters(snapshots, settings)).filter(pair =>
    pair.after.some(({ path }) => !askedPaths.has(path)),
  )
  const inOthers = yield* diffClusters(
    snapshots,
    otherPairs.map(pair => ({ ...pair, except })),
    settings,
  )
  const inAsked = yield* diffClusters(
    snapshots,
    asked.map(pair => ({ ...pair, except })),
    settings,
  )
  // Another cluster can also contain a deployment that was asked.
  const askedNames = new Set(Array.from(askedPaths, after.snapshot.nameOf))
  const isElsewhere = ({ deployment }: DiffEntry) => !askedNames.has(deployment)
  return joinDiffs([
    {
      ...inAsked,
      notCompared: inAsked.notCompared.filter(({ location }) => !location || after.texts.has(location.uri)),
    },
    {
      permissions: inOthers.permissions.filter(isElsewhere),
      connections: inOthers.connections.filter(isElsewhere),
      drivers: inOthers.drivers.filter(isElsewhere),
    },
  ])
}

function* askedPairs(before: Attempt, after: Attempt, questions: readonly Question[], options: ExplainOptions) {
  const pairs = yield* mapTask(questions, function* (question): Task<ClusterPair> {
    const old = yield* findAskedCluster(before, question, options)
    const { candidate, namespace } = yield* findAskedCluster(after, question, options)
    return { before: old.candidate.deployments, after: candidate.deployments, parts: candidate.parts, namespace }
  })
  return distinctBy(pairs, ({ namespace, parts, after: deployments }) =>
    JSON.stringify([namespace, parts, deployments.map(({ path, assumptions }) => [path, assumptions])]),
  )
}

/** What it opens and the titles of its remedies do not say. */
export const findUnstatedEffects = ({ alsoOpens, remedies }: ProvedAttempt): Diff => ({
  ...alsoOpens,
  permissions: alsoOpens.permissions.filter(entry => !remedies.some(({ isStated }) => isStated?.(entry))),
})

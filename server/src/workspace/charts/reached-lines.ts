/** Finds out which changed lines of policies a release runs. */

import type { Task } from '../../base/task.ts'
import { type CallGraph, isControlStatement } from '../../helm/analysis/call-graph.ts'
import { findReachedStatements } from '../../helm/analysis/reached-statements.ts'
import type { Statement } from '../../helm/template/parse.ts'
import { findChangedInputKeys, inputsOfReleaseValues } from '../targets/gap-inputs.ts'
import type { ChartRelease } from '../targets/resource.ts'
import type { ChangedStatements } from './changed-statements.ts'
import { listEditedPolicyLines, listPolicyReaders, type PolicyLine } from './policy-lines.ts'
import { canChangeValues } from './template-kinds.ts'

/** A release hides a line if it does not run it, or if it replaces the changed default that the line reads. */
export function* sortPolicyLines(changed: ChangedStatements, release: ChartRelease, isNewVersion: boolean) {
  const { graph, defaultKeys } = changed
  const edited = listEditedPolicyLines(changed)
  const readers = listPolicyReaders(defaultKeys, graph)
  const reached = yield* runTemplatesOf([...edited, ...readers], release, graph)
  const isOff = ({ placed }: PolicyLine) => !reached.has(placed.statement)
  // A new condition that enables nothing shows nothing. An old one may be what the change repairs.
  const enablesNothing = ({ placed: { statement } }: PolicyLine) =>
    isNewVersion &&
    isControlStatement(statement) &&
    ![...statement.body, ...statement.otherwise].some(inner => reached.has(inner))
  const off = [...edited.filter(line => isOff(line) || enablesNothing(line)), ...readers.filter(isOff)]
  const releaseKeys = readers.length > 0 ? findChangedInputKeys([], inputsOfReleaseValues(release.release)) : []
  const isReplaced = (key: string) => releaseKeys.some(releaseKey => `${key}.`.startsWith(`${releaseKey}.`))
  const replaced = listPolicyReaders(defaultKeys.filter(isReplaced), graph)
  const hidden = new Set([...off, ...replaced].map(({ placed }) => placed))
  const shown = [...edited, ...readers].map(({ placed }) => placed).filter(placed => !hidden.has(placed))
  return { off, replaced, shown }
}

export function* keepReached(
  lines: readonly PolicyLine[],
  release: ChartRelease,
  graph: CallGraph,
): Task<PolicyLine[]> {
  const reached = yield* runTemplatesOf(lines, release, graph)
  return lines.filter(({ placed }) => reached.has(placed.statement))
}

function* runTemplatesOf(lines: readonly PolicyLine[], { chart, release }: ChartRelease, graph: CallGraph) {
  if (lines.length === 0) return new Set<Statement>()
  const templates = new Set(lines.flatMap(({ placed }) => [...graph.pathTo(placed).templates]))
  return yield* findReachedStatements(chart, release, file => templates.has(file) || canChangeValues(file))
}

/** Finds out which changed lines of policies a release runs. */

import type { Task } from '../../base/task.ts'
import { type CallGraph, isControlStatement, type PlacedStatement } from '../../helm/analysis/call-graph.ts'
import { findReachedStatements } from '../../helm/analysis/reached-statements.ts'
import type { Statement } from '../../helm/template/parse.ts'
import { findChangedInputKeys, inputsOfReleaseValues } from '../targets/gap-inputs.ts'
import type { ChartRelease } from '../targets/resource.ts'
import type { ChangedStatements } from './changed-statements.ts'
import { isInPolicyDocument, listEditedPolicyLines, listPolicyReaders, type PolicyLine } from './policy-lines.ts'
import { canChangeValues } from './template-kinds.ts'
import { findValueReaders, onlyOpensMap } from './value-readers.ts'

/** A release hides a line if it does not run it, or if it replaces the changed default that the line reads. */
export function* sortPolicyLines(changed: ChangedStatements, release: ChartRelease, isNewVersion: boolean) {
  const { graph } = changed
  const defaultKeys = changed.listDefaultKeys()
  const edited = listEditedPolicyLines(changed)
  const readers = listPolicyReaders(defaultKeys, graph)
  const { statements: reached, isRead } = yield* runTemplatesOf([...edited, ...readers], release, graph)
  const isOff = ({ placed }: PolicyLine) =>
    !reached.has(placed.statement) ||
    (placed.definition !== undefined && isOnlyRunForOthers(placed, graph, reached)) ||
    isIdleLoop(placed, reached)
  // A new condition that enables nothing shows nothing. An old one may be what the change repairs.
  const enablesNothing = ({ placed: { statement } }: PolicyLine) =>
    isNewVersion &&
    isControlStatement(statement) &&
    ![...statement.body, ...statement.otherwise].some(inner => reached.has(inner))
  const off = [
    ...edited.filter(line => isOff(line) || enablesNothing(line)),
    ...readers.filter(isOff),
    ...listSkippedItems(readers.length > 0 ? defaultKeys.filter(key => !isRead(key)) : [], graph),
  ]
  const releaseKeys = readers.length > 0 ? findChangedInputKeys([], inputsOfReleaseValues(release.release)) : []
  const isReplaced = (key: string) => releaseKeys.some(releaseKey => `${key}.`.startsWith(`${releaseKey}.`))
  const replaced = listPolicyReaders(defaultKeys.filter(isReplaced), graph)
  const hidden = new Set([...off, ...replaced].map(({ placed }) => placed))
  const shown = [...edited, ...readers].map(({ placed }) => placed).filter(placed => !hidden.has(placed))
  return { off, replaced, shown }
}

function isOnlyRunForOthers(helperLine: PlacedStatement, graph: CallGraph, reached: ReadonlySet<Statement>): boolean {
  const callSites = [...graph.pathTo(helperLine).callSites].filter(site => isInPolicyDocument(site))
  return callSites.length > 0 && !callSites.some(({ statement }) => reached.has(statement))
}

/** Whether a loop over a list turns the policy off for each of its items. */
const isIdleLoop = ({ statement }: PlacedStatement, reached: ReadonlySet<Statement>): boolean =>
  statement.type === 'range' &&
  statement.body.some(
    inner =>
      inner.type === 'if' &&
      reached.has(inner) &&
      inner.body.some(text => text.type === 'text' && /^kind:/m.test(text.text) && !reached.has(text)),
  )

/** A loop can run a line for one item of a map, and skip it for the item that changed. `keys` were not read. */
const listSkippedItems = (keys: readonly string[], graph: CallGraph): PolicyLine[] =>
  keys
    .filter(key =>
      findValueReaders([key], graph).some(
        reader => reader.statement.type === 'range' && onlyOpensMap(reader, key, graph),
      ),
    )
    .flatMap(key => listPolicyReaders([key], graph))

export function* keepReached(
  lines: readonly PolicyLine[],
  release: ChartRelease,
  graph: CallGraph,
): Task<PolicyLine[]> {
  const { statements: reached } = yield* runTemplatesOf(lines, release, graph)
  return lines.filter(({ placed }) => reached.has(placed.statement))
}

function* runTemplatesOf(lines: readonly PolicyLine[], { chart, release }: ChartRelease, graph: CallGraph) {
  if (lines.length === 0) return { statements: new Set<Statement>(), isRead: () => false }
  const templates = new Set(lines.flatMap(({ placed }) => [...graph.pathTo(placed).templates]))
  return yield* findReachedStatements(chart, release, file => templates.has(file) || canChangeValues(file))
}
